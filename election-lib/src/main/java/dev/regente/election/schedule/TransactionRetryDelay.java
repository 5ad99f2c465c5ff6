package dev.regente.election.schedule;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Delays the retries of an {@linkplain ScheduledJob#inTransaction inTransaction} job when the same
 * {@linkplain Schedule slot} keeps failing. The first attempts have no delay, because a deadlock usually does not
 * recur. After that the delay doubles from a second to a minute.
 */
final class TransactionRetryDelay {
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
