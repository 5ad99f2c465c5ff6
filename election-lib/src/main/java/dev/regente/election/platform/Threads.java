package dev.regente.election.platform;

import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Helpers for starting daemon threads and for waiting with a time limit. Waits are limited because application code may
 * block the awaited thread forever.
 */
public final class Threads {
    /** The longest wait for an event loop, a disk or a callback. */
    public static final long LIMIT_MILLIS = 5_000;

    private Threads() {}

    /**
     * Waits for a future, and returns false if it fails or the time runs out. An interrupt does not end the wait, but
     * the interrupt flag is kept. The reason is that an interrupt usually precedes the exit of the process, and a node
     * that exits before it has released its leadership makes the other nodes wait for its lease to expire.
     */
    public static boolean await(Future<?> future, long millis) {
        long end = NanoClock.nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    future.get(end - NanoClock.nanos(), TimeUnit.NANOSECONDS);
                    return true;
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException | TimeoutException | CancellationException e) {
                    return false;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Runs a task on a new daemon thread. */
    public static void runInBackground(String name, Runnable task) {
        createDaemon(name, task).start();
    }

    /** Creates a daemon thread, and does not start it. */
    public static Thread createDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
