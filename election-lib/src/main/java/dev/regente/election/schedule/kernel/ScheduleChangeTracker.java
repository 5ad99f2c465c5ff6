package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import dev.regente.election.schedule.kernel.JobStateRow.ScheduleVersion;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Determines the time from which a job's schedule applies. The time is determined anew each time this node becomes the
 * leader. A changed schedule applies only from its deployment; otherwise, moving a job to a time that has just passed
 * would make it run at once. A renamed job continues after the last run that was recorded under its former name.
 */
final class ScheduleChangeTracker {
    private final JobRowCache rows;
    private final DueSlots slots;
    private long fingerprint;
    private Instant since = Instant.MAX;
    private long sinceToken;

    ScheduleChangeTracker(JobRowCache rows, DueSlots slots) {
        this.rows = rows;
        this.slots = slots;
    }

    Instant effectiveSince() {
        return since;
    }

    /**
     * Returns the next read or write of the store that is needed to determine {@link #effectiveSince}, or null once
     * that time is known.
     *
     * @param token this leader's fencing token
     * @param deployed when this node began to use the schedule; not after {@code now}
     * @param onChange called when the stored schedule has been replaced by a different one
     */
    @Nullable
    Step nextStep(long token, Instant deployed, Instant now, boolean hasFormerName, Runnable onChange) {
        if (sinceToken == token && !since.isAfter(now)) {
            return null;
        } else if (rows.needsRead(RowKey.SCHEDULE)) {
            return rows.createReadStep(RowKey.SCHEDULE);
        }
        fingerprint = fingerprint == 0 ? slots.computeFingerprint() : fingerprint;
        ScheduleVersion stored = (ScheduleVersion) rows.get(RowKey.SCHEDULE);
        boolean differs = stored != null && stored.fingerprint() != fingerprint;
        // Store this node's schedule if the row is missing, holds another schedule, or has a start time in the future.
        // Such a time was written by a node whose clock was ahead.
        if (stored == null || differs || stored.since().isAfter(now)) {
            // A missing row may come from an older release, which wrote none. Assume then that the schedule has always
            // applied.
            ScheduleVersion own = new ScheduleVersion(stored == null ? Instant.EPOCH : deployed, fingerprint);
            return rows.createReplaceStep(RowKey.SCHEDULE, stored, own, isWritten -> {
                if (isWritten && differs) {
                    onChange.run();
                }
            });
        } else if (hasFormerName && rows.needsRead(RowKey.FORMER)) {
            return rows.createReadStep(RowKey.FORMER);
        }
        since = stored.since();
        sinceToken = token;
        if (rows.get(RowKey.FORMER) instanceof Run former && !former.slot().isAfter(now)) {
            since = former.slot().isAfter(since) ? former.slot() : since;
        }
        return null;
    }
}
