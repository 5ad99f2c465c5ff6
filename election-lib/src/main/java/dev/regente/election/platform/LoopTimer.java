package dev.regente.election.platform;

/** A reusable timer. Call all methods on the thread of its {@link Timers}. */
public final class LoopTimer {
    private final TimerQueue queue;
    private final Timers timers;
    private final Runnable action;
    private long dueNanos;
    private boolean started;
    /**
     * The time by which the queue sorts this timer. It is earlier than {@link #dueNanos} if the timer was postponed
     * after it was queued. Only the queue changes this field and the next two.
     */
    long queuedNanos;

    boolean queued;
    long number;

    LoopTimer(TimerQueue queue, Timers timers, Runnable action) {
        this.queue = queue;
        this.timers = timers;
        this.action = action;
    }

    /**
     * Starts the timer, which fires once, {@code delayNanos} after the start of the current event. If the timer is
     * already running, its earlier due time is replaced.
     */
    public void start(long delayNanos) {
        dueNanos = timers.now() + Math.max(0, delayNanos);
        started = true;
        queue.reschedule(this);
    }

    /** Stops the timer. */
    public void stop() {
        started = false;
    }

    /** Returns whether the timer was started and has neither fired nor been stopped since. */
    public boolean isStarted() {
        return started;
    }

    /** Returns the time at which the timer fires, as in {@link Timers#now}; undefined while it is stopped. */
    public long dueNanos() {
        return dueNanos;
    }

    /** Stops the timer and runs its action now. */
    public void fire() {
        stop();
        action.run();
    }
}
