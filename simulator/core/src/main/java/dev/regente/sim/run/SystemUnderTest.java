package dev.regente.sim.run;

import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * A distributed system that the simulator can run. Implementations are found with {@link ServiceLoader}, so a module
 * must list its implementations in {@code META-INF/services/dev.regente.sim.run.SystemUnderTest}. The same applies to
 * implementations in test code.
 */
public interface SystemUnderTest {

    /** Returns the name that selects this system in a scenario's {@code system} key, in lower case with hyphens. */
    String name();

    /** Returns a description in one line, for {@code sim list}. */
    String description();

    /**
     * Creates the program, checkers and clients for one run of the scenario. Called once for each run, before its first
     * event.
     *
     * @throws ScenarioException if this system cannot run the scenario; the message says what to change
     */
    SystemRun open(Scenario scenario);

    /**
     * Returns whether a scenario may number the nodes of {@code cluster} from 0, as textbooks do. Internally ids always
     * start at 1, so a system may return true only if the simulator can recognize the ids in its messages and states
     * and convert them for display.
     */
    default boolean allowsNodeIdsFromZero(Scenario.Cluster cluster) {
        return false;
    }

    /**
     * Returns the keys, such as {@code cluster.lease}, that have no effect on a run of the scenario. The commands refuse a
     * scenario that sets one. Each key maps to the value that applies instead, or to the empty text.
     */
    default Map<String, String> findUnreadKeys(Scenario scenario) {
        return Map.of();
    }

    /**
     * Returns whether timers are known to repeat with the heartbeat and timeout of {@code cluster}. A scenario is then
     * refused if these times are too short for its run to end.
     */
    default boolean hasPeriodicTimers(Scenario.Cluster cluster) {
        return false;
    }

    /** Returns all systems on the class path, sorted by name. */
    static List<SystemUnderTest> all() {
        List<SystemUnderTest> found = new ArrayList<>();
        ServiceLoader.load(SystemUnderTest.class).forEach(found::add);
        found.sort(Comparator.comparing(SystemUnderTest::name));
        return List.copyOf(found);
    }

    /** Returns the system with the given name. */
    static SystemUnderTest named(String name) {
        List<SystemUnderTest> all = all();
        return all.stream()
                .filter(system -> system.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    List<String> names = all.stream().map(SystemUnderTest::name).toList();
                    return new ScenarioException("there is no system \"" + name + "\"; available systems: " + names);
                });
    }
}
