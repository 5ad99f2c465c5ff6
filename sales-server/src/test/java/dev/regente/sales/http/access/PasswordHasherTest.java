package dev.regente.sales.http.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The hasher's two threads and its queue. */
class PasswordHasherTest {
    @Test
    void queueThatOverflowedWithFailingWorkIsFreeAgain() throws InterruptedException {
        try (PasswordHasher hasher = new PasswordHasher(4)) {
            for (int round = 0; round < 2; round++) {
                CompletableFuture<Void> proceed = occupyThreads(hasher);
                List<CompletableFuture<String>> answers = Stream.generate(
                                () -> hasher.hash("x").toCompletableFuture())
                        .limit(70)
                        .toList();
                proceed.completeExceptionally(new IllegalStateException("thrown by a test"));
                for (int i = 0; i < answers.size(); i++) {
                    assertThatThrownBy(answers.get(i)::join)
                            .hasMessageContaining(i < 64 ? "a password must have" : "too many logins");
                }
            }
            assertThat(hasher.hash("secret")
                            .thenCompose(hash -> hasher.matches("secret", hash))
                            .toCompletableFuture()
                            .join())
                    .isTrue();
        }
    }

    /** Blocks both threads until the returned future completes. */
    private static CompletableFuture<Void> occupyThreads(PasswordHasher hasher) throws InterruptedException {
        CompletableFuture<Void> proceed = new CompletableFuture<>();
        CountDownLatch running = new CountDownLatch(2);
        for (int i = 0; i < 2; i++) {
            hasher.runAsync(() -> {
                running.countDown();
                return proceed.join();
            });
        }
        assertThat(running.await(5, TimeUnit.MINUTES)).isTrue();
        return proceed;
    }
}
