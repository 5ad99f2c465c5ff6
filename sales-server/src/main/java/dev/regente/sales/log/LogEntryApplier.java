package dev.regente.sales.log;

import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.domain.Decision;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Applies committed log entries to the node's database on a dedicated thread.
 *
 * <p>Entries are collected in one transaction for up to 50 ms, because many small transactions cost several times as
 * much. The transaction is committed earlier if a caller waits to see its effects, or if an action from {@link
 * #runInOrder} is next in the queue. On a follower, no client request waits for an entry, so the thread wakes only
 * every 50 ms.
 *
 * <p>While another program locks the database, the applier keeps retrying. Retrying is safe because applying an entry
 * is deterministic. On any other failure the applier stops permanently and reports the reason, because a node must not
 * keep serving data that no longer changes.
 */
final class LogEntryApplier {
    private static final QueuedLog LOG = QueuedLog.of(LogEntryApplier.class).onAllThreads();
    private static final int MAX_BATCH = 1024;
    /**
     * How long a transaction collects entries. A read that accepts stale data may miss a sale for up to this time after
     * the sale was acknowledged.
     */
    private static final long BATCH_NANOS = 50_000_000;
    /** Pause between two attempts to use a database that another program locks. */
    private static final long RETRY_MILLIS = 100;
    /** Entries that wait for a locked database may use up to a quarter of the heap. */
    private static final int BACKLOG_HEAP_DIVISOR = 4;

    /**
     * An item in the queue: either an entry to apply, or an action to run between two entries.
     *
     * @param request the number of the request that waits for the entry's outcome, or 0 if no request waits
     */
    private record Step(SalesDatabase.CommittedEntry entry, long request, Runnable action) {}

    /**
     * The result of applying an entry, held back until the transaction is committed and readers can see its effects.
     */
    private record DeferredOutcome(long request, SalesDatabase.Outcome outcome) {}

    private final SalesDatabase database;
    private final BiConsumer<Long, SalesDatabase.Outcome> onApplied;
    private final Consumer<String> onLocked;
    private final Consumer<String> onFailure;

    /** The queue needs no bound, because the replicated log keeps the same entries in memory anyway. */
    private final Queue<Step> queue = new ConcurrentLinkedQueue<>();

    /** Whether a caller waits for a step in the queue. */
    private volatile boolean urgent;

    /** Whether the thread sleeps until a step arrives. */
    private volatile boolean idle;

    /**
     * The total size of all entries received. Only one thread writes this field, and only one thread writes {@link
     * #appliedBytes}, so neither field needs a lock.
     */
    private volatile long receivedBytes;

    private volatile long appliedBytes;

    private final Thread thread;
    /** The steps that were taken from the queue but have not been carried out yet. */
    private final Deque<Step> pending = new ArrayDeque<>();
    /** The entries applied in the open transaction. They are applied again if the commit fails. */
    private final List<Step> uncommitted = new ArrayList<>();

    private final List<DeferredOutcome> deferred = new ArrayList<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    /** The {@link System#nanoTime} at which the open transaction must be committed. */
    private long commitAtNanos;

    /** Why entries cannot be applied at the moment; empty if they can. */
    private volatile Optional<String> blockedReason = Optional.empty();

    private long blockedSinceNanos;
    private volatile boolean ended;

    /**
     * Creates an applier; {@link #start} starts it. All callbacks run on the applier's thread.
     *
     * @param onApplied receives the outcome of each request of this node
     * @param onLocked called once when another program locks the database, so that waiting callers can try another node
     * @param onFailure called with the reason when nothing can be applied any more
     */
    LogEntryApplier(
            String name,
            SalesDatabase database,
            BiConsumer<Long, SalesDatabase.Outcome> onApplied,
            Consumer<String> onLocked,
            Consumer<String> onFailure) {
        this.database = database;
        this.onApplied = onApplied;
        this.onLocked = onLocked;
        this.onFailure = onFailure;
        this.thread = DaemonThreads.newDaemon(name, this::applyUntilStopped);
    }

    void start() {
        thread.start();
    }

    /**
     * Queues an entry. Must always be called from the same thread. {@code request} is the number of the request on this
     * node that waits for the entry's outcome, or 0 if there is no such request.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes the field
    void submit(SalesDatabase.CommittedEntry entry, long request) {
        receivedBytes += entry.payload().length();
        queue.add(new Step(entry, request, null));
        if (request != 0) {
            wakeThreadUrgently();
        } else if (idle) {
            LockSupport.unpark(thread);
        }
    }

    private void wakeThreadUrgently() {
        urgent = true;
        LockSupport.unpark(thread);
    }

    /** Returns the bytes of the entries that were received and are not applied yet. Thread-safe. */
    long backlogBytes() {
        long done = appliedBytes;
        return receivedBytes - done;
    }

    /** Returns why entries cannot be applied at the moment; empty if they can. Thread-safe. */
    Optional<String> blockedReason() {
        return blockedReason;
    }

    /** Runs an action after all entries queued so far are applied. */
    void runInOrder(Runnable action) {
        queue.add(new Step(null, 0, action));
        wakeThreadUrgently();
    }

    /** Stops the thread after the queued steps, and waits a few seconds for it to exit. */
    void stop() {
        runInOrder(() -> ended = true);
        stopped.countDown();
        DaemonThreads.awaitEnd(thread);
    }

    private void applyUntilStopped() {
        while (!ended) {
            collectSteps();
            try {
                processPendingSteps();
                clearBlockedReason();
            } catch (DatabaseException e) {
                if (!e.isRetryable()) {
                    LOG.error("Cannot apply the log to the database: {}", e.getMessage());
                    onFailure.accept(e.getMessage());
                    return;
                }
                if (!prepareRetry(e.getMessage())) {
                    return;
                }
            } catch (RuntimeException e) {
                LOG.error("Unexpected error while applying the log. This is a bug; please report it", e);
                onFailure.accept("unexpected error while applying the log: " + e);
                return;
            }
        }
    }

    /**
     * Moves the queued steps to {@link #pending}. Before that, it waits for more steps to arrive, until a caller waits
     * for a step or the open transaction is due to be committed.
     */
    private void collectSteps() {
        if (pending.isEmpty() && !database.hasUncommitted()) {
            awaitStep();
            commitAtNanos = System.nanoTime() + BATCH_NANOS;
        }
        if (pending.isEmpty() && !urgent) {
            sleep(Math.min(BATCH_NANOS, commitAtNanos - System.nanoTime()));
            if (!urgent) {
                commitAtNanos = System.nanoTime();
            }
        }
        // Reset the flag before reading the queue, so that every later step wakes this thread again.
        urgent = false;
        for (Step step = queue.poll(); step != null; step = queue.poll()) {
            pending.add(step);
        }
    }

    private void awaitStep() {
        while (queue.isEmpty()) {
            idle = true;
            if (queue.isEmpty()) {
                sleep(Long.MAX_VALUE);
            }
            idle = false;
        }
    }

    /** Sleeps for at most {@code nanos} nanoseconds. It returns earlier if another thread wakes this one. */
    private void sleep(long nanos) {
        LockSupport.parkNanos(this, nanos);
        if (Thread.interrupted()) {
            LOG.debug("Ignoring an interrupt of the thread that applies the log");
        }
    }

    private void processPendingSteps() {
        while (!pending.isEmpty()) {
            applyNextEntries();
            Step next = pending.peek();
            if (next != null && next.action() != null) {
                commit();
                next.action().run();
                pending.remove();
            } else if (!deferred.isEmpty() || System.nanoTime() - commitAtNanos >= 0) {
                commit();
            }
        }
        if (System.nanoTime() - commitAtNanos >= 0) {
            commit();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes the field
    private void applyNextEntries() {
        List<Step> entries = pending.stream()
                .takeWhile(step -> step.action() == null)
                .limit(MAX_BATCH)
                .toList();
        if (entries.isEmpty()) {
            return;
        }
        Iterator<Step> steps = entries.iterator();
        database.applyWithoutCommit(entries.stream().map(Step::entry).toList(), outcome -> {
            // The database reports no outcome for an entry that it had already applied, so skip ahead to the step that
            // this outcome belongs to.
            Step step = steps.next();
            while (step.entry().index() != outcome.index()) {
                step = steps.next();
            }
            if (step.request() != 0) {
                reportOutcome(step.request(), outcome);
            }
        });
        entries.forEach(step -> pending.remove());
        uncommitted.addAll(entries);
        appliedBytes += sumPayloadBytes(entries);
    }

    private static long sumPayloadBytes(List<Step> entries) {
        return entries.stream()
                .mapToLong(step -> step.entry().payload().length())
                .sum();
    }

    private void reportOutcome(long request, SalesDatabase.Outcome outcome) {
        if (canReportEarly(outcome)) {
            onApplied.accept(request, outcome);
        } else {
            deferred.add(new DeferredOutcome(request, outcome));
        }
    }

    private void commit() {
        if (database.hasUncommitted()) {
            database.commit();
            clearBlockedReason();
        }
        uncommitted.clear();
        deferred.forEach(each -> onApplied.accept(each.request(), each.outcome()));
        deferred.clear();
    }

    /**
     * Queues the rolled-back entries again and pauses before the next attempt. Returns false if the applier should give
     * up.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes the field
    private boolean prepareRetry(String reason) {
        appliedBytes -= sumPayloadBytes(uncommitted);
        for (int i = uncommitted.size() - 1; i >= 0; i--) {
            pending.addFirst(uncommitted.get(i));
        }
        uncommitted.clear();
        deferred.clear();
        if (blockedReason.isEmpty()) {
            LOG.warn("Cannot write to the database: {}. This node keeps retrying until the lock is released", reason);
            blockedSinceNanos = System.nanoTime();
            blockedReason = Optional.of(reason);
            onLocked.accept(reason);
        }
        if (backlogBytes() > Runtime.getRuntime().maxMemory() / BACKLOG_HEAP_DIVISOR) {
            onFailure.accept(reason + "; " + backlogBytes() / 1_000_000
                    + " MB of sales are waiting for the lock, and this node cannot keep more in memory. Stop"
                    + " the program that holds the lock, then restart the node");
            return false;
        }
        try {
            return !stopped.await(RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            LOG.debug("Ignoring an interrupt of the thread that applies the log");
            return true;
        }
    }

    private void clearBlockedReason() {
        if (blockedReason.isPresent()) {
            blockedReason = Optional.empty();
            LOG.info(
                    "The database is no longer locked after {} s, and has applied the log up to entry {}",
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - blockedSinceNanos),
                    database.appliedIndex());
        }
    }

    /**
     * Returns whether the caller may get its response before the transaction commits. That is safe for sales, because
     * they are durable in the log and any later read waits for the commit. It is not safe for other commands: sessions,
     * for example, are looked up in the database without waiting for the log.
     */
    private static boolean canReportEarly(SalesDatabase.Outcome outcome) {
        Decision decision = outcome.decision().orElse(null);
        return decision instanceof Decision.SaleRecorded || decision instanceof Decision.BatchRecorded;
    }
}
