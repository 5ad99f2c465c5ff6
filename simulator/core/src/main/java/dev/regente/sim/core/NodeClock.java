package dev.regente.sim.core;

/**
 * The monotonic clock of a simulated node. It differs from the simulation's own time (called virtual or true time) by a
 * constant offset, and by running slightly too fast or too slowly (drift). All arithmetic uses integers, so results are
 * the same on every platform.
 *
 * @param offset the constant that is added to the virtual time, in nanoseconds
 * @param driftPpb how much too fast the clock runs, in parts per billion; negative if it runs too slowly
 * @param nanosBeforeZero how long before the simulation's time zero the clock began to drift
 */
record NodeClock(long offset, long driftPpb, long nanosBeforeZero) {
    private static final long BILLION = 1_000_000_000L;

    /** A clock without offset and drift, which shows exactly the virtual time. */
    static final NodeClock PERFECT = new NodeClock(0, 0);

    NodeClock(long offset, long driftPpb) {
        this(offset, driftPpb, 0);
    }

    /** Returns a copy of this clock that is set forward by {@code nanos}, or back if the number is negative. */
    NodeClock shiftedBy(long nanos) {
        return new NodeClock(offset + nanos, driftPpb, nanosBeforeZero);
    }

    /**
     * Returns the clock to use when the simulation restarts its time count, so that the virtual time {@code nanos}
     * becomes time zero. The returned clock continues from the value that this clock shows at that moment.
     */
    NodeClock withTimeZeroAt(long nanos) {
        return driftPpb == 0 ? shiftedBy(nanos) : new NodeClock(offset, driftPpb, nanosBeforeZero + nanos);
    }

    /**
     * Returns a clock that shows the same value as this clock at the virtual time {@code trueNanos}, and has the drift
     * {@code otherDriftPpb} from then on.
     */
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
