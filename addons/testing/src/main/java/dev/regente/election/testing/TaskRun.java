package dev.regente.election.testing;

import dev.regente.election.Lead;
import dev.regente.election.LeaderTask;
import dev.regente.election.NotLeaderException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of the task of a {@link FakeElection}, which lasts until its stop hooks have returned too. Thread-safe. */
final class TaskRun {
    private final Lead lead;
    private final Thread worker;
    /** Counts the task and its hooks. */
    private final CountDownLatch running = new CountDownLatch(2);
    /** The thread of the stop hooks; null until the task is asked to stop. */
    private volatile @Nullable Thread hooks;

    private volatile @Nullable Throwable cleanUpFailure;
    private boolean hasReturned;

    /** Creates a run that first waits for {@code previous}, and calls {@code stepDown} if the task fails by itself. */
    TaskRun(LeaderTask task, Lead lead, @Nullable TaskRun previous, Runnable stepDown) {
        this.lead = lead;
        worker = new Thread(() -> run(task, previous, stepDown), "regente-leader-task-" + lead.token());
        worker.setDaemon(true);
    }

    void start() {
        worker.start();
    }

    private void run(LeaderTask task, @Nullable TaskRun previous, Runnable stepDown) {
        boolean isInterrupted = false;
        while (previous != null && previous.running.getCount() > 0) {
            try {
                previous.running.await();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        try {
            if (!isInterrupted) {
                task.run(lead);
            }
            markReturned();
        } catch (Throwable e) {
            if (markReturned()) {
                onThrownWhileStopping(e);
            } else {
                stepDown.run();
                print(e);
            }
        } finally {
            running.countDown();
        }
    }

    /** Returns whether the task had been asked to stop. */
    private synchronized boolean markReturned() {
        hasReturned = true;
        if (hooks == null) {
            running.countDown();
        }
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
    synchronized void requestStop() {
        if (hooks != null || hasReturned) {
            return;
        }
        AutoCloseable all = lead.requestStop();
        worker.interrupt();
        Thread thread = new Thread(
                () -> {
                    try {
                        all.close();
                    } catch (Throwable e) {
                        onThrownWhileStopping(e);
                    } finally {
                        running.countDown();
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
        requestStop();
        if (!awaitEnd(limit)) {
            Thread busy = worker.isAlive() || hooks == null ? worker : hooks;
            Throwable stack = new Throwable("the stack of " + busy.getName());
            stack.setStackTrace(busy.getStackTrace());
            throw new AssertionError(
                    "the whileLeader task has not returned within " + limit.toMillis()
                            + " ms of its interrupt. Let it end on"
                            + " Lead.isStopRequested(), and close what it blocks on with Lead.onStop",
                    stack);
        }
        if (cleanUpFailure != null) {
            throw new AssertionError(
                    "the whileLeader task threw " + cleanUpFailure + " while it was being stopped", cleanUpFailure);
        }
    }

    boolean awaitEnd(Duration atMost) throws InterruptedException {
        return running.await(TimeUnit.NANOSECONDS.convert(atMost), TimeUnit.NANOSECONDS);
    }
}
