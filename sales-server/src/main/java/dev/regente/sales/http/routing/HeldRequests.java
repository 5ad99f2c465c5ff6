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
 * Lets HTTP requests wait while the {@linkplain SalesLog coordinator} changes. A waiting request is said to be held. It
 * continues as soon as a new coordinator is available, which is sooner than the client would retry after an error. Held
 * requests occupy no thread, and both their number and their waiting time are limited. Thread-safe.
 */
final class HeldRequests {
    private static final int MAX_HELD = 1_000;
    private static final long POLL_MILLIS = 1;
    /**
     * How long a request waits after this node refused it because of a leadership transfer. If this node is still the
     * coordinator after that time, the transfer may have failed, so the request is tried here again.
     */
    private static final long RETRY_HERE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SalesLog log;
    private final Executor threads;
    private final Queue<HeldRequest> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean pollScheduled = new AtomicBoolean();

    /**
     * A request that waits for a coordinator.
     *
     * @param known is completed to let the request continue
     * @param refused whether this node, as the coordinator, refused the request because of a leadership transfer
     * @param sinceNanos when the request began to wait
     * @param endNanos when the request stops waiting at the latest
     */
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

    int size() {
        return count.get();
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
                    .execute(this::resumeReadyRequests);
        }
    }

    private void resumeReadyRequests() {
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
