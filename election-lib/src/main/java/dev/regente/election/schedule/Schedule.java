package dev.regente.election.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * The times at which a job is due. Each such time is called a <em>slot</em>, and identifies one scheduled run, so all
 * nodes of a cluster must have the same schedule. For cron expressions use a library, such as Spring's
 * {@code CronExpression.next}.
 */
@FunctionalInterface
public interface Schedule {
    /**
     * Returns the first slot that is later than {@code after}, or null if there is none. The result must depend only on
     * the argument.
     */
    @Nullable
    Instant next(Instant after);

    /**
     * Returns the schedule that a node would have if its default time zone were {@code zone}. The default
     * implementation returns this schedule. Override the method if the schedule depends on the default zone. The
     * store then remembers the zone of the job's first node, and all nodes use that one.
     */
    default Schedule inDefaultZone(ZoneId zone) {
        return this;
    }

    /**
     * Returns a schedule with a fixed period, counted from midnight UTC of 1 January 1970:
     * {@code every(Duration.ofDays(1))} is each midnight UTC.
     *
     * @param period the time between two runs, at least a millisecond
     */
    static Schedule every(Duration period) {
        return every(period, Duration.ZERO);
    }

    /**
     * Returns a schedule with a fixed period and an offset: {@code every(Duration.ofDays(1), Duration.ofHours(2))} is
     * 02:00 UTC each day.
     */
    static Schedule every(Duration period, Duration later) {
        long millis = period.toMillis();
        long shift = later.toMillis();
        if (millis < 1) {
            throw new IllegalArgumentException(
                    "the period of a schedule must be at least a millisecond, not " + period);
        }
        return after -> {
            long slots = Math.floorDiv(after.toEpochMilli() - shift, millis) + 1;
            return Instant.ofEpochMilli(slots * millis + shift);
        };
    }
}
