package dev.regente.sales.replica;

import dev.regente.election.kernel.Invariant;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;

/**
 * The voter (follower) role of a replica. It promises new {@linkplain Coordinator coordinators} that it will follow no
 * older term, stores the coordinator's entries, and lets a new coordinator copy its log.
 */
final class ReplicaVoter {
    private static final String LATE = "late-promise";

    private final ReplicaState state;
    private final ReplicaLog log;

    /** The candidate that gets a reply once this node's latest promise is durable; null if no candidate is waiting. */
    private NodeId candidate;
    /**
     * The term of a delayed promise, or 0. Used only if a test switches off the rule POSITION_AFTER_PROMISE; see {@link
     * #readPositionAndDelayPromise}.
     */
    private long lateTerm;

    private NodeId lateCandidate;
    private Position earlyPosition = Position.START;

    /** The term of the coordinator that this node follows; 0 if there is none. */
    private long followedTerm;

    private NodeId coordinator;
    /** The index up to which this node's log is known to equal the followed coordinator's. */
    private long compared;
    /** The newest heartbeat round that this node has acknowledged to its coordinator. */
    private long answeredRound;
    /**
     * The tickets of the disk writes that store entries which are not acknowledged yet. When such a write becomes
     * durable, this node sends an acknowledgement.
     */
    private final ArrayDeque<Long> unacknowledged = new ArrayDeque<>();

    ReplicaVoter(ReplicaState state) {
        this.state = state;
        this.log = state.log;
    }

    long followedTerm() {
        return followedTerm;
    }

    /** Promises a term durably, and stops following a coordinator. */
    void raisePromisedTerm(long term) {
        log.writePromise(term, state.host);
        dropPendingAnswers();
    }

    /** Discards the replies that still wait for a write, and stops following the coordinator. */
    void dropPendingAnswers() {
        candidate = null;
        forgetCoordinator();
    }

    private void forgetCoordinator() {
        followedTerm = 0;
        coordinator = null;
        compared = 0;
        answeredRound = 0;
        unacknowledged.clear();
    }

    // ---- on reception of PROMISE

    /** Handles a candidate's request for a promise. The caller must already have promised the candidate's term. */
    void onPromiseRequest(NodeId from) {
        candidate = from;
        sendPromiseIfDurable();
    }

    /**
     * Reads the log position now, but promises {@code term} only after a delay. This deliberate defect is used only if
     * a test switches off the rule POSITION_AFTER_PROMISE.
     */
    void readPositionAndDelayPromise(NodeId from, long term) {
        if (term > lateTerm) {
            lateTerm = term;
            lateCandidate = from;
            earlyPosition = log.positionAt(log.durableIndex());
            state.startTimer(LATE, state.config.timing().beat());
        }
    }

    /**
     * If {@code timer} is the timer that {@link #readPositionAndDelayPromise} started, returns the term that was
     * requested there; otherwise returns 0.
     */
    long findDelayedPromiseTerm(String timer) {
        return timer.equals(LATE) ? lateTerm : 0;
    }

    void answerDelayedPromise() {
        candidate = lateCandidate;
        sendPromiseIfDurable();
    }

    private void sendPromiseIfDurable() {
        if (candidate == null || !log.isPromiseDurable()) {
            return;
        }
        Position position = log.promisedTerm() == lateTerm ? earlyPosition : log.positionAt(log.durableIndex());
        state.host.send(candidate, new ReplicaMessage.Promised(log.promisedTerm(), position));
        candidate = null;
    }

    // ---- on reception of FETCH

    /**
     * Answers a new coordinator that wants to copy this node's log: sends the requested entries, or a reply that says
     * why they cannot be sent.
     */
    void onFetch(NodeId from, ReplicaMessage.Fetch m) {
        long upTo = m.upTo().index();
        if (state.enforces(ReplicaRule.FETCH_ONLY_WHILE_PROMISED)) {
            boolean valid = log.promisedTerm() == m.term() && log.isPromiseDurable();
            if (!valid || !log.contains(m.upTo()) || upTo > log.durableIndex()) {
                state.reportProtocolStep(
                        "fetch-refused",
                        "from",
                        from,
                        "term",
                        m.term(),
                        "promised",
                        log.promisedTerm(),
                        "upTo",
                        m.upTo());
                state.host.send(from, new ReplicaMessage.FetchRefused(m.term(), log.promisedTerm()));
                return;
            }
        } else {
            upTo = log.durableIndex();
        }
        if (m.after().index() <= log.base().index() && !log.contains(m.after())) {
            state.host.send(from, new ReplicaMessage.FetchCompacted(m.term(), log.base()));
        } else if (m.after().index() <= upTo && log.contains(m.after())) {
            state.host.send(
                    from,
                    new ReplicaMessage.Fetched(
                            m.term(),
                            m.after(),
                            log.sliceForMessage(m.after().index() + 1, upTo, state.config.limits())));
        } else {
            Position hint = log.findLastPositionAtMost(
                    Math.min(m.after().index(), upTo), m.after().term());
            state.reportProtocolStep("fetch-mismatch", "from", from, "after", m.after(), "hint", hint);
            state.host.send(from, new ReplicaMessage.FetchMismatch(m.term(), m.after(), hint));
        }
    }

    // ---- on reception of APPEND

