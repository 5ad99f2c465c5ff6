package dev.regente.election.lease.kernel;

import java.time.Duration;

/**
 * The random number of a process, whose lowest bits say how long its lease is. So the lease is in the row of the election, changes with
 * the holder in one write, and needs no new column.
 *
 * <p>From the highest bit: 0; 50 random bits; 3 bits of a decimal exponent; 10 bits of milliseconds. Release 0.3 has negative numbers,
 * which say nothing.
 */
public final class HolderIdentity {
    private static final int DIGIT_BITS = 10;
    private static final int LEASE_BITS = DIGIT_BITS + 3;
    private static final long MOST_DIGITS = (1 << DIGIT_BITS) - 1;

    private HolderIdentity() {}

    /** Returns an identity. A lease with more than three significant digits is rounded up. */
    public static long of(Duration lease, long random) {
        long digits = (lease.toNanos() + 999_999) / 1_000_000;
        long exponent = 0;
        for (; digits > MOST_DIGITS; exponent++) {
            digits = (digits + 9) / 10;
        }
        return (random << LEASE_BITS & Long.MAX_VALUE) | exponent << DIGIT_BITS | digits;
    }

    /** Whether this is a process of release 0.3, which waits for its own lease whatever that of the holder is. */
    public static boolean ignoresLeases(long identity) {
        return identity < 0;
    }

    /** Returns the lease of a process; 0 if its identity does not say. */
    public static long leaseNanos(long identity) {
        if (ignoresLeases(identity)) {
            return 0;
        }
        long millis = identity & MOST_DIGITS;
        for (long exponent = (identity & ((1 << LEASE_BITS) - 1)) >> DIGIT_BITS; exponent > 0; exponent--) {
            millis *= 10;
        }
        return millis * 1_000_000;
    }
}
