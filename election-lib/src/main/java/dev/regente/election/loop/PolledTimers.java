package dev.regente.election.loop;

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
     * Fires the first timer if it is due. Returns the nanoseconds until the next call is due; {@link Long#MAX_VALUE}
     * for never.
     */
    public long fireNext() {
        LoopTimer first = queue.findFirstDue();
        long left = first == null ? Long.MAX_VALUE : Math.max(0, first.dueNanos() - now());
        if (left == 0) {
            first.fire();
        }
        return left;
    }
}
