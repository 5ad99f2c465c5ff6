package dev.regente.sim.election;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.scenario.Assumption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads the voters' records, and marks an assumption as broken when a lost or restored disk meets one of the exceptions
 * in {@code docs/concepts/guarantees.md}.
 */
final class DiskAssumptions implements Checker {
    private final Set<NodeId> firstVoters;
    private final Predicate<NodeId> wasOnlyVoter;
    private final Assumptions assumptions;

    /** What each node had on its disk when it last crashed. */
    private final Map<NodeId, Optional<TermRecord>> atCrash = new TreeMap<>();

    DiskAssumptions(List<NodeId> firstVoters, Predicate<NodeId> wasOnlyVoter, Assumptions assumptions) {
        this.firstVoters = Set.copyOf(firstVoters);
        this.wasOnlyVoter = wasOnlyVoter;
        this.assumptions = assumptions;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (occurrence.kind() == Occurrence.Kind.CRASHED) {
            atCrash.put(node, readRecord(node, world));
        } else if (occurrence.kind() == Occurrence.Kind.DISK && atCrash.containsKey(node) && !world.isUp(node)) {
            Optional<TermRecord> now = readRecord(node, world);
            if (!now.equals(atCrash.get(node))) {
                checkStaleOnlyVoter(node, now);
                checkSecondCluster(node, now, world);
            }
        }
    }

    /** A node that finds itself the only voter elects itself, and asks nobody whether the cluster has grown since. */
    private void checkStaleOnlyVoter(NodeId node, Optional<TermRecord> record) {
        Set<NodeId> voters = record.map(TermRecord::configuration)
                .map(members -> Set.copyOf(members.voters()))
                .orElse(firstVoters);
        if (wasOnlyVoter.test(node) && voters.equals(Set.of(node))) {
            assumptions.markBroken(
                    Assumption.HONEST_DISK,
                    "a node that was once the cluster's only voter had its disk wiped or restored from an older copy");
        }
    }

    /** A voter that was never admitted is as new as a wiped one, so the two can form a cluster. */
    private void checkSecondCluster(NodeId node, Optional<TermRecord> record, World world) {
        long fresh = firstVoters.stream()
                .filter(each -> !wasAdmitted(readRecord(each, world)))
                .count();
        if (record.isEmpty() && wasAdmitted(atCrash.get(node)) && 2 * fresh > firstVoters.size()) {
            assumptions.markBroken(
                    Assumption.MAJORITY_OF_DISKS,
                    fresh + " of " + firstVoters.size() + " voters lost their disks or had never been admitted");
        }
    }

    private static boolean wasAdmitted(Optional<TermRecord> record) {
        return record.filter(it -> it.disk().admitted() || it.disk().returned()).isPresent();
    }

    private static Optional<TermRecord> readRecord(NodeId node, World world) {
        List<Value> records = world.disk(node).durable(ElectionProgram.PART, TermRecord.STORE);
        return records.isEmpty()
                ? Optional.empty()
                : Optional.of(TermRecord.fromValue(records.get(records.size() - 1)));
    }
}
