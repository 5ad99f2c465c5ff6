package dev.regente.examples.kit.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.examples.kit.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PasswordCheckerTest {
    private long nanos = 5;
    private final PasswordChecker passwords = new PasswordChecker(4, () -> nanos);
    private final Optional<String> hash = Optional.of(passwords.hash("secret1"));

    @Test
    void onlyCorrectPasswordMatches() {
        assertThat(hash.get()).startsWith("$2a$04$").doesNotContain("secret1");
        assertThat(passwords.verify("ana", "secret1", hash)).isTrue();
        assertThat(passwords.verify("ana", "secret2", hash)).isFalse();
        assertThat(passwords.verify("ana", "nobody's password", Optional.empty()))
                .isFalse();
        assertThat(passwords.verify("ana", "secret1", hash)).isTrue();
    }

    @Test
    void fiveWrongPasswordsLockOnlyThatUserForAMinute() {
        for (int i = 0; i < 5; i++) {
            assertThat(passwords.verify("ana", "wrong", hash)).isFalse();
        }
        nanos += Duration.ofSeconds(59).toNanos();
        assertThatThrownBy(() -> passwords.verify("ana", "secret1", hash))
                .isInstanceOf(Refusal.class)
                .hasMessage("423 [password.locked, 2 s]");
        assertThat(passwords.verify("bia", "secret1", hash)).isTrue();
        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(passwords.verify("ana", "secret1", hash)).isTrue();
    }

    @Test
    void correctPasswordResetsFailureCount() {
        for (int i = 0; i < 5; i++) {
            passwords.verify("ana", "wrong", hash);
            passwords.verify("ana", "wrong", hash);
            assertThat(passwords.verify("ana", "secret1", hash)).isTrue();
        }
    }

    /** Parallel guesses on many connections get no more attempts than guesses one after the other. */
    @Test
    void parallelGuessesAreLimited() throws Exception {
        PasswordChecker slow = new PasswordChecker(8, () -> 5);
        int guessers = 20;
        CyclicBarrier together = new CyclicBarrier(guessers);
        List<Refusal> refusals = new CopyOnWriteArrayList<>();
        AtomicInteger answered = new AtomicInteger();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < guessers; i++) {
            threads.add(new Thread(() -> {
                try {
                    together.await();
                    slow.verify("ana", "wrong", hash);
                    answered.incrementAndGet();
                } catch (InterruptedException | BrokenBarrierException e) {
                    throw new IllegalStateException(e);
                } catch (Refusal e) {
                    refusals.add(e);
                }
            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(answered.get()).as("five, and one that was on its way").isBetween(5, 6);
        assertThat(refusals).isNotEmpty().allSatisfy(e -> assertThat(e).hasMessageContaining("password.locked"));
    }

    @Test
    void longUnknownNamesAreTruncatedInMemory() {
        for (int i = 0; i < 5; i++) {
            assertThat(passwords.verify("x".repeat(60_000) + i, "wrong", Optional.empty()))
                    .isFalse();
        }
        assertThatThrownBy(() -> passwords.verify("x".repeat(60_000), "wrong", Optional.empty()))
                .as("only their beginning is remembered")
                .isInstanceOf(Refusal.class);
    }

    @Test
    void tooShortOrTooLongPasswordIsRejected() {
        assertThatThrownBy(() -> passwords.hash("12345")).isInstanceOf(Refusal.class);
        assertThatThrownBy(() -> passwords.hash("é".repeat(37))).isInstanceOf(Refusal.class);
        assertThat(passwords.hash("é".repeat(36))).isNotEmpty();
        assertThat(passwords.verify("long", "x".repeat(73), hash)).isFalse();
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void checksThatThrowReturnTheirPermits() {
        PasswordChecker failing = new PasswordChecker(4, () -> {
            throw new IllegalStateException("no clock");
        });
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> failing.verify("ana", "wrong", hash)).hasMessage("no clock");
        }
        assertThat(failing.verify("ana", "secret1", hash)).isTrue();
    }
}
