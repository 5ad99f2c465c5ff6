package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The part of a log replica that acts as the {@linkplain dev.regente.sales.log.SalesLog coordinator}. It becomes active
 * when the election grants this node a token, which is the number of its term.
 *
 * <p>The coordinator first brings its own log up to date. It then commits the opening entry, an empty entry that marks
 * the start of its term. From then until the term ends, it accepts proposals (new entries for the log) and reads.
 */
final class Coordinator {

    enum Phase {
        /** This node is not the coordinator. */
        IDLE,
        /**
         * This node collects the voters' promises to follow no older term, and copies missing entries; see {@link
         * LogAdoption}.
         */
        ADOPTING,
        /** This node replicates the opening entry of its term. */
        OPENING,
        /** This node accepts proposals and reads. */
        SERVING
    }

    /** A read that waits until a majority has answered the heartbeat round with the number {@code round}. */
    private record Read(long request, long index, long round) {
        Value toValue() {
            return Value.rec("read")
                    .with("request", request)
                    .with("index", index)
                    .with("round", round);
        }

        static Read fromValue(Value.Rec rec) {
            return new Read(rec.num("request"), rec.num("index"), rec.num("round"));
        }
    }

    private static final String OPEN = "open";

    private final ReplicaState state;
    private final ReplicaLog log;
    private final LogAdoption adoption;
    private final Replication replication;
    private final HandOff handOff;

    private Phase phase = Phase.IDLE;
    private long term;
    private long openingIndex;
    private final ArrayDeque<Read> reads = new ArrayDeque<>();
    /** The newest round of heartbeats started for reads. */
    private long readRound;

    Coordinator(ReplicaState state) {
        this.state = state;
        this.log = state.log;
        this.adoption = new LogAdoption(state);
        this.replication = new Replication(state);
        this.handOff = new HandOff(state, replication);
    }

    boolean isIdle() {
        return phase == Phase.IDLE;
    }

    boolean isServing() {
        return phase == Phase.SERVING;
    }

    private boolean isReplicating() {
        return phase == Phase.OPENING || phase == Phase.SERVING;
    }

    /** Returns the term that this node leads, or tries to lead; 0 if there is none. */
    long term() {
        return term;
    }

    // ---- start and end of a term

    /** Returns a reason code if this node cannot lead with the given token, or null if it can. */
    String findRefusalReason(long token) {
        if (state.hasWriteFailed()) {
            return "cannot-write";
        }
        if (state.hasConflict()) {
            return ReplicaNotice.Eligible.CONTRADICTED;
        }
        if (state.roster.member(state.self).role() != Roster.Role.VOTER) {
            return "never-leads";
        }
        if (state.needsSnapshot()) {
            return ReplicaState.NEEDS_SNAPSHOT;
        }
        if (state.isBackupUnconfirmed()) {
            return ReplicaState.BACKUP_UNCONFIRMED;
        }
        boolean restarted = token == log.promisedTerm() && !state.enforces(ReplicaRule.RESTART_ENDS_TERM);
        return token > log.promisedTerm() || restarted ? null : "term-too-small";
    }

    /**
     * Starts a term by asking the other voters to promise that they will follow no older term. The requests are sent at
     * once, while this node's own promise is still being written to disk.
     */
    void beginTerm(long token) {
        term = token;
        phase = Phase.ADOPTING;
        state.reportProtocolStep("lead-begins", "term", token, "own", log.lastPosition());
        state.startTimer(OPEN, state.config.timing().open());
        adoption.begin(term);
        appendOpeningEntryIfCaughtUp();
    }

    void endTerm(String reason) {
        if (phase == Phase.IDLE) {
            return;
        }
        long ended = term;
        handOff.end("lead-ended");
        adoption.end();
        replication.stopReplicating();
        state.host.stopTimer(OPEN);
        phase = Phase.IDLE;
        term = 0;
        openingIndex = 0;
        readRound = 0;
        state.host.publish(new ReplicaNotice.NotServing(ended, reason));
        state.reportProtocolStep("lead-ended", "term", ended, "reason", reason);
        while (!state.proposals.isEmpty()) {
            state.refuseRequest(state.proposals.poll().request(), false, "lead-ended");
        }
        while (!reads.isEmpty()) {
            state.refuseRequest(reads.poll().request(), true, "lead-ended");
        }
    }

