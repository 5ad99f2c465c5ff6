package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.MemberList;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.PropertyType;
import java.util.List;
import java.util.Set;

/**
 * Checks the property {@code one-leader-once-connected} (rule R15 in {@code docs/internals/protocol/confirmation.md}):
 * if two leaders can reach each other, and one has the other in its member list, one of them must stop leading within
 * {@code boundNanos}. Unlike the election's other properties, this property is guaranteed even after a node with an old
 * or empty disk has elected itself because it wrongly believed that it was the only voter.
 */
final class SplitBrainCheck implements Checker {
    private final long boundNanos;
    /** The two leaders that are connected; empty if there are none. */
    private List<NodeId> leaders = List.of();

    private long sinceNanos;

    SplitBrainCheck(long boundNanos) {
        this.boundNanos = boundNanos;
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of(PropertyType.ONE_LEADER_ONCE_CONNECTED.key());
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        judge(world);
    }

    @Override
    public void atEnd(World world) {
        judge(world);
    }

    private void judge(World world) {
        List<NodeId> now = findConnectedLeaders(world);
        if (!now.equals(leaders)) {
            leaders = now;
            sinceNanos = world.now();
        } else if (!now.isEmpty() && world.now() - sinceNanos > boundNanos) {
            sinceNanos = world.now();
            world.violation(
                    PropertyType.ONE_LEADER_ONCE_CONNECTED.key(),
                    now.get(0),
                    now.get(0) + " and " + now.get(1) + " both lead");
        }
    }

    private static List<NodeId> findConnectedLeaders(World world) {
        for (NodeId node : world.nodes()) {
            if (!ElectionChecks.isLeaderNow(node, world)) {
                continue;
            }
            MemberList members = world.kernel(node, ElectionProgram.PART, ElectionKernel.class)
                    .memberList();
            for (NodeId other : world.nodes()) {
                if (!other.equals(node)
                        && ElectionChecks.isLeaderNow(other, world)
                        && members != null
                        && members.member(other).isPresent()
                        && world.connected(node, other)) {
                    return List.of(node, other);
                }
            }
        }
        return List.of();
    }
}
