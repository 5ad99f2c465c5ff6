package dev.regente.election.spring;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The resources for whose row the {@link TransactionFence} waits, or has waited in vain within the last minute. Thread-safe. */
final class FenceWaits {
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Map<String, Long> since = new ConcurrentHashMap<>();

    /** Does work that locks the row of a resource. */
    <T> T during(String resource, Supplier<T> work) {
        long began = System.nanoTime();
        long first = since.computeIfAbsent(resource, any -> began);
        try {
            T result = work.get();
            since.remove(resource);
            return result;
        } catch (RuntimeException e) {
            int minutes = System.nanoTime() - began < LONG_NANOS ? 0 : 1;
            CompletableFuture.delayedExecutor(minutes, TimeUnit.MINUTES, Runnable::run)
                    .execute(() -> since.remove(resource, first));
            throw e;
        }
    }

    Optional<String> whyBlocked() {
        long now = System.nanoTime();
        List<String> names = since.entrySet().stream()
                .filter(it -> now - it.getValue() > LONG_NANOS)
                .map(Map.Entry::getKey)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("fenced transactions wait for the rows of " + names
                        + " in regente_fencing: is an earlier leader paused in a transaction?");
    }
}
