package dev.regente.election.spring.internal.groups;

import dev.regente.election.Lead;
import dev.regente.election.spring.LeaderOnly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the {@link LeaderOnly} work that is running in one {@link JobGroup}. Before a graceful shutdown or leadership
 * transfer, it lets the caller pause new work and wait for running work to end. Thread-safe.
 */
public final class RunningWork {
    private static final long RECHECK_NANOS = 500_000_000;

    private final List<Work> works = new ArrayList<>();
    private boolean stopping;
    /** Whether a shutdown has waited for the work already, so that the election need not wait again. */
    private boolean isAbandoned;
    /** The number of leadership transfers that are waiting for work to end, or for the election's answer. */
    private int pendingTransfers;
    /** The leadership that this node is giving up, or null. */
    private @Nullable Lead endingLead;

    private @Nullable Runnable onOverdueWorkEnded;

    /** @param isOverdue whether the work has outlasted the wait of a transfer */
    private record Work(String name, Thread thread, boolean isOverdue) {}

    /**
     * Records that the current thread begins the named work, and returns true. Returns false and records nothing if new
     * work is paused. A thread that is already inside other work may always begin more, so that the outer work can
     * finish.
     */
    public synchronized boolean tryBeginWork(String name) {
        if (isPaused() && !hasWorkOnCurrentThread()) {
            return false;
        }
        works.add(new Work(name, Thread.currentThread(), false));
        return true;
    }

    /** Unregisters the innermost work of this thread. */
    public void endWork() {
        Runnable onEnd = null;
        synchronized (this) {
            removeInnermostWork();
            if (works.stream().noneMatch(Work::isOverdue)) {
                onEnd = onOverdueWorkEnded;
                onOverdueWorkEnded = null;
            }
        }
        if (onEnd != null) {
            onEnd.run();
        }
    }

    /** Records that all running work but that of {@code requester} has outlasted a wait. */
    synchronized void markOverdue(Thread requester) {
        works.replaceAll(work -> work.thread() == requester ? work : new Work(work.name(), work.thread(), true));
    }

    /** See {@link dev.regente.election.PausableWork#watchOverdueWork}. */
    synchronized boolean watchOverdueWork(Runnable onEnd) {
        boolean runs = works.stream().anyMatch(Work::isOverdue);
        onOverdueWorkEnded = runs ? onEnd : null;
        return runs;
    }

    private void removeInnermostWork() {
        for (int i = works.size() - 1; i >= 0; i--) {
            if (works.get(i).thread() == Thread.currentThread()) {
                works.remove(i);
                break;
            }
        }
        notifyAll();
    }

    /** Returns whether the current thread has registered work. */
    public synchronized boolean hasWorkOnCurrentThread() {
        return works.stream().anyMatch(work -> work.thread() == Thread.currentThread());
    }

    /** Returns whether new work is paused, because this node is about to give up leadership. */
    public synchronized boolean isPaused() {
        return stopping || pendingTransfers > 0 || (endingLead != null && endingLead.isValid());
    }

    /** Pauses new work until {@link #endTransfer}. */
    synchronized void beginTransfer() {
        pendingTransfers++;
    }

    synchronized void endTransfer() {
        pendingTransfers--;
    }

    /** Pauses new work for the rest of the leadership {@code lead}. */
    public synchronized void pauseForRestOf(Lead lead) {
        endingLead = lead;
    }

    /** Pauses new work until {@link #resume}. */
    public synchronized void pause() {
        stopping = true;
    }

    /** Lets new work begin again after {@link #pause}. */
    public synchronized void resume() {
        stopping = false;
        isAbandoned = false;
    }

    /** Makes nobody wait for the running work until {@link #resume}. */
    synchronized void abandon() {
        isAbandoned = true;
    }

    /**
     * Returns the names of the running work for which the caller can wait. That excludes work on the calling thread,
     * and work that has called {@link System#exit}. Such work has itself triggered the shutdown or transfer, so waiting
     * for it would deadlock.
     */
    synchronized List<String> runningWorkNames() {
        return runningWorkNames(Thread.currentThread());
    }

    synchronized List<String> runningWorkNames(Thread requester) {
        return works.stream()
                .filter(work -> !isAbandoned && work.thread() != requester && !isInExit(work.thread()))
                .map(Work::name)
                .distinct()
                .toList();
    }

    /** Returns whether a thread is blocked in {@link System#exit}, which waits for the shutdown hooks. */
    private static boolean isInExit(Thread thread) {
        // Taking a stack stops the whole JVM.
        return isJvmShuttingDown()
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
    }

    private static boolean isJvmShuttingDown() {
        try {
            // This removes nothing, because a hook runs only during the shutdown.
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        } catch (SecurityException e) {
            return false; // An application that may not use shutdown hooks has none that waits.
        }
    }

    /**
     * Waits until all work but that of {@code requester} has ended, or the time is over. Returns early if the calling
     * thread is interrupted, or {@code isNeeded} returns false.
     */
    synchronized void awaitEnd(Duration atMost, Thread requester, BooleanSupplier isNeeded) {
        try {
            long left = TimeUnit.NANOSECONDS.convert(atMost);
            while (left > 0
                    && isNeeded.getAsBoolean()
                    && !runningWorkNames(requester).isEmpty()) {
                // Wake up periodically, because a thread that calls System.exit sends no notification.
                long before = System.nanoTime();
                TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, RECHECK_NANOS));
                left -= System.nanoTime() - before;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
