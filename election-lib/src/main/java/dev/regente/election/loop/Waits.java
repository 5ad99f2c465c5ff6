package dev.regente.election.loop;

import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Bounded waits for other threads, any of which the application may block. */
public final class Waits {
    /** The longest wait for an event loop, a disk or a callback. */
    public static final long LIMIT_MILLIS = 5_000;

    private Waits() {}

    /**
     * Returns false after the timeout. An interrupt does not end the wait, but stays set: most likely the process is about to exit, and
     * without this node's last messages the others would have to wait for its lease to expire.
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
    public static void inBackground(String name, Runnable task) {
        daemon(name, task).start();
    }

    /** Creates a daemon thread, and does not start it. */
    public static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
