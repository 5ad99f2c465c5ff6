package dev.regente.sales.log;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.ReplicaRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Sends proposed log entries and read requests to this node's replica of the log, and tracks them until they are
 * answered. Entries that are proposed while the replica is busy are passed on together, so that they share one disk
 * write and one message to each follower. No entry is delayed just to fill such a batch.
 *
 * <p>Thread-safe. As long as {@link #failExpiredRequests} is called regularly, every future completes in bounded time,
 * or fails with a {@link SalesLogException}. Dependent stages run on the thread that completes the future.
 *
 * @param <T> the type of the result of applying an entry
 */
public final class PendingRequests<T> {
    private static final int MAX_WAITING = 10_000;
    private static final long TIMEOUT_SECONDS = 5;

    /**
     * A request that has not been answered yet. {@code isRead} matters when the request fails: a read changes nothing,
     * so it is always reported as having had no effect.
     */
    private record PendingRequest<T>(CompletableFuture<T> answer, boolean isRead, long sinceNanos) {}

    private final Predicate<Supplier<Ask>> replica;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, PendingRequest<T>> waiting = new ConcurrentHashMap<>();
    private final Queue<ReplicaRequest.Propose> proposed = new ConcurrentLinkedQueue<>();
    /** Whether a call of {@link #drainProposals} is already scheduled on the replica's event loop. */
    private final AtomicBoolean drainScheduled = new AtomicBoolean();

    /**
     * Creates an empty set of requests.
     *
     * @param replica queues a request for the replica's event loop; returns false if the node is not running or is
     *     overloaded
     */
    public PendingRequests(Predicate<Supplier<Ask>> replica) {
        this.replica = replica;
    }

    /** Proposes an entry for the log, and returns a future for the result of applying the entry. */
    public CompletableFuture<T> propose(Value.Bytes payload) {
        long request = numbers.incrementAndGet();
        CompletableFuture<T> outcome = registerRequest(request, false);
        if (!outcome.isDone()) {
            proposed.add(new ReplicaRequest.Propose(request, payload));
            if (!drainScheduled.getAndSet(true) && !replica.test(this::drainProposals)) {
                drainProposals().proposals().forEach(propose -> failUnsent(propose.request()));
            }
        }
        return outcome;
    }

    private ReplicaRequest.ProposeAll drainProposals() {
        // Reset the flag before reading the queue, so that every later proposal schedules another call of this method.
        drainScheduled.set(false);
        List<ReplicaRequest.Propose> all = new ArrayList<>();
        for (ReplicaRequest.Propose next = proposed.poll(); next != null; next = proposed.poll()) {
            all.add(next);
        }
        return new ReplicaRequest.ProposeAll(all);
    }

    /**
     * Asks the replica to confirm that this node is still the leader, so that a read will see up-to-date data. On
     * success the future completes with null.
     */
    CompletableFuture<T> confirmRead() {
        long request = numbers.incrementAndGet();
        CompletableFuture<T> answer = registerRequest(request, true);
        if (!answer.isDone() && !replica.test(() -> new ReplicaRequest.ConfirmRead(request))) {
            failUnsent(request);
        }
        return answer;
    }

    private CompletableFuture<T> registerRequest(long request, boolean isRead) {
        if (waiting.size() >= MAX_WAITING) {
            return CompletableFuture.failedFuture(SalesLogException.notDone("too many requests are already waiting"));
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        waiting.put(request, new PendingRequest<>(answer, isRead, System.nanoTime()));
        return answer;
    }

    private void failUnsent(long request) {
        fail(request, true, SalesLogException.notDone("the node is shutting down or overloaded"));
    }

    /** Completes a request with its outcome. Does nothing if the request has already completed or timed out. */
    public void complete(long request, T outcome) {
        PendingRequest<T> known = waiting.remove(request);
        if (known != null) {
            known.answer().complete(outcome);
        }
    }

    /**
     * Fails a request, unless it has already completed.
     *
     * @param surelyNotDone whether the request is known to have had no effect
     * @param notDone the exception to report if the request had no effect. A proposed entry that may still be committed
     *     fails with an "unknown outcome" exception instead, which has the same message.
     */
    public void fail(long request, boolean surelyNotDone, SalesLogException notDone) {
        PendingRequest<T> known = waiting.remove(request);
        if (known != null) {
            known.answer()
                    .completeExceptionally(
                            surelyNotDone || known.isRead()
                                    ? notDone
                                    : SalesLogException.unknownOutcome(notDone.getMessage()));
        }
    }

    /** Fails all pending requests. Proposals get an unknown outcome, because they may still be committed. */
    void failAll(SalesLogException notDone) {
        waiting.keySet().forEach(request -> fail(request, false, notDone));
    }

    /**
     * Fails the requests that have waited too long. The owner calls this method periodically, which wakes fewer threads
     * than a separate timer for each request would.
     */
    void failExpiredRequests() {
        long now = System.nanoTime();
        waiting.forEach((request, each) -> {
            if (now - each.sinceNanos() > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                fail(
                        request,
                        false,
                        SalesLogException.notDone(
                                "a majority of the nodes did not answer within " + TIMEOUT_SECONDS + " s"));
            }
        });
    }
}
