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
 * The nodes that receive a snapshot of this node's state, and how far the log may be truncated meanwhile. A snapshot is
 * useful only while the log still has the entries after it. If copying took longer than the log reaches back, each
 * snapshot would be too old on arrival, and under steady load no new node could ever join. So the log keeps these
 * entries until the receivers follow it again, within a limit, as it is in memory. For one thread.
 */
final class SnapshotReceivers {
    /** After this silence a receiver is dropped. Writing some gigabytes to a slow disk, in silence, takes less. */
    static final long SILENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final QueuedLog LOG = QueuedLog.of(SnapshotReceivers.class).onAllThreads();

    private static final class Receiver {
        private long needsAfter;
        private long logEnd;
        private long heardNanos;
        /** Whether this receiver has reached the end of the log, and so is a follower like any other. */
        private boolean caughtUp;
    }

    private final long maxBytes;
    private final LongSupplier grown;
    private final ToLongFunction<NodeId> logEnds;
    private final Runnable onGivenUp;
    private final Map<NodeId, Receiver> receivers = new TreeMap<>();
    /** Bytes by which the log had grown, by applied index; as far back as needed. */
    private final TreeMap<Long, Long> growthByIndex = new TreeMap<>(Map.of(0L, 0L));

    /**
     * Creates an empty set of receivers.
     *
     * @param maxBytes how much of the log is kept for receivers
     * @param grown bytes by which the log has grown since this process began
     * @param logEnds the last index that a node has reported
     * @param onGivenUp called when the log no longer waits for a receiver, so that the present snapshot is useless
     */
    SnapshotReceivers(long maxBytes, LongSupplier grown, ToLongFunction<NodeId> logEnds, Runnable onGivenUp) {
        this.maxBytes = maxBytes;
        this.grown = grown;
        this.logEnds = logEnds;
        this.onGivenUp = onGivenUp;
    }

    /** Adds a node that receives a snapshot which ends at this entry or later. */
    void add(NodeId node, long end, long nowNanos) {
        Receiver receiver = receivers.computeIfAbsent(node, key -> new Receiver());
        receiver.needsAfter = end;
        // perhaps reported from a disk that is lost: only later reports show how far the snapshot has brought this node
        receiver.logEnd = logEnds.applyAsLong(node);
        receiver.heardNanos = nowNanos;
        receiver.caughtUp = false;
    }

    void remove(NodeId node) {
        receivers.remove(node);
    }

    void recordGrowth(long applied) {
        growthByIndex.putIfAbsent(applied, grown.getAsLong());
    }

    /**
     * Returns the index up to which the log may be truncated.
     *
     * @param applied how far it could be truncated without receivers
     * @return 0 if the log should not be truncated now: a compaction rewrites what it keeps, which must be no more than
     *     was added since the last call
     */
    long truncatableIndex(long applied, long nowNanos) {
        long before = growthByIndex.lastKey();
        recordGrowth(applied);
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
            long kept = grown.getAsLong() - grownAt(receiver.needsAfter);
            if ((unchanged && receiver.caughtUp) || nowNanos - receiver.heardNanos > SILENCE_NANOS) {
                all.remove();
            } else if (kept > maxBytes) {
                LOG.warn(
                        "{} has not taken over its copy of the state while the log grew by {} MB, and this node's memory"
                                + " allows no more: it must begin anew with a newer copy. If this comes again, let it join"
                                + " when there is less to do, or give the servers more memory (-Xmx)",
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

    private long grownAt(long index) {
        Map.Entry<Long, Long> entry = growthByIndex.floorEntry(index);
        return (entry == null ? growthByIndex.firstEntry() : entry).getValue();
    }
}
