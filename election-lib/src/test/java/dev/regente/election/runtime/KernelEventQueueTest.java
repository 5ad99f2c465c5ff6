package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.platform.EventLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KernelEventQueueTest {
    private final List<String> seen = new ArrayList<>();
    private EventLoop loop;
    private KernelEventQueue queue;
    private Runnable onCheck = () -> seen.add("clocks");

    @BeforeEach
    void open() throws IOException {
        loop = new EventLoop("loop", failure -> {});
        queue = new KernelEventQueue(loop, () -> onCheck.run());
    }

    @AfterEach
    void close() throws IOException {
        loop.close();
    }

    private static void letTheClockAdvance() {
        long begun = System.nanoTime();
        while (System.nanoTime() == begun) {
            Thread.onSpinWait();
        }
    }

    @Test
    void eventThatAKernelCausesWaitsUntilTheKernelHasReturned() {
        queue.dispatch(() -> {
            queue.dispatch(() -> seen.add("second"));
            seen.add("first");
        });

        assertThat(seen).containsExactly("clocks", "first", "second");
    }

    @Test
    void nothingIsHandledAfterAShutdown() {
        queue.dispatch(() -> {
            queue.dispatch(() -> seen.add("queued"));
            queue.shutDown();
        });
        queue.dispatch(() -> seen.add("later"));

        assertThat(seen).containsExactly("clocks");
        assertThat(queue.isShutDown()).isTrue();
    }

    @Test
    void eventIsDroppedIfTheCheckOfTheClocksEndsTheNode() {
        onCheck = queue::shutDown;

        queue.dispatch(() -> seen.add("event"));

        assertThat(seen).isEmpty();
    }

    @Test
    void kernelsSeeTheSameTimeOnlyWhileTheClockIsFrozen() {
        List<Long> times = new ArrayList<>(List.of(loop.now()));
        Runnable event = () -> {
            letTheClockAdvance();
            queue.dispatch(() -> times.add(loop.now()));
        };
        letTheClockAdvance();

        queue.runWithFrozenClock(() -> {
            event.run();
            event.run();
        });
        event.run();

        assertThat(times.get(1)).isEqualTo(times.get(2)).isNotIn(times.get(0), times.get(3));
        assertThat(seen).containsExactly("clocks", "clocks");
    }
}
