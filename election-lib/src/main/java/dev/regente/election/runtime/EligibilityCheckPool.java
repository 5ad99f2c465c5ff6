package dev.regente.election.runtime;

import dev.regente.election.platform.Threads;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a node's eligibility checks (application code that says whether the node may lead). Each check gets its own
 * thread, so that a hanging check does not delay the others. There are at most 32 threads; further checks wait.
 */
public final class EligibilityCheckPool {
    private static final int MAX_THREADS = 32;
    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor threads;

    /** The number of checks that have an unfinished call. Guarded by {@code synchronized (this)}. */
    private int running;

    /** Creates a pool whose threads have the given name and are started on demand. */
    public EligibilityCheckPool(String name) {
        threads = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> Threads.createDaemon(name, work));
        // Discard checks that are submitted after the shutdown.
        threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /**
     * Creates the executor for the calls of one check. Each check counts as needing one thread, even if its next call
     * is due before the last one has returned.
     */
    public Executor createExecutorForCheck() {
        AtomicInteger calls = new AtomicInteger();
        return call -> {
            synchronized (this) {
                running += calls.getAndIncrement() == 0 ? 1 : 0;
                // A fixed core size would start a new thread for each call, even while others are idle.
                threads.setCorePoolSize(Math.min(MAX_THREADS, running));
            }
            threads.execute(() -> {
                try {
                    call.run();
                } finally {
                    synchronized (this) {
                        running -= calls.decrementAndGet() == 0 ? 1 : 0;
                    }
                }
            });
        };
    }

    /** Starts no more checks. Running checks are not interrupted: that would close their files and connections. */
    public void shutDown() {
        threads.shutdown();
        threads.getQueue().clear();
    }
}
