package dev.regente.sim.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.PropertyType;
import java.util.Set;

/**
 * Checks the liveness property {@code leader-within-bound} (guarantee L1 in {@code docs/concepts/guarantees.md}): if an
 * eligible node has working two-way links with a majority, and nothing disturbs the cluster, some node becomes the
 * leader within {@code boundNanos}, or later by what {@link LateMessages} may have cost.
 *
 * <p>The nodes outside that majority may stay cut off forever, in one direction or in both. In this the check differs
 * from the property {@code agreed-leader}, which applies only when all running nodes are connected.
 */
public final class LeaderWithinBoundCheck implements Checker {
    private final DisturbanceTracker disturbances;
    private final long boundNanos;
    private long ledNanos;
    private boolean reported;

    LeaderWithinBoundCheck(DisturbanceTracker disturbances, long boundNanos) {
        this.disturbances = disturbances;
        this.boundNanos = boundNanos;
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of(PropertyType.LEADER_WITHIN_BOUND.key());
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (reported || node == null || !ElectionProgram.PART.equals(occurrence.part())) {
            return;
        }
        long now = world.now();
        long since = Math.max(ledNanos, disturbances.lastDisturbanceNanos());
        if (ElectionChecks.isLeaderNow(node, world)) {
            ledNanos = now;
        } else if (now - since > boundNanos && now - since > disturbances.lateMessages.extendBound(boundNanos, since)) {
            for (NodeId each : world.nodes()) {
                if (disturbances.couldLead(each, world)) {
                    reported = !disturbances.mayExcuseTemporarily();
                    world.violation(
                            PropertyType.LEADER_WITHIN_BOUND.key(),
                            each,
                            "there has been no leader for " + boundNanos / 1_000_000 + " ms, although " + each
                                    + " can reach a majority of the nodes and could have been elected");
                    break;
                }
            }
            // Check again after the bound has passed once more.
            ledNanos = now;
        }
    }
}
