package dev.regente.election.confirmation;

import static dev.regente.election.protocol.SavedFlags.optionalFlag;

import dev.regente.election.confirmation.Outbox.FollowUp;
import dev.regente.election.confirmation.Outbox.Kind;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Invariant;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.Release;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.Rule;

/**
 * Gives or refuses this node's votes and acknowledgements, also in its own campaigns.
 *
 * <p>A voter votes for one candidate in each term (R1). After acknowledging a leader, it supports no other node for one
 * lease: this is its {@linkplain dev.regente.election.confirmation barrier} (R2, R3). After a restart it assumes that a
 * barrier is still running: this is the <i>quarantine</i> (R5).
 *
 * <p>The record in memory may be ahead of the one on disk. That is safe, because a message that depends on a write
 * waits in the {@link Outbox} until the write is durable.
 *
 * <p>The <i>record</i> is this node's {@link TermRecord}. The numbered rules are in
 * {@code docs/internals/protocol/confirmation.md}.
 */
final class Voter {
    private final LocalNode node;
    private final Outbox outbox;

    private TermRecord record;
    /**
     * The highest term in which this node has really acknowledged a leader. To save a write, each vote also stores the
     * acknowledgement of the candidate in the record in advance. So this field is lower than the record's {@code
     * ackedTerm} from a vote until the winner's first heartbeat. After a restart it takes the record's value.
     */
    private long ackedTerm;
    /** If set, this voter supports only {@link #barrierLeader} until {@link #barrierUntilNanos}. */
    private boolean hasBarrier;

    private NodeId barrierLeader;
    /** The term of the leader that the barrier protects; 0 for the quarantine after a restart. */
    private long barrierTerm;

    private long barrierUntilNanos;
    /** The end of the quarantine. By then any barrier from before the restart has ended. */
    private long quarantineUntilNanos;
    /** Whether a write has failed. After that, this node must give no more votes or acknowledgements (R1). */
    private boolean writeFailed;

    /** Whether another process has used a copy of this disk before this disk was admitted. */
    private boolean hasClone;

    Voter(LocalNode node, Outbox outbox) {
        this.node = node;
        this.outbox = outbox;
        this.record = TermRecord.createEmpty(node.self(), 0);
    }

    /** Returns the record in memory, which may not be on disk yet. */
    TermRecord termRecord() {
        return record;
    }

    long promisedTerm() {
        return record.promisedTerm();
    }

    long ackedTerm() {
        return ackedTerm;
    }

    boolean hasWriteFailed() {
        return writeFailed;
    }

    /** Returns whether the disk is too slow for this node to win after a transfer; see {@link DiskSpeed}. */
    boolean hasSlowDisk(long nowNanos) {
        return outbox.speed.isSlow(nowNanos);
    }

    /** Times one more write of a slow disk. A follower writes nothing else, so it would never see the disk recover. */
    void retimeSlowDisk() {
        if (hasSlowDisk(node.now()) && !writeFailed) {
            outbox.writeForTiming(record);
        }
    }

    void stopVoting() {
        writeFailed = true;
        outbox.clear();
    }

    /**
     * Begins a new boot from the stored record, and writes the new boot number. Also starts the quarantine, unless this
     * node has never voted (rule R5). A voter without a disk cannot know whether it has voted, so it always starts the
     * quarantine, unless it is the only voter.
     */
    void start(TermRecord restored) {
        boolean mayHavePromised = restored.promisedTerm() > 0
                || (node.settings().keepsNothing()
                        && node.hasVote()
                        && !node.otherVoters().isEmpty());
        record = restored.withNextBoot(node.settings().barrierNanos());
        if (record.memberList() != null) {
            // Releases up to 0.7 forgot no disk, and may have filled the record.
            record = TermRecordLimits.forgetOldDisks(record, node.roster());
        }
        ackedTerm = record.ackedTerm();
        startQuarantine(mayHavePromised ? record.leaseNanos() : 0, record.ackedLeader());
        outbox.write(record, FollowUp.ofStep(Kind.STARTED, 0, 0));
    }

    // ------------------------------------------------------------------ the barrier

    private void startQuarantine(long nanos, NodeId lastLeader) {
        quarantineUntilNanos = node.now() + nanos;
        if (nanos > 0 && node.enforces(Rule.QUARANTINE)) {
            startBarrier(lastLeader, 0, nanos);
        }
    }

