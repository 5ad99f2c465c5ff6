package dev.regente.sim.run;

import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The keys of a scenario that only some systems and algorithms read. The engine reads all others. */
public final class OptionalKeys {
    /** The prefix of the entries of {@code cluster.settings}. */
    public static final String ENTRY = "cluster.settings.";

    private static final List<String> OF_CLUSTER = List.of(
            "algorithm",
            "safety",
            "heartbeat",
            "timeout",
            "lease",
            "max-clock-drift",
            "preemption",
            "starters",
            "initial-leader",
            "without",
            "stagger");

    private OptionalKeys() {}

    /**
     * Returns a modifiable result for {@link SystemUnderTest#findUnreadKeys}.
     *
     * @param hasDisks whether the nodes write to their disks
     * @param read the keys of {@code cluster} that the system reads, such as {@code timeout} or {@code settings.range}
     */
    public static Map<String, String> listAllBut(Scenario scenario, boolean hasDisks, Collection<String> read) {
        List<String> keys = new ArrayList<>();
        OF_CLUSTER.forEach(name -> keys.add("cluster." + name));
        scenario.cluster().settings().keySet().forEach(name -> keys.add(ENTRY + name));
        read.forEach(name -> keys.remove("cluster." + name));
        if (!scenario.workload().app().equals(ScenarioRun.REGISTER)) {
            keys.addAll(List.of("workload.app", "workload.clients", "workload.rate", "workload.fencing"));
        }
        if (!hasDisks) {
            keys.addAll(List.of("storage.sync", "storage.lose-unsynced", "storage.torn-writes", "storage.in-place"));
        }
        if (scenario.network().stragglePpm() == 0) {
            keys.add("network.straggler");
        }
        Map<String, String> unread = new TreeMap<>();
        keys.forEach(key -> unread.put(key, ""));
        unread.replace("workload.app", "none");
        return unread;
    }
}
