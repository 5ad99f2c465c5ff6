package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.Lock;
import dev.regente.election.schedule.kernel.Row.RowKey;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two runs of a job apart, whoever leads. The node that runs holds a row of the store, and changes it again and again; another
 * node takes the row when it is released, or has stayed the same for the holder's limit. No clocks are compared.
 */
public final class RunLock {
    /** One look at the row counts for at most this part of the limit: the store may have been away since the look before. */
    private static final int LEAST_LOOKS_PER_LIMIT = 3;

    private final long holder;
    private final boolean isUsed;
    private final JobNotices notices;
    private final Set<JobRule> removed;
    /** Most often the row still has what this node wrote last, which saves a read. */
    private final KnownRows rows = new KnownRows();

    private boolean isHeld;
    /** Whether the row may name this node. */
    private boolean mayHold;

    private boolean hasSeenOther;
    /** The row of another holder as it was read last, or null. */
    private @Nullable Lock seen;

    private long seenMillis;
    private long silentMillis;
    private boolean isWaiting;

    /**
     * Creates the lock of one node.
     *
     * @param holder differs from that of all other nodes
     * @param isUsed false if the store takes no such row; the lock then always counts as held
     */
    public RunLock(long holder, boolean isUsed, JobNotices notices, Set<JobRule> removed) {
        this.holder = holder;
        this.isUsed = isUsed;
        this.notices = notices;
        this.removed = removed;
    }

    long holder() {
        return holder;
    }

    /** Whether a run may begin. */
    public boolean isHeld() {
        return !isUsed || isHeld;
    }

    /** Whether the host must send heartbeats. */
    public boolean needsHeartbeats() {
        return isHeld;
    }

    /**
     * Returns the next step towards the lock, or null if a run on another node is in progress.
     *
     * @param millis the time of a monotonic clock
     */
    public @Nullable Step acquire(long limitMillis, long millis) {
        if (rows.lacks(RowKey.LOCK)) {
            return rows.read(RowKey.LOCK);
        }
        Lock stored = (Lock) rows.get(RowKey.LOCK);
        if (isOtherRun(stored, limitMillis, millis)) {
            if (!isWaiting) {
                notices.waits(stored.limitMillis());
            }
            isWaiting = true;
            rows.forget();
            return null;
        }
        mayHold = true;
        return rows.replace(RowKey.LOCK, stored, nextAfter(stored, limitMillis), isWritten -> {
            isHeld = isWritten;
            isWaiting &= !isWritten;
            if (isWritten && stored != null && !stored.released() && stored.holder() != holder) {
                notices.tookLock(silentMillis);
            }
        });
    }

    /** Takes a look at the row, and returns whether a run on another node is in progress, as far as this node has watched it. */
    public boolean isOtherRun(@Nullable Lock stored, long ownLimitMillis, long millis) {
        if (stored == null || stored.holder() == holder) {
            return false;
        }
        hasSeenOther = true;
        if (stored.released()) {
            return false;
        }
        long limit = removed.contains(JobRule.LIMIT_OF_HOLDER) ? ownLimitMillis : stored.limitMillis();
        long passed = Math.min(millis - seenMillis, limit / LEAST_LOOKS_PER_LIMIT + 1);
        silentMillis = stored.equals(seen) ? silentMillis + passed : 0;
        seen = stored;
        seenMillis = millis;
        return silentMillis < limit;
    }

    /** Whether another node has held the lock since the last call. */
    boolean hasChangedHands() {
        boolean changed = hasSeenOther;
        hasSeenOther = false;
        return changed;
    }

    /** Returns what a heartbeat writes in place of this row; null if it is released or another node's. Changes no state. */
    public @Nullable Lock heartbeat(@Nullable Lock stored) {
        if (stored == null || stored.holder() != holder || stored.released()) {
            return null;
        }
        return removed.contains(JobRule.HEARTBEAT_CHANGES_ROW) ? stored : nextAfter(stored, stored.limitMillis());
    }

    private Lock nextAfter(@Nullable Lock stored, long limitMillis) {
        int heartbeats = stored == null ? 0 : (stored.heartbeats() + 1) % (1 << Lock.HEARTBEAT_BITS);
        return new Lock(limitMillis, holder, heartbeats, false);
    }

    /** Returns the next step that lets another run begin, or null when it may. A last heartbeat can make a step fail. */
    public @Nullable Step release() {
        isHeld = false;
        if (mayHold && rows.lacks(RowKey.LOCK)) {
            return rows.read(RowKey.LOCK);
        }
        if (mayHold && rows.get(RowKey.LOCK) instanceof Lock own && own.holder() == holder && !own.released()) {
            Lock released = new Lock(own.limitMillis(), holder, own.heartbeats(), true);
            return rows.replace(RowKey.LOCK, own, released, isWritten -> mayHold = !isWritten);
        }
        if (mayHold) {
            rows.forget(); // it may show another node's run, which can end before this node looks again
        }
        mayHold = false;
        return null;
    }

    /** Ends the heartbeats. The row stays this node's until it is released, or its limit has passed. */
    public void abandon() {
        isHeld = false;
    }

    /** Begins the count of silence anew: the holder could not reach the store either. */
    public void storeFailed() {
        seen = null;
    }
}
