package dev.regente.election.loop;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A daemon thread that nothing ends unnoticed: neither an exception nor an {@link Error} of its work, such as an {@code OutOfMemoryError}.
 *
 * <p>The work is a step that is repeated until it returns false. Whatever a step throws is passed to a handler. The handler may
 * fail too, mostly because there is still no memory; it is then called again until it returns. So it must be able to continue what
 * an earlier call has begun. This class allocates nothing after its creation.
 */
public final class SupervisedThread {
    /** Has the name that earlier releases gave it, because operators configure loggers by name. */
    private static final Log LOG = Log.of("dev.regente.election.loop.LastingThread");

    private static final long PAUSE_NANOS = 10_000_000L;
    /** With the pause after each, a line a minute. */
    private static final int FAILURES_PER_LINE = 6_000;

    /** The work of a thread. */
    @FunctionalInterface
    public interface Step {
        /** Does the next part of the work. Returns false when all is done. */
        boolean next() throws Throwable;
    }

    private static final class Marked extends Thread {
        Marked(Runnable work, String name) {
            super(work, name);
        }
    }

    private final Step step;
    private final Consumer<Throwable> onFailure;
    private final Thread thread;

    /**
     * Creates a thread that is not started yet.
     *
     * @param onFailure gets what a step has thrown, on this thread, before the next step
     */
    public SupervisedThread(String name, Step step, Consumer<Throwable> onFailure) {
        this.step = step;
        this.onFailure = onFailure;
        this.thread = new Marked(this::run, name);
        thread.setDaemon(true);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    /** Whether the caller runs on this thread. */
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Whether the caller runs on any thread of this class. */
    static boolean isAnyCurrent() {
        return Thread.currentThread() instanceof Marked;
    }

    /** Ends the pause of a step that waits with {@link LockSupport#park()}. Thread-safe, and allocates nothing. */
    public void wake() {
        LockSupport.unpark(thread);
    }

    /** Waits for the thread to end. Returns false if it still runs after {@code millis}. */
    public boolean awaitEnd(long millis) throws InterruptedException {
        thread.join(millis);
        return !thread.isAlive();
    }

    /** Returns what the thread does at this moment. */
    public StackTraceElement[] stackTrace() {
        return thread.getStackTrace();
    }

    private void run() {
        Throwable failure = null;
        int failuresInARow = 0;
        boolean lasts = true;
        while (lasts) {
            try {
                if (failure != null) {
                    onFailure.accept(failure);
                    failure = null;
                }
                lasts = step.next();
                failuresInARow = 0;
            } catch (Throwable e) {
                failure = failure == null ? e : failure;
                if (!(e instanceof OutOfMemoryError) && failuresInARow % FAILURES_PER_LINE == 1) {
                    // the handler itself fails: for a lack of memory it only waits, but this may last for ever
                    logHandlerFailure(e);
                }
                pause(failuresInARow++);
            }
        }
    }

    private void logHandlerFailure(Throwable e) {
        try {
            LOG.error("the thread {} cannot handle a failure, and tries again", thread.getName(), e);
        } catch (Throwable again) {
            // there is no other place to report it
        }
    }

    /**
     * Calls a task on the present thread, and again for as long as there is no memory for it. For what must not be left out, such as
     * an answer for which somebody waits.
     *
     * @param longestNanos passes on the error after this time
     */
    public static void insist(long longestNanos, Runnable task) {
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
     * Writes to the log. A logger that fails must not end what works otherwise, so its exceptions are dropped; only a lack of memory
     * is passed on, because it passes.
     */
    public static void log(Runnable line) {
        try {
            line.run();
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable e) {
            // there is no other place to report it
        }
    }

    /** Waits a moment, except after a first failure, which is handled at once. */
    private static void pause(int earlierFailures) {
        if (earlierFailures > 0) {
            // an interrupted thread would not wait
            Thread.interrupted();
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
