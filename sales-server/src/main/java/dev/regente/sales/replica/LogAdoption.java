package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Brings the log of a newly elected {@linkplain Coordinator coordinator} up to date before it accepts requests. This is
 * the first phase of Paxos.
 *
 * <p>The coordinator asks every voter to promise that it will follow no older term. A voter writes its promise to disk,
 * and then replies with the position at which its log ends. The coordinator copies entries from the most up-to-date of
 * these logs, which is called adopting that log. It is done when its own log is at least as up to date as the logs of a
 * majority.
 */
final class LogAdoption {
    private static final String ASK = "ask";
    private static final String FETCH = "fetch";

    private static final int MAX_DOUBLINGS = 3;

    private final ReplicaState state;
    private final ReplicaLog log;

    private long term;
    private final TreeMap<NodeId, Position> promises = new TreeMap<>();
    /** The node that entries are being copied from; null if no copy is in progress. */
    private NodeId source;

    private Position upTo = Position.START;
    private Position after = Position.START;
    /**
     * How many times the fetch timeout has been doubled. It is doubled after each timeout, because on a slow link a
     * large reply takes longer than the initial timeout.
     */
    private int doublings;

    LogAdoption(ReplicaState state) {
        this.state = state;
        this.log = state.log;
    }

    /** Requests promises for a term. The promises count only after this node has durably promised the term itself. */
    void begin(long newTerm) {
        term = newTerm;
        promises.clear();
        source = null;
        requestPromises();
    }

    /**
     * Discards the promise of a node whose data directory was replaced, because that node no longer remembers the
     * promise.
     */
    void onPeerDiskReplaced(NodeId id) {
        promises.remove(id);
        if (id.equals(source)) {
            discardFailedSource("new-disk");
        }
    }

    void end() {
        term = 0;
        promises.clear();
        source = null;
        upTo = Position.START;
        after = Position.START;
        doublings = 0;
        state.host.stopTimer(ASK);
        state.host.stopTimer(FETCH);
    }

    private void requestPromises() {
        for (NodeId other : state.others) {
            if (!promises.containsKey(other)) {
                state.host.send(other, new ReplicaMessage.Promise(term));
            }
        }
        state.startTimer(ASK, state.config.timing().beat());
    }

    /**
     * Returns whether this node's log is at least as up to date as the logs of a majority that promised, itself
     * included.
     */
    boolean isDone() {
        if (!log.isPromiseDurable()) {
            return false;
        }
        long counted = state.enforces(ReplicaRule.ADOPT_BEFORE_SERVING)
                ? promises.values().stream()
                        .filter(promised -> positionComparator().compare(promised, log.lastPosition()) <= 0)
                        .count()
                : promises.size();
        return 1 + counted >= state.roster.quorum();
    }

    private Comparator<Position> positionComparator() {
        return state.enforces(ReplicaRule.COMPARE_LAST_TERM_FIRST)
                ? Comparator.naturalOrder()
                : Comparator.comparingLong(Position::index);
    }

    /**
     * Starts to copy from the most up-to-date voter, if a majority has promised and this node's log is still behind.
     */
    void startFetchIfBehind() {
        boolean majority = log.isPromiseDurable() && promises.size() + 1 >= state.roster.quorum();
        if (!majority || source != null || isDone()) {
            return;
        }
        Map.Entry<NodeId, Position> best = null;
        for (Map.Entry<NodeId, Position> promise : promises.entrySet()) {
            if (best == null || positionComparator().compare(promise.getValue(), best.getValue()) > 0) {
                best = promise;
            }
        }
        source = best.getKey();
        upTo = best.getValue();
        state.reportProtocolStep("adopting", "from", source, "term", term, "own", log.lastPosition(), "upTo", upTo);
        fetchAfter(log.positionAt(Math.min(log.lastIndex(), upTo.index())));
    }

    private void fetchAfter(Position position) {
        after = position;
        state.host.send(source, new ReplicaMessage.Fetch(term, after, upTo));
        state.startTimer(FETCH, state.config.timing().fetch() << doublings);
    }

