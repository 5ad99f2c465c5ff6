package dev.regente.election.runtime;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.platform.EventLoop;
import java.util.ArrayDeque;

/**
 * Ensures that the {@linkplain Kernel kernels} of a node handle one event at a time. If a kernel causes another event,
 * that event is queued until the kernel has returned. Used on the event loop only.
 */
final class KernelEventQueue {
    private final EventLoop loop;
    private final Runnable checkClocks;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean ended;
    private boolean isDispatching;
    /** Whether the loop's clock is frozen, so that several kernels see the same time. */
    private boolean clockFrozen;

    /**
     * Creates an empty queue.
     *
     * @param checkClocks detects that the machine was suspended; called before an event is dispatched, unless the clock
     *     is frozen
     */
    KernelEventQueue(EventLoop loop, Runnable checkClocks) {
        this.loop = loop;
        this.checkClocks = checkClocks;
    }

    /**
     * Handles an event and all events that it causes. If another event is being handled, queues this one instead. Does
     * nothing after {@link #shutDown}.
     */
    void dispatch(Runnable event) {
        if (ended) {
            return;
        }
        if (isDispatching) {
            waiting.add(event);
            return;
        }
        if (!clockFrozen) {
            checkClocks.run();
        }
        isDispatching = true;
        try {
            for (Runnable next = ended ? null : event; next != null; next = waiting.poll()) {
                if (!clockFrozen) {
                    loop.refreshTime();
                }
                next.run();
            }
        } finally {
            isDispatching = false;
        }
    }

    boolean isShutDown() {
        return ended;
    }

    /** Discards all queued and future events. Allocates no memory. */
    void shutDown() {
        ended = true;
        waiting.clear();
    }

    /** Runs a task while the loop's clock is frozen, so that all kernels see the same time. */
    void runWithFrozenClock(Runnable work) {
        freezeClock();
        try {
            work.run();
        } finally {
            unfreezeClock();
        }
    }

    /** Reads the event loop's clock once, and keeps that time for all events until {@link #unfreezeClock}. */
    void freezeClock() {
        if (!clockFrozen) {
            checkClocks.run();
        }
        loop.refreshTime();
        clockFrozen = true;
    }

    void unfreezeClock() {
        clockFrozen = false;
    }
}
