package dev.regente.election.platform;

import java.util.TreeSet;

/**
 * The started timers of a loop, sorted by time. Most timers are restarted often and never fire. So stopping or
 * postponing a timer does not change the queue; its position is corrected when it reaches the front. Not thread-safe.
 */
final class TimerQueue {
    private final TreeSet<LoopTimer> queue = new TreeSet<>(TimerQueue::compare);
    private long nextNumber;

    /** Orders timers by their due time. Times are compared by subtraction, because they may overflow. */
    private static int compare(LoopTimer a, LoopTimer b) {
        int byMoment = Long.signum(a.queuedNanos - b.queuedNanos);
        return byMoment != 0 ? byMoment : Long.compare(a.number, b.number);
    }

    /**
     * Queues a timer that was started or restarted. A timer that is already queued is moved only if it is now due
     * earlier.
     */
    void reschedule(LoopTimer timer) {
        if (!timer.queued || timer.dueNanos() - timer.queuedNanos < 0) {
            remove(timer);
            add(timer);
        }
    }

    /**
     * Returns the running timer that is due first, or null if no timer is running. On the way, removes stopped timers
     * from the front of the queue and moves postponed timers to their correct position.
     */
    LoopTimer cleanUpAndPeek() {
        while (!queue.isEmpty()) {
            LoopTimer first = queue.first();
            if (first.isStarted() && first.dueNanos() == first.queuedNanos) {
                return first;
            }
            remove(first);
            if (first.isStarted()) {
                add(first);
            }
        }
        return null;
    }

    private void add(LoopTimer timer) {
        timer.queuedNanos = timer.dueNanos();
        timer.number = nextNumber++;
        timer.queued = queue.add(timer);
    }

    private void remove(LoopTimer timer) {
        if (timer.queued) {
            queue.remove(timer);
            timer.queued = false;
        }
    }
}
