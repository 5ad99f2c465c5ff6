package dev.regente.election.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * The times at which a job is due. All nodes of a cluster must have the same schedule, because the time identifies a slot. For
 * cron expressions use a library, such as {@code CronExpression.next} of Spring.
 */
@FunctionalInterface
public interface Schedule {
    /** The first slot after this moment, or null if there is none. Must always return the same slot for the same moment. */
    @Nullable
    Instant next(Instant after);

    /**
     * Returns this schedule as it is on a node with another default time zone. A schedule that depends on the default zone overrides
     * this, so that its job warns of nodes whose zones give different slots.
     */
    default Schedule inDefaultZone(ZoneId zone) {
        return this;
    }

    /**
     * A slot after each period, counted from midnight UTC of 1 January 1970: {@code every(Duration.ofDays(1))} is each midnight UTC.
     *
     * @param period at least a millisecond
     */
    static Schedule every(Duration period) {
        return every(period, Duration.ZERO);
    }

    /** A slot after each period, with an offset: {@code every(Duration.ofDays(1), Duration.ofHours(2))} is 02:00 UTC each day. */
    static Schedule every(Duration period, Duration later) {
        long millis = period.toMillis();
        long shift = later.toMillis();
        if (millis < 1) {
            throw new IllegalArgumentException("a period is at least a millisecond, not " + period);
        }
        return after -> {
            long slots = Math.floorDiv(after.toEpochMilli() - shift, millis) + 1;
            return Instant.ofEpochMilli(slots * millis + shift);
        };
    }
}