    /**
     * Returns how much longer a voter without a disk supports nobody after its start; 0 afterwards, and for other
     * voters.
     */
    long waitAfterStartNanos(long nowNanos) {
        boolean barsAll = node.settings().keepsNothing() && hasBarrier && barrierLeader == null;
        return barsAll ? Math.max(0, barrierUntilNanos - nowNanos) : 0;
    }

    /** Starts a barrier. One that runs longer keeps its end: it may stand for a longer lease before a restart (R5). */
    private void startBarrier(NodeId leader, long term, long nanos) {
        boolean keepsEnd =
                hasBarrier && barrierUntilNanos - node.now() > nanos && node.enforces(Rule.BARRIER_NEVER_SHORTENED);
        hasBarrier = true;
        barrierLeader = leader;
        barrierTerm = term;
        barrierUntilNanos = keepsEnd ? barrierUntilNanos : node.now() + nanos;
    }

    /** Returns how long a barrier still prevents this voter from supporting the given node; 0 if none does. */
    long remainingBarrierNanos(NodeId who) {
        return remainingBarrierNanosAt(who, node.now());
    }

    long remainingBarrierNanosAt(NodeId who, long nowNanos) {
        return !hasBarrier || who.equals(barrierLeader) ? 0 : Math.max(0, barrierUntilNanos - nowNanos);
    }

    /**
     * Returns how long a barrier still prevents this voter from supporting the given node. If {@code rule} is switched
     * off, only the quarantine after a restart counts.
     */
    private long remainingBarrierNanos(NodeId who, Rule rule) {
        return barrierTerm == 0 || node.enforces(rule) ? remainingBarrierNanos(who) : 0;
    }

    /** Returns how long a barrier still prevents a campaign of this node itself (rule R2). */
    long remainingBarrierNanosForOwnCampaign() {
        return remainingBarrierNanos(node.self(), Rule.BARRIER_ON_VOTE);
    }

    /** Returns the leader that the running barrier protects, or null. */
    NodeId barrierLeader() {
        return hasBarrier && barrierUntilNanos - node.now() > 0 ? barrierLeader : null;
    }

    Explanation addBarrierDetails(Explanation why, long barredNanos) {
        return why.with("barrier", barrierLeader == null ? "quarantine" : barrierLeader)
                .with("remainingMillis", LocalNode.toMillis(barredNanos));
    }

    /**
     * Ends the barrier if {@code release}, a leader's resignation, names exactly the barrier's leader and term, and
     * there is no vote in a higher term (rule R8).
     */
    void applyRelease(Release release) {
        if (release == null
                || !hasBarrier
                || barrierTerm == 0
                || !release.leader().equals(barrierLeader)) {
            return;
        }
        boolean isReleased = node.enforces(Rule.RELEASE_EXACT_TERM)
                ? release.term() == barrierTerm && promisedTerm() <= release.term()
                : release.term() <= barrierTerm;
        if (isReleased) {
            hasBarrier = false;
        }
    }

    /**
     * Returns the barrier length to store in the record. That is normally the length in the settings. During the
     * quarantine it is the stored length, because the node may have run with a longer lease before its restart.
     */
    private long longestBarrierNanos() {
        return quarantineUntilNanos - node.now() > 0
                ? record.leaseNanos()
                : node.settings().barrierNanos();
    }

    // ------------------------------------------------------------------ votes

    /** Grants or refuses the vote that another node requests (rules R1 and R2). */
    void handleVote(NodeId from, int boot, Vote vote) {
        applyRelease(vote.release());
        long term = vote.term();
        boolean retry = term == promisedTerm() && from.equals(record.promisedTo());
        boolean isOtherCandidate = term == promisedTerm() && !retry;
        long barredNanos = remainingBarrierNanos(from, Rule.BARRIER_ON_VOTE);
        VoteGranted granted = new VoteGranted(boot, term);
        if (writeFailed || term < promisedTerm() || (isOtherCandidate && node.enforces(Rule.PROMISE_ONCE))) {
            refuseVote(from, boot, vote, 0);
        } else if (barredNanos > 0) {
            refuseVote(from, boot, vote, barredNanos);
        } else if (retry) {
            outbox.send(from, granted);
        } else if (node.enforces(Rule.PROMISE_DURABLE)) {
            storeVote(term, from, FollowUp.ofMessage(from, granted, term));
        } else {
            storeVote(term, from, FollowUp.ofMessage(null, null, term));
            node.send(from, granted);
        }
    }

