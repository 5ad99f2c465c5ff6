package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.Schedule;
import java.time.Instant;

/**
 * One of the rows in which a scheduled job keeps its state in the store that all nodes share.
 *
 * <p>A later leader with the correct time still runs the {@linkplain Schedule slots} of a {@linkplain SlotGaps gap}.
 */
public sealed interface JobStateRow {
    /**
     * The last slot that was claimed. A job has one such row for its normal runs, and one for the runs within each gap.
     *
     * @param token the fencing token of the leader that claimed the slot; 0 if the row only records the job's creation
     * @param done whether the work of the slot has ended
     */
    record Run(Instant slot, long token, boolean done) implements JobStateRow {
        public Run asDone() {
            return new Run(slot, token, true);
        }
    }

    /**
     * The slot that ends a gap. {@code writer} identifies the node that wrote the row, so that a compare-and-set can
     * tell the rows of two nodes apart.
     */
    record GapEnd(Instant slot, long writer) implements JobStateRow {}

    /** The hash of the last leader's schedule, and the time from which that schedule applies. */
    record ScheduleVersion(Instant since, long fingerprint) implements JobStateRow {}

    /**
     * The lock that keeps two runs of the job from overlapping.
     *
     * @param limitMillis how long the lock stays valid without a heartbeat of its holder
     * @param holder a random number of 47 bits that identifies the holder
     * @param heartbeats a counter of 16 bits, which wraps around
     */
    record Lock(long limitMillis, long holder, int heartbeats, boolean released) implements JobStateRow {
        public static final int HOLDER_BITS = 47;
        public static final int HEARTBEAT_BITS = 16;
    }

    /** The purpose of a row. */
    enum Kind {
        /** Holds the job's last normal {@link Run}. */
        LAST,
        /** Holds the last {@link Run} that was stored under the job's former name, if the job was renamed. */
        LAST_UNDER_FORMER_NAME,
        /** Holds the last {@link Run} within one gap. */
        LAST_IN_GAP,
        GAP_END,
        SCHEDULE,
        LOCK
    }

    /** Identifies one row of a job. {@code gap} is the index of a gap, and 0 for other rows. */
    record RowKey(Kind kind, int gap) {
        public static final RowKey LAST = new RowKey(Kind.LAST, 0);
        public static final RowKey FORMER = new RowKey(Kind.LAST_UNDER_FORMER_NAME, 0);
        public static final RowKey SCHEDULE = new RowKey(Kind.SCHEDULE, 0);
        public static final RowKey LOCK = new RowKey(Kind.LOCK, 0);
        /** The number of gaps that a job keeps. */
        public static final int GAPS = 4;

        /** Returns the key of the row with the last slot that was claimed within the gap of the given index. */
        public static RowKey lastInGap(int gap) {
            return new RowKey(Kind.LAST_IN_GAP, gap);
        }

        /** Returns the key of the row with the end of the gap of the given index. */
        public static RowKey gapEnd(int gap) {
            return new RowKey(Kind.GAP_END, gap);
        }
    }
}
