package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.NonVoting;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.MemberList;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.scenario.Assumption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Reads the voters' records, and marks an assumption as broken when a lost or restored disk meets one of the exceptions
 * in {@code docs/library/recovery.md}. The exceptions for one and two voters are stated in terms of the lists and terms
 * on the disks, which a scenario does not determine, so those excuses rest on what the kernels have stored.
 */
final class DiskAssumptions implements Checker {
    private final Set<NodeId> firstVoters;
    private final Predicate<NodeId> wasOnlyVoter;
    private final Assumptions assumptions;
    private final DisturbanceTracker disturbances;

    /** What each node had on its disk when it last crashed. */
    private final Map<NodeId, Optional<TermRecord>> atCrash = new TreeMap<>();
    /** The nodes that were wiped while a majority of the first voters was new, each with the number of new voters. */
    private final Map<NodeId, Long> mayFoundAgain = new TreeMap<>();
    /** The nodes whose disks are asking for their admission. */
    private final Set<NodeId> asking = new TreeSet<>();

    private long highestSkippedTo;

    DiskAssumptions(
            List<NodeId> firstVoters,
            Predicate<NodeId> wasOnlyVoter,
            Assumptions assumptions,
            DisturbanceTracker disturbances) {
        this.disturbances = disturbances;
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
                noteIfMajorityIsNew(node, now, world);
            }
        } else if (occurrence.event() != null
                && ElectionProgram.PART.equals(occurrence.part())
                && world.kernel(node, ElectionProgram.PART) instanceof ElectionKernel kernel) {
            if (mayFoundAgain.containsKey(node)) {
                // The greeting that admits the node is evidence too, but its tracker is called after this checker.
                disturbances.admissions.after(occurrence, world);
                checkSecondCluster(node, kernel, world);
            }
            TermRecord record = kernel.termRecord();
            if (!record.disk().admitted()) {
                asking.add(node);
            } else if (asking.remove(node)
                    && record.promisedTerm() >= TermRecord.Disk.LEAP
                    && occurrence.kind() != Occurrence.Kind.STARTED) {
                checkTwoVoters(node, record, world);
            }
        }
    }

    /** A node that finds itself the only voter elects itself, and asks nobody whether the cluster has grown since. */
    private void checkStaleOnlyVoter(NodeId node, Optional<TermRecord> record) {
        Set<NodeId> voters = record.map(TermRecord::memberList)
                .map(members -> Set.copyOf(members.voters()))
                .orElse(firstVoters);
        if (wasOnlyVoter.test(node) && voters.equals(Set.of(node))) {
            assumptions.markBroken(
                    Assumption.HONEST_DISK,
                    "a node that was once the cluster's only voter had its disk wiped or restored from an older copy");
        }
    }

    /** A voter that was never admitted is as new as a wiped one, so the two can form a cluster. */
    private void noteIfMajorityIsNew(NodeId node, Optional<TermRecord> record, World world) {
        long fresh = firstVoters.stream()
                .filter(each -> !wasAdmitted(readRecord(each, world)))
                .count();
        boolean hasFounded = wasAdmitted(atCrash.get(node)) || isKnownToAdmittedVoter(node, world);
        if (record.isEmpty() && hasFounded && 2 * fresh > firstVoters.size()) {
            mayFoundAgain.put(node, fresh);
        }
    }

    /** A peer may have founded the cluster with a disk that was lost before it had stored its own admission. */
    private boolean isKnownToAdmittedVoter(NodeId node, World world) {
        return firstVoters.stream()
                .map(peer ->
                        world.isUp(peer) && world.kernel(peer, ElectionProgram.PART) instanceof ElectionKernel kernel
                                ? Optional.of(kernel.termRecord())
                                : readRecord(peer, world))
                .anyMatch(record -> wasAdmitted(record)
                        && !record.orElseThrow().listPeerDisks(node::equals).isEmpty());
    }

    private void checkSecondCluster(NodeId node, ElectionKernel kernel, World world) {
        if (kernel.isAdmitted()) {
            long fresh = mayFoundAgain.remove(node);
            boolean hasReachedSurvivor = disturbances.admissions.hasHeardOfEarlierDisk(node, world);
            // A replacement takes over the term of the others; a founder begins without one.
            if (kernel.termRecord().promisedTerm() == 0 && !hasReachedSurvivor) {
                markDisksLost(
                        fresh + " of " + firstVoters.size() + " voters lost their disks or had never been admitted");
            }
        }
    }

    /** Checks the three cases that remain when a disk skips terms because it has one other voter or none. */
    private void checkTwoVoters(NodeId node, TermRecord admitted, World world) {
        MemberList pair = admitted.memberList();
        if (pair == null || pair.voters().size() > 2) {
            return;
        }
        String disk = "the disk of " + node + ", one of at most two voters, ";
        if (admitted.promisedTerm() < highestSkippedTo + TermRecord.Disk.LEAP / 2 && highestSkippedTo > 0) {
            markDisksLost(disk + "skipped to the same terms as an earlier one");
        }
        highestSkippedTo = Math.max(highestSkippedTo, admitted.promisedTerm());
        disturbances.recordSkipAmongTwoVoters();
        for (NodeId other : world.nodes()) {
            TermRecord unasked = readRecord(other, world).orElse(null);
            MemberList theirs = unasked == null ? null : unasked.memberList();
            if (pair.voters().contains(other)
                    || theirs == null
                    || !theirs.voters().contains(other)) {
                continue;
            }
            long outside = theirs.voters().stream()
                    .filter(each -> !pair.voters().contains(each))
                    .count();
            if (theirs.id().compareTo(pair.id()) > 0
                    && 2 * outside > theirs.voters().size()) {
                markDisksLost(disk + "missed a list that needs neither of them");
            } else if (unasked.leaseNanos() > admitted.leaseNanos()) {
                markDisksLost(disk + "does not know the longer lease of " + other);
            }
        }
    }

    /**
     * Returns whether the newest list on any disk has one voter, which waits because its own disk is from before that list.
     * Only an operator can tell it that no voter was added since (rule R13), so no leader is due.
     */
    static boolean hasOnlyVoterLostItsList(World world, AdmissionEvidence admissions) {
        return world.nodes().stream()
                .filter(node -> admissions.hasLostDisk(node) && isToldThatItIsAlone(node, world))
                .anyMatch(node -> findNewestVoters(world).equals(Set.of(node)));
    }

    private static boolean isToldThatItIsAlone(NodeId node, World world) {
        NonVoting obstacle =
                world.isUp(node) && world.kernel(node, ElectionProgram.PART) instanceof ElectionKernel kernel
                        ? kernel.findObstacle()
                        : null;
        return obstacle != null
                && (obstacle.cause() == NonVoting.Cause.RESTORED_ONLY_VOTER
                        || obstacle.cause() == NonVoting.Cause.EMPTY_ONLY_VOTER);
    }

    private static Set<NodeId> findNewestVoters(World world) {
        return world.nodes().stream()
                .flatMap(node -> readRecord(node, world).map(TermRecord::memberList).stream())
                .max(Comparator.comparing(MemberList::id))
                .map(newest -> Set.copyOf(newest.voters()))
                .orElse(Set.of());
    }

    private void markDisksLost(String why) {
        assumptions.markBroken(Assumption.MAJORITY_OF_DISKS, why);
    }

    private static boolean wasAdmitted(Optional<TermRecord> record) {
        return record.filter(it -> it.disk().admitted() || it.disk().returned()).isPresent();
    }

    static Optional<TermRecord> readRecord(NodeId node, World world) {
        List<Value> records = world.disk(node).durable(ElectionProgram.PART, TermRecord.STORE);
        return records.isEmpty()
                ? Optional.empty()
                : Optional.of(TermRecord.fromValue(records.get(records.size() - 1)));
    }
}
