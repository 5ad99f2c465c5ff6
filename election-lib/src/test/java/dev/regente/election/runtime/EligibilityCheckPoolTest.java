package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Failures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EligibilityCheckPoolTest {
    private final EligibilityCheckPool threads = new EligibilityCheckPool("test");
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void stop() {
        release.complete(null);
        threads.shutDown();
    }

    private Thread hang() {
        release.join();
        return Thread.currentThread();
    }

    /** On a busy machine the next call is due before the thread that has passed on the last answer is idle. */
    @Test
    void oneCheckUsesOneThread() {
        Executor check = threads.createExecutorForCheck();
        CompletableFuture<Thread> first = CompletableFuture.supplyAsync(this::hang, check);
        CompletableFuture<Thread> next = CompletableFuture.supplyAsync(Thread::currentThread, check);

        release.complete(null);

        assertThat(next.join()).isSameAs(first.join());
    }

    @Test
    void hangingCheckDelaysNoOther() {
        CompletableFuture<Thread> hangs = CompletableFuture.supplyAsync(this::hang, threads.createExecutorForCheck());

        CompletableFuture.runAsync(() -> {}, threads.createExecutorForCheck()).join();

        assertThat(hangs).isNotDone();
    }

    @Test
    void checkRunsAfterMoreFailuresThanThreads() throws Exception {
        for (int i = 0; i < 40; i++) {
            threads.createExecutorForCheck().execute(() -> {
                Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {});
                Failures.DEFECT.now();
            });
        }
        CompletableFuture<Void> later = CompletableFuture.runAsync(() -> {}, threads.createExecutorForCheck());
        assertThat(later).succeedsWithin(Duration.ofMinutes(5));
    }
}
