package dev.regente.election.register;

import dev.regente.election.kernel.NodeId;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A candidate's row.
 *
 * @param id its number, which is free again when the row is gone
 * @param identity a random number of its process
 * @param address where it listens for other candidates; null before that
 * @param signs grows while the candidate lives
 * @param settings what must be equal for all candidates, and the lease
 * @param secret the key with which candidates prove who they are, equal in all rows
 */
record ListedCandidate(NodeId id, long identity, @Nullable String address, long signs, String settings, String secret) {
    private static final Pattern LEASE = Pattern.compile(", lease (\\d{1,16}) (ms|ns)");

    /** Whether two processes can be candidates of one election. Leases may differ if each waits for that of the other. */
    boolean fits(ListedCandidate other) {
        if (HolderIdentity.ignoresLeases(identity) || HolderIdentity.ignoresLeases(other.identity)) {
            return settings.equals(other.settings);
        }
        return settingsWithoutLease().equals(other.settingsWithoutLease());
    }

    private String settingsWithoutLease() {
        return LEASE.matcher(settings).replaceFirst("");
    }

    /** Returns the lease if this row is the only place that has it, else 0. */
    long leaseOnlyHereNanos() {
        Matcher lease = LEASE.matcher(settings);
        if (!HolderIdentity.ignoresLeases(identity) || !lease.find()) {
            return 0;
        }
        TimeUnit unit = lease.group(2).equals("ms") ? TimeUnit.MILLISECONDS : TimeUnit.NANOSECONDS;
        return unit.toNanos(Long.parseLong(lease.group(1)));
    }

    /** Whether this is the same process as another one. */
    boolean isSame(ListedCandidate other) {
        return id.equals(other.id) && identity == other.identity;
    }

    /** Leaves the secret out. */
    @Override
    public String toString() {
        return id + " at " + address;
    }
}
