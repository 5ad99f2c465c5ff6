package dev.regente.election.platform;

import java.time.Duration;

/** Converts and checks durations. */
public final class Durations {
    private static final Duration HUNDRED_YEARS = Duration.ofDays(36_500);
    private static final Duration LONGEST_SETTING = Duration.ofHours(1);

    private Durations() {}

    /** Converts a duration to nanoseconds, clamped to the range from 0 to a hundred years. */
    public static long toClampedNanos(Duration duration) {
        return duration.isNegative() ? 0 : (duration.compareTo(HUNDRED_YEARS) > 0 ? HUNDRED_YEARS : duration).toNanos();
    }

    /** Formats a duration, such as "500 ms", without rounding, so that different durations have different texts. */
    public static String format(Duration duration) {
        if (duration.abs().compareTo(HUNDRED_YEARS) > 0) {
            return duration.toHours() + " h";
        }
        long nanos = duration.toNanos();
        return nanos % 1_000_000 == 0 ? nanos / 1_000_000 + " ms" : nanos + " ns";
    }

    /**
     * Checks a duration that a user has configured.
     *
     * @throws IllegalArgumentException if it is not greater than 0, or more than an hour
     */
    public static void checkSettingRange(Duration duration, String name) {
        if (duration.isNegative() || duration.isZero() || duration.compareTo(LONGEST_SETTING) > 0) {
            throw new IllegalArgumentException(
                    "the " + name + " must be greater than 0 and at most an hour, not " + format(duration));
        }
    }
}
