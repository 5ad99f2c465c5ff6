package dev.regente.sim.scenario;

import dev.regente.sim.internal.EarlierRelease;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The entries of {@code cluster.settings} that the simulator reads when it runs the election library's kernels. */
public final class LibrarySettings {
    /** With {@code true}, a node learns which process of a peer it talks to, as it does over TCP. */
    public static final String SESSIONS = "sessions";

    /** With {@code true}, the nodes tolerate the drift of the scenario's clocks and no more; see {@link Scenario#times}. */
    public static final String DRIFT_AT_LIMIT = "drift-at-limit";

    /** With {@code true}, the classic rings forward every copy of a message, as they did up to release 0.6. */
    public static final String UNLIMITED_COPIES = "unlimited-copies";

    /** With {@code true}, a run of any kernel is judged as up to release 0.7, so that its recording replays unchanged. */
    public static final String LEGACY_CHECKS = "legacy-checks";

    /** With {@code true}, kernels, faults and checks behave as up to release 0.8, so that a recording replays unchanged. */
    public static final String LEGACY_0_8 = "legacy-0-8";

    /** Like {@link #LEGACY_0_8}, for release 0.9. */
    public static final String LEGACY_0_9 = "legacy-0-9";

    /** Like {@link #LEGACY_0_8}, for release 0.10. Each later release has an entry of this form too. */
    public static final String LEGACY_0_10 = "legacy-0-10";

    /** A list with {@code voter}, {@code witness} or {@code observer} for each node; see {@link Scenario.Cluster#member}. */
    public static final String ROLES = "roles";

    /** A list with the priority of each node; see {@link Scenario.Cluster#member}. */
    public static final String PRIORITIES = "priorities";

    /** The names of the entries that are true or false. */
    public static final Set<String> NAMES = Set.of(Stream.concat(
                    Stream.of(SESSIONS, DRIFT_AT_LIMIT, UNLIMITED_COPIES, LEGACY_CHECKS),
                    Stream.of(EarlierRelease.values()).map(release -> release.setting))
            .toArray(String[]::new));

    private LibrarySettings() {}

    /** Returns whether the entry with this name is {@code true}. */
    public static boolean isOn(Scenario.Cluster cluster, String name) {
        String value = cluster.settings().getOrDefault(name, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw new ScenarioException("cluster.settings." + name + " must be true or false, not " + value);
        }
        return value.equals("true");
    }

    /** Returns whether faults and checks behave as up to release 0.8, which {@link #LEGACY_CHECKS} implies. */
    public static boolean hasLegacyVerdicts(Scenario.Cluster cluster) {
        return isOn(cluster, LEGACY_0_8) || isOn(cluster, LEGACY_CHECKS);
    }

    /** Returns whether kernels, faults and checks lack the corrections of release 0.10. */
    public static boolean predatesRelease010(Scenario.Cluster cluster) {
        return isAtMost(cluster, EarlierRelease.V0_9);
    }

    /** Returns whether kernels, faults and checks lack the corrections of release 0.11. */
    public static boolean predatesRelease011(Scenario.Cluster cluster) {
        return isAtMost(cluster, EarlierRelease.V0_10);
    }

    /** Like {@link EarlierRelease#covers}, but refuses a value that is neither true nor false. */
    private static boolean isAtMost(Scenario.Cluster cluster, EarlierRelease release) {
        return Stream.of(EarlierRelease.values())
                .anyMatch(each -> isOn(cluster, each.setting) && each.compareTo(release) <= 0);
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

    /** Returns whether the nodes run one of the library's classic rings. */
    public static boolean usesClassicRing(Scenario.Cluster cluster) {
        return switch (cluster.algorithm()) {
            case "list-ring", "chang-roberts", "chang-roberts-starters" -> true;
            case "ring" -> cluster.safety().equals("classic") || cluster.heartbeatNanos() == 0;
            default -> false;
        };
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
