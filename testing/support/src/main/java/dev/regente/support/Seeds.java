package dev.regente.support;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * The consecutive seeds of a sweep. They start at 1, and with {@code -Dregente.long=true} at a random number, which is printed.
 * {@code -Dregente.first} sets the first seed, and {@code -Dregente.schedules} their number. {@code .ci/sweeps} runs each class that
 * uses this one, and each {@linkplain PropertySweeps property with a fixed seed}.
 */
public final class Seeds {
    static final boolean LONG = Boolean.getBoolean("regente.long");
    private static final int FIRST = Integer.getInteger(
            "regente.first", LONG ? ThreadLocalRandom.current().nextInt(1, 1 << 30) : 1);

    static {
        if (LONG) {
            System.out.println("To repeat these sweeps, add -Dregente.first=" + FIRST);
        }
    }

    private Seeds() {}

    /** Returns whether the seeds are new, so that only the guarantees are judged, and no tight time or count. */
    public static boolean areNew() {
        return FIRST != 1;
    }

    public static int first() {
        return FIRST;
    }

    /** Returns the seeds, given how many an ordinary build and a long sweep use. */
    public static int[] of(int usualCount, int longCount) {
        return IntStream.range(FIRST, FIRST + count(usualCount, longCount)).toArray();
    }

    static int count(int usualCount, int longCount) {
        return Integer.getInteger("regente.schedules", LONG ? longCount : usualCount);
    }
}
