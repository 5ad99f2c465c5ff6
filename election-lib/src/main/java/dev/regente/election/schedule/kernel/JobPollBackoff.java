package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides for how long a leader can pause its reads of a job's row in the store. A pause lasts until the next
 * {@linkplain Schedule slot} is due, or until a failed run may be retried. A pause also ends when this node's fencing
 * token changes, because another leader may have changed the row in between.
 */
final class JobPollBackoff {
    private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

    private @Nullable Pause pause;
    private @Nullable Failure failure;

    private record Pause(long token, Instant from, @Nullable Instant until) {}

    private record Failure(Run run, Duration retryDelay) {}

    /** Begins a pause. If {@code until} is null, it lasts as long as the leadership. */
    void pause(long token, Instant from, @Nullable Instant until) {
        pause = new Pause(token, from, until);
    }

    /** Returns whether a pause is in effect. The pause ends early if the clock is set back to before its start. */
    boolean isPaused(long token, Instant now) {
        return pause != null
                && pause.token() == token
                && !now.isBefore(pause.from())
                && (pause.until() == null || now.isBefore(pause.until()));
    }

    /** Pauses until the failed run may be retried. The delay doubles with each consecutive failure. */
    void recordFailure(Run run, Instant pollTime, Duration workTime) {
        Duration doubled =
                failure == null ? FIRST_RETRY_DELAY : failure.retryDelay().multipliedBy(2);
        failure = new Failure(run, doubled.compareTo(MAX_RETRY_DELAY) < 0 ? doubled : MAX_RETRY_DELAY);
        pause(run.token(), pollTime, pollTime.plus(workTime).plus(failure.retryDelay()));
    }

    void clearFailure() {
        failure = null;
    }

    /** Returns the slot that waits for a retry, or null. */
    @Nullable
    Instant failedSlot() {
        return failure == null ? null : failure.run().slot();
    }
}
