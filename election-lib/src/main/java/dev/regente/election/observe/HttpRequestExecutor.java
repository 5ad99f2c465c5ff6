package dev.regente.election.observe;

import dev.regente.election.platform.NanoClock;
import dev.regente.election.platform.Threads;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Runs each HTTP request on its own thread, and limits their number. The JDK's server reads a request on that thread,
 * so a client that never finishes its request occupies the thread. When all threads are busy, the oldest request is
 * interrupted, which closes its connection. So stalled clients cannot block a liveness probe.
 */
final class HttpRequestExecutor implements Executor {
    static final int LIMIT = 16;
    /**
     * The minimum age at which a request may be interrupted. Ordinary requests finish sooner, so in a burst they are
     * only delayed and not dropped.
     */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String name;
    /** When each request began, the oldest first. */
    private final Map<Thread, Long> running = new LinkedHashMap<>();

    HttpRequestExecutor(String name) {
        this.name = name;
    }

    /**
     * Starts a thread for the request. If all threads are busy, first blocks the caller for at most {@link
     * #GRACE_NANOS}.
     */
    @Override
    public synchronized void execute(Runnable request) {
        while (running.size() >= LIMIT) {
            waitOrInterruptOldest();
        }
        Thread thread = Threads.createDaemon(name, () -> runRequestAndFreeSlot(request));
        thread.start();
        running.put(thread, NanoClock.nanos());
    }

    private void waitOrInterruptOldest() {
        Thread oldest = running.keySet().iterator().next();
        long remaining = running.get(oldest) + GRACE_NANOS - NanoClock.nanos();
        if (remaining <= 0) {
            running.remove(oldest);
            oldest.interrupt();
            return;
        }
        try {
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException(e);
        }
    }

    private void runRequestAndFreeSlot(Runnable request) {
        try {
            request.run();
        } finally {
            synchronized (this) {
                running.remove(Thread.currentThread());
                notifyAll();
            }
        }
    }

    /** Drops all requests that are in progress. */
    synchronized void interruptAll() {
        running.keySet().forEach(Thread::interrupt);
    }
}
