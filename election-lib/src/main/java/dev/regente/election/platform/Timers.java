package dev.regente.election.platform;

/** Creates timers and provides their clock. Used on one thread only. */
public interface Timers {
    /** Returns the monotonic time in nanoseconds, constant during one event. */
    long now();

    /** Creates a stopped timer. */
    LoopTimer createTimer(Runnable action);
}
