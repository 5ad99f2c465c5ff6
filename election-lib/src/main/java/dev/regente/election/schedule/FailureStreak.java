package dev.regente.election.schedule;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Slows down an {@linkplain ScheduledJob#inTransaction inTransaction} job whose slot fails again and again. Its first attempts follow
 * each other at once, as a deadlock needs; then the pause doubles from a second to a minute.
 */
final class FailureStreak {
    private static final int ATTEMPTS_WITHOUT_PAUSE = 3;
    private static final long FIRST_PAUSE_MILLIS = 1_000;
    private static final long LONGEST_PAUSE_MILLIS = 60_000;

    private @Nullable Instant slot;
    private int failures;
    private long pauseMillis;
    private long lastFailureMillis;

    void recordFailure(Instant failed, long nowMillis) {
        failures = failed.equals(slot) ? failures + 1 : 1;
        slot = failed;
        lastFailureMillis = nowMillis;
        pauseMillis = failures < ATTEMPTS_WITHOUT_PAUSE
                ? 0
                : Math.max(FIRST_PAUSE_MILLIS, Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS));
    }

    boolean isPausing(long nowMillis) {
        return pauseMillis > 0 && nowMillis - lastFailureMillis < pauseMillis;
    }
}
