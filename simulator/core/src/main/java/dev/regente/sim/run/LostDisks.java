package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.World;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.scenario.Assumption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Knows the nodes that lack records which they once had, and notes the assumptions that this breaks. */
final class LostDisks {

    private enum Loss {
        EMPTY,
        /** The node skips more terms than it can have forgotten. */
        FIRST_COPY,
        /** The node may skip to a term that it has used after an earlier return. */
        LATER_COPY
    }

    private final SystemRun system;
    private final Assumptions assumptions;
    private final Map<NodeId, Loss> losses = new TreeMap<>();
    private final Set<NodeId> everRestored = new TreeSet<>();

    LostDisks(SystemRun system, Assumptions assumptions) {
        this.system = system;
        this.assumptions = assumptions;
    }

    /** Forgets the losses of nodes that vote again. Call it before each fault, which may stop such a node. */
    void update(World world) {
        for (NodeId node : List.copyOf(losses.keySet())) {
            if (world.isUp(node) && system.hasRegainedVote(node, world)) {
                losses.remove(node);
            }
        }
    }

    /** Notes that these nodes lose their disks, unless they run. */
    void wiped(List<NodeId> nodes, World world) {
        assumptions.note(Assumption.NO_DISK_LOSS, "a disk was lost");
        nodes.stream().filter(node -> !world.isUp(node)).forEach(node -> losses.put(node, Loss.EMPTY));
        noteVoters(nodes, world);
    }

    /** Notes that these nodes get older copies of their disks. */
    void restored(List<NodeId> nodes, World world) {
        assumptions.note(Assumption.NO_DISK_LOSS, "a disk was restored from an older copy");
        for (NodeId node : nodes) {
            Loss loss = everRestored.add(node) ? Loss.FIRST_COPY : Loss.LATER_COPY;
            losses.merge(node, loss, (before, now) -> before == Loss.EMPTY ? before : now);
        }
        noteVoters(nodes, world);
    }

    private void noteVoters(List<NodeId> hit, World world) {
        // nobody has to accept the disk of such a node before it leads, so it may break what the lost one has promised
        if (hit.stream().anyMatch(system::wasOnlyVoter)) {
            assumptions.note(Assumption.HONEST_DISK, "a node that was the only voter has an old or empty disk");
        }
        List<NodeId> voters = system.changesMembers() ? system.voters(world) : world.nodes();
        long empty =
                voters.stream().filter(node -> losses.get(node) == Loss.EMPTY).count();
        if (2 * empty > voters.size()) {
            assumptions.note(Assumption.MAJORITY_OF_DISKS, empty + " of " + voters.size() + " voters lost their disks");
        } else if (losses.keySet().containsAll(voters)
                && voters.stream().anyMatch(node -> losses.get(node) != Loss.FIRST_COPY)) {
            assumptions.note(Assumption.MAJORITY_OF_DISKS, "every voter has an old or empty disk");
        }
    }
}
