package dev.regente.election.schedule;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Gets the results of {@link ScheduledJob}s, for metrics. Called on the thread of the job. Exceptions are logged. */
public interface JobListener {
    /** A job has this listener from now on. */
    default void added(String job) {}

    /**
     * The work of a slot has ended.
     *
     * @param slot when the job was due
     * @param time how long the work took
     * @param failure what it threw, or why its transaction was not committed; or null
     */
    default void ran(String job, Instant slot, Duration time, @Nullable Throwable failure) {}

    /**
     * Slots will not run: they passed without a leader and are too many to catch up, or their work was interrupted.
     *
     * @param count 1 or more; of very many slots, only the first 10,000 are counted
     */
    default void missed(String job, int count) {}

    /**
     * The number of {@linkplain ScheduledJob#overdueSlots overdue slots} has changed. Called on nodes that have the job and do not lead.
     *
     * @param count 0 when the job runs again
     */
    default void overdue(String job, int count) {}
}
