package dev.regente.support;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * The consecutive seeds of a {@link Sweep}. They start at 1, and with {@code -Dregente.long=true} at a random number, which is printed.
 * {@code -Dregente.first} sets the first seed, and {@code -Dregente.schedules} their number.
 */
public final class Seeds {
    static final String FIRST_PROPERTY = "regente.first";
    static final int FIXED = 1;
    static final boolean LONG = Boolean.getBoolean("regente.long");
    private static final int DEFAULT_FIRST = LONG ? ThreadLocalRandom.current().nextInt(2, 1 << 30) : FIXED;

    static {
        if (LONG) {
            System.out.println("To repeat these sweeps, add -Dregente.first=" + readFirst());
        }
    }

    private Seeds() {}

    /** Returns whether a sweep is running from new seeds, so that {@link Bounds} counts what it would otherwise fail. */
    public static boolean areNew() {
        return Round.current().filter(Round::hasNewSeeds).isPresent();
    }

    public static int first() {
        return Round.require().first();
    }

    /** Returns the seeds, given how many an ordinary build and the long run use. */
    public static int[] of(int usualCount, int longCount) {
        return IntStream.range(first(), first() + count(usualCount, longCount)).toArray();
    }

    static int readFirst() {
        return Integer.getInteger(FIRST_PROPERTY, DEFAULT_FIRST);
    }

    static int count(int usualCount, int longCount) {
        return Integer.getInteger("regente.schedules", LONG ? longCount : usualCount);
    }
}
