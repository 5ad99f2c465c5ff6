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
        /** The disk was wiped. */
        EMPTY,
        /**
         * The disk was restored from a backup for the first time. This is safe: a node that notices a restore raises
         * its term by a large step, beyond any term that it may have forgotten.
         */
        FIRST_COPY,
        /**
         * The disk was restored from a backup once more. This is not safe, because raising its term again may bring the
         * node to a term that it already used after the earlier restore.
         */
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
     * Stops tracking the nodes that have recovered from their disk loss and can vote again. Call this method before
     * each fault, because the fault may stop such a node, and only a running node can be asked whether it may vote. The
     * kernel's word is safe here: a node that regains its vote too early only takes an excuse away. A restored disk counts
     * until its admission is durable, because a restart would otherwise find the copy again.
     */
    void forgetRecoveredNodes(World world) {
        for (NodeId node : List.copyOf(losses.keySet())) {
            if (world.isUp(node) && system.hasRegainedVote(node, world) && !system.isStoredAsRestored(node, world)) {
                losses.remove(node);
            }
        }
    }

    /**
     * Records that a fault wipes the disks of the given nodes. Only nodes that are down count as having lost their
     * disks, because a wipe has no effect on a running node.
     */
    void recordWipe(List<NodeId> nodes, World world) {
        assumptions.markBroken(Assumption.NO_DISK_LOSS, "a disk was lost");
        nodes.stream().filter(node -> !world.isUp(node)).forEach(node -> losses.put(node, Loss.EMPTY));
        markBrokenDiskAssumptions(nodes, world);
    }

    /** Records that the disks of the given nodes are restored from older copies. */
    void recordRestore(List<NodeId> nodes, World world) {
        assumptions.markBroken(Assumption.NO_DISK_LOSS, "a disk was restored from an older copy");
        for (NodeId node : nodes) {
            Loss loss = everRestored.add(node) ? Loss.FIRST_COPY : Loss.LATER_COPY;
            losses.merge(node, loss, (before, now) -> before == Loss.EMPTY ? before : now);
        }
        markBrokenDiskAssumptions(nodes, world);
    }

    private void markBrokenDiskAssumptions(List<NodeId> hit, World world) {
        // A node that was once the only voter may, with an old or empty disk, elect itself without asking any peer. It
        // may then contradict the votes that were lost with its disk.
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
                    Assumption.MAJORITY_OF_DISKS, "every voter had its disk wiped or restored from an older copy");
        }
    }
}
