package dev.regente.election.confirmation;

import java.time.Duration;

/**
 * Encodes the identity of a process: a random number whose lowest bits contain its lease duration. The duration is
 * therefore stored in the election's row of the lease store, changes together with the holder in one write, and needs
 * no extra column.
 *
 * <p>The layout, from the highest bit: a zero; 50 random bits; 3 bits of decimal exponent; 10 bits of milliseconds.
 * A row of release 0.3 has a negative identity, which contains no duration.
 */
public final class HolderIdentity {
    private static final int DIGIT_BITS = 10;
    private static final int LEASE_BITS = DIGIT_BITS + 3;
    private static final long MOST_DIGITS = (1 << DIGIT_BITS) - 1;

    private HolderIdentity() {}

    /**
     * Creates an identity from a lease duration and a random number. The duration is rounded up to whole milliseconds,
     * and then to about three significant digits.
     */
    public static long of(Duration lease, long random) {
        long digits = (lease.toNanos() + 999_999) / 1_000_000;
        long exponent = 0;
        for (; digits > MOST_DIGITS; exponent++) {
            digits = (digits + 9) / 10;
        }
        return (random << LEASE_BITS & Long.MAX_VALUE) | exponent << DIGIT_BITS | digits;
    }

    /** Returns the lease duration that is encoded in an identity, or 0 if none is. */
    public static long decodeLeaseNanos(long identity) {
        if (identity < 0) {
            return 0;
        }
        long millis = identity & MOST_DIGITS;
        for (long exponent = (identity & ((1 << LEASE_BITS) - 1)) >> DIGIT_BITS; exponent > 0; exponent--) {
            millis *= 10;
        }
        return millis * 1_000_000;
    }
}
