package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.Comparator;
import java.util.TreeMap;

/**
 * Decides whether this node may vote. In this class, "disk" means the node's data directory, and a promise is a node's
 * commitment to follow no older term. A node with an empty disk has lost the promises and log entries of its previous
 * disk, and a disk that was restored from an older copy may have lost some. Voting in that state could lose committed
 * entries.
 *
 * <ul>
 *   <li>In a new cluster, the node sends nothing until the election has admitted it, that is, has confirmed that the
 *       node never voted with another disk.
 *   <li>Otherwise the node is a learner and catches up first. The learner waits for the election's admission too, because
 *       its list of voters may be outdated until then. It then asks all other voters where their logs end. That request
 *       also makes the leader discard the learner's earlier acknowledgements.
 *   <li>A learner votes again once its log is as up to date as every reported end, or has a committed entry with a
 *       higher index than all reported ends.
 *   <li>Until then a learner stores entries, but promises a term only to the node with the newest log. That exception
 *       prevents a deadlock when all nodes were restored from copies.
 * </ul>
 */
final class VotingEligibility {
    private static final String LEARN = "learn";
    private static final long UNKNOWN = -1;

    private final ReplicaState state;
    private final ReplicaLog log;
    private final TreeMap<NodeId, ReplicaMessage.LogEndReply> answers = new TreeMap<>();
    /** The last log position (term and index) of each other voter that has reported it. */
    private final TreeMap<NodeId, Position> ends = new TreeMap<>();

    private VotingStatus status;
    /**
     * A number that identifies the current attempt to catch up. Replies repeat it, so that replies to earlier attempts
     * can be ignored.
     */
    private long nonce;
    /** The highest last index among the other voters' logs; {@link #UNKNOWN} until all have replied. */
    private long highestPeerIndex = UNKNOWN;
    /** Whether this learner has asked nobody yet, because the election has not admitted its disk. */
    private boolean learnsAfterAdmission;

    VotingEligibility(ReplicaState state, VotingStatus onNewDisk) {
        this.state = state;
        this.log = state.log;
        this.status = onNewDisk;
    }

    /**
     * Determines at startup whether this node may vote. A disk counts as new if it has no stored log, even if an
     * operator has restored the sales database into it. The exception is a disk that was detected to be a restored
     * copy. It never counts as new, even without a log, because the node may have voted after the copy was taken.
     *
     * @param identity the random number that identifies this disk
     * @param isNew whether the disk is new
     * @param copy a random number that is drawn anew each time the disk is detected to be a restored copy; 0 if that
     *     never happened
     */
    void onStarted(long identity, boolean isNew, long copy) {
        nonce = Math.max(1, identity);
        boolean hasReturned = copy != log.restoredCopyId() && state.enforces(ReplicaRule.RETURNED_DISK_LEARNS);
        log.setRestoredCopyId(copy);
        if (hasReturned) {
            status = VotingStatus.LEARNS;
        } else if (log.votingStatus() == VotingStatus.WAITS && !isObserver()) {
            // The node started as an observer and is now configured as a voter. It must catch up first, because it may
            // have voted earlier with another disk.
            status = VotingStatus.LEARNS;
        } else if (log.votingStatus() != null) {
            status = log.votingStatus();
        } else if (!isNew && !log.isOnlyBackup()) {
            // A journal of an early release has no status. A restored node has none because it was never admitted.
            status = VotingStatus.VOTES;
        }
        if (status != VotingStatus.VOTES) {
            boolean lacksOwn = status == VotingStatus.LEARNS && !isNew && copy != 0;
            state.setVoting(false, lacksOwn ? ReplicaNotice.Eligible.RETURNED : status.reasonCode());
        }
        if (status == VotingStatus.LEARNS) {
            startCatchingUp(identity ^ copy);
        } else {
            persistObserverStatus();
        }
    }

    /**
     * If this node is an observer with a new disk, stores the non-voting status on that disk. The node then stays
     * non-voting after a restart, even if it was a voter with an earlier disk.
     */
    private void persistObserverStatus() {
        if (status == VotingStatus.WAITS && isObserver() && log.votingStatus() == null) {
            log.writeStatus(VotingStatus.WAITS, state.host);
        }
    }

    private boolean isObserver() {
        return !state.roster.votes(state.self);
    }

