package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Failures;
import dev.regente.election.kernel.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CallbackThreadTest {
    private final CallbackThread callbacks = new CallbackThread();

    private static <X extends Throwable> void throwUnchecked(Throwable e) throws X {
        @SuppressWarnings("unchecked")
        X unchecked = (X) e;
        throw unchecked;
    }

    @Test
    void hangingCallbackIsReportedByName() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch free = new CountDownLatch(1);
        callbacks.add("onRevoked", () -> {
            begun.countDown();
            try {
                free.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        callbacks.start(NodeId.of(3));
        callbacks.add("listener", () -> {});
        callbacks.stop();
        begun.await();
        assertThat(callbacks.describeRunningCallback())
                .matches("onRevoked has not returned for \\d+ ms; 1 more callbacks are queued behind it");
        assertThat(callbacks.captureStuckStackTrace().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().contains("lambda$hangingCallbackIsReportedByName"));
        free.countDown();
        callbacks.awaitQueued();
    }

    /** Code in other languages of the JVM may throw checked exceptions anywhere. */
    @Test
    void nextCallbackRunsAfterAnyException() throws Exception {
        SynchronousQueue<String> received = new SynchronousQueue<>();
        callbacks.add(
                "a callback",
                () -> CallbackThreadTest.<RuntimeException>throwUnchecked(new java.io.IOException("checked")));
        callbacks.add("a callback", () -> {
            throw new AssertionError("an error");
        });
        callbacks.add("a callback", () -> {
            try {
                received.put("the next one");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        callbacks.start(NodeId.of(3));
        assertThat(received.take()).isEqualTo("the next one");
        callbacks.stop();
        callbacks.awaitQueued();
    }

    @Test
    void queueThatOverflowedWithFailingCallbacksIsFreeAgain() throws Exception {
        CallbackThread overflowing = new CallbackThread();
        AtomicInteger calls = new AtomicInteger();
        for (int i = 0; i < 5_000; i++) {
            overflowing.addOptional("listener", () -> {
                if (calls.incrementAndGet() % 1_000 == 0) {
                    Failures.DEFECT.now();
                }
            });
        }
        CompletableFuture<String> atTheEnd = new CompletableFuture<>();
        overflowing.add(
                "last",
                () -> overflowing.addOptional("later", () -> atTheEnd.complete(overflowing.describeRunningCallback())));
        overflowing.start(NodeId.of(1));
        try {
            assertThat(atTheEnd.get(5, TimeUnit.MINUTES)).contains("; 0 more callbacks");
            assertThat(calls).hasValue(4_096);
        } finally {
            overflowing.stop();
        }
    }
}
