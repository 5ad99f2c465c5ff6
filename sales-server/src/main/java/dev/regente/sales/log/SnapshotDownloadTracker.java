package dev.regente.sales.log;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.QueuedLog;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Tracks the nodes that are downloading a snapshot, and keeps log compaction from dropping entries that these nodes
 * still need. A snapshot is useful only while the log still has the entries that follow it. Under steady load those
 * entries could be compacted before a slow download ends, and a new node could never join. So the log keeps the entries
 * until the downloading node (the receiver) has caught up, within a memory limit. Not thread-safe.
 */
final class SnapshotDownloadTracker {
    /**
     * A receiver that makes no progress for this time is no longer tracked. The limit is longer than a slow disk needs
     * to write a snapshot of a few gigabytes.
     */
    static final long SILENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final QueuedLog LOG =
            QueuedLog.of(SnapshotDownloadTracker.class).onAllThreads();

    private static final class Receiver {
        private long needsAfter;
        private long logEnd;
        private long heardNanos;
        /** Whether this receiver has reached the end of the log, and is an ordinary follower again. */
        private boolean caughtUp;
    }

    private final long maxBytes;
    private final LongSupplier appendedBytes;
    private final ToLongFunction<NodeId> logEnds;
    private final Runnable onGivenUp;
    private final Map<NodeId, Receiver> receivers = new TreeMap<>();
    /**
     * Maps a log index to the total number of bytes that had been appended to the log when that index was applied. It
     * is used to estimate the size of the entries kept for a receiver. Indexes that no receiver needs are removed.
     */
    private final TreeMap<Long, Long> growthByIndex = new TreeMap<>(Map.of(0L, 0L));

    /**
     * Creates a tracker that has no receivers yet.
     *
     * @param maxBytes the maximum size of the entries kept for receivers
     * @param appendedBytes returns the bytes appended to the log since this process started
     * @param logEnds returns the last log index that a node has reported
     * @param onGivenUp called when the entries kept for a receiver exceed {@code maxBytes}. They are then no longer
     *     kept, so the current snapshot becomes useless.
     */
    SnapshotDownloadTracker(
            long maxBytes, LongSupplier appendedBytes, ToLongFunction<NodeId> logEnds, Runnable onGivenUp) {
        this.maxBytes = maxBytes;
        this.appendedBytes = appendedBytes;
        this.logEnds = logEnds;
        this.onGivenUp = onGivenUp;
    }

    /**
     * Starts to keep the entries after the index {@code end} for a node that downloads a snapshot. The snapshot must
     * contain at least the entries up to {@code end}.
     */
    void add(NodeId node, long end, long nowNanos) {
        Receiver receiver = receivers.computeIfAbsent(node, key -> new Receiver());
        receiver.needsAfter = end;
        // The node may have reported this index before it lost its data directory, so only a higher index counts as
        // progress.
        receiver.logEnd = logEnds.applyAsLong(node);
        receiver.heardNanos = nowNanos;
        receiver.caughtUp = false;
    }

    void remove(NodeId node) {
        receivers.remove(node);
    }

    void recordLogSize(long applied) {
        growthByIndex.putIfAbsent(applied, appendedBytes.getAsLong());
    }

    /**
     * Records the log's growth, forgets receivers that are done or too slow, and returns the index up to which the log
     * may be compacted.
     *
     * @param applied the index up to which the log could be compacted if there were no receivers
     * @return the index, or 0 if the log should not be compacted now. A compaction rewrites all entries that remain, so
     *     it is not worthwhile if more entries would remain than were appended since the last call.
     */
    long updateCompactionLimit(long applied, long nowNanos) {
        long before = growthByIndex.lastKey();
        recordLogSize(applied);
        long upTo = applied;
        Iterator<Map.Entry<NodeId, Receiver>> all = receivers.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<NodeId, Receiver> entry = all.next();
            Receiver receiver = entry.getValue();
            long end = logEnds.applyAsLong(entry.getKey());
            boolean unchanged = end <= receiver.logEnd;
            if (!unchanged) {
                receiver.logEnd = end;
                receiver.needsAfter = Math.max(receiver.needsAfter, end);
                receiver.heardNanos = nowNanos;
                receiver.caughtUp = end >= before;
            }
            long kept = appendedBytes.getAsLong() - appendedBytesAt(receiver.needsAfter);
            if ((unchanged && receiver.caughtUp) || nowNanos - receiver.heardNanos > SILENCE_NANOS) {
                all.remove();
            } else if (kept > maxBytes) {
                LOG.warn(
                        "{} must restart its snapshot download, because the log grew by {} MB in the"
                                + " meantime, which is more than this node can keep in memory. If this happens"
                                + " again, let that node join when the load is lower, or give the servers more"
                                + " memory (-Xmx)",
                        entry.getKey(),
                        kept / 1_000_000);
                all.remove();
                onGivenUp.run();
            } else {
                upTo = Math.min(upTo, receiver.needsAfter);
            }
        }
        Long oldest = growthByIndex.floorKey(upTo);
        if (oldest != null) {
            growthByIndex.headMap(oldest).clear();
        }
        return upTo < before ? 0 : upTo;
    }

    private long appendedBytesAt(long index) {
        Map.Entry<Long, Long> entry = growthByIndex.floorEntry(index);
        return (entry == null ? growthByIndex.firstEntry() : entry).getValue();
    }
}
