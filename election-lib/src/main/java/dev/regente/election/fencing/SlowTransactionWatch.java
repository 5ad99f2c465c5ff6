package dev.regente.election.fencing;

import dev.regente.election.platform.Durations;
import dev.regente.election.platform.Log;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Warns of a guarded transaction that may be waiting for a frozen leader, once for each token. Thread-safe. */
final class SlowTransactionWatch {
    private static final Log LOG = Log.of(JdbcGuard.class).alwaysQueued();
    private static final int MAX_REMEMBERED = 10_000;

    private record Writer(String resource, long token) {}

    /** The oldest comes first. All guards share this set, because a program may create a guard for each call. */
    private static final Set<Writer> WARNED = new LinkedHashSet<>();

    private SlowTransactionWatch() {}

    /** Begins to watch a transaction, and returns the action that ends the watch. */
    static Runnable begin(String resource, long token, Duration warnAfter) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        var unused = end.exceptionally(timeout -> {
            if (markWarned(new Writer(resource, token))) {
                LOG.warn(
                        "a transaction of the guard '{}' with the token {} is still running after {}. If that is"
                                + " unusual, it may be waiting for rows that a frozen earlier leader has locked: stop that"
                                + " process or end its session. Transactions that the guard does not run itself also need the"
                                + " database's limit on idle transactions",
                        resource,
                        token,
                        Durations.format(warnAfter));
            }
            return null;
        });
        unused = end.orTimeout(warnAfter.toNanos(), TimeUnit.NANOSECONDS);
        return () -> end.complete(null);
    }

    private static synchronized boolean markWarned(Writer writer) {
        boolean isNew = WARNED.add(writer);
        if (WARNED.size() > MAX_REMEMBERED) {
            WARNED.remove(WARNED.iterator().next());
        }
        return isNew;
    }
}