    /**
     * Votes in the term of this node's own campaign (rule R1). The requests for other votes are sent once this vote is
     * durable.
     */
    void voteForSelf(long term) {
        storeVote(term, node.self(), FollowUp.ofStep(Kind.VOTES, term, 0));
    }

    private void storeVote(long term, NodeId to, FollowUp next) {
        Invariant.check(
                term > promisedTerm() || !node.enforces(Rule.PROMISE_ONCE),
                "promises-only-grow",
                "cannot vote in term " + term + " after voting in term " + promisedTerm());
        // The acknowledgement of the candidate's first heartbeat is written with the vote, which saves a second
        // write. It may be on disk early, because no barrier for another node runs now (R3, R5).
        record = record.withAck(term, to, longestBarrierNanos());
        outbox.write(record, next);
    }

    /**
     * Refuses a vote request. {@code barred} is the remaining time of the barrier in nanoseconds, or 0 if the refusal
     * has another reason.
     */
    void refuseVote(NodeId from, int boot, Vote vote, long barred) {
        Explanation why = Explanation.of("refused-vote", "term", vote.term(), "from", from, "promised", promisedTerm());
        Explanation explanation = barred > 0 ? addBarrierDetails(why, barred) : why;
        node.host().explain(writeFailed ? explanation.with("storage", "failed") : explanation);
        node.send(from, new VoteRefused(boot, vote.term(), promisedTerm(), barrierLeader(), barred));
    }

    // ------------------------------------------------------------------ acknowledgements

    /**
     * Acknowledges a leader's heartbeat as soon as the record is durable, or refuses it (rule R3).
     *
     * @return false if it is refused
     */
    boolean handleHeartbeat(NodeId leader, int boot, Heartbeat beat, boolean mayLead) {
        applyRelease(beat.release());
        long term = beat.term();
        if (writeFailed) {
            node.explain("ignored-heartbeat", "from", leader, "storage", "failed");
            return true;
        }
        boolean hasUnacknowledgedPromise = ackedTerm < record.ackedTerm();
        boolean isOtherLeader =
                term == record.ackedTerm() && !leader.equals(record.ackedLeader()) && !hasUnacknowledgedPromise;
        boolean refused = term < promisedTerm() || (isOtherLeader && node.enforces(Rule.ONE_ACKED_LEADER));
        long barred = refused ? 0 : remainingBarrierNanos(leader, Rule.BARRIER_ON_ACK);
        if (refused || barred > 0) {
            Explanation why = Explanation.of("refused-heartbeat", "term", term, "from", leader);
            node.host().explain(refused ? why.with("promised", promisedTerm()) : addBarrierDetails(why, barred));
            node.send(leader, new HeartbeatNack(boot, term, promisedTerm(), barred));
            return false;
        }
        HeartbeatAck ack = new HeartbeatAck(boot, term, beat.stampNanos(), mayLead);
        if (recordAcknowledgement(leader, term)) {
            outbox.send(leader, ack);
        } else {
            outbox.write(record, FollowUp.ofMessage(leader, ack, term));
        }
        return true;
    }

    /**
     * Acknowledges this node's own heartbeat (rule R3). A leader is a voter too, and bound by its own vote and barrier.
     */
    void ackSelf(long term, long stampNanos) {
        if (writeFailed || term < promisedTerm() || remainingBarrierNanos(node.self(), Rule.BARRIER_ON_ACK) > 0) {
            return;
        }
        FollowUp next = FollowUp.ofStep(Kind.OWN_ACK, term, stampNanos);
        if (recordAcknowledgement(node.self(), term)) {
            outbox.enqueueStep(next);
        } else {
            outbox.write(record, next);
        }
    }

    /**
     * Records in memory that this node acknowledges {@code leader}, and starts the barrier if leases are used.
     *
     * @return true if the record already contained the acknowledgement; false if it has changed and must be written
     */
    private boolean recordAcknowledgement(NodeId leader, long term) {
        if (node.settings().isLeased()) {
            startBarrier(leader, term, node.settings().barrierNanos());
        }
        ackedTerm = term;
        if (record.ackedTerm() == term
                && leader.equals(record.ackedLeader())
                && promisedTerm() == term
                && leader.equals(record.promisedTo())) {
            return true;
        }
        record = node.enforces(Rule.ACK_RAISES_PROMISE)
                ? record.withAck(term, leader, longestBarrierNanos())
                : record.withAckOnly(term, leader, longestBarrierNanos());
        return false;
    }

