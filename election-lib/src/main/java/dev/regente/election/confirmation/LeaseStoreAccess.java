package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.protocol.LocalNode;
import java.util.Set;

/**
 * Sends this node's requests to the lease store, and tracks the request in flight and the last known <i>row</i>, which
 * is the store's record of the election's leader.
 *
 * <p>Other nodes notice a write only because the row changes, so every write stores a row that was never stored before.
 * If the answer to a write is lost, the node therefore does not send the write again, but reads the row to learn
 * whether the write took effect. The node accepts the first answer that arrives, however late, whether it answers the
 * write or one of these reads. An answer to a request from before the write says nothing about that write, and is
 * ignored.
 *
 * <p>A quick read may report a write that was sent long ago. So the lease counts from the sending of the write that
 * produced exactly the row in the answer, and never from the read.
 */
final class LeaseStoreAccess {
    /** What an answer means. */
    enum Result {
        /** The answer belongs to an earlier request, or the lease store has failed. */
        IGNORED,
        /** The row was read, or a leader has reported a newer one meanwhile. */
        READ,
        /** The row shows that its holder is active: it has a new term, or was renewed since the last answer. */
        CHANGED,
        /** The write was refused, because the stored row was not the row that this node expected. */
        REFUSED,
        /** The row is the one that this node wrote last. */
        WRITTEN
    }

    private final LocalNode node;
    private final NodeId leaseStore;
    private final Set<LeaseRule> removed;

    private LeaseRow row = LeaseRow.FIRST;
    /** Whether the lease store has ever answered. */
    private boolean known;
    /** When this node first saw the current {@link #row}. */
    private long seenNanos;

    private long highestTerm;
    private long highestVersion;

    /** The number of the last request. */
    private long request;

    /**
     * How many requests just before the last request got no answer. The last request is a retry of them, so their late
     * answers are still accepted.
     */
    private long unanswered;
    /**
     * A leader sends its row directly to the other candidates, so this node may learn of a row before the store
     * answers. This is the number of the request that was in flight when that last happened, or 0 if there was none.
     * Answers to requests up to this number may contain an outdated row.
     */
    private long overtaken;
    /**
     * The number of the last request before the leader's heartbeats ended, or 0 once a later request has been answered.
     * Until then a renewal proves nothing, because the leader may have died before it could report that renewal.
     */
    private long lostLeaderAt;

    private boolean waiting;
    /** When this node last began to wait for an answer. */
    private long waitingSinceNanos;
    /** The row that the last request was to replace; null if it only read. */
    private LeaseRow expected;
    /**
     * The row that this node has tried to write, as long as no answer has shown whether the write succeeded; otherwise
     * null.
     */
    private LeaseRow pendingWrite;
    /** When {@link #pendingWrite} was sent. */
    private long pendingWriteNanos;

    LeaseStoreAccess(LocalNode node, NodeId leaseStore, Set<LeaseRule> removed) {
        this.node = node;
        this.leaseStore = leaseStore;
        this.removed = removed;
    }

    NodeId storeId() {
        return leaseStore;
    }

    LeaseRow row() {
        return row;
    }

    boolean isRowKnown() {
        return known;
    }

    /** Returns how long this node has known the present row. */
    long rowUnchangedNanos() {
        return node.now() - seenNanos;
    }

    /** Returns whether this process holds the row, as far as it knows. */
    boolean isHeldByThisProcess() {
        return row.holder() != null && row.identity() == node.identity();
    }

    boolean isAwaitingAnswer() {
        return waiting;
    }

    /** Returns how long this node has waited for the answer that it is handling. */
    long answerNanos() {
        return node.now() - waitingSinceNanos;
    }

    /** Returns the time at which this node sent the write that ended with {@link Result#WRITTEN}. */
    long writeSentAtNanos() {
        return pendingWriteNanos;
    }

    /** Returns the highest term seen anywhere. */
    long highestTerm() {
        return highestTerm;
    }

    /** Returns the term in which this node may lead next. */
    long nextTerm() {
        return (removed.contains(LeaseRule.ABOVE_ALL_SEEN) ? row.term() : highestTerm) + 1;
    }

    void observeTerm(long term) {
        highestTerm = Math.max(highestTerm, term);
    }

    // ------------------------------------------------------------------ requests

    /** Reads the row. */
    void readRow() {
        send(row, null);
    }

    /**
     * Asks the store to record this node as the holder in {@code term}. The write succeeds only if the stored row still
     * equals the last row that this node knows.
     */
    void writeSelfAsHolder(long term) {
        boolean isRenewal = isHeldByThisProcess() && term == row.term();
        if (!isRenewal || !removed.contains(LeaseRule.OWN_VERSION)) {
            highestVersion++;
        }
        recordPendingWrite(new LeaseRow(term, node.self(), node.identity(), highestVersion));
        send(row, pendingWrite);
    }

    /** Returns whether this node holds the row, or has tried to and does not know the result. */
    boolean mayHoldRow() {
        return isHeldByThisProcess() || (pendingWrite != null && pendingWrite.holder() != null);
    }

