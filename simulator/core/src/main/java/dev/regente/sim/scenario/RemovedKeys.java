package dev.regente.sim.scenario;

import java.util.List;

/** The keys that stand in stored recordings and counterexamples, but that a scenario no longer has. */
public final class RemovedKeys {
    private static final List<String> PATHS = List.of(
            "cluster.fixed-resend",
            "cluster.legacy-textbook",
            "cluster.settings.legacy-checks",
            "cluster.settings.legacy-0-8",
            "cluster.settings.legacy-0-9",
            "cluster.settings.legacy-0-10",
            "cluster.settings.legacy-0-11",
            "cluster.settings.legacy-0-12",
            "cluster.settings.unlimited-copies",
            "network.announce-connections",
            "network.close-overtakes");

    private RemovedKeys() {}

    /** Returns a stored scenario without these keys, also where its sweep varies them. */
    public static YamlTree strip(YamlTree stored) {
        YamlTree rest = stored;
        for (String path : PATHS) {
            rest = rest.withoutValueAt(List.of(path.split("\\."))).withoutValueAt(List.of("sweep", path));
        }
        return rest;
    }
}
