package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.Threads;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What other threads see of a {@link CallbackThread} that runs. */
class CallbackThreadIT {
    private final CallbackThread callbacks = new CallbackThread();
    private final CompletableFuture<Thread> thread = new CompletableFuture<>();

    @BeforeEach
    void start() {
        callbacks.start(NodeId.of(1));
        callbacks.add("first", () -> thread.complete(Thread.currentThread()));
        await(() -> thread.isDone() && thread.get().getState() != Thread.State.RUNNABLE);
    }

    @AfterEach
    void stop() {
        callbacks.stop();
    }

    @Test
    void idleThreadEndsWhenItIsStopped() {
        assertThat(callbacks.isCurrentThread()).isFalse();
        callbacks.stop();
        await(() -> !thread.get().isAlive());
    }

    @Test
    void runningCallbackIsTimed() {
        CompletableFuture<Long> millis = new CompletableFuture<>();
        long start = System.nanoTime();
        callbacks.add("slow", () -> {
            ToyNode.pause(20_000_000);
            millis.complete(callbacks.currentCallbackMillis());
        });
        assertThat(millis.join()).isBetween(20L, (System.nanoTime() - start) / 1_000_000);
    }

    @Test
    void callerWaitsForTheRunningCallbackOrTheLimit() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        callbacks.add("slow", () -> {
            begun.complete(null);
            ToyNode.pause(100_000_000);
            ended.complete(null);
        });
        begun.join();
        long start = System.nanoTime();
        callbacks.awaitQueued();
        assertThat(ended.isDone() || System.nanoTime() - start >= Threads.LIMIT_MILLIS * 1_000_000)
                .isTrue();
    }

    @Test
    void exceptionIsLoggedWithTheNameOfItsCallback() throws Exception {
        try (CapturedLog log = new CapturedLog(CallbackThread.class, "LOG")) {
            callbacks.add("onElected", () -> {
                throw new IllegalStateException("thrown by a test");
            });
            await(() -> log.has("error: n1: the application's callback onElected threw an exception"));
        }
    }
}
