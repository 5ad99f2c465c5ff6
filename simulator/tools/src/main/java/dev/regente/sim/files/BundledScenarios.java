package dev.regente.sim.files;

import java.util.List;
import java.util.Optional;

/** The scenarios bundled with the simulator. */
public final class BundledScenarios {
    private static final String FOLDER = "/dev/regente/sim/scenarios/";

    private BundledScenarios() {}

    /** Returns the names, in the order of the index. */
    public static List<String> names() {
        return text("index.txt").lines().toList();
    }

    /** Returns the text of the scenario with this name. */
    public static Optional<String> find(String name) {
        return names().contains(name) ? Optional.of(text(name + ".yaml")) : Optional.empty();
    }

    private static String text(String file) {
        return Resources.text(BundledScenarios.class, FOLDER + file).replace("\r\n", "\n");
    }
}