    /**
     * Updates the voting status after a membership change.
     *
     * @param isFirstDisk whether this node became a voter with its current disk, and never voted with another
     */
    void onMembersChanged(boolean isFirstDisk) {
        persistObserverStatus();
        if (status == VotingStatus.WAITS && !isObserver() && isFirstDisk) {
            startVoting("new-member");
        } else if (status == VotingStatus.WAITS && !isObserver() && log.votingStatus() != null) {
            // This node voted earlier with another disk, which may have stored entries and promises that the current
            // disk lacks.
            status = VotingStatus.LEARNS;
            state.setVoting(false, status.reasonCode());
            startCatchingUp(nonce);
        } else if (status == VotingStatus.LEARNS) {
            evaluateLogEndReplies();
            startVotingIfCaughtUp();
        }
    }

    /**
     * Starts to catch up by asking all other voters where their logs end, as soon as the election has admitted the disk.
     *
     * @param number seeds the nonce of the requests; must differ each time this disk starts to catch up
     */
    private void startCatchingUp(long number) {
        long mixed = (number ^ log.promisedTerm() << 32 ^ log.lastIndex()) * 0x9E3779B97F4A7C15L;
        nonce = ReplicaMessage.LogEndRequest.WANTS_POSITION + (mixed >>> 3);
        highestPeerIndex = UNKNOWN;
        answers.clear();
        ends.clear();
        log.writeStatus(VotingStatus.LEARNS, state.host);
        learnsAfterAdmission = state.hasElection;
        if (learnsAfterAdmission) {
            state.host.stopTimer(LEARN);
        } else {
            requestLogEnds();
        }
    }

    /**
     * Handles a message in which a peer reports that this node's log once reached {@code lastIndex}. If the log is
     * shorter now, the disk was restored from an older copy, and this node stops voting.
     *
     * @return whether this node stopped voting
     */
    boolean onLogLengthReminder(long lastIndex) {
        if (status != VotingStatus.VOTES || lastIndex <= log.lastIndex()) {
            return false;
        }
        state.reportProtocolStep(ReplicaNotice.Eligible.RETURNED, "had", lastIndex, "own", log.lastPosition());
        onDiskRestored(lastIndex);
        return true;
    }

    /**
     * Stops voting, and asks all other voters again where their logs end.
     *
     * @param number seeds the nonce of the requests; must differ each time this disk starts to catch up
     */
    void onDiskRestored(long number) {
        status = VotingStatus.LEARNS;
        state.setVoting(false, ReplicaNotice.Eligible.RETURNED);
        startCatchingUp(number);
    }

    /** Returns whether this node may promise terms and lead. */
    boolean canVote() {
        return status == VotingStatus.VOTES;
    }

    /**
     * Returns whether this node may promise a term to the candidate. A learner may do so only if the candidate has the
     * newest log.
     */
    boolean canPromiseTo(NodeId candidate) {
        return canVote() || (knowsAllLogEnds() && findNewestLogEnd().equals(ends.get(candidate)));
    }

    private boolean knowsAllLogEnds() {
        return status == VotingStatus.LEARNS
                && highestPeerIndex != UNKNOWN
                && ends.keySet().containsAll(state.others);
    }

    private Position findNewestLogEnd() {
        return ends.values().stream().max(Comparator.naturalOrder()).orElse(Position.START);
    }

    /** Returns whether this node may store and acknowledge entries. */
    boolean canStoreEntries() {
        return canVote() || isObserver() || highestPeerIndex != UNKNOWN;
    }

    VotingStatus status() {
        return status;
    }

    boolean awaitsAdmission() {
        return learnsAfterAdmission || (status == VotingStatus.WAITS && log.votingStatus() == null);
    }

    /** Lets a first disk vote, and a learner ask its peers, because the election has admitted the disk. */
    void onAdmitted() {
        if (learnsAfterAdmission) {
            learnsAfterAdmission = false;
            requestLogEnds();
        } else if (awaitsAdmission()) {
            startVoting("admitted");
        }
    }

    private void startVoting(String reason) {
        status = VotingStatus.VOTES;
        log.writeStatus(VotingStatus.VOTES, state.host);
        answers.clear();
        state.host.stopTimer(LEARN);
        state.reportProtocolStep("votes", "reason", reason, "mark", highestPeerIndex);
        ends.clear();
        state.setVoting(true, reason);
    }

