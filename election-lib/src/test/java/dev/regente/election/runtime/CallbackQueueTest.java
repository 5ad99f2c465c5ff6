package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The order, the limits and the end of the queue of a {@link CallbackThread}. */
class CallbackQueueTest {
    private static final NodeId NODE = NodeId.of(1);

    private final CallbackThread callbacks = new CallbackThread();
    private final List<Object> seen = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        callbacks.stop();
    }

    private void runQueued() throws Exception {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        callbacks.add("last", () -> thread.complete(Thread.currentThread()));
        callbacks.start(NODE);
        callbacks.stop();
        thread.get().join();
    }

    @Test
    void queuedCallbacksRunInOrderBeforeTheThreadEndsAndAgainAfterARestart() throws Exception {
        Runnable prepared = callbacks.prepare("second", () -> seen.add(2));
        callbacks.add("first", () -> seen.add(1));
        prepared.run();
        callbacks.addOptional("third", () -> seen.add(callbacks.isCurrentThread()));
        runQueued();
        callbacks.add("after the restart", () -> seen.add(4));
        runQueued();

        assertThat(seen).containsExactly(1, 2, true, 4);
        assertThat(callbacks.isCurrentThread()).isFalse();
        assertThat(callbacks.currentCallbackMillis()).isZero();
    }

    @Test
    void optionalCallbacksAreDroppedLongBeforeTheQueueIsOverloaded() throws Exception {
        AtomicInteger optional = new AtomicInteger();
        for (int i = 0; i < 5_000; i++) {
            callbacks.addOptional("optional", optional::incrementAndGet);
        }
        for (int i = 4_096; i < 262_144; i++) {
            callbacks.add("needed", () -> {});
        }
        assertThat(callbacks.isOverloaded()).isFalse();
        callbacks.add("one too many", () -> {});
        assertThat(callbacks.isOverloaded()).isTrue();

        runQueued();

        assertThat(optional).hasValue(4_096);
        assertThat(callbacks.isOverloaded()).isFalse();
    }

    @Test
    void callbackMayWaitForTheQueueAndInterruptItsThread() throws Exception {
        callbacks.add("rude", () -> {
            callbacks.awaitQueued();
            seen.add("returned");
            Thread.currentThread().interrupt();
        });
        callbacks.add("next", () -> seen.add(Thread.currentThread().isInterrupted()));

        runQueued();

        assertThat(seen).containsExactly("returned", false);
    }

    @Test
    void timerOfACallbackFiresOnTheCallbackThread() throws Exception {
        CompletableFuture<Boolean> firedOnCallbackThread = new CompletableFuture<>();
        callbacks.start(NODE);

        callbacks.add(
                "starts a timer",
                () -> callbacks
                        .createTimer(() -> firedOnCallbackThread.complete(callbacks.isCurrentThread()))
                        .start(1_000_000));

        assertThat(firedOnCallbackThread.get()).isTrue();
    }
}
