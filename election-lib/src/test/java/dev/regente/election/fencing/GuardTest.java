package dev.regente.election.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that every {@link FencingGuard} must pass. */
class GuardTest {
    @TempDir
    static Path directory;

    private static int files;

    static Stream<FencingGuard> guards() {
        return Stream.of(new MemoryGuard(), FileGuard.open(directory.resolve("guard" + files++)));
    }

    @ParameterizedTest
    @MethodSource("guards")
    void staleTokenIsRejectedBeforeWorkStarts(FencingGuard guard) {
        List<String> done = new ArrayList<>();
        guard.run(5, () -> done.add("5"));
        guard.run(5, () -> done.add("5 again"));
        guard.run(7, () -> done.add("7"));
        assertThatThrownBy(() -> guard.run(6, () -> done.add("6")))
                .isInstanceOfSatisfying(StaleTokenException.class, e -> {
                    assertThat(e.token()).isEqualTo(6);
                    assertThat(e.highest()).isEqualTo(7);
                })
                .hasMessageContaining("the token 6 is stale: ")
                .hasMessageContaining(" has seen 7, the token of a newer leader")
                .hasMessageContaining("new data directories meet an old guard: raise them above 7");
        assertThat(done).containsExactly("5", "5 again", "7");
        assertThat(guard.highest()).isEqualTo(7);
    }

    @ParameterizedTest
    @MethodSource("guards")
    void sealRejectsOlderTokens(FencingGuard guard) {
        assertThat(guard.highest()).isZero();
        guard.seal(3);
        assertThatThrownBy(() -> guard.seal(2)).isInstanceOf(StaleTokenException.class);
        guard.seal(3);
        assertThat(guard.highest()).isEqualTo(3);
    }

    @ParameterizedTest
    @MethodSource("guards")
    void exceptionOfWorkReachesCallerAndTokenIsKept(FencingGuard guard) throws IOException {
        assertThatThrownBy(() -> guard.run(4, () -> {
                    throw new IOException("disk full");
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("disk full");
        assertThat(guard.highest()).isEqualTo(4);
        assertThat(guard.call(4, () -> "answer")).isEqualTo("answer");
        assertThatThrownBy(() -> guard.seal(3)).isInstanceOf(StaleTokenException.class);
    }

    @ParameterizedTest
    @MethodSource("guards")
    void zeroTokenIsRejected(FencingGuard guard) {
        assertThatThrownBy(() -> guard.seal(0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a fencing token must be 1 or more, not 0");
        assertThat(guard.highest()).isZero();
    }

    @ParameterizedTest
    @MethodSource("guards")
    void nestedWorkNeedsSameToken(FencingGuard guard) {
        String answer = guard.call(5, () -> {
            assertThatThrownBy(() -> guard.seal(4)).isInstanceOf(StaleTokenException.class);
            assertThatThrownBy(() -> guard.seal(6))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("with token 6 inside work that holds it with token 5");
            return guard.call(5, () -> "inner");
        });
        assertThat(answer).isEqualTo("inner");
        guard.seal(6);
    }

    /** Check and work are atomic: otherwise an older leader that was just admitted could write after the newer one. */
    @ParameterizedTest
    @MethodSource("guards")
    void newerTokenWaitsForWorkOfOlderOne(FencingGuard guard) throws Exception {
        List<String> order = java.util.Collections.synchronizedList(new ArrayList<>());
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch resume = new CountDownLatch(1);
        CompletableFuture<Thread> second = new CompletableFuture<>();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            Future<?> old = threads.submit(() -> {
                guard.run(1, () -> {
                    inside.countDown();
                    resume.await();
                    order.add("1");
                });
                return null;
            });
            inside.await();
            Future<?> young = threads.submit(() -> {
                second.complete(Thread.currentThread());
                guard.run(2, () -> order.add("2"));
            });
            awaitBlocked(second.get());
            assertThat(order).isEmpty();
            resume.countDown();
            old.get();
            young.get();
        } finally {
            threads.shutdownNow();
        }
        assertThat(order).containsExactly("1", "2");
    }

    private static void awaitBlocked(Thread thread) {
        while (thread.getState() == Thread.State.RUNNABLE || thread.getState() == Thread.State.NEW) {
            Thread.onSpinWait();
        }
    }
}
