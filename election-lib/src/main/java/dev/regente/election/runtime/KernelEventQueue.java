package dev.regente.election.runtime;

import dev.regente.election.loop.EventLoop;
import java.util.ArrayDeque;

/**
 * Lets the kernels of a node handle one event at a time: an event that a kernel causes waits until that kernel has returned. Used on
 * the event loop only.
 */
final class KernelEventQueue {
    private final EventLoop loop;
    private final Runnable checkClocks;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean ended;
    private boolean taken;
    /** Whether the loop's clock is frozen, so that several kernels see the same time. */
    private boolean clockFrozen;

    /** @param checkClocks called before each event, unless the clock is frozen */
    KernelEventQueue(EventLoop loop, Runnable checkClocks) {
        this.loop = loop;
        this.checkClocks = checkClocks;
    }

    /** Handles an event and all that it causes; during another event, lets it wait. Does nothing after the end. */
    void take(Runnable event) {
        if (ended) {
            return;
        }
        if (taken) {
            waiting.add(event);
            return;
        }
        if (!clockFrozen) {
            checkClocks.run();
        }
        taken = true;
        try {
            for (Runnable next = ended ? null : event; next != null; next = waiting.poll()) {
                if (!clockFrozen) {
                    loop.refresh();
                }
                next.run();
            }
        } finally {
            taken = false;
        }
    }

    boolean haveEnded() {
        return ended;
    }

    /** No kernel gets another event. Needs no memory. */
    void end() {
        ended = true;
        waiting.clear();
    }

    /** Runs a task while the loop's clock is frozen, so that all kernels see the same time. */
    void withFrozenClock(Runnable work) {
        freezeClock();
        try {
            work.run();
        } finally {
            unfreezeClock();
        }
    }

    void freezeClock() {
        if (!clockFrozen) {
            checkClocks.run();
        }
        loop.refresh();
        clockFrozen = true;
    }

    void unfreezeClock() {
        clockFrozen = false;
    }
}
