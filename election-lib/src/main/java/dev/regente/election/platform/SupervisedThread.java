package dev.regente.election.platform;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A daemon thread that survives every exception and {@link Error} of its work, including {@code OutOfMemoryError}, and
 * reports each to a handler.
 *
 * <p>The work is a step that is repeated until it returns false. Whatever a step throws is passed to the handler. The
 * handler may fail too, mostly because there is still no memory; it is then called again until it returns. So the
 * handler must be able to finish work that an earlier call of it left half done. This class allocates nothing after its
 * creation.
 */
public final class SupervisedThread {
    private static final Log LOG = Log.of(SupervisedThread.class);

    private static final long PAUSE_NANOS = 10_000_000L;
    /** Only one in this many failures is logged. With the pause after each failure, that is one line a minute. */
    private static final int FAILURES_PER_LINE = 6_000;

    /** The work of a thread. */
    @FunctionalInterface
    public interface Step {
        /** Does the next part of the work. Returns false when all is done. */
        boolean runNext() throws Throwable;
    }

    private static final class MarkerThread extends Thread {
        MarkerThread(Runnable work, String name) {
            super(work, name);
        }
    }

    private final Step step;
    private final Consumer<Throwable> onFailure;
    private final Thread thread;

    /**
     * Creates a thread that is not started yet.
     *
     * @param onFailure receives the exception of a failed step, on this thread and before the next step
     */
    public SupervisedThread(String name, Step step, Consumer<Throwable> onFailure) {
        this.step = step;
        this.onFailure = onFailure;
        this.thread = new MarkerThread(this::runStepsUntilDone, name);
        thread.setDaemon(true);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    /** Returns whether the caller runs on this thread. */
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Returns whether the calling thread belongs to any {@code SupervisedThread}. */
    static boolean isCurrentThreadSupervised() {
        return Thread.currentThread() instanceof MarkerThread;
    }

    /** Wakes this thread if its step is waiting in {@link LockSupport#park()}. Thread-safe, and allocates nothing. */
    public void wake() {
        LockSupport.unpark(thread);
    }

    /** Waits for the thread to end. Returns false if it still runs after {@code millis}. */
    public boolean awaitEnd(long millis) throws InterruptedException {
        thread.join(millis);
        return !thread.isAlive();
    }

    /** Returns the current stack trace of the thread. */
    public StackTraceElement[] stackTrace() {
        return thread.getStackTrace();
    }

    private void runStepsUntilDone() {
        Throwable failure = null;
        int failuresInARow = 0;
        boolean continues = true;
        while (continues) {
            try {
                if (failure != null) {
                    onFailure.accept(failure);
                    failure = null;
                }
                continues = step.runNext();
                failuresInARow = 0;
            } catch (Throwable e) {
                failure = failure == null ? e : failure;
                if (!(e instanceof OutOfMemoryError) && failuresInARow % FAILURES_PER_LINE == 1) {
                    // The handler itself keeps failing. A lack of memory may pass, but any other failure may last
                    // forever, so log it.
                    logHandlerFailure(e);
                }
                pause(failuresInARow++);
            }
        }
    }

    private void logHandlerFailure(Throwable e) {
        try {
            LOG.error(
                    "the thread {} hit another error while it was recovering from a failure, and tries again",
                    thread.getName(),
                    e);
        } catch (Throwable again) {
            // There is no other place to report it.
        }
    }

    /**
     * Runs a task on the calling thread, and retries it after each {@code OutOfMemoryError}. Use it for work that must
     * not be skipped, such as delivering a result that another thread waits for.
     *
     * @param longestNanos how long to retry; after this time the error is rethrown
     */
    public static void retryOnOutOfMemory(long longestNanos, Runnable task) {
        long start = NanoClock.nanos();
        for (int failures = 0; ; failures++) {
            try {
                task.run();
                return;
            } catch (OutOfMemoryError e) {
                if (NanoClock.nanos() - start > longestNanos) {
                    throw e;
                }
                pause(failures);
            }
        }
    }

    /**
     * Runs a logging call and ignores its exceptions, so that a broken logger cannot stop working code. Only an {@code
     * OutOfMemoryError} is thrown, because a retry may succeed.
     */
    public static void logSafely(Runnable line) {
        try {
            line.run();
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable e) {
            // There is no other place to report it.
        }
    }

    /** Sleeps briefly before a retry. Does not sleep after the first failure, so that the first retry is immediate. */
    private static void pause(int earlierFailures) {
        if (earlierFailures > 0) {
            // Clear the interrupt flag, because an interrupted thread would not wait.
            Thread.interrupted();
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
