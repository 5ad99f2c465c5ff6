package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.lease.LeaseStore;

/**
 * An election's row in a {@linkplain LeaseStore lease store}; the code also calls a lease store a <i>register</i>. The
 * row is changed only by compare-and-set. The same row never occurs twice in an election, because a process gives each
 * row that it writes a new version.
 *
 * @param term the fencing token of the holder; if the row is free, that of the last holder
 * @param holder the node that holds the row, or null if it is free or its holder is unknown
 * @param identity the random number of the holder's process; 0 if the row is free. If the holder is unknown, a number
 *     that no process has
 * @param version a number that is higher than all versions that the row's writer had seen
 */
public record LeaseRow(long term, NodeId holder, long identity, long version) {
    /** The row that nobody has held yet. */
    public static final LeaseRow FIRST = new LeaseRow(0, null, 0, 0);

    /** Refuses a row that no election can have written. */
    public LeaseRow {
        ElectionMessage.checkTerm(term);
        if (version < 0 || (holder != null && identity == 0)) {
            throw new IllegalArgumentException(
                    "the lease record is invalid, because its version is negative or its holder has no identity:"
                            + " version " + version + ", holder " + holder + ", identity " + identity);
        }
    }

    /**
     * Returns whether the holder is unknown. That is so if this row replaces a deleted row, whose last holder may still
     * lead.
     */
    public boolean isHolderUnknown() {
        return holder == null && identity != 0;
    }

    /** Returns this row as plain data. */
    public Value toValue() {
        return Value.rec("row")
                .with("term", term)
                .with("holder", holder == null ? 0 : holder.number())
                .with("identity", identity)
                .with("version", version);
    }

    /** Reads a row from the plain data that {@link #toValue} returned. */
    public static LeaseRow fromValue(Value value) {
        Value.Rec rec = (Value.Rec) value;
        return new LeaseRow(rec.num("term"), rec.node("holder"), rec.num("identity"), rec.num("version"));
    }
}
