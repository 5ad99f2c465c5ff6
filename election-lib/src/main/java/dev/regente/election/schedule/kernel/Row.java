package dev.regente.election.schedule.kernel;

import java.time.Instant;

/** A row that a job keeps in its store. */
public sealed interface Row {
    /**
     * The last slot that was taken, of the job or in one of its gaps.
     *
     * @param token of the leader that took it; 0 if the row only marks the creation of the job
     */
    record Run(Instant slot, long token, boolean done) implements Row {
        public Run asDone() {
            return new Run(slot, token, true);
        }
    }

    /** The slot that ends a gap. The writer only tells two writes apart. */
    record GapEnd(Instant slot, long writer) implements Row {}

    /** The schedule of the last leader, and the moment after which its slots count. */
    record ScheduleVersion(Instant since, long fingerprint) implements Row {}

    /**
     * The run lock.
     *
     * @param limitMillis the silence limit of the holder
     * @param holder a random number of 47 bits
     * @param heartbeats counted in 16 bits
     */
    record Lock(long limitMillis, long holder, int heartbeats, boolean released) implements Row {
        public static final int HOLDER_BITS = 47;
        public static final int HEARTBEAT_BITS = 16;
    }

    /** What a row is for. The first three hold a {@link Run}. */
    enum Kind {
        LAST,
        LAST_UNDER_FORMER_NAME,
        LAST_IN_GAP,
        GAP_END,
        SCHEDULE,
        LOCK
    }

    /** Names a row of a job. */
    record RowKey(Kind kind, int gap) {
        public static final RowKey LAST = new RowKey(Kind.LAST, 0);
        public static final RowKey FORMER = new RowKey(Kind.LAST_UNDER_FORMER_NAME, 0);
        public static final RowKey SCHEDULE = new RowKey(Kind.SCHEDULE, 0);
        public static final RowKey LOCK = new RowKey(Kind.LOCK, 0);
        /** The number of gaps that a job keeps. */
        public static final int GAPS = 4;

        public static RowKey lastInGap(int gap) {
            return new RowKey(Kind.LAST_IN_GAP, gap);
        }

        public static RowKey gapEnd(int gap) {
            return new RowKey(Kind.GAP_END, gap);
        }
    }
}