    // ------------------------------------------------------------------ the disk's identity (R13)

    /** Allows this disk to vote. The change is durable before the first vote or acknowledgement is sent. */
    void admit() {
        storeDisk(record.disk().asAdmitted());
    }

    /**
     * Records that this disk asks to replace a lost one. This must survive a restart: once the peers have accepted this
     * disk, their messages no longer reveal that this node had another one.
     */
    void markReplacing() {
        if (!record.disk().replacing()) {
            storeDisk(record.disk().asReplacing());
        }
    }

    /** Records that this disk was restored from an older copy, and raises the boot number. */
    void markRestoredFromCopy() {
        // Even a disk that was not yet admitted when it was copied may have voted since.
        storeDisk(record.disk().asAdmitted().asRestoredFromCopy(record.disk().copy()));
        node.setIdentityAndBootNumber(node.identity(), record.boot());
    }

    /**
     * Records that another process has used a copy of this disk, and raises this node's boot number above {@code
     * usedBoot}, the number that the other process has used.
     */
    void markSuperseded(int usedBoot) {
        // Drop queued votes, because they would be sent with the new boot number and be counted.
        outbox.clear();
        TermRecord.Disk disk = record.disk();
        // A disk that was never admitted may not belong to this node at all. So only remember the other process (the
        // clone) for now; it matters once the disk is admitted.
        hasClone |= !disk.admitted() && !disk.returned();
        storeDisk((disk.admitted() ? disk.asRestoredFromCopy(disk.copy()) : disk).withBootAbove(usedBoot));
        node.setIdentityAndBootNumber(node.identity(), record.boot());
    }

    /** Returns whether this disk is a restored copy, or another process has used a copy of it. */
    boolean isCopy() {
        return (record.disk().copy() != 0 || hasClone) && node.enforces(Rule.MUTE_WHEN_RETURNED);
    }

    /**
     * Admits this disk as the replacement of a lost or outdated one; it may then vote only in terms above {@code term}.
     * Starts a quarantine, because this disk cannot know the barriers that were running on the other disk.
     */
    void admitWithVotesAboveTerm(long term, long leaseNanos) {
        Kind kind = record.disk().returned() ? Kind.UP_TO_DATE : Kind.REPLACED;
        long longest = Math.max(leaseNanos, longestBarrierNanos());
        record = record.asReplacementOfLostDisk(Math.max(term, promisedTerm()), longest);
        startQuarantine(longest, null);
        outbox.write(record, FollowUp.ofStep(kind, 0, 0));
    }

    /** Stores the identity of a peer. Returns the ticket of the write. */
    long storeIdentity(NodeId peer, long identity) {
        return storeDisk(record.disk().withPeer(peer, identity, 0));
    }

    /** Stores the boot number with which the disk of a peer was restored from a copy. */
    void storeRestoredBoot(NodeId peer, long identity, int boot) {
        storeDisk(record.disk().withPeer(peer, identity, boot));
    }

    /** Stores the member list (rule R14). Returns the number of the write. */
    long storeMemberList(MemberList memberList) {
        return store(record.with(memberList));
    }

    /** Stores the conflicts with other nodes' membership histories (rule R15). */
    void storeConflicts(MembershipConflicts conflicts) {
        store(record.with(conflicts));
    }

    private long storeDisk(TermRecord.Disk disk) {
        return store(record.with(disk));
    }

    private long store(TermRecord changed) {
        record = TermRecordLimits.forgetOldDisks(changed, node.roster());
        return outbox.write(record, FollowUp.NOTHING);
    }

    // ------------------------------------------------------------------ state

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        record = state.value("record", record, TermRecord::toValue, TermRecord::fromValue);
        ackedTerm = state.number("ackedTerm", ackedTerm);
        hasBarrier = state.flag("barrier", hasBarrier);
        barrierLeader = state.node("barrierLeader", barrierLeader);
        barrierTerm = state.number("barrierTerm", barrierTerm);
        barrierUntilNanos = state.number("barrierUntilNanos", barrierUntilNanos);
        quarantineUntilNanos = state.number("quarantineUntilNanos", quarantineUntilNanos);
        writeFailed = state.flag("mute", writeFailed);
        hasClone = optionalFlag(state, "hasClone", hasClone);
        outbox.saveOrRestoreFields(state);
    }
}
