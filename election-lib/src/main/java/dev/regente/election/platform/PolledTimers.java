package dev.regente.election.platform;

/**
 * Timers for a thread that has no event loop. The thread calls {@link #fireNext} whenever it is idle. Used on that
 * thread only.
 */
public final class PolledTimers implements Timers {
    private final TimerQueue queue = new TimerQueue();

    @Override
    public long now() {
        return NanoClock.nanos();
    }

    /** Creates a stopped timer. Thread-safe. */
    @Override
    public LoopTimer createTimer(Runnable action) {
        return new LoopTimer(queue, this, action);
    }

    /**
     * Fires the earliest timer if it is due. Returns how many nanoseconds the caller may wait before it calls this
     * method again: 0 if a timer has just fired, and {@link Long#MAX_VALUE} if no timer is running.
     */
    public long fireNext() {
        LoopTimer first = queue.cleanUpAndPeek();
        long left = first == null ? Long.MAX_VALUE : Math.max(0, first.dueNanos() - now());
        if (left == 0) {
            first.fire();
        }
        return left;
    }
}
