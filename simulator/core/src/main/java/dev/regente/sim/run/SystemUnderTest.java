package dev.regente.sim.run;

import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A system that can be simulated. {@link ServiceLoader} finds it: a module names its own in {@code
 * META-INF/services/dev.regente.sim.run.SystemUnderTest}, test classes too.
 */
public interface SystemUnderTest {

    /** The name in a scenario, after {@code system:}; in lower case with hyphens. */
    String name();

    /** A description in one line, for {@code sim list}. */
    String description();

    /**
     * Sets up one run. Called once for each run, before anything happens.
     *
     * @throws ScenarioException if this system cannot run the scenario; the message says what to change
     */
    SystemRun open(Scenario scenario);

    /** Whether this cluster can be shown with ids from 0: its messages and states name nodes only as such. */
    default boolean countsFromZero(Scenario.Cluster cluster) {
        return false;
    }

    /** All systems on the class path, by name. */
    static List<SystemUnderTest> all() {
        List<SystemUnderTest> found = new ArrayList<>();
        ServiceLoader.load(SystemUnderTest.class).forEach(found::add);
        found.sort(Comparator.comparing(SystemUnderTest::name));
        return List.copyOf(found);
    }

    /** The system with this name. */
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
