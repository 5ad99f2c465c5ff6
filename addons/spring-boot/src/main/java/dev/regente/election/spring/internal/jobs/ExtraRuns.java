package dev.regente.election.spring.internal.jobs;

import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the runs of a {@code fixedDelay} method that Spring's scheduler does not make, and keeps the scheduler's next call
 * a whole delay away from them. One is the first run: Spring's first call usually precedes the election, and the process
 * may not live until the next one. The others repeat calls that found the method's lock taken. Thread-safe.
 */
final class ExtraRuns {
    /** The pause after an attempt that has run nothing, because an unreadable lock logs a warning each time. */
    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();
    /**
     * How long after an extra run a call may still come from the schedule that has been moved. A later call is let
     * through, because the application may run or reschedule Spring's task itself.
     */
    private static final long STALE_CALL_NANOS = Duration.ofSeconds(1).toNanos();

    private final Duration delay;
    private final LongSupplier clock;
    private boolean wasCalled;
    /** Whether the method has run here, or another leader has had a whole delay to run it. */
    private boolean isSettled;

    private int schedulerCalls;
    private @Nullable Thread runner;
    private boolean hasRunnerRun;
    private Duration followed = Duration.ZERO;
    private boolean wasFollowing;
    private long checkedNanos;
    private @Nullable Long attemptNanos;
    /** When the last extra run ended, or null. */
    private @Nullable Long endNanos;

    ExtraRuns(Duration delay, LongSupplier clock) {
        this.delay = delay;
        this.clock = clock;
    }

    /** Begins a call by the scheduler. Returns false if it must be dropped, because an extra run has replaced it. */
    synchronized boolean tryBeginSchedulerCall() {
        if (runner != Thread.currentThread() && (runner != null || mayBeStaleCall())) {
            return false;
        }
        wasCalled = true;
        schedulerCalls++;
        return true;
    }

    private boolean mayBeStaleCall() {
        return endNanos != null
                && clock.getAsLong() - endNanos < Math.min(STALE_CALL_NANOS, TimeUnit.NANOSECONDS.convert(delay));
    }

    synchronized void endSchedulerCall() {
        schedulerCalls--;
    }

    synchronized void markRun() {
        isSettled = true;
        hasRunnerRun |= runner == Thread.currentThread();
    }

    /** Returns whether the first run needs no extra run any more. */
    synchronized boolean isSettled() {
        return isSettled;
    }

    /**
     * Runs {@code call} if it needs a retry, or if the first run is still missing and this instance leads. Call it
     * regularly.
     *
     * @param restartDelay is called afterwards if the method has run, to move the scheduler's next call
     */
    void runIfDue(LeaderElection election, BooleanSupplier needsRetry, Runnable call, Runnable restartDelay) {
        // leadership() returns null if the election is a mock.
        if (tryClaim(isMissing() ? election.leadership() : null, needsRetry)) {
            try {
                call.run();
            } finally {
                if (endAttempt()) {
                    restartDelay.run();
                }
            }
        }
    }

    private synchronized boolean isMissing() {
        return wasCalled && !isSettled;
    }

    private synchronized boolean tryClaim(@Nullable Leadership known, BooleanSupplier needsRetry) {
        boolean isDue = (known != null && isFirstRunDue(known)) || needsRetry.getAsBoolean();
        if (!isDue || runner != null || schedulerCalls > 0) {
            return false;
        }
        attemptNanos = clock.getAsLong();
        runner = Thread.currentThread();
        hasRunnerRun = false;
        return true;
    }

    private boolean isFirstRunDue(Leadership known) {
        long nowNanos = clock.getAsLong();
        if (wasFollowing) {
            followed = followed.plusNanos(nowNanos - checkedNanos);
            isSettled |= followed.compareTo(delay) >= 0;
        }
        wasFollowing = known.leader().isPresent() && !known.self();
        checkedNanos = nowNanos;
        return !isSettled && known.self() && (attemptNanos == null || nowNanos - attemptNanos >= RETRY_NANOS);
    }

    /** Returns whether the method has run. */
    private synchronized boolean endAttempt() {
        runner = null;
        if (hasRunnerRun) {
            endNanos = clock.getAsLong();
        }
        return hasRunnerRun;
    }
}
