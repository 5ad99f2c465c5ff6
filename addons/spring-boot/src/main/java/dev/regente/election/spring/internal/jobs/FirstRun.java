package dev.regente.election.spring.internal.jobs;

import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Makes up for the skipped first run of a {@code fixedDelay} method. Spring's first call usually precedes the election,
 * and the process may not live until the next one. Thread-safe.
 */
final class FirstRun {
    /** The pause after an attempt that has run nothing, because an unreadable lock logs a warning each time. */
    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();

    private final Duration delay;
    private boolean wasCalled;
    /** Whether the method has run here, or another leader has had a whole delay to run it. */
    private boolean isSettled;

    private int schedulerCalls;
    private @Nullable Thread runner;
    private Duration followed = Duration.ZERO;
    private boolean wasFollowing;
    private long checkedNanos;
    private @Nullable Long attemptNanos;

    FirstRun(Duration delay) {
        this.delay = delay;
    }

    /** Begins a call by the scheduler. Returns false if it must be dropped, because the first run is in progress. */
    synchronized boolean tryBeginSchedulerCall() {
        if (runner != null && runner != Thread.currentThread()) {
            return false;
        }
        wasCalled = true;
        schedulerCalls++;
        return true;
    }

    synchronized void endSchedulerCall() {
        schedulerCalls--;
    }

    synchronized void markRun() {
        isSettled = true;
    }

    /** Runs {@code call} if the first run is still missing and this instance leads. Call it regularly. */
    void runIfDue(LeaderElection election, long nowNanos, Runnable call) {
        // leadership() returns null if the election is a mock.
        Leadership known = isMissing() ? election.leadership() : null;
        if (known != null && tryClaim(known, nowNanos)) {
            try {
                call.run();
            } finally {
                synchronized (this) {
                    runner = null;
                }
            }
        }
    }

    private synchronized boolean isMissing() {
        return wasCalled && !isSettled;
    }

    private synchronized boolean tryClaim(Leadership known, long nowNanos) {
        boolean follows = known.leader().isPresent() && !known.self();
        if (wasFollowing) {
            followed = followed.plusNanos(nowNanos - checkedNanos);
            isSettled |= followed.compareTo(delay) >= 0;
        }
        wasFollowing = follows;
        checkedNanos = nowNanos;
        boolean isTooSoon = attemptNanos != null && nowNanos - attemptNanos < RETRY_NANOS;
        if (isSettled || !known.self() || schedulerCalls > 0 || isTooSoon) {
            return false;
        }
        attemptNanos = nowNanos;
        runner = Thread.currentThread();
        return true;
    }
}
