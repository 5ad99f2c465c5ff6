package dev.regente.election.lease;

import dev.regente.election.confirmation.HolderIdentity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the list of candidates that a {@link LeaseStore} keeps: one process that may become the leader.
 *
 * @param number the number of the candidate, at least 1. Another process may take the number once the entry is removed
 * @param identity a random number that identifies the process, and encodes its lease duration
 * @param address where it listens for other candidates; null if it has no open port
 * @param heartbeats a counter that the candidate increments regularly while it is alive
 * @param settings the settings that all candidates must share, and the lease, as text; at most 300 characters
 * @param secret the shared key that secures the connections between candidates; empty unless the store {@linkplain
 *     LeaseStore.Settings#keepsKey keeps it}
 */
public record Candidate(
        int number, long identity, @Nullable String address, long heartbeats, String settings, String secret) {
    /**
     * Returns whether this entry and {@code other} belong to the same process: they have the same number and identity.
     */
    public boolean isSame(Candidate other) {
        return number == other.number && identity == other.identity;
    }

    /** Returns the lease duration that is encoded in the candidate's identity, or zero if none is. */
    public Duration lease() {
        return Duration.ofNanos(HolderIdentity.decodeLeaseNanos(identity));
    }

    /** Returns the number and the address. The secret is omitted, because this text appears in logs. */
    @Override
    public String toString() {
        return "n" + number + " at " + address;
    }
}
