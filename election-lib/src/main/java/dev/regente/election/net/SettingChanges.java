package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.Durations;
import dev.regente.election.platform.LogPhrases;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node and a peer may have different leases, and says how to change a setting that must be equal.
 */
record SettingChanges(MeshConfig own, Hello peer) {
    /** The names of the facts that may differ if {@link #mayLeasesDiffer}. */
    static final List<String> LEASE_FACTS = List.of("lease", "clock drift");

    boolean mayLeasesDiffer() {
        return LeaseTimes.parse(own.profile()).isPresent()
                && LeaseTimes.parse(peer.profile()).isPresent();
    }

    /** Returns why one node could not keep its lease with the acknowledgements of the other; null if both can. */
    @Nullable
    String findTooShortLease() {
        if (!mayLeasesDiffer()) {
            return null;
        }
        LeaseTimes ours = LeaseTimes.parse(own.profile()).orElseThrow();
        LeaseTimes theirs = LeaseTimes.parse(peer.profile()).orElseThrow();
        return describeIfTooShort(own.self(), ours, peer.from(), theirs)
                .or(() -> describeIfTooShort(peer.from(), theirs, own.self(), ours))
                .orElse(null);
    }

    private static Optional<String> describeIfTooShort(
            NodeId leader, LeaseTimes leads, NodeId voter, LeaseTimes votes) {
        if (leads.canLead(votes)) {
            return Optional.empty();
        }
        return Optional.of("the lease of " + LogPhrases.formatNode(voter) + " (" + format(votes.leaseNanos())
                + ", with a clock drift of " + Math.max(leads.driftPpm(), votes.driftPpm())
                + " ppm) is too short for the heartbeat of " + LogPhrases.formatNode(leader) + " ("
                + format(leads.heartbeatNanos()) + "). Change them in two deployments: raise the lease before the"
                + " heartbeat, and lower the heartbeat before the lease");
    }

    private static String format(long nanos) {
        return Durations.format(Duration.ofNanos(nanos));
    }

    /** Returns a sentence to append to the list of differing settings; empty if there is no advice. */
    String adviseOnDifferences() {
        if (differs("elections")) {
            return ". Only one of the two has named elections (buildNode()). To replace the lost disk of such a node, run"
                    + " its application with replacesLostDisk(). To switch a cluster, stop all nodes first";
        } else if (differs("safety") || differs("algorithm")) {
            return ". Correct the node that has the wrong --safety or --algorithm. Only if you want to change them for"
                    + " the whole cluster, stop all nodes first";
        }
        return "";
    }

    private boolean differs(String fact) {
        return !Objects.equals(own.facts().get(fact), peer.facts().get(fact));
    }
}
