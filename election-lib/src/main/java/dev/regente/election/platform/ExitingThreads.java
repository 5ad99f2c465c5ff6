package dev.regente.election.platform;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds the threads that are in {@code System.exit}. They wait for the shutdown hooks, so a hook must not wait for them.
 * Only their stacks show that, and taking a stack stops the whole JVM. So stacks are taken only while the JVM shuts down,
 * and all callers share one sample. Thread-safe.
 */
public final class ExitingThreads {
    /** A thread that exits sends no notification, so a wait must ask again after this time. */
    public static final long CHECK_MILLIS = 100;

    /** Keeps the sampling below a twentieth of the time, however many threads there are. */
    private static final int PAUSE_PER_SAMPLE_TIME = 20;

    private static List<Thread> sample = List.of();
    private static long nextSampleNanos = NanoClock.nanos();

    private ExitingThreads() {}

    /** Returns the exiting threads of a recent sample. */
    public static synchronized List<Thread> find() {
        long began = NanoClock.nanos();
        if (began - nextSampleNanos >= 0 && isShuttingDown()) {
            Map<Thread, StackTraceElement[]> stacks = Thread.getAllStackTraces();
            long pause = PAUSE_PER_SAMPLE_TIME * (NanoClock.nanos() - began);
            nextSampleNanos = began + Math.max(pause, TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS));
            sample = stacks.keySet().stream()
                    .filter(thread -> Arrays.stream(stacks.get(thread)).anyMatch(ExitingThreads::isExit))
                    .toList();
        }
        return sample;
    }

    /** Returns whether one thread, which may be a virtual one, is exiting now. */
    static boolean isExiting(Thread thread) {
        return isShuttingDown() && Arrays.stream(thread.getStackTrace()).anyMatch(ExitingThreads::isExit);
    }

    private static boolean isShuttingDown() {
        try {
            // This removes nothing, because a hook runs only during the shutdown.
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        } catch (SecurityException e) {
            return false; // An application that may not use shutdown hooks has none that waits.
        }
    }

    private static boolean isExit(StackTraceElement frame) {
        return frame.getMethodName().equals("exit") && frame.getClassName().equals(Runtime.class.getName());
    }
}
