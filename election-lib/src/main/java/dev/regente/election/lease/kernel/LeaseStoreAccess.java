package dev.regente.election.lease.kernel;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.RegisterRow;
import java.util.Set;

/**
 * The lease store's row as this node knows it, and the request that is under way.
 *
 * <p>A write is never repeated, because no two rows may be equal. If its answer is lost, the next request shows whether it has changed
 * the row. These reads repeat the question, so the first answer to any of them, or to the write, counts, however late it is. An answer to
 * a request from before the write says nothing about that write, and is ignored.
 */
final class LeaseStoreAccess {
    /** What an answer means. */
    enum Result {
        /** Nothing: it is outdated, or the lease store could not answer. */
        IGNORED,
        /** The row was read. */
        READ,
        /** The row was not the expected one, so that it could not be written. */
        REFUSED,
        /** The row is the one that this node wrote last. */
        WRITTEN
    }

    private final LocalNode node;
    private final NodeId register;
    private final Set<LeaseRule> removed;

    private RegisterRow row = RegisterRow.FIRST;
    /** Whether the lease store has ever answered. */
    private boolean known;
    /** When this node first saw this row. */
    private long seenNanos;

    private long highestTerm;
    private long highestVersion;

    /** The number of the last request. */
    private long request;

    /** How many of the requests before the last one ask the same question, and have no answer yet. */
    private long unanswered;
    /** The last of these requests that was sent before another candidate showed a newer row; 0 if none. */
    private long overtaken;

    private boolean waiting;
    /** The row that the last request was to replace; null if it only read. */
    private RegisterRow expected;
    /** The last row that this node tried to write, until an answer shows whether it did; or null. */
    private RegisterRow wanted;
    /** When that was sent. */
    private long wantedNanos;

    LeaseStoreAccess(LocalNode node, NodeId register, Set<LeaseRule> removed) {
        this.node = node;
        this.register = register;
        this.removed = removed;
    }

    NodeId register() {
        return register;
    }

    RegisterRow row() {
        return row;
    }

    boolean isKnown() {
        return known;
    }

    /** How long this node has known the present row. */
    long unchangedNanos() {
        return node.now() - seenNanos;
    }

    /** Whether this process holds the row, as far as it knows. */
    boolean isOwn() {
        return row.holder() != null && row.identity() == node.identity();
    }

    boolean isWaiting() {
        return waiting;
    }

    /** When the row of {@link Result#WRITTEN} was sent. */
    long writtenNanos() {
        return wantedNanos;
    }

    /** The highest term seen anywhere. */
    long highestTerm() {
        return highestTerm;
    }

    /** The term in which this node may lead next. */
    long nextTerm() {
        return (removed.contains(LeaseRule.ABOVE_ALL_SEEN) ? row.term() : highestTerm) + 1;
    }

    void observeTerm(long term) {
        highestTerm = Math.max(highestTerm, term);
    }

    // ------------------------------------------------------------------ requests

    /** Reads the row. */
    void read() {
        send(row, null);
    }

    /** Writes this node into the row, if the row is still the known one. */
    void hold(long term) {
        boolean isRenewal = isOwn() && term == row.term();
        if (!isRenewal || !removed.contains(LeaseRule.OWN_VERSION)) {
            highestVersion++;
        }
        want(new RegisterRow(term, node.self(), node.identity(), highestVersion));
        send(row, wanted);
    }

    /** Whether this node holds the row, or has tried to and does not know the result. */
    boolean mayHold() {
        return isOwn() || (wanted != null && wanted.holder() != null);
    }

    /**
     * Writes a row without a holder in the place of the known one, and of the one that may have replaced it: the result of the last
     * write may be unknown, and after the end of this process nobody would read it.
     */
    RegisterRow release() {
        RegisterRow undecided = wanted;
        highestVersion++;
        want(new RegisterRow(
                undecided == null ? row.term() : Math.max(row.term(), undecided.term()), null, 0, highestVersion));
        if (isOwn()) {
            send(row, wanted);
        }
        if (undecided != null && undecided.holder() != null) {
            send(undecided, wanted);
        }
        return wanted;
    }

    private void want(RegisterRow next) {
        wanted = next;
        wantedNanos = node.now();
    }

    private void send(RegisterRow from, RegisterRow next) {
        boolean isRepeated = waiting && next == null;
        unanswered = isRepeated ? unanswered + 1 : 0;
        overtaken = isRepeated ? overtaken : 0;
        request++;
        waiting = true;
        expected = next == null ? null : from;
        node.send(register, new ChangeRow(request, from, next));
    }

    // ------------------------------------------------------------------ answers

    Result answered(RowAnswer answer) {
        RegisterRow current = answer.row();
        if (!waiting || answer.request() < request - unanswered || answer.request() > request) {
            return Result.IGNORED;
        }
        // an older row in the answer to a later request is no delay: the lease store has forgotten something
        if (answer.request() < request && answer.request() <= overtaken && current != null && isNewer(row, current)) {
            return Result.IGNORED;
        }
        boolean isWritten = current != null && current.equals(wanted);
        if (current == null || (!isWritten && current.equals(expected))) {
            // the lease store failed; or it refused to replace the row that it shows, as a database that reads from a
            // replica
            node.explain("register-failed", "row", current == null ? "unknown" : current);
            return Result.IGNORED;
        }
        waiting = false;
        unanswered = 0;
        overtaken = 0;
        wanted = null;
        known = true;
        replace(current);
        return isWritten ? Result.WRITTEN : expected == null ? Result.READ : Result.REFUSED;
    }

    /** Records the row that its holder has shown, if it is newer. */
    void observe(RegisterRow shown) {
        if (isNewer(shown, row)) {
            overtaken = waiting ? request : 0;
            replace(shown);
        }
    }

    private static boolean isNewer(RegisterRow one, RegisterRow other) {
        return one.term() > other.term() || (one.term() == other.term() && one.version() > other.version());
    }

    private void replace(RegisterRow current) {
        if (!current.equals(row)) {
            row = current;
            seenNanos = node.now();
        }
        observeTerm(current.term());
        highestVersion = Math.max(highestVersion, current.version());
    }

    // ------------------------------------------------------------------ state

    void fields(StateFields state) {
        row = state.value("row", row, RegisterRow::toValue, RegisterRow::fromValue);
        known = state.flag("known", known);
        seenNanos = state.number("seenNanos", seenNanos);
        highestTerm = state.number("highestTerm", highestTerm);
        highestVersion = state.number("highestVersion", highestVersion);
        request = state.number("request", request);
        waiting = state.flag("waiting", waiting);
        expected = state.value("expected", expected, LeaseStoreAccess::toValue, LeaseStoreAccess::fromValue);
        wanted = state.value("wanted", wanted, LeaseStoreAccess::toValue, LeaseStoreAccess::fromValue);
        wantedNanos = state.number("wantedNanos", wantedNanos);
    }

    /** What only a late answer needs. */
    void lateFields(StateFields state) {
        unanswered = state.number("unanswered", unanswered);
        overtaken = state.number("overtaken", overtaken);
    }

    private static Value toValue(RegisterRow rowOrNull) {
        return rowOrNull == null ? new Value.Num(0) : rowOrNull.toValue();
    }

    private static RegisterRow fromValue(Value value) {
        return value instanceof Value.Num ? null : RegisterRow.fromValue(value);
    }
}