    // ---- completed writes, and replies for the current term

    void onDurable() {
        if (phase == Phase.ADOPTING) {
            adoption.startFetchIfBehind();
            appendOpeningEntryIfCaughtUp();
        } else if (isReplicating()) {
            commitAndResumeWaitingWork();
        }
    }

    void onAnswer(NodeId from, ReplicaMessage message) {
        if (phase == Phase.ADOPTING) {
            adoption.onAnswer(from, message);
            appendOpeningEntryIfCaughtUp();
        } else if (isReplicating() && replication.onAnswer(from, message)) {
            commitAndResumeWaitingWork();
        }
    }

    private void appendOpeningEntryIfCaughtUp() {
        if (!adoption.isDone()) {
            return;
        }
        adoption.end();
        phase = Phase.OPENING;
        log.append(Entry.createOpeningEntry(term), state.host);
        openingIndex = log.lastIndex();
        state.reportProtocolStep("opening", "term", term, "index", openingIndex);
        replication.begin(term);
        commitAndResumeWaitingWork();
    }

    /**
     * Commits the entries that a majority has stored, and then continues whatever waited for a commit: the start of
     * serving, pending reads, and a leadership transfer.
     */
    private void commitAndResumeWaitingWork() {
        state.advanceCommit(Math.max(state.commitIndex(), replication.findCommittableIndex()));
        if (phase == Phase.OPENING && state.publishedIndex() >= openingIndex) {
            phase = Phase.SERVING;
            state.host.stopTimer(OPEN);
            state.host.publish(new ReplicaNotice.Serving(term));
        }
        if (phase == Phase.SERVING) {
            confirmReads();
            handOff.announceIfTargetReady();
        }
    }

    // ---- snapshots

    /**
     * Ends this node's leadership before a snapshot replaces its log up to the given position. The leadership continues
     * only if the coordinator is still copying missing entries (see {@link LogAdoption}) and the snapshot is not from a
     * higher term.
     */
    void beforeSnapshotInstall(Position position) {
        if (phase != Phase.ADOPTING || position.term() > term) {
            endTerm("state-taken-over");
        }
    }

    void afterSnapshotInstall() {
        if (phase == Phase.ADOPTING) {
            adoption.restartFetchIfBehind();
            appendOpeningEntryIfCaughtUp();
        }
    }

    // ---- membership changes

    String findMembershipChangeBlocker(Roster next) {
        if (!state.enforces(ReplicaRule.LOG_BEFORE_MEMBERS)) {
            return "";
        }
        return phase == Phase.SERVING && !handOff.isInProgress()
                ? replication.findMembershipChangeBlocker(next)
                : "the coordinator is still taking over or is transferring leadership; try again in a moment";
    }

    void onMembersChanged() {
        if (phase == Phase.SERVING) {
            handOff.end("other-members");
            replication.onMembersChanged();
            commitAndResumeWaitingWork();
        } else if (!isIdle()) {
            endTerm("other-members");
            state.stepDown("other-members");
        }
    }

    // ---- peers whose disk was replaced or restored

    void onPeerDiskReplaced(NodeId id) {
        if (phase == Phase.ADOPTING) {
            adoption.onPeerDiskReplaced(id);
        } else if (isReplicating()) {
            replication.resetFollowerProgress(id);
        }
    }

    /**
     * Appends an empty entry so that a learner (a node with a new or restored disk; see {@link VotingEligibility}) can
     * become a voter even if no client writes anything. A learner asks the voters where their logs end, and may vote
     * only after it has stored a committed entry that comes after all of those ends.
     */
    void appendEmptyEntryForLearner() {
        if (phase == Phase.SERVING && !handOff.isInProgress() && state.commitIndex() == log.lastIndex()) {
            log.append(Entry.createOpeningEntry(term), state.host);
            replication.sendMissingEntriesToAll();
            commitAndResumeWaitingWork();
        }
    }