    /**
     * Handles entries from a coordinator. The caller must already have accepted and promised the coordinator's term.
     */
    void onAppend(NodeId from, ReplicaMessage.Append m) {
        if (state.detectConflict(from, m.previous(), m.entries())) {
            return;
        }
        followCoordinator(from, m.term());
        state.updateEligibilityForLag(m.commit());
        if (state.needsSnapshot()) {
            state.host.publish(new ReplicaNotice.SnapshotNeeded(from, log.base()));
        }
        if (!log.containsOrHasCompacted(m.previous())) {
            sendMismatch(from, m);
        } else {
            log.storeEntries(
                    m.previous().index(),
                    m.entries(),
                    state.commitIndex(),
                    state.enforces(ReplicaRule.CUT_AT_FIRST_DIFFERENCE),
                    state.host);
            compared = Math.max(compared, m.previous().index() + m.entries().size());
            advanceCommit(m.commit());
            if (acknowledgeableIndex() == compared || m.round() > answeredRound) {
                acknowledge(m.round());
            }
            if (acknowledgeableIndex() < compared && !Objects.equals(unacknowledged.peekLast(), log.lastTicket())) {
                unacknowledged.add(log.lastTicket());
            }
        }
        state.host.publish(
                new ReplicaNotice.LeaderHeard(from, m.term(), m.commit(), log.lastIndex(), state.host.now()));
    }

    private void followCoordinator(NodeId from, long term) {
        if (followedTerm != term) {
            forgetCoordinator();
            followedTerm = term;
            coordinator = from;
        }
        Invariant.check(
                from.equals(coordinator),
                "one-holder-per-term",
                "both " + coordinator + " and " + from + " claim to lead term " + term);
    }

    // ---- on reception of INSTALL

    /**
     * Handles a coordinator's message that it has compacted entries that this node seems to lack. Asks the application
     * to install a snapshot, unless this node's log already contains the last compacted entry.
     */
    void onInstall(NodeId from, ReplicaMessage.Install m) {
        if (state.detectConflict(from, m.base(), List.of())) {
            return;
        }
        followCoordinator(from, m.term());
        state.updateEligibilityForLag(m.commit());
        if (log.containsOrHasCompacted(m.base())) {
            compared = Math.max(compared, m.base().index());
            advanceCommit(m.commit());
        } else {
            state.reportProtocolStep("install-asked", "from", from, "base", m.base(), "own", log.lastPosition());
            state.host.publish(new ReplicaNotice.SnapshotNeeded(from, m.base()));
        }
        acknowledge(m.round());
    }

    /**
     * Acknowledges all entries that an installed snapshot covers. They are committed, so they match the coordinator's
     * log.
     */
    void onSnapshotInstalled(Position position) {
        if (followedTerm > 0) {
            compared = Math.max(compared, position.index());
            acknowledge(answeredRound);
        }
    }

    private void sendMismatch(NodeId from, ReplicaMessage.Append m) {
        long at = m.previous().index();
        Position hint = log.findLastPositionAtMost(at, m.previous().term());
        state.reportProtocolStep(
                "append-mismatch", "from", from, "term", m.term(), "previous", m.previous(), "hint", hint);
        answeredRound = Math.max(answeredRound, m.round());
        state.host.send(from, new ReplicaMessage.Mismatch(m.term(), m.previous(), hint, m.round()));
    }

    private void advanceCommit(long leaderCommit) {
        long known = state.enforces(ReplicaRule.FOLLOWER_COMMIT_COMPARED) ? compared : log.lastIndex();
        state.advanceCommit(Math.min(leaderCommit, known));
    }

    /** Returns the index up to which this node may acknowledge the coordinator's entries as durable. */
    private long acknowledgeableIndex() {
        if (!state.enforces(ReplicaRule.COPY_DURABLE_BEFORE_COUNTED)) {
            return compared;
        }
        return log.isPromiseDurable() ? Math.min(compared, log.durableIndex()) : 0;
    }

    private void acknowledge(long round) {
        answeredRound = Math.max(answeredRound, round);
        state.host.send(
                coordinator,
                new ReplicaMessage.Ack(
                        followedTerm, acknowledgeableIndex(), compared, state.commitIndex(), answeredRound));
    }

    // ---- completed writes

    /** Sends the promise and the acknowledgement that were waiting for a disk write, if that write is now durable. */
    void onDurable() {
        sendPromiseIfDurable();
        boolean due = false;
        while (!unacknowledged.isEmpty() && unacknowledged.peek() <= log.durableTicket()) {
            unacknowledged.poll();
            due = true;
        }
        if (due) {
            acknowledge(answeredRound);
        }
    }

    void saveOrRestoreFields(StateFields fields) {
        candidate = fields.node("asker", candidate);
        lateTerm = fields.number("lateTerm", lateTerm);
        lateCandidate = fields.node("lateAsker", lateCandidate);
        earlyPosition = fields.value("earlyPosition", earlyPosition, Position::toValue, Position::fromValue);
        followedTerm = fields.number("obeyedTerm", followedTerm);
        coordinator = fields.node("coordinator", coordinator);
        compared = fields.number("compared", compared);
        answeredRound = fields.number("answeredRound", answeredRound);
        ReplicaState.saveOrRestoreNumbers(fields, "unacknowledged", unacknowledged);
    }
}
