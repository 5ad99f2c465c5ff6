package dev.regente.sales.log;

import dev.regente.sales.replica.ReplicaNotice;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Tracks how stale a follower's data is.
 *
 * <p>Each message from the {@linkplain SalesLog coordinator} contains the coordinator's commit index. Once this node
 * has applied the log up to that index, its data counts as having been up to date when that message arrived. The age of
 * the data is the time since the latest such arrival. One thread updates this object, and any thread may read it.
 */
final class FreshnessTracker {
    /** A node may take over leadership only if its data is no older than this. */
    private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * If a node that is still catching up hears from no coordinator for this long, it becomes eligible for leadership
     * anyway, because its log may be the most complete log that is left.
     */
    private static final long COORDINATOR_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A node that lacks at most this many entries when it starts does not count as catching up. */
    private static final long FEW_ENTRIES = 8;

    private volatile OptionalLong freshAtNanos = OptionalLong.empty();
    private volatile long heardAtNanos;
    /**
     * Whether this node is catching up after a restart: it lacked more than a few committed entries when it heard from
     * a coordinator, and it has not applied them yet.
     */
    private volatile boolean catchingUp;

    private ReplicaNotice.LeaderHeard notYetApplied;

    /**
     * Updates the age of the data after a message from the coordinator.
     *
     * @param applied the index of the last entry that this node has applied
     */
    void onLeaderHeard(ReplicaNotice.LeaderHeard heard, long applied) {
        heardAtNanos = heard.atNanos();
        catchingUp |= freshAtNanos.isEmpty() && heard.commit() - applied > FEW_ENTRIES;
        if (applied >= heard.commit()) {
            markFresh(heard);
            notYetApplied = null;
        } else if (notYetApplied == null) {
            notYetApplied = heard;
        } else if (applied >= notYetApplied.commit()) {
            markFresh(notYetApplied);
            notYetApplied = heard;
        }
    }

    private void markFresh(ReplicaNotice.LeaderHeard reached) {
        freshAtNanos = OptionalLong.of(reached.atNanos());
        catchingUp = false;
    }

    /** Returns the age of the data in milliseconds, or empty if this process has never caught up with a coordinator. */
    OptionalLong ageMillis() {
        OptionalLong fresh = freshAtNanos;
        return fresh.isEmpty()
                ? fresh
                : OptionalLong.of(Math.max(0, (System.nanoTime() - fresh.getAsLong()) / 1_000_000));
    }

    /**
     * Returns whether this node is still applying entries that it missed while it was down, and a coordinator is
     * active.
     */
    boolean isCatchingUp() {
        return catchingUp && System.nanoTime() - heardAtNanos < COORDINATOR_TIMEOUT_NANOS;
    }

    /** Returns whether the data is so stale that clients would notice it if this node became the coordinator. */
    boolean isBehind() {
        OptionalLong fresh = freshAtNanos;
        return catchingUp || (fresh.isPresent() && heardAtNanos - fresh.getAsLong() > MAX_LAG_NANOS);
    }
}
