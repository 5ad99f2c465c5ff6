package dev.regente.election.lease;

import dev.regente.election.lease.kernel.HolderIdentity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a lease store's list of candidates.
 *
 * @param number 1 or more; free again when the entry is gone
 * @param identity a random number of its process
 * @param address where it listens for other candidates; null if it does not, or not yet
 * @param heartbeats grows while the candidate lives
 * @param settings what must be equal for all candidates, and the lease; at most 300 characters
 * @param secret the key of the candidates' connections; empty unless the store {@linkplain LeaseStore.Settings#keepsKey keeps it}
 */
public record Candidate(
        int number, long identity, @Nullable String address, long heartbeats, String settings, String secret) {
    /** Whether this is the same process as another one. */
    public boolean isSame(Candidate other) {
        return number == other.number && identity == other.identity;
    }

    /** Returns its lease; zero if its identity does not say. */
    public Duration lease() {
        return Duration.ofNanos(HolderIdentity.leaseNanos(identity));
    }

    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "n" + number + " at " + address;
    }
}
