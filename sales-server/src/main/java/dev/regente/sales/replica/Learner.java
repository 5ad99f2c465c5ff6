package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.Comparator;
import java.util.TreeMap;

/**
 * Decides whether this node may vote. A new disk lacks the promises and entries of the one it replaces, and a disk that
 * returned from an older copy may lack its own.
 *
 * <ul>
 *   <li>In a new cluster the node sends nothing until the election has admitted it with the others.
 *   <li>Otherwise it catches up first. It asks all others where their logs end, and they discard what this node had
 *       acknowledged. It votes once its log is as new as all others were, or has a committed entry after all their
 *       ends. Until then it only counts as a copy, and promises terms only to a node with the newest log. So nodes that
 *       all returned from copies do not wait for each other.
 * </ul>
 */
final class Learner {
    private static final String LEARN = "learn";
    private static final long UNKNOWN = -1;

    private final ReplicaState state;
    private final ReplicaLog log;
    private final TreeMap<NodeId, ReplicaMessage.LogEndReply> answers = new TreeMap<>();
    /** Where the logs of the others end. Nodes of earlier versions report only the index, in their answers. */
    private final TreeMap<NodeId, Position> ends = new TreeMap<>();

    private ReplicaStart status;
    private long nonce;
    /** The highest end of the other logs, once all have answered. */
    private long othersEnd = UNKNOWN;

    Learner(ReplicaState state, ReplicaStart onNewDisk) {
        this.state = state;
        this.log = state.log;
        this.status = onNewDisk;
    }

    /**
     * Sets the status of the disk. Without records it is new, even if an operator restored a state beside it. A copy
     * without records is not: the disk may have had some after it was copied.
     *
     * @param copy the last copy of the disk, 0 if there was none
     */
    void started(long identity, boolean isNew, long copy) {
        nonce = Math.max(1, identity);
        boolean hasReturned = copy != log.copy() && state.enforces(ReplicaRule.RETURNED_DISK_LEARNS);
        log.setCopy(copy);
        if (hasReturned) {
            status = ReplicaStart.LEARNS;
        } else if (log.status() == ReplicaStart.WAITS && !isObserver()) {
            // it began as an observer, and its settings were corrected: another disk may have had this vote
            status = ReplicaStart.LEARNS;
        } else if (log.status() != null) {
            status = log.status();
        } else if (!isNew) {
            status = ReplicaStart.VOTES;
        }
        if (status != ReplicaStart.VOTES) {
            boolean lacksOwn = status == ReplicaStart.LEARNS && !isNew && copy != 0;
            state.setVoting(false, lacksOwn ? ReplicaNotice.Eligible.RETURNED : status.word());
        }
        if (status == ReplicaStart.LEARNS) {
            learn(identity ^ copy);
        } else {
            markObserver();
        }
    }

    /** A new disk of an observer copies the log, and stays without a vote even if the node once had one. */
    private void markObserver() {
        if (status == ReplicaStart.WAITS && isObserver() && log.status() == null) {
            log.writeStatus(ReplicaStart.WAITS, state.host);
        }
    }

    private boolean isObserver() {
        return !state.roster.votes(state.self);
    }

    /** @param isFirstDisk whether this node has got its vote for this disk, and had none before */
    void membersChanged(boolean isFirstDisk) {
        markObserver();
        if (status == ReplicaStart.WAITS && !isObserver() && isFirstDisk) {
            startVoting("new-member");
        } else if (status == ReplicaStart.WAITS && !isObserver() && log.status() != null) {
            // another disk had this vote, and may have had entries and promises that this one lacks
            status = ReplicaStart.LEARNS;
            state.setVoting(false, status.word());
            learn(nonce);
        } else if (status == ReplicaStart.LEARNS) {
            evaluateAnswers();
            advance();
        }
    }

    /** @param number differs between the times when this disk begins to learn */
    private void learn(long number) {
        long mixed = (number ^ log.promised() << 32 ^ log.lastIndex()) * 0x9E3779B97F4A7C15L;
        nonce = ReplicaMessage.LogEndRequest.WANTS_POSITION + (mixed >>> 3);
        othersEnd = UNKNOWN;
        answers.clear();
        ends.clear();
        log.writeStatus(ReplicaStart.LEARNS, state.host);
        requestLogEnds();
    }

    /**
     * Handles the reminder of a peer that this log had this many entries. Returns whether it has fewer: then it returned
     * from an older copy, and this node stops voting.
     */
    boolean remindedOf(long lastIndex) {
        if (status != ReplicaStart.VOTES || lastIndex <= log.lastIndex()) {
            return false;
        }
        state.explain("returned-from-copy", "had", lastIndex, "own", log.lastPosition());
        returned(lastIndex);
        return true;
    }

