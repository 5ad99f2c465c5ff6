package dev.regente.election;

import dev.regente.election.loop.Durations;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.loop.ThreadUtils;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link LeaderTask} of one election, on one thread at a time. Whoever is about to give up the leadership calls
 * {@link #pause}, {@link #awaitReturn} and finally {@link #resume}. Without a task, all methods return at once.
 *
 * <p>Thread-safe. The monitor is never held while the application's code runs.
 */
final class LeaderTaskRunner {
    private static final Log LOG = Log.of("dev.regente.election.Election");
    /** A lease can run out without an event, so a wait checks it this often. */
    private static final long LEASE_CHECK_NANOS = 20_000_000;

    private final String electionName;
    private final Callbacks callbacks;
    private final BooleanSupplier leads;
    private final BiConsumer<Lead, Duration> giveUp;

    /** The leadership for which the task must run; null if there is none, or the task has ended by itself. */
    private @Nullable Lead wanted;

    private @Nullable Thread thread;
    private boolean isInterrupted;
    /** Whether the log has said that the present thread is not awaited. */
    private boolean wasReported;

    private int pauses;
    private long pausedNanos;
    private @Nullable Duration lastBackOff;

    /**
     * Creates the runner of the task in {@code callbacks}.
     *
     * @param giveUp ends a leadership whose task has failed, and keeps the node out of elections for the given time
     */
    LeaderTaskRunner(
            String electionName, Callbacks callbacks, BooleanSupplier leads, BiConsumer<Lead, Duration> giveUp) {
        this.electionName = electionName.isEmpty() ? "" : " of '" + electionName + "'";
        this.callbacks = callbacks;
        this.leads = leads;
        this.giveUp = giveUp;
    }

    /** Returns whether giving up the leadership must wait for the task. A call from the task never does. */
    synchronized boolean mustBeAwaited() {
        return callbacks.task != null && thread != Thread.currentThread();
    }

    /** Starts the task for a leadership that has begun, as soon as the task of the previous one has returned. */
    synchronized void begin(Lead lead) {
        if (callbacks.task != null) {
            wanted = lead;
            startIfWanted();
        }
    }

    /** Interrupts the task, because the leadership has ended. Allocates no memory. */
    synchronized void end() {
        wanted = null;
        interrupt();
    }

    /** Interrupts the task unless it is the caller, and starts no other until {@link #resume}. */
    synchronized void pause() {
        if (pauses++ == 0) {
            pausedNanos = NanoClock.nanos();
        }
        if (thread != Thread.currentThread()) {
            interrupt();
        }
    }

    /** Starts a paused task again if its leadership has lasted, once it has returned. */
    synchronized void resume() {
        pauses--;
        startIfWanted();
    }

    /**
     * Waits until a paused task has returned, or the leadership is lost. An interrupt does not end the wait.
     *
     * @param outcome what happens at the limit, for the warning
     * @return false if the limit was reached
     */
    boolean awaitReturn(String outcome) {
        Thread stuck = awaitReturnUntilLimit();
        boolean isNews = noteStillRunning();
        if (stuck != null) {
            Throwable stack = new Throwable("the stack of " + stuck.getName());
            stack.setStackTrace(stuck.getStackTrace());
            LOG.warn(
                    "The whileLeader task{} has not returned within {} of its interrupt, so {}. Let the task end when"
                            + " it is interrupted, or give whileLeader a longer limit",
                    electionName,
                    Durations.format(callbacks.taskLimit),
                    outcome,
                    stack);
        } else if (isNews) {
            LOG.warn(
                    "The whileLeader task{} is still running, but the node does not wait for it, because the leadership"
                            + " is lost. That happens when most nodes stop together. An exit of the process now cuts the"
                            + " task short; to avoid that, stop the leader first",
                    electionName);
        }
        return stuck == null;
    }

    /** Returns whether the task is still running, and no earlier wait has ended without it. */
    private synchronized boolean noteStillRunning() {
        boolean isNews = isStillRunning() && !wasReported;
        wasReported |= isNews;
        return isNews;
    }

    private synchronized boolean isStillRunning() {
        return thread != null && mustBeAwaited();
    }

    private synchronized @Nullable Thread awaitReturnUntilLimit() {
        boolean wasInterrupted = false;
        try {
            while (isStillRunning() && leads.getAsBoolean()) {
                long left = callbacks.taskLimit.toNanos() - (NanoClock.nanos() - pausedNanos);
                if (left <= 0) {
                    return thread;
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, LEASE_CHECK_NANOS));
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
            return null;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A second interrupt would break into the task's clean-up. */
    private void interrupt() {
        if (thread != null && !isInterrupted) {
            isInterrupted = true;
            thread.interrupt();
        }
    }

    private void startIfWanted() {
        Lead lead = wanted;
        if (lead != null && thread == null && pauses == 0 && lead.isValid()) {
            Thread next = ThreadUtils.createDaemon("regente-leader-task-" + lead.token(), () -> run(lead));
            next.start();
            thread = next;
            isInterrupted = false;
            wasReported = false;
        }
    }

    private void run(Lead lead) {
        long beganNanos = NanoClock.nanos();
        Throwable failure = null;
        try {
            callbacks.task.run(lead);
        } catch (Throwable e) {
            failure = e;
        }
        Duration backOff = onReturned(lead, failure != null, NanoClock.nanos() - beganNanos);
        if (backOff != null) {
            giveUp.accept(lead, backOff);
            LOG.error("The whileLeader task{} has failed", electionName, failure);
            callbacks.metrics.callbackFailed("whileLeader");
        } else if (failure != null
                && !(failure instanceof InterruptedException || failure instanceof NotLeaderException)) {
            LOG.warn("The whileLeader task{} threw an exception while it was being stopped", electionName, failure);
        }
    }

    /** Returns the back-off if the task has failed by itself, and otherwise null. */
    private synchronized @Nullable Duration onReturned(Lead lead, boolean hasThrown, long ranNanos) {
        boolean hasFailed = hasThrown && !isInterrupted && lead.isValid();
        Callbacks.BackOff limits = callbacks.backOff == null ? Callbacks.BackOff.DEFAULT : callbacks.backOff;
        Duration previous = ranNanos > limits.most().toNanos() ? null : lastBackOff;
        lastBackOff = hasFailed ? limits.after(previous) : null;
        if (!isInterrupted && wanted == lead) {
            wanted = null;
        }
        thread = null;
        notifyAll();
        startIfWanted();
        return lastBackOff;
    }
}
