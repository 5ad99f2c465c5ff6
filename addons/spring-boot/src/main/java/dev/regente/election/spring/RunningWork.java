package dev.regente.election.spring;

import dev.regente.election.Lead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The {@link LeaderOnly} work that runs at this moment. Before this node gives up the leadership, none begins, and what runs ends. */
final class RunningWork {
    private static final long LOOK_AGAIN_NANOS = 500_000_000;

    private final List<Work> works = new ArrayList<>();
    private boolean stopping;
    /** How many hand-overs wait for the end of the work, or for the answer of the election. */
    private int handOvers;
    /** A lead that this node gives up, or null. */
    private @Nullable Lead lastLead;

    private record Work(String name, Thread thread) {}

    /** Begins work on this thread. Returns false if none may begin, unless this thread does other work already. */
    synchronized boolean begin(String name) {
        if (isPaused() && !isOnThisThread()) {
            return false;
        }
        works.add(new Work(name, Thread.currentThread()));
        return true;
    }

    /** Ends the work of this thread that began last. */
    synchronized void end() {
        for (int i = works.size() - 1; i >= 0; i--) {
            if (works.get(i).thread() == Thread.currentThread()) {
                works.remove(i);
                break;
            }
        }
        notifyAll();
    }

    /** Whether this thread does such work. */
    synchronized boolean isOnThisThread() {
        return works.stream().anyMatch(work -> work.thread() == Thread.currentThread());
    }

    /** Whether no work may begin, because this node is about to give up the lead. */
    synchronized boolean isPaused() {
        return stopping || handOvers > 0 || (lastLead != null && lastLead.isValid());
    }

    /** Lets no more work begin until {@link #endHandOver}. */
    synchronized void beginHandOver() {
        handOvers++;
    }

    synchronized void endHandOver() {
        handOvers--;
    }

    /** Lets no more work begin in this lead. */
    synchronized void endWith(Lead lead) {
        lastLead = lead;
    }

    /** Lets no more work begin. */
    synchronized void stop() {
        stopping = true;
    }

    /** Lets work begin again after a stop. */
    synchronized void start() {
        stopping = false;
    }

    /** Returns the names of the work to wait for: not that which itself stops the application. */
    synchronized List<String> names() {
        return works.stream()
                .filter(work -> work.thread() != Thread.currentThread() && !isInExit(work.thread()))
                .map(Work::name)
                .distinct()
                .toList();
    }

    /** Whether a thread has called {@link System#exit}, which does not return, and waits for the end of the application. */
    private static boolean isInExit(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
    }

    /** Waits until all work on other threads has ended, or the time is over. An interrupted thread waits no longer. */
    synchronized void awaitEnd(Duration atMost) {
        try {
            long left = TimeUnit.NANOSECONDS.convert(atMost);
            while (left > 0 && !names().isEmpty()) {
                // looks again now and then, since a thread may call System.exit meanwhile
                long before = System.nanoTime();
                TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, LOOK_AGAIN_NANOS));
                left -= System.nanoTime() - before;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
