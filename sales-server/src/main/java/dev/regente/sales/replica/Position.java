package dev.regente.sales.replica;

import dev.regente.election.kernel.Value;

/**
 * A position in a log: the term and the index of an entry. The position of a log is that of its last entry. The more
 * up-to-date of two logs has the higher last term, or with equal terms the higher index.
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
    public static Position of(Value value) {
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
