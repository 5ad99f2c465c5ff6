package dev.regente.sim.core;

/**
 * A node's monotonic clock: virtual time with an offset and a slightly wrong rate (drift). All arithmetic uses
 * integers, so results are the same on every platform.
 *
 * @param nanosBeforeZero how long before the simulation's time zero the clock began to drift
 */
record NodeClock(long offset, long driftPpb, long nanosBeforeZero) {
    private static final long BILLION = 1_000_000_000L;

    /** A clock that shows virtual time. */
    static final NodeClock PERFECT = new NodeClock(0, 0);

    NodeClock(long offset, long driftPpb) {
        this(offset, driftPpb, 0);
    }

    /** Returns a copy of this clock that is set forward by {@code nanos}, or back if the number is negative. */
    NodeClock shiftedBy(long nanos) {
        return new NodeClock(offset + nanos, driftPpb, nanosBeforeZero);
    }

    /** Returns the equivalent clock after the simulation has redefined the time {@code nanos} as time zero. */
    NodeClock withTimeZeroAt(long nanos) {
        return driftPpb == 0 ? shiftedBy(nanos) : new NodeClock(offset, driftPpb, nanosBeforeZero + nanos);
    }

    /** Returns a clock that shows the same value at {@code trueNanos} and has another drift from then on. */
    NodeClock withDrift(long trueNanos, long otherDriftPpb) {
        NodeClock other = new NodeClock(0, otherDriftPpb);
        return other.shiftedBy(toLocalNanos(trueNanos) - other.toLocalNanos(trueNanos));
    }

    /**
     * Returns what the clock shows at the given virtual time. The value never decreases, because the drift is far below
     * 100 %.
     */
    long toLocalNanos(long trueNanos) {
        if (driftPpb == 0) {
            return offset + trueNanos;
        }
        long since = trueNanos + nanosBeforeZero;
        long seconds = Math.floorDiv(since, BILLION);
        long rest = since - seconds * BILLION;
        long rate = BILLION + driftPpb;
        return offset + seconds * rate + rest * rate / BILLION; // rounded down: rest and rate are not negative
    }

    /** Returns the first virtual time at which the clock shows at least the given value. */
    long toVirtualNanos(long localNanos) {
        long wanted = localNanos - offset;
        if (driftPpb == 0) {
            return wanted;
        }
        // Finds the smallest elapsed time t with t * rate / BILLION >= wanted, in two steps to avoid overflow.
        long rate = BILLION + driftPpb;
        long seconds = Math.floorDiv(wanted, rate);
        long rest = wanted - seconds * rate;
        return seconds * BILLION + (rest * BILLION + rate - 1) / rate - nanosBeforeZero;
    }
}
