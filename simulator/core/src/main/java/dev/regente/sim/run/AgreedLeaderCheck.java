package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Checks the liveness property {@code agreed-leader} (guarantee L1 in {@code docs/concepts/guarantees.md}): within a
 * time bound after the last fault, all running nodes agree on one leader. Nothing is required if no majority is
 * running, if a link between two running nodes stays cut, or if the run ends before the bound has passed.
 */
final class AgreedLeaderCheck implements Checker {
    private final LeaderView view;
    private final LongSupplier lastFaultEnd;
    private final LongSupplier bound;
    private long agreedAfter = -1;
    private boolean decided;

    AgreedLeaderCheck(LeaderView view, LongSupplier lastFaultEnd, LongSupplier bound) {
        this.view = view;
        this.lastFaultEnd = lastFaultEnd;
        this.bound = bound;
    }

    @Override
    public void after(Occurrence o, World world) {
        long faultEnd = lastFaultEnd.getAsLong();
        long boundNanos = bound.getAsLong();
        if (o.kind() == Occurrence.Kind.STARTED && world.now() == agreedAfter) {
            // A node has started at the very instant at which agreement was recorded, as when a restart ends the last
            // fault. That agreement did not include the new process, so it must be reached again.
            agreedAfter = -1;
        }
        if (boundNanos == 0 || decided || world.now() < faultEnd || agreedAfter == faultEnd) {
            return;
        }
        if (view.agreedLeader(world) != null) {
            agreedAfter = faultEnd;
        } else if (world.now() > faultEnd + boundNanos) {
            decided = true;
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
