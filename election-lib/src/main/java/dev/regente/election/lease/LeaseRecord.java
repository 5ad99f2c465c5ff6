package dev.regente.election.lease;

import dev.regente.election.lease.kernel.HolderIdentity;
import java.security.SecureRandom;
import java.time.Duration;

/**
 * What a lease store keeps for an election: it is held, free, or its holder is unknown. No two records of an election are equal.
 *
 * @param token the fencing token of the holder, or of the last one
 * @param holder the number of the candidate that holds the record; 0 if it is free or its holder is unknown
 * @param identity a random number of the holder's process, which includes its {@link #lease}; 0 if the record is free
 * @param version differs in each record that a process writes
 */
public record LeaseRecord(long token, int holder, long identity, long version) {
    /** The record that nobody has ever held. */
    public static final LeaseRecord FIRST = new LeaseRecord(0, 0, 0, 0);

    /**
     * Creates the record that replaces one that may have been deleted under a living leader. At {@code leased}, each candidate waits a
     * whole lease from its first sight of it.
     *
     * @param highestToken at least the highest token that the lost record ever had
     * @param longestLease at least the lease of its last holder
     */
    public static LeaseRecord unknown(long highestToken, Duration longestLease) {
        return new LeaseRecord(highestToken, 0, newIdentity(longestLease), 0);
    }

    /** Returns a new identity for a process with this lease. */
    public static long newIdentity(Duration lease) {
        return HolderIdentity.of(lease, new SecureRandom().nextLong());
    }

    /** Returns how long others wait for the holder; zero if the record is free or does not say. */
    public Duration lease() {
        return Duration.ofNanos(HolderIdentity.leaseNanos(identity));
    }
}
