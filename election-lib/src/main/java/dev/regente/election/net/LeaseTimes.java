package dev.regente.election.net;

import dev.regente.election.protocol.ElectionSettings.Times;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heartbeat, lease and drift bound that a node states in the profile of its {@link Hello}. Nodes that both state
 * them may have different leases.
 */
public record LeaseTimes(long heartbeatNanos, long leaseNanos, long driftPpm) {
    private static final Pattern WORD =
            Pattern.compile("(?:^| )times:([1-9][0-9]{0,14})/([1-9][0-9]{0,14})/([0-9]{1,6})(?: |$)");

    /** Returns the times in a profile; empty if it states none. */
    public static Optional<LeaseTimes> parse(String profile) {
        Matcher word = WORD.matcher(profile);
        return word.find()
                ? Optional.of(new LeaseTimes(
                        Long.parseLong(word.group(1)), Long.parseLong(word.group(2)), Long.parseLong(word.group(3))))
                : Optional.empty();
    }

    /** Returns the word for a profile. It has no equals sign, which would make it a label of the advertised service. */
    public String format() {
        return "times:" + heartbeatNanos + "/" + leaseNanos + "/" + driftPpm;
    }

    /** Returns whether both have the same lease and drift bound. */
    public boolean hasSameLeaseAs(LeaseTimes other) {
        return leaseNanos == other.leaseNanos && driftPpm == other.driftPpm;
    }

    /**
     * Returns whether a leader with these times keeps its lease from one heartbeat to the next, when it counts the
     * acknowledgements of {@code voter}. The conditions are those that the settings of a single node must meet.
     */
    boolean canLead(LeaseTimes voter) {
        Times counted = new Times(heartbeatNanos, 0, leaseNanos, driftPpm, Times.USUAL.marginNanos())
                .limitedBy(voter.leaseNanos, voter.driftPpm);
        return counted.leaseNanos() > 3 * heartbeatNanos && counted.ownLeaseNanos() > heartbeatNanos;
    }
}
