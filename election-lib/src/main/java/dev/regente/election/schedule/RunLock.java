package dev.regente.election.schedule;

import dev.regente.election.loop.Durations;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.schedule.SlotStore.Slot;
import java.io.IOException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two runs of a job apart, whoever leads. The node that runs holds a row of the store, and changes it again and again; another
 * node takes the row when it is released, or has stayed the same for the holder's limit. No clocks are compared.
 *
 * <p>The row is a {@link Slot}, so that tables need no new column: its time is the limit, its token is a random number of the holder with
 * a count of heartbeats in the lowest bits, and it is done when it is released. Used by one thread at a time.
 */
final class RunLock {
    private static final Log LOG = Log.of(ScheduledJob.class);
    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);
    private static final int HEARTBEATS_PER_LIMIT = 6;
    /** One look at the row counts for at most this part of the limit: the store may have been away since the look before. */
    private static final int LEAST_LOOKS_PER_LIMIT = 3;

    private static final long COUNT_BITS = 0xFFFF;

    private final SlotStore slots;
    private final String job;
    private final String row;
    /** Stores of the application get no rows and no calls from other threads that they do not know. */
    private final boolean isUsed;

    private final long holder = new SecureRandom().nextLong() & Long.MAX_VALUE & ~COUNT_BITS;
    private volatile Duration limit = DEFAULT_LIMIT;
    /** Ends the heartbeats; null unless this node is sure to hold the row. */
    private @Nullable CountDownLatch end;
    /** Whether the row may name this node. */
    private boolean mayHold;

    /** What this node wrote last, apart from heartbeats. Most often the row still has it, which saves a read. */
    private @Nullable Slot written;

    /** The row of another holder as it was read last, or null. */
    private @Nullable Slot seen;

    private long seenNanos;
    private long silentMillis;
    private boolean isWaiting;

    RunLock(SlotStore slots, String job) {
        this.slots = slots;
        this.job = job;
        this.row = JobRows.name(job, "running");
        this.isUsed = slots.keepsRunsApart();
    }

    void setLimit(Duration newLimit) {
        if (newLimit.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("the silence limit of a job is at least 1 ms, not " + newLimit);
        }
        limit = Duration.ofNanos(Durations.nanos(newLimit));
    }

    /** Whether a run may begin. */
    boolean isHeld() {
        return !isUsed || end != null;
    }

    /** Takes the row and begins its heartbeats. Returns false if another node's run is in progress. */
    boolean acquire() throws IOException, SQLException {
        boolean isUnchanged = written != null && write(written, nextAfter(written));
        if (!isUnchanged && !takeIfFree()) {
            return false;
        }
        CountDownLatch ended = new CountDownLatch(1);
        Thread thread = new Thread(() -> sendHeartbeats(ended), "regente-job-" + job);
        thread.setDaemon(true);
        thread.start();
        end = ended;
        return true;
    }

    private boolean takeIfFree() throws IOException, SQLException {
        Slot stored = slots.read(row).orElse(null);
        if (isOtherRun(stored)) {
            if (!isWaiting) {
                LOG.info(
                        "{}: waits until a run on another node has ended, or that node has been silent for {} ms",
                        job,
                        stored.time().toEpochMilli());
            }
            isWaiting = true;
            return false;
        }
        if (!write(stored, nextAfter(stored))) {
            return false;
        }
        if (stored != null && !stored.done() && !isOwn(stored)) {
            LOG.warn("{}: the node of the last run has been silent for {} ms, and counts as dead", job, silentMillis);
        }
        isWaiting = false;
        return true;
    }

    private boolean write(@Nullable Slot expected, Slot next) throws IOException, SQLException {
        mayHold = true;
        written = null;
        if (slots.replace(row, expected, next)) {
            written = next;
            mayHold = !next.done();
        }
        return written != null;
    }

    /** Whether a run on another node is in progress, as far as this node has watched it. */
    boolean isHeldByOther() throws IOException, SQLException {
        return isUsed && isOtherRun(slots.read(row).orElse(null));
    }

    private boolean isOtherRun(@Nullable Slot stored) {
        if (stored == null || stored.done() || isOwn(stored)) {
            return false;
        }
        long limitMillis = stored.time().toEpochMilli();
        long now = NanoClock.nanos();
        long passed = TimeUnit.NANOSECONDS.toMillis(now - seenNanos);
        if (!stored.equals(seen)) {
            seen = stored;
            seenNanos = now;
            silentMillis = 0;
        } else {
            seenNanos += TimeUnit.MILLISECONDS.toNanos(passed);
            silentMillis += Math.min(passed, limitMillis / LEAST_LOOKS_PER_LIMIT + 1);
        }
        return silentMillis < limitMillis;
    }

    /** Begins the count of silence anew: the holder could not reach the store either. */
    void storeFailed() {
        seen = null;
    }

    private boolean isOwn(Slot stored) {
        return (stored.token() & ~COUNT_BITS) == holder;
    }

    private Slot nextAfter(@Nullable Slot stored) {
        long count = stored == null ? 0 : (stored.token() + 1) & COUNT_BITS;
        return new Slot(Instant.ofEpochMilli(limit.toMillis()), holder | count, false);
    }

    private void sendHeartbeats(CountDownLatch ended) {
        try {
            while (!ended.await(Math.max(1, limit.toMillis() / HEARTBEATS_PER_LIMIT), TimeUnit.MILLISECONDS)) {
                if (!sendHeartbeat()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the row is no longer this node's. */
    private boolean sendHeartbeat() {
        try {
            Slot stored = slots.read(row).orElse(null);
            if (stored == null || !isOwn(stored)) {
                LOG.warn("{}: this node counted as dead while it runs the job, and another run may have begun", job);
                return false;
            }
            if (!stored.done()) {
                slots.replace(row, stored, nextAfter(stored));
            }
        } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
            LOG.queued().debug("{}: a heartbeat of its run failed", job, e);
        }
        return true;
    }

    /** Ends the heartbeats. The row stays this node's until it is released, or its limit has passed. */
    void stopHeartbeats() {
        if (end != null) {
            end.countDown();
            end = null;
        }
    }

    /** Lets the next run begin. After a failure, it is to be called again. */
    void release() throws IOException, SQLException {
        stopHeartbeats();
        // a last heartbeat may come in between
        while (mayHold) {
            Slot stored = written == null ? slots.read(row).orElse(null) : written;
            mayHold = stored != null && isOwn(stored) && !stored.done();
            if (mayHold) {
                write(stored, new Slot(stored.time(), stored.token(), true));
            }
        }
    }
}
