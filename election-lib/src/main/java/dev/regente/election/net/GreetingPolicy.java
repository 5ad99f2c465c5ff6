package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.LogPhrases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Creates the greeting ({@link Hello}) that this node sends on a new connection, and validates the greeting of the
 * other side.
 *
 * <p>The greeting includes the settings that must be equal on all nodes, which the code calls facts.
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

    /**
     * The beginning of the name of a channel that carries no messages. The rest of the name is the sender's lineage.
     */
    private static final String LINEAGE = "regente-lineage=";

    /** The name of a channel that carries no messages, and says that the sender {@link #isUndecided}. */
    private static final String UNDECIDED = "regente-undecided";

    /** Likewise, followed by the sender's {@link #earlierLineages}, which commas separate. */
    private static final String EARLIER = "regente-earlier=";

    /** See {@link Mesh#setEarlierLineages}. */
    List<String> earlierLineages = List.of();
    /** See {@link Mesh#setUndecided}. */
    boolean isUndecided;
    /** See {@link Mesh#setLineage}. */
    boolean requiresLineage;
    /** See {@link Mesh#leaveCluster}. */
    boolean hasLeft;

    private final MeshConfig config;
    private final Map<String, String> facts;
    private Set<NodeId> listed;
    private boolean membersChanged;
    /** Empty if the lineage is not known; null if this node has none, because no majority confirms its leaders. */
    private @Nullable String lineage;

    GreetingPolicy(MeshConfig config) {
        this.config = config;
        this.facts = new TreeMap<>(config.facts());
        this.listed = config.peers().keySet();
    }

    void setVoters(String voters, Set<NodeId> peers) {
        listed = Set.copyOf(peers);
        facts.put(VOTERS, voters);
    }

    /** Sets the lineage, and returns whether peers with the previous one are refused from now on. */
    boolean replaceLineage(String id) {
        boolean conflicts = conflictsWithLineage(id) || (requiresLineage && !id.equals(lineage));
        lineage = id;
        return conflicts;
    }

    private boolean conflictsWithLineage(@Nullable String other) {
        return lineage != null && other != null && !lineage.isEmpty() && !other.isEmpty() && !lineage.equals(other);
    }

    boolean refusesLineageOf(Hello hello) {
        String theirs = findLineage(hello);
        return hasLeft || conflictsWithLineage(theirs) || (requiresLineage && (theirs == null || theirs.isEmpty()));
    }

    private String describeOtherLineage(Hello hello) {
        String theirs = findLineage(hello);
        String before = findAnnouncement(hello, EARLIER);
        boolean isPeerBehind = theirs != null && earlierLineages.contains(theirs);
        boolean isSelfBehind =
                before != null && Arrays.asList(before.split(",")).contains(lineage);
        return (isPeerBehind || isSelfBehind) && !hasLeft
                ? (isPeerBehind ? hello.from() : config.self())
                        + " still has the voters from before an edit of the peers"
                : hello.from() + " and " + config.self()
                        + " belong to two clusters of the same name, which share no data";
    }

    private static @Nullable String findLineage(Hello hello) {
        return findAnnouncement(hello, LINEAGE);
    }

    private static @Nullable String findAnnouncement(Hello hello, String prefix) {
        return hello.channels().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the two nodes differ over their cluster, which one of them is still finding out and will log. */
    boolean isRefusalExpected(Hello hello) {
        return (isUndecided || hello.channels().contains(UNDECIDED))
                && findClusterMismatch(hello.cluster()) == null
                && hello.to().equals(config.self())
                && !lacksLineage(hello)
                && (!listed.contains(hello.from()) || !hasSameVoters(hello.facts()) || refusesLineageOf(hello));
    }

    /** Every node that a majority confirms announces a lineage, if only an empty one. Other nodes differ in a setting. */
    private boolean lacksLineage(Hello hello) {
        return lineage != null
                && findLineage(hello) == null
                && (hello.facts().containsKey(VOTERS) || hasChangedMembers(hello))
                && Objects.equals(facts.get("safety"), hello.facts().get("safety"))
                && !hello.facts().containsKey("register");
    }

    /** Only Ring uses the order of the voters. */
    private boolean hasSameVoters(Map<String, String> theirs) {
        List<String> own = List.of(facts.getOrDefault(VOTERS, "").split(", "));
        List<String> other = List.of(theirs.getOrDefault(VOTERS, "").split(", "));
        return "ring".equals(facts.get("algorithm"))
                ? own.equals(other)
                : Set.copyOf(own).equals(Set.copyOf(other));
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
            return facts;
        }
        Map<String, String> sent = new TreeMap<>(facts);
        sent.remove(VOTERS);
        sent.put(MEMBERS, "changed");
        return sent;
    }

    Hello createGreeting(NodeId peer) {
        List<String> channels = new ArrayList<>(config.channels());
        if (lineage != null) {
            channels.add(LINEAGE + lineage);
        }
        if (!earlierLineages.isEmpty()) {
            channels.add(EARLIER + String.join(",", earlierLineages));
        }
        if (isUndecided) {
            channels.add(UNDECIDED);
        }
        return new Hello(
                FrameFormat.PROTOCOL_VERSION,
                config.cluster(),
                config.self(),
                peer,
                config.identity(),
                config.session(),
                collectSharedSettings(),
                config.profile(),
                channels);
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
        if (lacksLineage(hello)) {
            return hello.from()
                    + " runs release 0.6 or earlier, which cannot tell two clusters of one name apart: stop all"
                    + " nodes before you upgrade them, or upgrade to 0.14 first";
        }
        if (refusesLineageOf(hello)) {
            return describeOtherLineage(hello);
        }
        if (peersChange) {
            return describeDifferences(hello);
        }
        if (!listed.contains(hello.from())) {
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
        TreeSet<String> names = new TreeSet<>(facts.keySet());
        names.addAll(theirs.keySet());
        if (membersChanged || theirs.containsKey(MEMBERS) || hasSameVoters(theirs)) {
            names.remove(VOTERS);
            names.remove(MEMBERS);
        }
        if (config.facts().containsKey("register")) {
            // The lease store records the lease of the current holder, which allows for drift by itself.
            names.removeAll(SettingChanges.LEASE_FACTS);
        }
        if (changes.mayLeasesDiffer()) {
            names.removeAll(SettingChanges.LEASE_FACTS);
        }
        List<String> found = new ArrayList<>();
        for (String name : names) {
            String ours = facts.getOrDefault(name, "not set");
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