    /**
     * Releases the row by writing a row without a holder, and returns that new row.
     *
     * <p>If the result of the previous write is unknown, the store may contain either the old row or the row of that
     * write. This process may exit before it could read which of the two is stored. So it tries to replace both, with
     * one compare-and-set each. It leaves out a row in which it is not the holder.
     */
    LeaseRow releaseRow() {
        LeaseRow undecided = pendingWrite;
        highestVersion++;
        recordPendingWrite(new LeaseRow(
                undecided == null ? row.term() : Math.max(row.term(), undecided.term()), null, 0, highestVersion));
        if (isHeldByThisProcess()) {
            send(row, pendingWrite);
        }
        if (undecided != null && undecided.holder() != null) {
            send(undecided, pendingWrite);
        }
        return pendingWrite;
    }

    private void recordPendingWrite(LeaseRow next) {
        pendingWrite = next;
        pendingWriteNanos = node.now();
    }

    private void send(LeaseRow from, LeaseRow next) {
        boolean isRepeated = waiting && next == null;
        unanswered = isRepeated ? unanswered + 1 : 0;
        overtaken = isRepeated ? overtaken : 0;
        waitingSinceNanos = isRepeated ? waitingSinceNanos : node.now();
        request++;
        waiting = true;
        expected = next == null ? null : from;
        node.send(leaseStore, new ChangeRow(request, from, next));
    }

    // ------------------------------------------------------------------ answers

    Result handleAnswer(RowAnswer answer) {
        LeaseRow current = answer.row();
        if (!waiting || answer.request() < request - unanswered || answer.request() > request) {
            return Result.IGNORED;
        }
        // The leader may have reported a newer row while this answer was on its way. The answer is then outdated.
        // A request that was sent after the report is different: if it too returns an older row than the reported one,
        // the lease store has lost data, and its answer is accepted.
        if (answer.request() <= overtaken && current != null && isNewer(row, current)) {
            // Do not ask again, because heartbeats may overtake every answer of a slow store.
            stopWaiting();
            return Result.READ;
        }
        boolean isWritten = current != null && current.equals(pendingWrite);
        if (current == null || (!isWritten && current.equals(expected))) {
            // Either the lease store failed, or it refused the write although it returned the expected row. A database
            // that reads from a replica can do the latter.
            node.explain("register-failed", "row", current == null ? "unknown" : current);
            return Result.IGNORED;
        }
        boolean isChanged = current.holder() != null
                && (current.term() > row.term() || (lostLeaderAt == 0 && !current.equals(row)));
        lostLeaderAt = answer.request() > lostLeaderAt ? 0 : lostLeaderAt;
        stopWaiting();
        pendingWrite = null;
        updateKnownRow(current);
        if (isWritten) {
            return Result.WRITTEN;
        }
        return isChanged ? Result.CHANGED : expected == null ? Result.READ : Result.REFUSED;
    }

    private void stopWaiting() {
        waiting = false;
        unanswered = 0;
        overtaken = 0;
        known = true;
    }

    /** Records a row that its holder has sent to this node, if it is newer than the known one. */
    void observeRow(LeaseRow shown) {
        if (isNewer(shown, row)) {
            overtaken = waiting ? request : 0;
            updateKnownRow(shown);
        }
    }

    /** Notes that the leader's heartbeats have ended, so that the known row may lack its last renewal. */
    void onHeartbeatsEnded() {
        lostLeaderAt = request;
    }

    private static boolean isNewer(LeaseRow one, LeaseRow other) {
        return one.term() > other.term() || (one.term() == other.term() && one.version() > other.version());
    }

    private void updateKnownRow(LeaseRow current) {
        if (!current.equals(row)) {
            row = current;
            seenNanos = node.now();
        }
        observeTerm(current.term());
        highestVersion = Math.max(highestVersion, current.version());
    }

    // ------------------------------------------------------------------ state

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        row = state.value("row", row, LeaseRow::toValue, LeaseRow::fromValue);
        known = state.flag("known", known);
        seenNanos = state.number("seenNanos", seenNanos);
        highestTerm = state.number("highestTerm", highestTerm);
        highestVersion = state.number("highestVersion", highestVersion);
        request = state.number("request", request);
        waiting = state.flag("waiting", waiting);
        expected = state.value("expected", expected, LeaseStoreAccess::toValue, LeaseStoreAccess::fromValue);
        pendingWrite = state.value("wanted", pendingWrite, LeaseStoreAccess::toValue, LeaseStoreAccess::fromValue);
        pendingWriteNanos = state.number("wantedNanos", pendingWriteNanos);
    }

    /** Saves or restores the fields that are needed only to handle late answers. */
    void saveOrRestoreLateAnswers(StateFields state) {
        unanswered = state.number("unanswered", unanswered);
        overtaken = state.number("overtaken", overtaken);
        lostLeaderAt =
                state.optional("lostLeaderAt", lostLeaderAt > 0) ? state.number("lostLeaderAt", lostLeaderAt) : 0;
        waitingSinceNanos =
                state.optional("waitingSince", waiting) ? state.number("waitingSince", waitingSinceNanos) : 0;
    }

    private static Value toValue(LeaseRow rowOrNull) {
        return rowOrNull == null ? new Value.Num(0) : rowOrNull.toValue();
    }

    private static LeaseRow fromValue(Value value) {
        return value instanceof Value.Num ? null : LeaseRow.fromValue(value);
    }
}
