package dev.regente.election.schedule;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Receives the results of {@link ScheduledJob}s, for example for metrics. It is called on the job's thread. Exceptions
 * that it throws are logged and ignored.
 */
public interface JobListener {
    /** Called when this listener is added to a job. */
    default void added(String job) {}

    /**
     * Called when the work of a {@linkplain Schedule slot} has ended.
     *
     * @param slot when the job was due
     * @param time how long the work took
     * @param failure the exception of the work, or the reason why its transaction was not committed; null on success
     */
    default void ran(String job, Instant slot, Duration time, @Nullable Throwable failure) {}

    /**
     * Called when scheduled runs will never happen, either because too many passed while there was no leader or because
     * their work was interrupted or {@linkplain ScheduledJob#skip skipped}.
     *
     * @param count the number of missed runs, at least 1; counting stops at 10,000
     */
    default void missed(String job, int count) {}

    /**
     * Called on a node that has the job but is not the leader, when the number of {@linkplain ScheduledJob#overdueSlots
     * overdue runs} changes. A run is overdue if no node has started it in time.
     *
     * @param count the number of overdue runs, which is 0 once the job runs again
     */
    default void overdue(String job, int count) {}
}
