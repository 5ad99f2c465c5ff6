package dev.regente.election.lease;

import dev.regente.election.confirmation.HolderIdentity;
import java.security.SecureRandom;
import java.time.Duration;

/**
 * The record that a {@link LeaseStore} keeps for one election. The record is either free, held by a candidate, or held
 * by an unknown process. Every write produces a record that differs from all earlier ones, which makes compare-and-set
 * safe.
 *
 * @param token the fencing token of the holder; if the record is free, that of the last holder
 * @param holder the number of the candidate that holds the record; 0 if it is free or its holder is unknown
 * @param identity a random number that identifies the holder's process, and also encodes its {@linkplain #lease lease
 *     duration}; 0 if the record is free
 * @param version a number that differs in each record that a process writes
 */
public record LeaseRecord(long token, int holder, long identity, long version) {
    /** The initial record of an election, before any candidate has held it. */
    public static final LeaseRecord FIRST = new LeaseRecord(0, 0, 0, 0);

    /**
     * Creates a record with an unknown holder, to replace one that may have been deleted while its leader was still
     * running. At the safety level {@code leased}, each candidate waits a whole lease after it first sees this record.
     *
     * @param highestToken an upper bound for the tokens that the lost record ever had
     * @param longestLease an upper bound for the lease of the lost record's last holder
     */
    public static LeaseRecord unknown(long highestToken, Duration longestLease) {
        return new LeaseRecord(highestToken, 0, newIdentity(longestLease), 0);
    }

    /** Returns a new identity for a process whose lease duration is {@code lease}. */
    public static long newIdentity(Duration lease) {
        return HolderIdentity.of(lease, new SecureRandom().nextLong());
    }

    /** Returns the holder's lease duration, or zero if the record is free or its identity encodes no duration. */
    public Duration lease() {
        return Duration.ofNanos(HolderIdentity.decodeLeaseNanos(identity));
    }
}
