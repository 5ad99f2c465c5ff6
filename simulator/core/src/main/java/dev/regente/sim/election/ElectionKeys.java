package dev.regente.sim.election;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.run.OptionalKeys;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Knows which of the {@link OptionalKeys} each election algorithm reads. */
final class ElectionKeys {
    private static final List<String> WITH_SKIPPING =
            List.of("ring", "list-ring", "chang-roberts", "chang-roberts-starters");
    private static final List<String> WITH_HEARTBEATS = List.of("bully-1982", "invitation", "raft-like", "view-change");
    private static final List<String> IN_ROUNDS = List.of("itai-rodeh-synchronous", "volunteers");
    private static final List<String> WITH_DISKS = List.of("invitation", "raft-like", "view-change");

    private ElectionKeys() {}

    static Map<String, String> findUnread(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        boolean isOwn = AlgorithmCatalog.usesUserKernel(cluster);
        boolean isLibrary = !isOwn && AlgorithmCatalog.find(cluster).isEmpty();
        List<String> read = new ArrayList<>(List.of("algorithm", "initial-leader"));
        read.addAll(isOwn ? listOfOwnKernel(cluster) : isLibrary ? listOfLibrary(cluster) : listOfPaper(cluster));
        boolean hasDisks =
                isOwn || (isLibrary ? !cluster.safety().equals("classic") : WITH_DISKS.contains(cluster.algorithm()));
        Map<String, String> unread = OptionalKeys.listAllBut(scenario, hasDisks, read);
        unread.replace("cluster.safety", "classic");
        if (!isLibrary) {
            unread.replace("cluster.starters", "all");
        }
        unread.remove("workload.app");
        if (isLibrary && scenario.workload().app().equals("commands")) {
            unread.remove("workload.rate");
        }
        return unread;
    }

    /** Only the kernel knows its entries, and refuses the others with {@code Setting.only}. */
    private static List<String> listOfOwnKernel(Scenario.Cluster cluster) {
        List<String> read = new ArrayList<>(List.of("heartbeat", "timeout", "starters"));
        cluster.settings().keySet().forEach(name -> read.add("settings." + name));
        return read;
    }

    private static List<String> listOfLibrary(Scenario.Cluster cluster) {
        List<String> read = new ArrayList<>(List.of("safety", "heartbeat", "timeout"));
        if (cluster.safety().equals("classic")) {
            read.add("starters");
            return read;
        }
        read.add("without");
        if (!cluster.algorithm().equals(NominationAlgorithm.RANDOM.scenarioName())) {
            read.add("stagger");
        }
        boolean isLeased = cluster.safety().equals("leased");
        if (isLeased) {
            read.addAll(List.of("max-clock-drift", "settings." + LibrarySettings.DRIFT_AT_LIMIT));
        }
        if (isLeased || ElectionSystem.usesLeaseStore(cluster)) {
            read.add("lease");
        }
        if (LibrarySettings.usesMajority(cluster)) {
            read.addAll(List.of(
                    "preemption",
                    "settings." + LibrarySettings.SESSIONS,
                    "settings." + LibrarySettings.ROLES,
                    "settings." + LibrarySettings.PRIORITIES));
            if (isLeased) {
                read.add("settings." + Scenario.RESTART_LEASE);
            }
        }
        return read;
    }

    private static List<String> listOfPaper(Scenario.Cluster cluster) {
        String name = cluster.algorithm();
        List<String> read = new ArrayList<>(IN_ROUNDS.contains(name) ? List.of() : List.of("starters"));
        if (WITH_SKIPPING.contains(name) || WITH_HEARTBEATS.contains(name)) {
            read.addAll(List.of("heartbeat", "timeout"));
        } else if (cluster.hasTextbookRules()) {
            read.add("heartbeat");
        }
        if (WITH_SKIPPING.contains(name) && List.of("successor-list").containsAll(cluster.without())) {
            read.add("without");
        }
        switch (name) {
            case "bully" -> read.addAll(List.of("timeout", "settings.form"));
            case "bully-grant" -> read.add("timeout");
            case "raft-like" -> read.add("settings.range");
            default -> {}
        }
        return read;
    }
}
