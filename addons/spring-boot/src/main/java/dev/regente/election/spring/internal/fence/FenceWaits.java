package dev.regente.election.spring.internal.fence;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.TransactionFence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tracks which resources are blocked by a database lock, so that the health indicator can report them. To check a
 * fencing token, the {@link TransactionFence} locks the row that stores the resource's highest token, and it may have
 * to wait for that lock. If a wait of a second or more ends with an exception, the resource stays listed for another
 * minute. A wait for the application's own rows cannot be seen, so a slow transaction only gets a warning. Thread-safe.
 */
public final class FenceWaits {
    private static final QueuedLog LOG = QueuedLog.of(FenceWaits.class).onAllThreads();
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Map<String, Long> waitingSince = new ConcurrentHashMap<>();
    private final Map<String, Long> lastWarnedTokens = new ConcurrentHashMap<>();

    /** Warns, once for each token, unless the returned action is run within {@code warnAfter}. */
    Runnable watchTransaction(String resource, long token, Duration warnAfter) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        var unused = end.exceptionally(timeout -> {
            if (!Objects.equals(lastWarnedTokens.put(resource, token), token)) {
                LOG.warn(
                        "a fenced transaction of '{}' with the token {} is still running after {} ms. If that is"
                                + " unusual, it may be waiting for rows that a frozen earlier leader has locked: stop that"
                                + " process or end its session, and set the database's limit on idle transactions",
                        resource,
                        token,
                        warnAfter.toMillis());
            }
            return null;
        });
        unused = end.orTimeout(warnAfter.toNanos(), TimeUnit.NANOSECONDS);
        return () -> end.complete(null);
    }

    /** Runs work that locks the row of a resource, and lists the resource as waiting meanwhile. */
    <T> T runAndTrackWait(String resource, Supplier<T> work) {
        long began = System.nanoTime();
        long first = waitingSince.computeIfAbsent(resource, any -> began);
        try {
            T result = work.get();
            waitingSince.remove(resource);
            return result;
        } catch (RuntimeException e) {
            int minutes = System.nanoTime() - began < LONG_WAIT_NANOS ? 0 : 1;
            CompletableFuture.delayedExecutor(minutes, TimeUnit.MINUTES, Runnable::run)
                    .execute(() -> waitingSince.remove(resource, first));
            throw e;
        }
    }

    /** Returns a message that names the resources that have been waiting for more than a second, if there are any. */
    public Optional<String> describeLongWaits() {
        long now = System.nanoTime();
        List<String> names = waitingSince.entrySet().stream()
                .filter(it -> now - it.getValue() > LONG_WAIT_NANOS)
                .map(Map.Entry::getKey)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("fenced transactions are waiting for the row locks of " + names
                        + " in regente_fencing: check whether an earlier leader is paused in a transaction");
    }
}
