package dev.regente.sim.scenario;

import dev.regente.election.protocol.ElectionSettings.Times;
import java.util.List;
import java.util.Set;

/** The entries of {@code cluster.settings} that the simulator reads when it runs the election library's kernels. */
public final class LibrarySettings {
    /** With {@code true}, a node learns which process of a peer it talks to, as it does over TCP. */
    public static final String SESSIONS = "sessions";

    /** With {@code true}, the nodes tolerate the drift of the scenario's clocks and no more; see {@link #times}. */
    public static final String DRIFT_AT_LIMIT = "drift-at-limit";

    /** A list with {@code voter}, {@code witness} or {@code observer} for each node; see {@link Scenario.Cluster#member}. */
    public static final String ROLES = "roles";

    /** A list with the priority of each node; see {@link Scenario.Cluster#member}. */
    public static final String PRIORITIES = "priorities";

    /** The names of the entries that are true or false. */
    public static final Set<String> NAMES = Set.of(SESSIONS, DRIFT_AT_LIMIT);

    private LibrarySettings() {}

    /** Returns whether the entry with this name is {@code true}. */
    public static boolean isOn(Scenario.Cluster cluster, String name) {
        String value = cluster.settings().getOrDefault(name, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw new ScenarioException("cluster.settings." + name + " must be true or false, not " + value);
        }
        return value.equals("true");
    }

    /**
     * Returns the timing settings for the election library. The library's drift bound is that of the cluster, but at
     * least twice the drift of the simulated clocks. With {@link #DRIFT_AT_LIMIT} it is the drift of those clocks, but at
     * least 1 %.
     */
    public static Times times(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        long driftPpb = scenario.clocks().driftPpb();
        long driftPpm = isOn(cluster, DRIFT_AT_LIMIT)
                ? Math.max(10_000, (driftPpb + 999) / 1_000)
                : Math.max(cluster.maxDriftPpm(), driftPpb / 500);
        return new Times(
                cluster.heartbeatNanos(),
                cluster.timeoutNanos(),
                cluster.leaseNanos(),
                driftPpm,
                Times.USUAL.marginNanos());
    }

    /** Returns the time after the last fault within which the library's nodes must agree on a leader. */
    public static long agreementBoundNanos(Scenario.Cluster cluster) {
        return 16 * cluster.timeoutNanos() + 2 * Math.max(cluster.leaseNanos(), cluster.restartLeaseNanos());
    }

    /** Returns whether the nodes run the library's protocol in which a majority confirms the leader. */
    public static boolean usesMajority(Scenario.Cluster cluster) {
        return List.of("bully", "ring", "random").contains(cluster.algorithm())
                && !cluster.safety().equals("classic")
                && cluster.heartbeatNanos() > 0;
    }

    /** Returns whether {@code expect.classic} is left out only because {@code safety} names a level that the algorithm lacks. */
    public static boolean skipsClassicExpectations(Scenario scenario) {
        return scenario.system().equals("election")
                && !List.of("bully", "ring", "random", "database")
                        .contains(scenario.cluster().algorithm())
                && scenario.expect().byLevel().containsKey("classic")
                && !scenario.expect().byLevel().containsKey(scenario.cluster().safety());
    }
}
