package dev.regente.election.spring;

import dev.regente.election.Lead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The {@link LeaderOnly} work of this application that runs at this moment. Before this node gives up
 * the lead, none begins, and those that run end. */
final class RunningWork {
    private static final long LOOK_AGAIN_NANOS = 500_000_000;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private final List<Work> works = new ArrayList<>();
    private boolean stopping;
    /** How many hand-overs wait for the end of the work, or for the answer of the election. */
    private int handOvers;
    /** A lead that this node gives up, or null. */
    private @Nullable Lead lastLead;

    private record Work(String name, Thread thread) {}

    /** Begins work on this thread. Returns false if none may begin, unless this thread does other work already. */
    boolean begin(String name) {
        lock.lock();
        try {
            if (isPaused() && !isOnThisThread()) {
                return false;
            }
            works.add(new Work(name, Thread.currentThread()));
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Ends the work of this thread that began last. */
    void end() {
        lock.lock();
        try {
            for (int i = works.size() - 1; i >= 0; i--) {
                if (works.get(i).thread() == Thread.currentThread()) {
                    works.remove(i);
                    break;
                }
            }
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Whether this thread does such work. */
    boolean isOnThisThread() {
        lock.lock();
        try {
            return works.stream().anyMatch(work -> work.thread() == Thread.currentThread());
        } finally {
            lock.unlock();
        }
    }

    /** Whether no work may begin, because this node is about to give up the lead. */
    boolean isPaused() {
        lock.lock();
        try {
            return stopping || handOvers > 0 || (lastLead != null && lastLead.isValid());
        } finally {
            lock.unlock();
        }
    }

    /** Lets no more work begin until {@link #endHandOver}. */
    void beginHandOver() {
        addHandOvers(1);
    }

    void endHandOver() {
        addHandOvers(-1);
    }

    private void addHandOvers(int more) {
        lock.lock();
        try {
            handOvers += more;
        } finally {
            lock.unlock();
        }
    }

    /** Lets no more work begin in this lead. */
    void endWith(Lead lead) {
        lock.lock();
        try {
            lastLead = lead;
        } finally {
            lock.unlock();
        }
    }

    /** Lets no more work begin. */
    void stop() {
        setStopping(true);
    }

    /** Lets work begin again after a stop. */
    void start() {
        setStopping(false);
    }

    private void setStopping(boolean now) {
        lock.lock();
        try {
            stopping = now;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the names of the work to wait for: not that which itself stops the application. */
    List<String> names() {
        lock.lock();
        try {
            return works.stream()
                    .filter(work -> work.thread() != Thread.currentThread() && !isInExit(work.thread()))
                    .map(Work::name)
                    .distinct()
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Whether a thread has called {@link System#exit}, which does not return, and waits for the end of the application. */
    private static boolean isInExit(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
    }

    /** Waits until all work on other threads has ended, or the time is over. An interrupted thread waits no longer. */
    void awaitEnd(Duration atMost) {
        lock.lock();
        try {
            long left = TimeUnit.NANOSECONDS.convert(atMost);
            while (left > 0 && !names().isEmpty()) {
                // looks again now and then, since a thread may call System.exit meanwhile
                long before = System.nanoTime();
                long unused = ended.awaitNanos(Math.min(left, LOOK_AGAIN_NANOS));
                left -= System.nanoTime() - before;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}
