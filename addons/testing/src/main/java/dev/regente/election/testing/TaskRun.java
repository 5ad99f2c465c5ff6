package dev.regente.election.testing;

import dev.regente.election.Lead;
import dev.regente.election.LeaderTask;
import dev.regente.election.NotLeaderException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of the task of a {@link FakeElection}, which lasts until its stop hooks have returned too. Thread-safe. */
final class TaskRun {
    static final Duration LIMIT = Duration.ofSeconds(30);

    private final Lead lead;
    private final Thread worker;
    /** Completes when the task and the hooks that have been started have returned. */
    private volatile CompletableFuture<Void> ended;

    private final CompletableFuture<Void> taskEnded = new CompletableFuture<>();
    private final CompletableFuture<Void> hooksEnded = new CompletableFuture<>();
    /** The thread of the stop hooks; null until the task is asked to stop. */
    private volatile @Nullable Thread hooks;

    private volatile @Nullable Throwable cleanUpFailure;
    private boolean hasReturned;
    /** What this run or an earlier one has thrown by itself, until a test is told. */
    private final AtomicReference<@Nullable Throwable> failure;

    /** Creates a run that first waits for {@code previous}, and calls {@code stepDown} if the task fails by itself. */
    TaskRun(LeaderTask task, Lead lead, @Nullable TaskRun previous, Runnable stepDown) {
        failure = previous == null ? new AtomicReference<>() : previous.failure;
        this.lead = lead;
        ended = taskEnded;
        worker = new Thread(() -> run(task, previous, stepDown), "regente-leader-task-" + lead.token());
        worker.setDaemon(true);
    }

    void start() {
        worker.start();
    }

    private void run(LeaderTask task, @Nullable TaskRun previous, Runnable stepDown) {
        boolean waits = previous != null && !previous.ended.isDone();
        if (waits) {
            previous.ended.join();
        }
        try {
            if (!waits || !isStopping()) {
                lead.runTask(task);
            }
            markReturned();
        } catch (Throwable e) {
            if (markReturned()) {
                onThrownWhileStopping(e);
            } else {
                failure.compareAndSet(null, e);
                stopAfterFailure();
                stepDown.run();
                print(e);
            }
        } finally {
            taskEnded.complete(null);
        }
    }

    private void stopAfterFailure() {
        requestStop();
        hooksEnded
                .copy()
                .completeOnTimeout(null, LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private synchronized boolean isStopping() {
        return hooks != null;
    }

    /** Returns whether the task had been asked to stop. */
    private synchronized boolean markReturned() {
        hasReturned = true;
        return hooks != null;
    }

    private void onThrownWhileStopping(Throwable thrown) {
        if (!(thrown instanceof InterruptedException || thrown instanceof NotLeaderException)
                || thrown.getSuppressed().length > 0) {
            cleanUpFailure = thrown;
            print(thrown);
        }
    }

    private static void print(Throwable thrown) {
        Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), thrown);
    }

    /** Sets the flag, interrupts the task and starts its hooks, all at most once. */
    void requestStop() {
        stop(lead::requestStop);
    }

    private synchronized void stop(Supplier<AutoCloseable> request) {
        AutoCloseable all = request.get();
        if (hooks != null) {
            return;
        }
        ended = CompletableFuture.allOf(taskEnded, hooksEnded);
        if (hasReturned && !lead.hasStopHooks()) {
            hooksEnded.complete(null);
            return;
        }
        Thread thread = new Thread(
                () -> {
                    try {
                        all.close();
                    } catch (Throwable e) {
                        onThrownWhileStopping(e);
                    } finally {
                        hooksEnded.complete(null);
                    }
                },
                worker.getName() + "-stop");
        thread.setDaemon(true);
        hooks = thread;
        thread.start();
    }

    /** Stops the task and waits for it, unless it is the caller. */
    void stopAndCheck(Duration limit) throws InterruptedException {
        if (Thread.currentThread() == worker || Thread.currentThread() == hooks) {
            return;
        }
        stop(lead::requestStopAfterStep);
        Duration stepLimit = Lead.stepLimit(limit);
        if (!awaitEnd(stepLimit)) {
            requestStop();
        }
        if (!awaitEnd(limit.minus(stepLimit))) {
            Thread busy = worker.isAlive() || hooks == null ? worker : hooks;
            Throwable stack = new Throwable("the stack of " + busy.getName());
            stack.setStackTrace(busy.getStackTrace());
            throw new AssertionError(
                    "the whileLeader task has not returned within " + limit.toMillis()
                            + " ms of the request to stop. Let it end on"
                            + " Lead.isStopRequested(), and close what it blocks on with Lead.onStop",
                    stack);
        }
        Throwable thrown = failure.getAndSet(null);
        if (thrown != null) {
            throw new AssertionError("the whileLeader task threw " + thrown, thrown);
        }
        if (cleanUpFailure != null) {
            throw new AssertionError(
                    "the whileLeader task threw " + cleanUpFailure + " while it was being stopped", cleanUpFailure);
        }
    }

    boolean awaitEnd(Duration atMost) throws InterruptedException {
        try {
            // The task may be asked to stop during the wait, which adds its hooks.
            taskEnded.thenCompose(nothing -> ended).get(TimeUnit.NANOSECONDS.convert(atMost), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }
}
