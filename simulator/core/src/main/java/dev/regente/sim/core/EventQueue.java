package dev.regente.sim.core;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * A priority queue of future events, ordered by time and then by sequence number. It is a heap in which each entry has
 * four children. For speed, the times and sequence numbers are kept in arrays of their own.
 */
final class EventQueue {
    private long[] times = new long[256];
    private long[] sequences = new long[256];
    private QueuedEvent[] items = new QueuedEvent[256];
    private int size;
    private long sequence;
    /**
     * Whether {@link #poll} has taken the root of the heap, and nothing has replaced it yet. The next item that is
     * added goes into the root's place, which saves one pass through the heap.
     */
    private boolean firstTaken;

    /** Returns a new sequence number; it orders events at the same time. */
    long allocateSequenceNumber() {
        return sequence++;
    }

    void add(QueuedEvent item, long time) {
        add(item, time, sequence++);
    }

    void add(QueuedEvent item, long time, long order) {
        item.time = time;
        item.sequence = order;
        if (firstTaken) {
            firstTaken = false;
            siftDown(item);
            return;
        }
        if (size == items.length) {
            int capacity = Math.multiplyExact(size, 2);
            times = Arrays.copyOf(times, capacity);
            sequences = Arrays.copyOf(sequences, capacity);
            items = Arrays.copyOf(items, capacity);
        }
        int at = size++;
        while (at > 0) {
            int parent = (at - 1) >>> 2;
            if (!isBefore(time, order, parent)) {
                break;
            }
            move(parent, at);
            at = parent;
        }
        put(item, at);
    }

    /** Subtracts {@code nanos} from all times, and clears each item's reference to the event that caused it. */
    void shiftTimesBack(long nanos) {
        for (int i = 0; i < restoreHeapAndGetSize(); i++) {
            times[i] -= nanos;
            items[i].time -= nanos;
            items[i].cause = -1;
        }
    }

    /** Returns the number of items. Refills the root first if it is still empty after {@link #poll}. */
    int restoreHeapAndGetSize() {
        if (firstTaken) {
            firstTaken = false;
            QueuedEvent last = items[--size];
            items[size] = null;
            if (size > 0) {
                siftDown(last);
            }
        }
        return size;
    }

    /** Removes and returns the earliest item; null if none is due by {@code untilNanos}. */
    QueuedEvent poll(long untilNanos) {
        if (restoreHeapAndGetSize() == 0 || times[0] > untilNanos) {
            return null;
        }
        firstTaken = true;
        return items[0];
    }

    /** Places an item at the root and moves it down until the heap is in order. */
    private void siftDown(QueuedEvent item) {
        long time = item.time;
        long order = item.sequence;
        int at = 0;
        for (int child = 1; child < size; child = at * 4 + 1) {
            int least = child;
            long earliest = times[child];
            int end = Math.min(child + 4, size);
            for (int i = child + 1; i < end; i++) {
                long other = times[i];
                if (other == earliest) {
                    least = sequences[i] < sequences[least] ? i : least;
                } else {
                    least = other < earliest ? i : least; // avoids a branch that the CPU cannot predict
                    earliest = Math.min(other, earliest);
                }
            }
            if (isBefore(time, order, least)) {
                break;
            }
            move(least, at);
            at = least;
        }
        put(item, at);
    }

    private boolean isBefore(long time, long order, int other) {
        return time < times[other] || (time == times[other] && order < sequences[other]);
    }

    /**
     * Returns whether any item in the queue, whether due or not, matches {@code what}. As a shortcut, returns false
     * without searching if no item at all is due by {@code untilNanos}.
     */
    boolean anyMatch(long untilNanos, Predicate<QueuedEvent> what) {
        for (int i = 0; i < restoreHeapAndGetSize() && times[0] <= untilNanos; i++) {
            if (what.test(items[i])) {
                return true;
            }
        }
        return false;
    }

    /** Returns all items, in no particular order. */
    List<QueuedEvent> allItems() {
        return List.of(Arrays.copyOf(items, restoreHeapAndGetSize()));
    }

    /**
     * Removes and returns the item with the given sequence number; returns null if there is none. This is slow, because
     * it rebuilds the heap.
     */
    QueuedEvent remove(long order) {
        List<QueuedEvent> others = allItems();
        size = 0;
        QueuedEvent removed = null;
        for (QueuedEvent item : others) {
            if (item.sequence == order) {
                removed = item;
            } else {
                add(item, item.time, item.sequence);
            }
        }
        return removed;
    }

    private void move(int from, int to) {
        times[to] = times[from];
        sequences[to] = sequences[from];
        items[to] = items[from];
    }

    private void put(QueuedEvent item, int at) {
        times[at] = item.time;
        sequences[at] = item.sequence;
        items[at] = item;
    }
}
