package dev.regente.election.spring.internal.jobs;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reports the runs of a method without slots that may hang. Its timer is not the application's scheduler, whose only
 * thread may be the one that hangs. Thread-safe.
 */
final class LongRunWatch {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();

    /** A run in progress, whose future times out at the limit. */
    private record Run(CompletableFuture<Void> end, long beganNanos) {}

    private final Set<Run> runs = ConcurrentHashMap.newKeySet();
    private volatile Duration limit = Duration.ofSeconds(30);

    void setLimit(Duration time) {
        limit = time;
    }

    /** Begins to watch a run on this thread, and returns the action that ends the watch. */
    Runnable begin(String name) {
        Thread thread = Thread.currentThread();
        CompletableFuture<Void> end = new CompletableFuture<>();
        Run run = new Run(end, System.nanoTime());
        runs.add(run);
        var unused = end.orTimeout(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS)
                .exceptionally(timeout -> {
                    Throwable stack = new Throwable("the stack of " + thread.getName());
                    stack.setStackTrace(thread.getStackTrace());
                    LOG.warn(
                            "{} has been running for {} s on this instance, and its next run waits for it. If it hangs, restart this"
                                    + " instance, and give its connections a socket timeout. If such runs are normal, raise its silenceLimit",
                            name,
                            limit.toSeconds(),
                            stack);
                    return null;
                });
        return () -> {
            runs.remove(run);
            end.complete(null);
        };
    }

    Stream<String> describeLongRuns(String name) {
        return runs.stream()
                .filter(run -> run.end().isCompletedExceptionally())
                .map(run -> name + " has been running for "
                        + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - run.beganNanos()) + " s");
    }
}
