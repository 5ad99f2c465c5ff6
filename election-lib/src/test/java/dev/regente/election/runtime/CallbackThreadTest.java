package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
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
}