    private void requestLogEnds() {
        for (NodeId other : state.others) {
            if (highestPeerIndex != UNKNOWN || !answers.containsKey(other)) {
                state.host.send(other, new ReplicaMessage.LogEndRequest(nonce, highestPeerIndex != UNKNOWN));
            }
        }
        state.startTimer(LEARN, 4 * state.config.timing().beat());
    }

    boolean onTimer(String timer) {
        if (!timer.equals(LEARN)) {
            return false;
        }
        if (status == VotingStatus.LEARNS && state.others.isEmpty()) {
            // There is no other voter to catch up with. A node does not conclude this at startup, because its list of
            // members may be out of date. The timer gives the election time to report the current members.
            startVoting("alone");
        } else if (status == VotingStatus.LEARNS) {
            requestLogEnds();
        }
        return true;
    }

    void onLogEndReply(NodeId from, ReplicaMessage.LogEndReply m) {
        if (status != VotingStatus.LEARNS || m.nonce() != nonce || highestPeerIndex != UNKNOWN) {
            return;
        }
        answers.put(from, m);
        evaluateLogEndReplies();
    }

    /**
     * Once all other voters have replied, records their highest log index and adopts their highest promised term. Then
     * starts to vote if all nodes are new or this node has caught up.
     */
    private void evaluateLogEndReplies() {
        if (learnsAfterAdmission
                || highestPeerIndex != UNKNOWN
                || !answers.keySet().containsAll(state.others)) {
            return;
        }
        long last = 0;
        long promised = 0;
        boolean anyVotes = false;
        for (ReplicaMessage.LogEndReply answer : answers.values()) {
            last = Math.max(last, answer.last());
            promised = Math.max(promised, answer.promised());
            anyVotes |= answer.votes();
        }
        highestPeerIndex = last;
        state.reportProtocolStep("learns", "mark", highestPeerIndex, "promised", promised);
        if (promised > log.promisedTerm()) {
            log.writePromise(promised, state.host);
        }
        if (!anyVotes && last == 0 && promised == 0) {
            startVoting("all-are-new");
        } else {
            startVotingIfCaughtUp();
        }
    }

    /**
     * Records where a peer's log ends. Peers send that position in a {@code Promised} message that has this learner's
     * nonce in place of a term. Returns false if {@code end} is an ordinary promise instead.
     */
    boolean onLogEndPosition(NodeId from, ReplicaMessage.Promised end) {
        if (status != VotingStatus.LEARNS || end.term() != nonce) {
            return false;
        }
        ends.put(from, end.position());
        startVotingIfCaughtUp();
        return true;
    }

    /** Lets this node vote if it has caught up. Called when something was committed or became durable. */
    void startVotingIfCaughtUp() {
        if (status != VotingStatus.LEARNS || highestPeerIndex == UNKNOWN) {
            return;
        }
        if (state.commitIndex() > highestPeerIndex && log.durableIndex() > highestPeerIndex) {
            startVoting("caught-up");
        } else if (knowsAllLogEnds() && findNewestLogEnd().compareTo(log.positionAt(log.durableIndex())) <= 0) {
            startVoting("as-new-as-all");
        }
    }

    void saveOrRestoreFields(StateFields fields) {
        status = fields.constant("standing", status);
        nonce = fields.number("nonce", nonce);
        highestPeerIndex = fields.number("mark", highestPeerIndex);
        ReplicaState.saveOrRestoreMap(
                fields,
                "answered",
                "answers",
                answers,
                answer -> Value.rec("answer")
                        .with("last", answer.last())
                        .with("promised", answer.promised())
                        .with("votes", answer.votes()),
                rec -> new ReplicaMessage.LogEndReply(nonce, rec.num("last"), rec.num("promised"), rec.flag("votes")));
        learnsAfterAdmission = fields.optional("unadmitted", learnsAfterAdmission) && fields.flag("unadmitted", true);
        if (fields.optional("ended", !ends.isEmpty())) {
            ReplicaState.saveOrRestoreMap(fields, "ended", "ends", ends, Position::toValue, Position::fromValue);
        } else {
            ends.clear();
        }
    }
}
