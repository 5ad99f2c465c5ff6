package dev.regente.sim.run;

import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A system that can be simulated. {@link ServiceLoader} finds it: a module, including its tests, lists its
 * implementations in {@code META-INF/services/dev.regente.sim.run.SystemUnderTest}.
 */
public interface SystemUnderTest {

    /** Returns the name that selects this system in a scenario's {@code system} key, in lower case with hyphens. */
    String name();

    /** Returns a description in one line, for {@code sim list}. */
    String description();

    /**
     * Sets up one run. Called once for each run, before anything happens.
     *
     * @throws ScenarioException if this system cannot run the scenario; the message says what to change
     */
    SystemRun open(Scenario scenario);

    /**
     * Returns whether the nodes of {@code cluster} may be numbered from 0. Internally ids start at 1, so the simulator
     * must be able to recognize the ids in messages and states and convert them for display.
     */
    default boolean countsFromZero(Scenario.Cluster cluster) {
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
