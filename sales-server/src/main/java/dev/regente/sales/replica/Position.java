package dev.regente.sales.replica;

import dev.regente.election.kernel.Value;

/**
 * A position in the replicated log: the term and the index of an entry.
 *
 * <p>Two logs are compared by the positions of their last entries. The log whose last entry has the higher term is more
 * up to date. If the terms are equal, the longer log is more up to date.
 *
 * @param term the term of the leader that first wrote the entry; 0 before the first entry
 * @param index the index of the entry, counted from 1; 0 before the first entry
 */
public record Position(long term, long index) implements Comparable<Position> {

    /** The position before the first entry, which all logs have in common. */
    public static final Position START = new Position(0, 0);

    @Override
    public int compareTo(Position other) {
        int byTerm = Long.compare(term, other.term);
        return byTerm != 0 ? byTerm : Long.compare(index, other.index);
    }

    /** Converts this position to a {@link Value}, the form in which it is written to disk and to traces. */
    public Value toValue() {
        return Value.rec("position").with("term", term).with("index", index);
    }

    /** Creates a position from the result of {@link #toValue}. */
    public static Position fromValue(Value value) {
        Value.Rec rec = (Value.Rec) value;
        return new Position(rec.num("term"), rec.num("index"));
    }

    /** Parses the result of {@link #toString}. */
    public static Position parse(String text) {
        int dot = text.indexOf('.');
        return new Position(Long.parseLong(text.substring(0, dot)), Long.parseLong(text.substring(dot + 1)));
    }

    /** Returns {@code term.index}. Databases store this form, so it must not change. */
    @Override
    public String toString() {
        return term + "." + index;
    }
}
