package dev.regente.election.platform;

/** Timers with a clock that the test advances. */
public final class ManualTimers implements Timers {
    private final TimerQueue queue = new TimerQueue();
    private long now;

    @Override
    public long now() {
        return now;
    }

    @Override
    public LoopTimer createTimer(Runnable action) {
        return new LoopTimer(queue, this, action);
    }

    /** Advances the clock; each timer fires at its due time. */
    public void advance(long nanos) {
        long end = now + nanos;
        for (LoopTimer next = queue.cleanUpAndPeek();
                next != null && next.dueNanos() <= end;
                next = queue.cleanUpAndPeek()) {
            now = Math.max(now, next.dueNanos());
            next.fire();
        }
        now = end;
    }

    /** Returns the due time of the next timer, or -1 if none runs. */
    public long nextNanos() {
        LoopTimer next = queue.cleanUpAndPeek();
        return next == null ? -1 : next.dueNanos();
    }
}