    // ---- replies

    void onAnswer(NodeId from, ReplicaMessage message) {
        if (message instanceof ReplicaMessage.Promised promised) {
            onPromised(from, promised.position());
        } else if (message instanceof ReplicaMessage.Fetched fetched) {
            if (checkReplyIsExpected(from, fetched.after(), "fetched")) {
                onFetched(fetched);
            }
        } else if (message instanceof ReplicaMessage.FetchMismatch mismatch) {
            if (checkReplyIsExpected(from, mismatch.after(), "fetch-mismatch")) {
                onMismatch(mismatch);
            }
        } else if (message instanceof ReplicaMessage.FetchRefused) {
            if (checkReplyIsExpected(from, after, "fetch-refused")) {
                discardFailedSource("promised-another");
            }
        } else if (message instanceof ReplicaMessage.FetchCompacted compacted) {
            if (checkReplyIsExpected(from, after, "fetch-compacted")) {
                // The source has compacted these entries, so ask for a snapshot. The term may end before it arrives.
                state.host.publish(new ReplicaNotice.SnapshotNeeded(from, compacted.base()));
                state.startTimer(FETCH, state.config.timing().fetch());
            }
        }
    }

    private void onPromised(NodeId from, Position position) {
        if (promises.put(from, position) == null) {
            int count = promises.size() + 1;
            state.reportProtocolStep(
                    "promise-counted", "from", from, "term", term, "position", position, "promises", count);
        }
        startFetchIfBehind();
    }

    private boolean checkReplyIsExpected(NodeId from, Position following, String answer) {
        boolean awaited = from.equals(source) && following.equals(after);
        if (!awaited) {
            state.reportProtocolStep("ignored-late-answer", "from", from, "answer", answer);
        }
        return awaited;
    }

    private void onFetched(ReplicaMessage.Fetched m) {
        if (m.entries().isEmpty()) {
            discardFailedSource("nothing-sent");
            return;
        }
        if (state.detectConflict(source, after, m.entries())) {
            return;
        }
        log.storeEntries(after.index(), m.entries(), state.commitIndex(), true, state.host);
        Position reached = log.positionAt(after.index() + m.entries().size());
        if (reached.index() < upTo.index()) {
            fetchAfter(reached);
        } else {
            restartFetchIfBehind();
        }
    }

    private void onMismatch(ReplicaMessage.FetchMismatch m) {
        Position common = log.findLastPositionAtMost(m.hint().index(), m.hint().term());
        if (common.index() >= after.index()) {
            discardFailedSource("no-earlier-entry");
        } else {
            fetchAfter(common);
        }
    }

    /**
     * Checks again whether this node's log is behind, and fetches more entries if so. Called after this node has copied
     * entries or installed a snapshot.
     */
    void restartFetchIfBehind() {
        source = null;
        state.host.stopTimer(FETCH);
        startFetchIfBehind();
    }

    /**
     * Stops copying from the current source node because the copy failed, and discards that node's promise. The node is
     * asked for a new promise later.
     */
    private void discardFailedSource(String reason) {
        state.reportProtocolStep("source-failed", "source", source, "term", term, "reason", reason);
        if (state.enforces(ReplicaRule.FAILED_SOURCE_LEAVES)) {
            promises.remove(source);
        } else {
            promises.put(source, Position.START);
        }
        restartFetchIfBehind();
    }

    boolean onTimer(String timer) {
        switch (timer) {
            case ASK -> requestPromises();
            case FETCH -> {
                doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
                discardFailedSource("silent");
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    void saveOrRestoreFields(StateFields fields) {
        term = fields.number("term", term);
        ReplicaState.saveOrRestoreMap(
                fields, "promised", "positions", promises, Position::toValue, Position::fromValue);
        source = fields.node("source", source);
        upTo = fields.value("upTo", upTo, Position::toValue, Position::fromValue);
        after = fields.value("after", after, Position::toValue, Position::fromValue);
        doublings = fields.optional("doublings", doublings > 0) ? fields.integer("doublings", doublings) : 0;
    }
}
