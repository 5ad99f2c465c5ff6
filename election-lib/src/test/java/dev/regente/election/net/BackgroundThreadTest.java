package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BackgroundThreadTest {
    @Test
    void queueThatOverflowedWithFailingTasksIsFreeAgain() throws Exception {
        BackgroundThread thread = new BackgroundThread("overflowing");
        try {
            for (int round = 0; round < 2; round++) {
                CompletableFuture<Void> running = new CompletableFuture<>();
                CompletableFuture<Void> proceed = new CompletableFuture<>();
                thread.execute(
                        () -> {
                            running.complete(null);
                            proceed.join();
                        },
                        failure -> {});
                running.get(5, TimeUnit.MINUTES);
                CountDownLatch failed = new CountDownLatch(64);
                long accepted = IntStream.range(0, 100)
                        .filter(i -> thread.execute(Failures.DEFECT::now, failure -> failed.countDown()))
                        .count();
                proceed.complete(null);
                assertThat(accepted).isEqualTo(64);
                assertThat(failed.await(5, TimeUnit.MINUTES)).isTrue();
            }
        } finally {
            thread.close();
        }
    }

    /** Otherwise the event loop would wait for the answer for ever, for instance to dial a peer whose name is resolved. */
    @ParameterizedTest
    @EnumSource(Failures.class)
    void everyFailureHasAnswerAndNextTaskRuns(Failures kind) throws Exception {
        BackgroundThread thread = new BackgroundThread("test");
        LinkedBlockingQueue<String> answers = new LinkedBlockingQueue<>();
        try {
            for (int i = 0; i < 2; i++) {
                List<Integer> left = new ArrayList<>(List.of(1, 2));
                thread.execute(kind::now, e -> {
                    // there may be no memory for the answer either
                    Failures.NO_MEMORY.whileAny(left);
                    answers.add(e.getMessage());
                });
                assertThat(answers.take()).isEqualTo("thrown by a test");
            }
            thread.execute(() -> answers.add("done"), e -> answers.add("failed"));
            assertThat(answers.take()).isEqualTo("done");
        } finally {
            thread.close();
        }
    }
}
