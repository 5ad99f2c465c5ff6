package dev.regente.sales.http.routing;

import dev.regente.sales.log.SalesLog;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds requests while the coordinator (the leader) changes. A held request continues as soon as a new coordinator is
 * available, which is sooner than a client would retry after an error. Held requests occupy no thread, and both their
 * number and their waiting time are limited. Thread-safe.
 */
final class HeldRequests {
    private static final int MAX_HELD = 1_000;
    private static final long POLL_MILLIS = 1;
    /**
     * How long to wait before retrying on the same coordinator after it refused a request during a leadership transfer.
     * The retry is needed because the transfer may fail.
     */
    private static final long RETRY_HERE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SalesLog log;
    private final Executor threads;
    private final Queue<HeldRequest> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean pollScheduled = new AtomicBoolean();

    /** A held request. {@code refused} is true if this node, as the coordinator, has just refused it. */
    private record HeldRequest(CompletableFuture<Void> known, boolean refused, long sinceNanos, long endNanos) {
        boolean shouldResume(boolean serving, boolean coordinatorKnown, long now) {
            return now - endNanos > 0
                    || ((refused && serving) ? now - sinceNanos > RETRY_HERE_NANOS : coordinatorKnown);
        }
    }

    /** Creates an instance that holds no requests yet. Held requests will resume on {@code threads}. */
    HeldRequests(SalesLog log, Executor threads) {
        this.log = log;
        this.threads = threads;
    }

    /** Returns whether there is room for one more request. */
    boolean hasRoom() {
        return count.get() < MAX_HELD;
    }

    /**
     * Returns a future that completes when this node serves as the coordinator or knows which node does, and at the
     * latest at {@code endNanos}.
     *
     * @param refused whether this node, as the coordinator, has just rejected the request because of a leadership
     *     transfer
     */
    CompletableFuture<Void> awaitCoordinator(boolean refused, long endNanos) {
        HeldRequest request = new HeldRequest(new CompletableFuture<>(), refused, System.nanoTime(), endNanos);
        count.incrementAndGet();
        waiting.add(request);
        schedulePoll();
        return request.known();
    }

    private void schedulePoll() {
        if (!pollScheduled.getAndSet(true)) {
            CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, threads)
                    .execute(this::poll);
        }
    }

    private void poll() {
        pollScheduled.set(false);
        boolean serving = log.isServing();
        boolean coordinatorKnown = serving || log.status().leaderHttpAddress().isPresent();
        long now = System.nanoTime();
        for (HeldRequest request : waiting.stream()
                .filter(each -> each.shouldResume(serving, coordinatorKnown, now))
                .toList()) {
            if (waiting.remove(request)) {
                count.decrementAndGet();
                request.known().complete(null);
            }
        }
        if (!waiting.isEmpty()) {
            schedulePoll();
        }
    }
}