    /**
     * Stops voting, and asks all others again where their logs end.
     *
     * @param number differs between the times when this disk begins to learn
     */
    void returned(long number) {
        status = ReplicaStart.LEARNS;
        state.setVoting(false, ReplicaNotice.Eligible.RETURNED);
        learn(number);
    }

    /** Whether this node may promise terms and lead. */
    boolean canVote() {
        return status == ReplicaStart.VOTES;
    }

    /** Whether this node may promise a term to this one: it votes, or the other one has the newest log of all. */
    boolean canPromiseTo(NodeId candidate) {
        return canVote() || (knowsEnds() && newestEnd().equals(ends.get(candidate)));
    }

    private boolean knowsEnds() {
        return status == ReplicaStart.LEARNS
                && othersEnd != UNKNOWN
                && ends.keySet().containsAll(state.others);
    }

    private Position newestEnd() {
        return ends.values().stream().max(Comparator.naturalOrder()).orElse(Position.START);
    }

    /** Whether this node may store and acknowledge entries. */
    boolean canCopy() {
        return canVote() || isObserver() || othersEnd != UNKNOWN;
    }

    ReplicaStart status() {
        return status;
    }

    /** Lets this node vote, as the election admitted its disk as its first one; false if it did not wait for that. */
    boolean admit() {
        if (status != ReplicaStart.WAITS || log.status() != null) {
            return false;
        }
        startVoting("admitted");
        return true;
    }

    private void startVoting(String reason) {
        status = ReplicaStart.VOTES;
        log.writeStatus(ReplicaStart.VOTES, state.host);
        answers.clear();
        state.host.stopTimer(LEARN);
        state.explain("votes", "reason", reason, "mark", othersEnd);
        ends.clear();
        state.setVoting(true, reason);
    }

    private void requestLogEnds() {
        for (NodeId other : state.others) {
            if (othersEnd != UNKNOWN || !answers.containsKey(other)) {
                state.host.send(other, new ReplicaMessage.LogEndRequest(nonce, othersEnd != UNKNOWN));
            }
        }
        state.startTimer(LEARN, 4 * state.config.timing().beat());
    }

    boolean onTimer(String timer) {
        if (!timer.equals(LEARN)) {
            return false;
        }
        if (status == ReplicaStart.LEARNS && state.others.isEmpty()) {
            // not at the start: the election may know of members that joined later
            startVoting("alone");
        } else if (status == ReplicaStart.LEARNS) {
            requestLogEnds();
        }
        return true;
    }

    void onLogEndReply(NodeId from, ReplicaMessage.LogEndReply m) {
        if (status != ReplicaStart.LEARNS || m.nonce() != nonce || othersEnd != UNKNOWN) {
            return;
        }
        answers.put(from, m);
        evaluateAnswers();
    }

    private void evaluateAnswers() {
        if (othersEnd != UNKNOWN || !answers.keySet().containsAll(state.others)) {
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
        othersEnd = last;
        state.explain("learns", "mark", othersEnd, "promised", promised);
        if (promised > log.promised()) {
            log.promise(promised, state.host);
        }
        if (!anyVotes && last == 0 && promised == 0) {
            startVoting("all-are-new");
        } else {
            advance();
        }
    }

    /** Handles the end of another log, which follows the answer. Returns false if the message is something else. */
    boolean onEnd(NodeId from, ReplicaMessage.Promised end) {
        if (status != ReplicaStart.LEARNS || end.term() != nonce) {
            return false;
        }
        ends.put(from, end.position());
        advance();
        return true;
    }

    /** Lets this node vote if it has caught up. Called when something was committed or became durable. */
    void advance() {
        if (status != ReplicaStart.LEARNS || othersEnd == UNKNOWN) {
            return;
        }
        if (state.commit() > othersEnd && log.durableIndex() > othersEnd) {
            startVoting("caught-up");
        } else if (knowsEnds() && newestEnd().compareTo(log.position(log.durableIndex())) <= 0) {
            startVoting("as-new-as-all");
        }
    }

    void fields(StateFields fields) {
        status = fields.constant("standing", status);
        nonce = fields.number("nonce", nonce);
        othersEnd = fields.number("mark", othersEnd);
        ReplicaState.byNode(
                fields,
                "answered",
                "answers",
                answers,
                answer -> Value.rec("answer")
                        .with("last", answer.last())
                        .with("promised", answer.promised())
                        .with("votes", answer.votes()),
                rec -> new ReplicaMessage.LogEndReply(nonce, rec.num("last"), rec.num("promised"), rec.flag("votes")));
        // saved only if there are any, so that recorded runs keep their fingerprints
        if (fields.optional("ended", !ends.isEmpty())) {
            ReplicaState.byNode(fields, "ended", "ends", ends, Position::toValue, Position::of);
        } else {
            ends.clear();
        }
    }
}
