package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.History;
import dev.regente.election.protocol.MemberList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A voter's durable votes, written as one record before any message that depends on them is sent.
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 *
 * @param promisedTerm the highest term in which this node has voted or acknowledged, 0 if none. It supports no lower
 *     term
 * @param promisedTo the only candidate that may get the vote in that term; null if none may
 * @param ackedTerm the highest term in which this node has acknowledged a leader. A vote sets it in advance, so
 *     that acknowledging the winner's first heartbeat needs no second write
 * @param ackedLeader the leader acknowledged in that term; overwritten, but never cleared
 * @param leaseNanos the longest barrier that may still be in force when this voter restarts (rule R5)
 * @param disk the disk that holds the record
 * @param memberList the newest member list (rule R14); null if the members are still those in the settings
 * @param conflicts the conflicts with other nodes' membership histories (rule R15)
 */
public record TermRecord(
        long promisedTerm,
        NodeId promisedTo,
        long ackedTerm,
        NodeId ackedLeader,
        long leaseNanos,
        Disk disk,
        @Nullable MemberList memberList,
        MembershipConflicts conflicts) {

    /** The name of the store for these records; it keeps only the last one. */
    public static final String STORE = "term";

    /** The name under which a data directory keeps the record of a node's single election. */
    public static final String SINGLE_ELECTION_FILE = "election-" + STORE;

    /** The name of the table in which a data directory keeps the records of named elections. */
    public static final String NAMED_ELECTIONS_FILE = "elections";

    /**
     * The disk of a node, and the disks that it knows of the other nodes (rule R13).
     *
     * @param self the node that owns the disk
     * @param identity the random number of the data directory
     * @param boot the number of times the node has started
     * @param peers the identities of the other nodes' disks, as they were first seen
     * @param admitted whether this disk may vote
     * @param replacing whether this disk has asked to replace a lost disk, and was not admitted since
     * @param copy the {@linkplain dev.regente.election.kernel.Restored#copy number} of the last known restore from a
     *     copy; 0 if there was none. A different number at the start reveals that the disk was restored again
     * @param returned whether the disk was restored from a copy and not admitted since, so that it may lack votes
     */
    public record Disk(
            NodeId self,
            long identity,
            int boot,
            KnownDisks peers,
            boolean admitted,
            boolean replacing,
            long copy,
            boolean returned) {
        /**
         * The amount by which the boot number and the term are raised after a restore. It is more than the boots and
         * terms that a node can go through between a backup and its restore, unless another such jump lies
         * between the two. With that exception, messages of the original disk count as those of an earlier boot, and no
         * fencing token is issued twice.
         */
        public static final int LEAP = 1_000_000;

        /** Returns false if this disk has only waited: it was never admitted, and never asked to replace a lost one. */
        public boolean mayHaveVoted() {
            return admitted || replacing || returned;
        }

        Disk withNextBoot() {
            return new Disk(self, identity, boot + 1, peers, admitted, replacing, copy, returned);
        }

        Disk asAdmitted() {
            return new Disk(self, identity, boot, peers, true, false, copy, false);
        }

        /** Marks that this disk asks to replace a lost one. From then on it cannot be admitted in another way. */
        Disk asReplacing() {
            return new Disk(self, identity, boot, peers, admitted, true, copy, returned);
        }

        /**
         * Returns this disk marked as restored from a copy, so that its record may be older than the node's last vote.
         * The disk loses its right to vote, and its boot number is raised by {@link #LEAP}.
         *
         * <p>A disk that was never admitted might belong to another node, so it is not marked as {@code returned} yet.
         * {@code newCopy} is still recorded, so that the later admission treats the disk as a copy.
         */
        Disk asRestoredFromCopy(long newCopy) {
            boolean voted = admitted || returned;
            int nextBoot = boot == 0 ? 0 : (int) Math.min(Integer.MAX_VALUE - LEAP, (long) boot + LEAP);
            return new Disk(self, identity, nextBoot, peers, false, voted || replacing, newCopy, voted);
        }

        /**
         * Returns this disk with a boot number above both its present one and {@code usedBoot}, which another process
         * has used.
         */
        Disk withBootAbove(int usedBoot) {
            return new Disk(self, identity, Math.max(boot, usedBoot) + 1, peers, admitted, replacing, copy, returned);
        }

        Disk withoutPeer(NodeId peer) {
            return new Disk(self, identity, boot, peers.without(peer), admitted, replacing, copy, returned);
        }

        Disk withPeer(NodeId peer, long peerIdentity, int returnedBoot) {
            KnownDisks known = peers.with(peer, peerIdentity, returnedBoot);
            return new Disk(self, identity, boot, known, admitted, replacing, copy, returned);
        }
    }

    /** Returns the record of a node that never voted. */
    static TermRecord createEmpty(NodeId self, long identity) {
        return new TermRecord(
                0,
                null,
                0,
                null,
                0,
                new Disk(self, identity, 0, KnownDisks.NONE, false, false, 0, false),
                null,
                MembershipConflicts.NONE);
    }

    /** Returns how many times the node has started. */
    public int boot() {
        return disk.boot;
    }

    /**
     * Returns the ids of former members. They are taken from the member list's history, and also from the nodes whose
     * disks are known but that are no longer members, because release 0.3 kept no history.
     */
    public Set<NodeId> collectRemovedMembers() {
        Set<NodeId> removed = new TreeSet<>();
        if (memberList != null) {
            removed.addAll(memberList.history().removed());
            removed.addAll(disk.peers.listNodes());
            removed.add(disk.self);
            memberList.members().forEach(each -> removed.remove(each.id()));
        }
        return removed;
    }

    /** Returns whether a node of this number was a member, and is none now. */
    public boolean wasRemoved() {
        if (memberList == null || memberList.member(disk.self).isPresent()) {
            return false;
        }
        // A full history may have dropped this node, but its own disk still knows that it had a vote.
        List<NodeId> removed = memberList.history().removed();
        return removed.contains(disk.self)
                || (removed.size() == History.MOST_REMOVED && (disk.admitted || disk.returned));
    }

    TermRecord withNextBoot(long barrierNanos) {
        long longest = Math.max(leaseNanos, barrierNanos);
        return new TermRecord(
                promisedTerm, promisedTo, ackedTerm, ackedLeader, longest, disk.withNextBoot(), memberList, conflicts);
    }

    TermRecord with(Disk other) {
        return new TermRecord(
                promisedTerm, promisedTo, ackedTerm, ackedLeader, leaseNanos, other, memberList, conflicts);
    }

    /**
     * Adds the acknowledgement of a leader, which is a vote in its term too (R3).
     *
     * @param barrierNanos the longest barrier that can still be in force here
     */
    TermRecord withAck(long term, NodeId leader, long barrierNanos) {
        return new TermRecord(term, leader, term, leader, barrierNanos, disk, memberList, conflicts);
    }

    /**
     * Adds the acknowledgement of a leader, but no vote: this is used only if the rule {@code ACK_RAISES_PROMISE} is
     * off.
     */
    TermRecord withAckOnly(long term, NodeId leader, long barrierNanos) {
        return new TermRecord(promisedTerm, promisedTo, term, leader, barrierNanos, disk, memberList, conflicts);
    }

    /**
     * Admits a new disk in the place of a lost one. The new disk votes only in terms above {@code term}, the highest in
     * which other nodes have voted.
     */
    TermRecord asReplacementOfLostDisk(long term, long barrierNanos) {
        // A replacement disk belongs to the cluster that has accepted it, so earlier conflicts no longer apply.
        MembershipConflicts kept = disk.returned ? conflicts : MembershipConflicts.NONE;
        return new TermRecord(term, null, 0, null, barrierNanos, disk.asAdmitted(), memberList, kept);
    }

    /**
     * Returns a record that refuses every vote in its term, even a repeated one, and is otherwise the same. The next vote
     * or acknowledgement sets {@link #promisedTo} again.
     */
    public TermRecord withoutRepeatableVote() {
        return new TermRecord(promisedTerm, null, ackedTerm, ackedLeader, leaseNanos, disk, memberList, conflicts);
    }

    /** Returns the identities of the disks that this node knows of these peers. */
    public List<Long> listPeerDisks(Predicate<NodeId> peers) {
        return disk.peers.listNodes().stream()
                .filter(peers)
                .map(disk.peers::findIdentity)
                .toList();
    }

    /**
     * Returns the record of a node that an operator has made the only voter. It forgets the other nodes' disks, so
     * that they can join again with new ones.
     *
     * @param copy the present {@link Disk#copy} of the directory
     */
    public TermRecord forceAlone(long term, long copy) {
        Disk alone = new Disk(disk.self, disk.identity, disk.boot, KnownDisks.NONE, true, false, copy, false);
        return new TermRecord(
                term, null, 0, null, leaseNanos, alone, null, new MembershipConflicts(null, conflicts.earlierDisks()));
    }

    /** Replaces the member list. */
    TermRecord with(MemberList newer) {
        return new TermRecord(promisedTerm, promisedTo, ackedTerm, ackedLeader, leaseNanos, disk, newer, conflicts);
    }

    TermRecord with(MembershipConflicts found) {
        return new TermRecord(promisedTerm, promisedTo, ackedTerm, ackedLeader, leaseNanos, disk, memberList, found);
    }

    /** Returns this record as plain data. */
    public Value.Rec toValue() {
        Value.Rec rec = Value.rec("term-record")
                .with("promisedTerm", promisedTerm)
                .with("promisedTo", promisedTo)
                .with("ackedTerm", ackedTerm)
                .with("ackedLeader", ackedLeader)
                .with("leaseNanos", leaseNanos)
                .with("self", disk.self)
                .with("identity", disk.identity)
                .with("boot", disk.boot)
                .with("admitted", disk.admitted)
                .with("peers", new Value.Seq(disk.peers.records()));
        // The following fields are rarely set, and are omitted otherwise.
        rec = disk.replacing ? rec.with("replacing", true) : rec;
        rec = disk.copy != 0 ? rec.with("copy", disk.copy) : rec;
        rec = disk.returned ? rec.with("returned", true) : rec;
        rec = conflicts.equals(MembershipConflicts.NONE) ? rec : rec.with("conflicts", conflicts.toValue());
        return memberList == null ? rec : rec.with("configuration", memberList.toValue());
    }

    /**
     * Reads a record from the plain data of {@link #toValue}.
     *
     * @throws IllegalArgumentException if the value is not a term record
     */
    public static TermRecord fromValue(Value value) {
        if (!(value instanceof Value.Rec rec) || !rec.name().equals("term-record")) {
            throw new IllegalArgumentException("expected a term record, but found " + value);
        }
        KnownDisks peers = KnownDisks.NONE;
        for (Value each : rec.seq("peers")) {
            Value.Rec peer = (Value.Rec) each;
            peers = peers.with(peer.node("node"), peer.num("identity"), KnownDisks.findRestoredBoot(peer));
        }
        return new TermRecord(
                rec.num("promisedTerm"),
                rec.node("promisedTo"),
                rec.num("ackedTerm"),
                rec.node("ackedLeader"),
                rec.num("leaseNanos"),
                new Disk(
                        rec.node("self"),
                        rec.num("identity"),
                        rec.integer("boot"),
                        peers,
                        rec.flag("admitted"),
                        rec.has("replacing") && rec.flag("replacing"),
                        rec.has("copy") ? rec.num("copy") : 0,
                        rec.has("returned") && rec.flag("returned")),
                rec.has("configuration") ? MemberList.fromValue((Value.Rec) rec.get("configuration")) : null,
                rec.has("conflicts") ? MembershipConflicts.fromValue(rec.rec("conflicts")) : MembershipConflicts.NONE);
    }
}
