package dev.regente.sim.sweep;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Detects when a comparison of two election algorithms in the simulator is unfair. That is the case if one algorithm
 * learns of a fault at once, because it notices the closed connection, while the other has to wait for a timeout.
 */
public final class ComparisonFairness {

    private static final Set<Fault.Chaos> CLOSING = EnumSet.of(
            Fault.Chaos.CRASH_RESTART,
            Fault.Chaos.CRASH_LEADER,
            Fault.Chaos.FLAP_ONE,
            Fault.Chaos.DISK_RETURN,
            Fault.Chaos.ISOLATE_ONE,
            Fault.Chaos.ISOLATE_LEADER,
            Fault.Chaos.SPLIT,
            Fault.Chaos.BRIDGE,
            Fault.Chaos.CUT_ONE_WAY,
            Fault.Chaos.FLAP_LINK);

    private ComparisonFairness() {}

    /**
     * Returns true if the scenario has a fault that closes connections, and its algorithm notices closed connections.
     */
    public static boolean benefitsFromClosedConnections(Scenario scenario) {
        return !waitsForTimeout(scenario)
                && !scenario.cluster().detector().oracle()
                && scenario.faults().stream().anyMatch(ComparisonFairness::closesConnections);
    }

    /** Returns true if the scenario's algorithm learns of a fault only when a timeout expires. */
    public static boolean waitsForTimeout(Scenario scenario) {
        return scenario.system().equals("election")
                && !scenario.cluster().detector().oracle()
                && AlgorithmCatalog.find(scenario.cluster())
                        .filter(algorithm -> !algorithm.noticesClosedConnections())
                        .isPresent();
    }

    /**
     * Returns the warning for an unfair comparison. {@code advantaged} names the algorithm that notices closed
     * connections, and {@code waiting} names the algorithm that waits for a timeout.
     */
    public static String formatWarning(String advantaged, String waiting) {
        return "only " + advantaged + " notices the closed connections of a crash, partition or cut, while " + waiting
                + " waits for its timeout; for a fair comparison, set silent: true on these faults, so that they close"
                + " no connections";
    }

    /** Returns a warning if a leader that is cut off may stay in office, and so raise the column {@code availability}. */
    static Optional<String> warnOfAvailability(Scenario scenario) {
        boolean cuts = scenario.faults().stream()
                .map(ComparisonFairness::unwrap)
                .anyMatch(fault -> fault instanceof Fault.Partition || fault instanceof Fault.Cut);
        return cuts && scenario.workload().app().equals("register") && waitsForTimeout(scenario)
                ? Optional.of(
                        "the column availability also counts a leader that is cut off; to compare algorithms under partitions, use majorityAvailability")
                : Optional.empty();
    }

    private static Fault unwrap(Fault fault) {
        if (fault instanceof Fault.When when) {
            return unwrap(when.then());
        }
        return fault instanceof Fault.Drawn drawn ? unwrap(drawn.then()) : fault;
    }

    private static boolean closesConnections(Fault scheduled) {
        Fault fault = unwrap(scheduled);
        return (fault instanceof Fault.Crash crash && !crash.silent())
                || (fault instanceof Fault.Partition partition && !partition.silent())
                || (fault instanceof Fault.Cut cut && !cut.silent())
                || fault instanceof Fault.Flap
                || fault instanceof Fault.Restore
                || (fault instanceof Fault.Every every
                        && !Collections.disjoint(every.pick().keySet(), CLOSING));
    }
}
