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

/**
 * Tracks the nodes whose disks were wiped or restored from a backup, and records which of the algorithm's assumptions
 * about durable storage these losses break.
 */
final class LostDiskTracker {

    private enum Loss {
        EMPTY,
        /**
         * Restored from a backup for the first time. This is safe, because the node skips more terms than it can have
         * forgotten.
         */
        FIRST_COPY,
        /** Restored from a backup again. The node may skip to a term that it already used after the earlier restore. */
        LATER_COPY
    }

    private final SystemRun system;
    private final Assumptions assumptions;
    private final Map<NodeId, Loss> losses = new TreeMap<>();
    private final Set<NodeId> everRestored = new TreeSet<>();

    LostDiskTracker(SystemRun system, Assumptions assumptions) {
        this.system = system;
        this.assumptions = assumptions;
    }

    /**
     * Forgets the losses of nodes that can vote again. Call it before each fault, because the fault may stop such a
     * node, and only a running node can be queried.
     */
    void forgetRecoveredNodes(World world) {
        for (NodeId node : List.copyOf(losses.keySet())) {
            if (world.isUp(node) && system.hasRegainedVote(node, world)) {
                losses.remove(node);
            }
        }
    }

    /** Records that the disks of the given nodes are wiped. Running nodes keep their disks. */
    void recordWipe(List<NodeId> nodes, World world) {
        assumptions.markBroken(Assumption.NO_DISK_LOSS, "a disk was lost");
        nodes.stream().filter(node -> !world.isUp(node)).forEach(node -> losses.put(node, Loss.EMPTY));
        checkVoterDiskAssumptions(nodes, world);
    }

    /** Records that the disks of the given nodes are restored from older copies. */
    void recordRestore(List<NodeId> nodes, World world) {
        assumptions.markBroken(Assumption.NO_DISK_LOSS, "a disk was restored from an older copy");
        for (NodeId node : nodes) {
            Loss loss = everRestored.add(node) ? Loss.FIRST_COPY : Loss.LATER_COPY;
            losses.merge(node, loss, (before, now) -> before == Loss.EMPTY ? before : now);
        }
        checkVoterDiskAssumptions(nodes, world);
    }

    private void checkVoterDiskAssumptions(List<NodeId> hit, World world) {
        // A former sole voter can become leader without asking any peer, so it may contradict the votes that were lost
        // with its disk.
        if (hit.stream().anyMatch(system::wasOnlyVoter)) {
            assumptions.markBroken(
                    Assumption.HONEST_DISK,
                    "a node that was once the cluster's only voter had its"
                            + " disk wiped or restored from an older copy");
        }
        List<NodeId> voters = system.changesMembers() ? system.voters(world) : world.nodes();
        long empty =
                voters.stream().filter(node -> losses.get(node) == Loss.EMPTY).count();
        if (2 * empty > voters.size()) {
            assumptions.markBroken(
                    Assumption.MAJORITY_OF_DISKS, empty + " of " + voters.size() + " voters lost their disks");
        } else if (losses.keySet().containsAll(voters)
                && voters.stream().anyMatch(node -> losses.get(node) != Loss.FIRST_COPY)) {
            assumptions.markBroken(
                    Assumption.MAJORITY_OF_DISKS, "every voter had its disk wiped or restored from an" + " older copy");
        }
    }
}
