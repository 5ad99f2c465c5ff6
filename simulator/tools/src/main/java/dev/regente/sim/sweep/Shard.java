package dev.regente.sim.sweep;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of several equal parts into which the runs of a {@linkplain dev.regente.sim.sweep sweep} are split, so that they
 * can run on different machines. Run {@code i} belongs to the shard whose number is {@code i % of}.
 *
 * @param number the zero-based number of this shard
 * @param of the number of shards
 */
public record Shard(int number, int of) {
    /** The only shard of a sweep that is not split. */
    public static final Shard WHOLE = new Shard(0, 1);

    private static final int MAX = 1_000_000;
    private static final Pattern TEXT = Pattern.compile("(\\d{1,7})/(\\d{1,7})");

    /** Rejects a number that is not between 0 and {@code of - 1}, and an invalid number of shards. */
    public Shard {
        if (of < 1 || of > MAX || number < 0 || number >= of) {
            throw new IllegalArgumentException("--shard is numbered from zero and must be from 0/" + of + " to "
                    + (of - 1) + "/" + of + ", not " + number + "/" + of);
        }
    }

    /** Parses the form {@code NUMBER/COUNT}, such as {@code 3/100}. */
    public static Shard parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches() || Integer.parseInt(matcher.group(2)) == 0) {
            throw new IllegalArgumentException(
                    "--shard takes the shard's number and the number of shards, like 0/100 to 99/100; not \"" + text
                            + "\"");
        }
        return new Shard(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
    }

    /** Returns how many runs of a sweep belong to this shard. */
    public int countRuns(int runs) {
        return number >= runs ? 0 : (runs - number - 1) / of + 1;
    }

    /** Returns the number, within the whole sweep, of this shard's {@code n}-th run. Both are zero-based. */
    public int toSweepRunNumber(int n) {
        return number + n * of;
    }

    /** Returns the index of a run in this shard, or -1 if the run belongs to another shard. */
    public int indexOf(int run) {
        return run % of == number ? run / of : -1;
    }

    @Override
    public String toString() {
        return number + "/" + of;
    }
}
