package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Checks the liveness property {@code agreed-leader} (guarantee L1 in {@code docs/concepts/guarantees.md}): within a
 * time bound after the last fault, all running nodes agree on one leader. Nothing is required if no majority is
 * running, if a link between two running nodes stays cut, or if the run ends before the bound has passed.
 *
 * <p>An agreement from before the last fault counts only if it lasts for the bound. If it ends earlier, the bound begins
 * again, because a lost message or a leadership transfer may have ended it just before the deadline.
 */
final class AgreedLeaderCheck implements Checker {
    private final LeaderView view;
    private final FaultScheduler faults;
    private final NodeHealth health;
    private final LongSupplier bound;
    /** Whether an agreement from before the last fault counts at once, as up to release 0.7. */
    private final boolean legacy;

    private final boolean predatesRelease010;
    private long agreedAfter = -1;
    private boolean decided;
    private boolean wasAgreed;
    private long lastAgreedNanos;

    AgreedLeaderCheck(
            LeaderView view, FaultScheduler faults, NodeHealth health, LongSupplier bound, Scenario.Cluster cluster) {
        this.legacy = LibrarySettings.isOn(cluster, LibrarySettings.LEGACY_CHECKS);
        this.predatesRelease010 = LibrarySettings.predatesRelease010(cluster);
        this.health = health;
        this.view = view;
        this.faults = faults;
        this.bound = bound;
    }

    @Override
    public void after(Occurrence o, World world) {
        long faultEnd = faults.lastFaultEndNanos();
        long boundNanos = bound.getAsLong();
        boolean agreed = view.agreedLeader(world) != null;
        boolean isNew = agreed && !wasAgreed && !o.isFaultOrRepair();
        wasAgreed = agreed;
        if (world.now() == agreedAfter && (legacy ? o.kind() == Occurrence.Kind.STARTED : o.isFaultOrRepair())) {
            // The agreement was reached at this very instant, but before its last fault or restart.
            agreedAfter = -1;
        }
        if (boundNanos == 0 || decided || world.now() < faultEnd || agreedAfter == faultEnd) {
            return;
        }
        boolean countsAtOnce = legacy || (predatesRelease010 && faults.hasLastingImpairment());
        if (agreed && (countsAtOnce || isNew || world.now() > faultEnd + boundNanos)) {
            agreedAfter = faultEnd;
        } else if (agreed) {
            lastAgreedNanos = world.now();
        } else if (world.now() > Math.max(faultEnd, lastAgreedNanos) + boundNanos) {
            // Unhealthy nodes may recover, and then get the whole time again.
            decided = health.excuse("agreed-leader") == null;
            lastAgreedNanos = world.now();
            if (canAgree(world)) {
                world.violation(
                        "agreed-leader",
                        o.node(),
                        "the nodes still do not agree on a leader " + boundNanos / 1_000_000 + " ms after the last"
                                + " fault");
            }
        }
    }

    private static boolean canAgree(World world) {
        List<NodeId> running = world.nodes().stream()
                .filter(node -> world.isUp(node) && !world.isPaused(node))
                .toList();
        return 2 * running.size() > world.nodes().size()
                && running.stream().allMatch(from -> reachesAll(from, running, world));
    }

    private static boolean reachesAll(NodeId from, List<NodeId> nodes, World world) {
        return nodes.stream().allMatch(to -> from.equals(to) || world.connected(from, to));
    }
}
