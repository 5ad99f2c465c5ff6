package dev.regente.sales.server;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * This machine's wall clock, corrected when it differs too much from the cluster's time (the median of the nodes'
 * clocks). A leader with a wrong clock therefore still dates sales and expires sessions like the other nodes.
 * Thread-safe.
 */
final class CorrectedClock extends Clock {
    /** How long a correction is cached. Nodes compare their clocks far less often than they record sales. */
    private static final long CACHE_NANOS = 1_000_000_000L;
    /**
     * If the wall clock and the monotonic clock drift apart by this many milliseconds, somebody has set the wall clock,
     * and the cached correction is discarded.
     */
    private static final long CLOCK_STEP_MILLIS = 20;

    private final Clock machine;
    private final LongSupplier nanos;
    private final Supplier<Duration> correction;
    /** The cached correction; null before the clock is first read. */
    private volatile CachedCorrection last;

    /** A correction, with the readings of both clocks when it was fetched. */
    private record CachedCorrection(Duration correction, long wallMillis, long nanos) {
        boolean isValidAt(long wallNow, long nanosNow) {
            long passed = nanosNow - nanos;
            return passed < CACHE_NANOS && Math.abs(wallNow - wallMillis - passed / 1_000_000) < CLOCK_STEP_MILLIS;
        }
    }

    /**
     * Creates a clock.
     *
     * @param machine this machine's wall clock
     * @param nanos the monotonic clock
     * @param correction returns how far the machine's clock is ahead of the cluster's time, or zero if the machine's
     *     clock is not known to be wrong. The result is cached for a second, or until somebody sets the machine's clock
     */
    CorrectedClock(Clock machine, LongSupplier nanos, Supplier<Duration> correction) {
        this.machine = machine;
        this.nanos = nanos;
        this.correction = correction;
    }

    @Override
    public ZoneId getZone() {
        return machine.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return new CorrectedClock(machine.withZone(zone), nanos, correction);
    }

    @Override
    public Instant instant() {
        Instant now = machine.instant();
        long moment = nanos.getAsLong();
        CachedCorrection known = last;
        if (known == null || !known.isValidAt(now.toEpochMilli(), moment)) {
            known = new CachedCorrection(correction.get(), now.toEpochMilli(), moment);
            last = known;
        }
        return now.minus(known.correction);
    }
}
