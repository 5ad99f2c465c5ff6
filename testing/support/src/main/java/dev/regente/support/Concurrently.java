package dev.regente.support;

import java.util.concurrent.CompletionService;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs the same code on several threads at once. */
public final class Concurrently {
    private Concurrently() {}

    /** The code of one thread. */
    @FunctionalInterface
    public interface Work {
        /** Runs on the thread with this index, which counts from 0. */
        void run(int thread) throws Exception;
    }

    /** Starts the threads together and waits for them. The first failure interrupts the others, and is thrown as a cause. */
    public static void runOnThreads(int count, Work work) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        CompletionService<Boolean> results = new ExecutorCompletionService<>(threads);
        CyclicBarrier start = new CyclicBarrier(count);
        try {
            for (int i = 0; i < count; i++) {
                int thread = i;
                var unused = results.submit(() -> {
                    start.await();
                    work.run(thread);
                    return true;
                });
            }
            for (int i = 0; i < count; i++) {
                Future<Boolean> result = results.poll(5, TimeUnit.MINUTES);
                if (result == null) {
                    throw new AssertionError((count - i) + " threads are still running after 5 minutes");
                }
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
