package dev.regente.sales.replica;

import dev.regente.election.kernel.Value;

/**
 * An entry of the replicated log. An entry's index is its position in the log, and its term never changes.
 *
 * @param term the term of the {@linkplain Coordinator coordinator} that first wrote the entry
 * @param payload the bytes that the application proposed; empty for the opening entry, which a new coordinator writes
 *     at the start of its term
 */
public record Entry(long term, Value.Bytes payload) {
    private static final Value.Bytes EMPTY = Value.of(new byte[0]);

    /** The number of bytes that is added to the payload's length to estimate an entry's size. */
    private static final int OVERHEAD_BYTES = 24;

    /** Returns the opening entry: the empty entry that a new leader commits before it accepts proposals. */
    public static Entry createOpeningEntry(long term) {
        return new Entry(term, EMPTY);
    }

    /** Returns whether this is the opening entry of its term. */
    public boolean isOpening() {
        return payload.length() == 0;
    }

    int sizeBytes() {
        return payload.length() + OVERHEAD_BYTES;
    }

    /** Converts this entry to a {@link Value}, the form in which it is written to disk and to traces. */
    public Value toValue() {
        return Value.rec("entry").with("term", term).with("payload", payload);
    }

    /** Creates an entry from the result of {@link #toValue}. */
    public static Entry fromValue(Value value) {
        Value.Rec rec = (Value.Rec) value;
        return new Entry(rec.num("term"), (Value.Bytes) rec.get("payload"));
    }

    @Override
    public String toString() {
        return term + (isOpening() ? ":opening" : ":" + payload);
    }
}