    // ---- proposals

    /** Appends the proposals to the log, and sends them to the followers in one batch. */
    void propose(List<ReplicaRequest.Propose> proposals) {
        boolean appended = false;
        for (ReplicaRequest.Propose propose : proposals) {
            String refusal = findRefusalReason(propose.payload());
            if (refusal == null) {
                log.append(new Entry(term, propose.payload()), state.host);
                state.proposals.add(new ReplicaState.Proposal(log.lastIndex(), propose.request()));
                appended = true;
            } else {
                state.refuseRequest(propose.request(), true, refusal);
            }
        }
        if (appended) {
            replication.sendMissingEntriesToAll();
            commitAndResumeWaitingWork();
        }
    }

    private String findRefusalReason(Value.Bytes payload) {
        if (phase != Phase.SERVING) {
            return "not-serving";
        } else if (handOff.isInProgress()) {
            return "handing-off";
        } else if (payload.length() == 0) {
            return "empty";
        } else if (payload.length() > state.config.limits().payloadBytes()) {
            return "too-large";
        } else {
            return state.proposals.size() >= state.config.limits().pending() ? "too-many-pending" : null;
        }
    }

    // ---- linearizable reads

    /**
     * Confirms that this node is still the leader, so that a read may be answered. The read is confirmed once a
     * majority has answered a round of heartbeats that started after the request. Reads that arrive during a round
     * share the next round.
     */
    void confirmRead(long request) {
        if (phase != Phase.SERVING) {
            state.refuseRequest(request, true, "not-serving");
            return;
        }
        if (reads.size() >= state.config.limits().pending()) {
            state.refuseRequest(request, true, "too-many-pending");
            return;
        }
        reads.add(new Read(request, state.commitIndex(), replication.round() + 1));
        if (replication.confirmedRound() >= readRound) {
            readRound = replication.startHeartbeatRound();
        }
        confirmReads();
    }

    private void confirmReads() {
        long confirmed = replication.confirmedRound();
        while (!reads.isEmpty()
                && reads.peek().round() <= confirmed
                && reads.peek().index() <= state.publishedIndex()) {
            Read read = reads.poll();
            state.host.publish(new ReplicaNotice.ReadConfirmed(read.request(), read.index()));
        }
        boolean roundMissing = !reads.isEmpty() && reads.peekLast().round() > replication.round();
        if (roundMissing && confirmed >= readRound) {
            readRound = replication.startHeartbeatRound();
        }
    }

    // ---- leadership transfer

    void prepareHandOff(NodeId target) {
        if (phase != Phase.SERVING || !state.others.contains(target)) {
            String reason = phase == Phase.SERVING ? "not-another-voter" : "not-serving";
            state.host.publish(new ReplicaNotice.HandOffAbandoned(target, reason));
        } else {
            handOff.begin(target);
        }
    }

    void cancelHandOff() {
        handOff.end("cancelled");
    }

    // ---- timers

    boolean onTimer(String timer) {
        if (timer.equals(OPEN)) {
            endTerm("cannot-open");
            state.stepDown("cannot-open");
            return true;
        }
        boolean known = adoption.onTimer(timer) || replication.onTimer(timer) || handOff.onTimer(timer);
        if (phase == Phase.ADOPTING) {
            appendOpeningEntryIfCaughtUp();
        }
        return known;
    }

    void saveOrRestoreFields(StateFields fields) {
        phase = fields.constant("phase", phase);
        term = fields.number("term", term);
        openingIndex = fields.number("openingIndex", openingIndex);
        readRound = fields.number("readRound", readRound);
        fields.items("reads", reads, Read::toValue, Read::fromValue);
        fields.part("adoption", adoption::saveOrRestoreFields);
        fields.part("replication", replication::saveOrRestoreFields);
        fields.part("handOff", handOff::saveOrRestoreFields);
    }
}
