package dev.regente.sim.files;

import java.util.List;
import java.util.Optional;

/** The scenarios bundled with the simulator. */
public final class BundledScenarios {
    private static final String FOLDER = "/dev/regente/sim/scenarios/";

    private BundledScenarios() {}

    /** Returns the names of all bundled scenarios, in the order in which {@code index.txt} lists them. */
    public static List<String> names() {
        return readResource("index.txt").lines().toList();
    }

    /** Returns the YAML text of the named scenario, or empty if there is no such scenario. */
    public static Optional<String> find(String name) {
        return names().contains(name) ? Optional.of(readResource(name + ".yaml")) : Optional.empty();
    }

    private static String readResource(String file) {
        return Resources.readText(BundledScenarios.class, FOLDER + file).replace("\r\n", "\n");
    }
}
