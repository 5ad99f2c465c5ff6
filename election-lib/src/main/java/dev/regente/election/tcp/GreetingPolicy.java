package dev.regente.election.tcp;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.LogPhrases;
import dev.regente.election.wire.FrameFormat;
import dev.regente.election.wire.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Creates the greeting ({@link Hello}) that this node sends on a new connection, and validates the greeting of the
 * other side.
 *
 * <p>The greeting is the message in which each side of a new connection introduces itself. It includes the settings
 * that must be equal on all nodes, which the code calls facts.
 */
final class GreetingPolicy {
    private static final int MAX_SHOWN = 8;
    private static final int MAX_SHOWN_CHARS = 100;

    /**
     * The name of the setting that a greeting contains instead of {@link #VOTERS} once the cluster's member list has
     * been changed. The nodes then exchange the current list in messages, so their configured voters need not match.
     */
    private static final String MEMBERS = "members";

    private static final String VOTERS = "voters";

    private final MeshConfig config;
    private boolean membersChanged;

    GreetingPolicy(MeshConfig config) {
        this.config = config;
    }

    /** Records that the member list has been changed, so that the configured voters are no longer compared. */
    void markMembersChanged() {
        membersChanged = true;
    }

    /** Returns whether the sender of {@code hello} uses a list of members that was changed at run time. */
    static boolean hasChangedMembers(Hello hello) {
        return hello.facts().containsKey(MEMBERS);
    }

    private Map<String, String> collectSharedSettings() {
        if (!membersChanged) {
            return config.facts();
        }
        Map<String, String> facts = new TreeMap<>(config.facts());
        facts.remove(VOTERS);
        facts.put(MEMBERS, "changed");
        return facts;
    }

    Hello createGreeting(NodeId peer) {
        return new Hello(
                FrameFormat.PROTOCOL_VERSION,
                config.cluster(),
                config.self(),
                peer,
                config.identity(),
                config.session(),
                collectSharedSettings(),
                config.profile(),
                config.channels());
    }

    /**
     * Returns why this greeting is refused, or null if it is accepted.
     *
     * @param dialled the peer to which this node opened the connection, or null if the other side opened it
     * @param peersChange whether the list of peers can change at run time. The other node then need not be among the
     *     configured peers, and either side may open the connection
     */
    String findRefusalReason(Hello hello, NodeId dialled, boolean peersChange) {
        NodeId self = config.self();
        if (hello.version() != FrameFormat.PROTOCOL_VERSION) {
            return "it speaks protocol version " + hello.version() + ", and " + self + " speaks "
                    + FrameFormat.PROTOCOL_VERSION;
        }
        String otherCluster = findClusterMismatch(hello.cluster());
        if (otherCluster != null) {
            return otherCluster;
        }
        if (dialled != null && !hello.from().equals(dialled)) {
            return "expected " + dialled + " at this address, but found " + hello.from() + ": check the peers of "
                    + self;
        }
        if (!hello.to().equals(self)) {
            return hello.from() + " tried to connect to " + hello.to() + ", but reached " + self
                    + ": check the peers of " + hello.from();
        }
        if (hello.from().equals(self)) {
            return "both nodes have the id " + self + ": give each node its own";
        }
        if (peersChange) {
            return describeDifferences(hello);
        }
        if (!config.peers().containsKey(hello.from())) {
            return hello.from() + " is not among the configured nodes of " + self;
        }
        if (dialled == null && hello.from().compareTo(self) < 0) {
            return "the node with the higher id must open the connection, which is " + self;
        }
        return describeDifferences(hello);
    }

    /** Returns why a node or admin client of the given cluster is refused; null if that is this node's cluster. */
    @Nullable
    String findClusterMismatch(String cluster) {
        return cluster.equals(config.cluster())
                ? null
                : "the other side belongs to the cluster '" + cluster + "', but " + config.self() + " belongs to '"
                        + config.cluster() + "'";
    }

    /** Lists the settings that differ, in a line of limited length; null if there are none. */
    private String describeDifferences(Hello hello) {
        NodeId peer = hello.from();
        Map<String, String> theirs = hello.facts();
        SettingChanges changes = new SettingChanges(config, hello);
        TreeSet<String> names = new TreeSet<>(config.facts().keySet());
        names.addAll(theirs.keySet());
        if (membersChanged || theirs.containsKey(MEMBERS)) {
            names.remove(VOTERS);
            names.remove(MEMBERS);
        }
        if (config.facts().containsKey("register")) {
            // The lease durations may differ, because the lease store records the duration of the current holder.
            names.remove("lease");
        }
        if (changes.mayLeasesDiffer()) {
            names.removeAll(SettingChanges.LEASE_FACTS);
        }
        List<String> found = new ArrayList<>();
        for (String name : names) {
            String ours = config.facts().getOrDefault(name, "not set");
            String other = theirs.getOrDefault(name, "not set");
            if (!ours.equals(other)) {
                found.add(shorten(name) + " is " + shorten(other) + " on " + LogPhrases.formatNode(peer) + ", but "
                        + ours + " on " + LogPhrases.formatNode(config.self()));
            }
        }
        if (found.isEmpty()) {
            return changes.findTooShortLease();
        }
        String rest = found.size() > MAX_SHOWN ? "; and " + (found.size() - MAX_SHOWN) + " more" : "";
        return "all nodes must use the same settings: "
                + String.join("; ", found.subList(0, Math.min(found.size(), MAX_SHOWN))) + rest
                + changes.adviseOnDifferences();
    }

    private static String shorten(String text) {
        return text.length() <= MAX_SHOWN_CHARS ? text : text.substring(0, MAX_SHOWN_CHARS) + "...";
    }
}
