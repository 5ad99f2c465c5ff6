package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives a new coordinator the best log. It collects durable promises, and copies entries in ascending order from the
 * best promised log, until its own is at least as good as every position of a majority that promised.
 */
final class Adoption {
    private static final String ASK = "ask";
    private static final String FETCH = "fetch";

    private static final int MAX_DOUBLINGS = 3;

    private final ReplicaState state;
    private final ReplicaLog log;

    private long term;
    private final TreeMap<NodeId, Position> promises = new TreeMap<>();
    /** The node to copy from, or null; then the position to reach, and the one after which entries are requested. */
    private NodeId source;

    private Position upTo = Position.START;
    private Position after = Position.START;
    /** How often the wait for a source has doubled. On a narrow link a full answer takes longer than the first wait. */
    private int doublings;

    Adoption(ReplicaState state) {
        this.state = state;
        this.log = state.log;
    }

    /** Requests promises. They count once the own promise is durable too. */
    void begin(long newTerm) {
        term = newTerm;
        promises.clear();
        source = null;
        askForPromises();
    }

    /** Drops the promise of a node with a new disk, as the old disk's promise is lost. */
    void onNewDisk(NodeId id) {
        promises.remove(id);
        if (id.equals(source)) {
            sourceFailed("new-disk");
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

    private void askForPromises() {
        for (NodeId other : state.others) {
            if (!promises.containsKey(other)) {
                state.host.send(other, new ReplicaMessage.Promise(term));
            }
        }
        state.startTimer(ASK, state.config.timing().beat());
    }

    /** Whether the own log is at least as good as every position of a majority that promised, including this node. */
    boolean isDone() {
        if (!log.promiseDurable()) {
            return false;
        }
        long counted = state.enforces(ReplicaRule.ADOPT_BEFORE_SERVING)
                ? promises.values().stream()
                        .filter(promised -> order().compare(promised, log.lastPosition()) <= 0)
                        .count()
                : promises.size();
        return 1 + counted >= state.roster.quorum();
    }

    private Comparator<Position> order() {
        return state.enforces(ReplicaRule.COMPARE_LAST_TERM_FIRST)
                ? Comparator.naturalOrder()
                : Comparator.comparingLong(Position::index);
    }

    /** Chooses a node to copy from, if a majority has promised, no copying runs, and adoption is not done. */
    void advance() {
        boolean majority = log.promiseDurable() && promises.size() + 1 >= state.roster.quorum();
        if (!majority || source != null || isDone()) {
            return;
        }
        Map.Entry<NodeId, Position> best = null;
        for (Map.Entry<NodeId, Position> promise : promises.entrySet()) {
            if (best == null || order().compare(promise.getValue(), best.getValue()) > 0) {
                best = promise;
            }
        }
        source = best.getKey();
        upTo = best.getValue();
        state.explain("adopting", "from", source, "term", term, "own", log.lastPosition(), "upTo", upTo);
        fetchAfter(log.position(Math.min(log.lastIndex(), upTo.index())));
    }

    private void fetchAfter(Position position) {
        after = position;
        state.host.send(source, new ReplicaMessage.Fetch(term, after, upTo));
        state.startTimer(FETCH, state.config.timing().fetch() << doublings);
    }

    // ---- on answers

    void onAnswer(NodeId from, ReplicaMessage message) {
        if (message instanceof ReplicaMessage.Promised promised) {
            promised(from, promised.position());
        } else if (message instanceof ReplicaMessage.Fetched fetched) {
            if (isAwaited(from, fetched.after(), "fetched")) {
                fetched(fetched);
            }
        } else if (message instanceof ReplicaMessage.FetchMismatch mismatch) {
            if (isAwaited(from, mismatch.after(), "fetch-mismatch")) {
                mismatch(mismatch);
            }
        } else if (message instanceof ReplicaMessage.FetchRefused) {
            if (isAwaited(from, after, "fetch-refused")) {
                sourceFailed("promised-another");
            }
        } else if (message instanceof ReplicaMessage.FetchCompacted compacted) {
            if (isAwaited(from, after, "fetch-compacted")) {
                // the source no longer has these entries: a snapshot replaces them, if it arrives before the lead ends
                state.host.publish(new ReplicaNotice.SnapshotNeeded(from, compacted.base()));
                state.startTimer(FETCH, state.config.timing().fetch());
            }
        }
    }

    private void promised(NodeId from, Position position) {
        if (promises.put(from, position) == null) {
            int count = promises.size() + 1;
            state.explain("promise-counted", "from", from, "term", term, "position", position, "promises", count);
        }
        advance();
    }

    private boolean isAwaited(NodeId from, Position following, String answer) {
        boolean awaited = from.equals(source) && following.equals(after);
        if (!awaited) {
            state.explain("ignored-late-answer", "from", from, "answer", answer);
        }
        return awaited;
    }

    private void fetched(ReplicaMessage.Fetched m) {
        if (m.entries().isEmpty()) {
            sourceFailed("nothing-sent");
            return;
        }
        if (state.contradicts(source, after, m.entries())) {
            return;
        }
        log.store(after.index(), m.entries(), state.commit(), true, state.host);
        Position reached = log.position(after.index() + m.entries().size());
        if (reached.index() < upTo.index()) {
            fetchAfter(reached);
        } else {
            resume();
        }
    }

    private void mismatch(ReplicaMessage.FetchMismatch m) {
        Position common = log.lastAtMost(m.hint().index(), m.hint().term());
        if (common.index() >= after.index()) {
            sourceFailed("no-earlier-entry");
        } else {
            fetchAfter(common);
        }
    }

    /** Continues with a better own log, after copying entries or installing a snapshot. */
    void resume() {
        source = null;
        state.host.stopTimer(FETCH);
        advance();
    }

    /** Removes the promise of a failed source, which is then asked again. */
    private void sourceFailed(String reason) {
        state.explain("source-failed", "source", source, "term", term, "reason", reason);
        if (state.enforces(ReplicaRule.FAILED_SOURCE_LEAVES)) {
            promises.remove(source);
        } else {
            promises.put(source, Position.START);
        }
        resume();
    }

    boolean onTimer(String timer) {
        switch (timer) {
            case ASK -> askForPromises();
            case FETCH -> {
                doublings = state.config.fixedResend() ? 0 : Math.min(doublings + 1, MAX_DOUBLINGS);
                sourceFailed("silent");
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    void fields(StateFields fields) {
        term = fields.number("term", term);
        ReplicaState.byNode(fields, "promised", "positions", promises, Position::toValue, Position::of);
        source = fields.node("source", source);
        upTo = fields.value("upTo", upTo, Position::toValue, Position::of);
        after = fields.value("after", after, Position::toValue, Position::of);
        // saved only if set, so that recorded runs keep their fingerprints
        doublings = fields.optional("doublings", doublings > 0) ? fields.integer("doublings", doublings) : 0;
    }
}
