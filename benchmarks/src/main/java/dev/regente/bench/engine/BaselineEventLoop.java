package dev.regente.bench.engine;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * A minimal event loop, the baseline for {@link SimulatorBench}. It simulates nodes that send a heartbeat to node 0 every
 * 100 ms, using only a priority queue of events and a rolling hash over them. It has no node logic, faults, property
 * checks or random choices.
 */
final class BaselineEventLoop {
    private static final long INTERVAL = 100_000_000;
    private static final long LATENCY = 1_000_000;

    private final PriorityQueue<Item> queue =
            new PriorityQueue<>(Comparator.comparingLong(Item::time).thenComparingLong(Item::sequence));
    private final long[] counts;
    private long sequence;
    private long hash;

    private record Item(long time, long sequence, int node, boolean message, long content) {}

    BaselineEventLoop(int nodes) {
        counts = new long[nodes];
        for (int node = 1; node < nodes; node++) {
            schedule(INTERVAL * node / nodes, node, false, 0);
        }
    }

    private void schedule(long time, int node, boolean message, long content) {
        queue.add(new Item(time, sequence++, node, message, content));
    }

    /** Handles the given number of events and returns the hash of all events so far. */
    long processEvents(long events) {
        for (long i = 0; i < events; i++) {
            Item item = queue.remove();
            addToHash(item.time());
            addToHash(item.node());
            addToHash(item.message() ? 1 : 0);
            addToHash(item.content());
            if (item.message()) {
                counts[0]++;
            } else {
                schedule(item.time() + LATENCY, 0, true, ++counts[item.node()]);
                schedule(item.time() + INTERVAL, item.node(), false, 0);
            }
        }
        return hash;
    }

    private void addToHash(long value) {
        hash = (hash ^ value) * 0xD6E8FEB86659FD93L;
        hash ^= hash >>> 32;
    }
}
