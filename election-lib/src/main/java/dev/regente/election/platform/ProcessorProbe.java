package dev.regente.election.platform;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds out whether this process gets processor time when it asks for more. The machine's load average cannot tell,
 * because Windows has none, and it does not show a container's limit.
 */
public final class ProcessorProbe {
    /** Longer than the first time slice that a scheduler gives to a thread that has just woken. */
    private static final long RUN_NANOS = TimeUnit.MILLISECONDS.toNanos(60);
    /** By how much the waiting may exceed the running, as through a pause of the garbage collector. */
    private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** A longer gap between two readings of the clock means that the thread was waiting for a processor. */
    private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private ProcessorProbe() {}

    /**
     * Keeps a processor busy for up to 60 ms, and returns whether this thread ran for about half of the time or more. On
     * a busy machine it gives up early, so that it takes little from the other threads.
     */
    public static boolean hasSpareTime(LongSupplier clock) {
        long ran = 0;
        long waited = 0;
        long last = clock.getAsLong();
        while (ran < RUN_NANOS && waited <= ran + TOLERANCE_NANOS) {
            long step = clock.getAsLong() - last;
            last += step;
            if (step > GAP_NANOS) {
                waited += step;
            } else {
                ran += step;
            }
        }
        return ran >= RUN_NANOS;
    }
}
