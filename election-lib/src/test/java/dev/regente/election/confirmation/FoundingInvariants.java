package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.EditedCluster.MILLI;
import static dev.regente.election.confirmation.EditedCluster.SECOND;

import dev.regente.election.confirmation.EditedCluster.Disk;
import dev.regente.election.confirmation.EditedCluster.Kind;
import dev.regente.election.confirmation.Plan.Hold;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.runtime.StoredVotes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The promises to the user of an {@link EditedCluster}, across all lineages: one leader at a time, growing tokens, and
 * no acknowledged entry missing. They hold until an {@link Exemption} occurs; {@code recovery.md} lists the same ones.
 */
final class FoundingInvariants {
    /** The known ways to break the promises. */
    enum Exemption {
        /** New nodes have founded or joined a second cluster, because they list no member that has kept its disk. */
        FOUNDED_APART,
        /** Voters that force-alone has dropped have elected a leader before they reached the forced node. */
        DROPPED_VOTERS_LED,
        /** A second cluster was founded, and not told apart from a restored one, which has no lineage. */
        RESTORED_CLUSTER_UNNOTICED,
        /**
         * A restored node and the forced node did not know each other as members, so it runs on, as a node of a later restore would. This only
         * lets the operator erase that node; all promises still hold.
         */
        RESTORED_NODE_NOT_DROPPED
    }

    /** An entry of the application's log, with all before it. Entries are compared by identity. */
    static final class Entry {
        final long token;
        final Entry previous;
        final Entry first;
        final int index;

        Entry(long token, Entry previous) {
            this.token = token;
            this.previous = previous;
            this.first = previous == null ? this : previous.first;
            this.index = previous == null ? 1 : previous.index + 1;
        }
    }

    private static final Comparator<Entry> NEWEST = Comparator.nullsFirst(
            Comparator.<Entry>comparingLong(entry -> entry.token).thenComparingInt(entry -> entry.index));

    /** Counts the runs in which the model of the log has had to guess a leader's cluster. */
    static final String LEADER_WITHOUT_LINEAGE = "a leader without a lineage appends";

    /** Whether the run may contain a stated exception. If not, each exemption fails it. */
    boolean allowsExemptions = true;

    final Set<Exemption> exemptions = EnumSet.noneOf(Exemption.class);

    private final EditedCluster cluster;
    /** The disks that have voted or known a leader, with their lineages. */
    private final Map<Disk, Lineage> members = new HashMap<>();

    // Both by the index of the election.
    private final List<Map<Lineage, Long>> lastTokensByLineage = List.of(new HashMap<>(), new HashMap<>());
    private final long[] lastTokens = new long[2];

    private final Map<Long, Entry> firstEntries = new HashMap<>();
    private final Set<Disk> dropped = new HashSet<>();
    /** The forced disk, and the disks that it knew as those of members. */
    private final Set<Disk> forcedDisks = new HashSet<>();

    /** The lineages that members of a restored cluster have taken from another cluster. */
    private final Set<Lineage> borrowed = new HashSet<>();

    private Lineage forced = Lineage.UNKNOWN;
    private NodeId forcedNode;
    private Entry lastAcknowledged;

    FoundingInvariants(EditedCluster cluster) {
        this.cluster = cluster;
    }

    private void check(boolean holds, String promise) {
        cluster.check(holds || !exemptions.isEmpty(), promise);
    }

    /** Checks a promise that holds even beside a second cluster, unless the first one was restored. */
    void checkClustersAreToldApart(boolean holds, String promise) {
        if (!holds) {
            cluster.check(cluster.kind == Kind.RESTORED && exemptions.contains(Exemption.FOUNDED_APART), promise);
            exempt(Exemption.RESTORED_CLUSTER_UNNOTICED);
        }
    }

    void exempt(Exemption exemption) {
        cluster.check(allowsExemptions, "a careful operator never causes " + exemption);
        if (exemptions.add(exemption)) {
            cluster.note("exempt: " + exemption);
            cluster.reached.add("exempt " + exemption);
        }
    }

    /** A stored vote must be judged by the settings with which it was given, not by those of the next start. */
    void beforeStop(EditedNode node) {
        if (node.isUnderTest()
                && !members.containsKey(node.disk)
                && node.disk.readVotes(node.id).elections().stream().anyMatch(each -> each.promisedTerm() > 0)) {
            noteMember(node);
        }
    }

    /** A full stop leaves nothing of a cluster without disks, so the next one is no second cluster. */
    void onStopped() {
        if (cluster.kind == Kind.DISKLESS && cluster.nodes().isEmpty()) {
            members.clear();
            Arrays.fill(lastTokens, 0);
            exemptions.clear();
        }
    }

    /** The operator has accepted the loss of all that this disk lacks. */
    void onForced(NodeId id, Disk disk, StoredVotes votes, Lineage lineage) {
        forcedDisks.clear();
        forcedDisks.add(disk);
        for (Member member : votes.listMembers()) {
            Disk other = cluster.disks.get(member.id().number());
            if (other != null
                    && votes.elections().stream()
                            .anyMatch(each ->
                                    each.listPeerDisks(member.id()::equals).contains(other.identity))) {
                forcedDisks.add(other);
            }
        }
        lastAcknowledged = disk.last;
        forced = lineage;
        forcedNode = id;
    }

    /**
     * Returns whether a node was forced to go on without this node of a restored cluster, and cannot tell it so. Nodes that have
     * joined that cluster with empty disks have no lineage either.
     */
    boolean isRestoredAndUnknownToForcedNode(EditedNode node) {
        boolean lacksLineage = cluster.kind == Kind.RESTORED && Lineage.UNKNOWN.equals(members.get(node.disk));
        return (lacksLineage && hasNeverMetForcedNode(node))
                || (isRestoredWithoutLineage(node.disk) && isUnknownToForcedNode(node));
    }

    boolean hasNeverMetForcedNode(EditedNode node) {
        return forcedNode != null
                && !node.plan().voters().contains(forcedNode)
                && node.election.termRecord().listPeerDisks(forcedNode::equals).isEmpty();
    }

    boolean isUnknownToForcedNode(EditedNode node) {
        return !forced.isUnknown() && !forcedDisks.contains(node.disk);
    }

    void onDecision(EditedNode node) {
        if (!node.isUnderTest()) {
            return;
        }
        noteMember(node);
        Hold hold = node.plan().hold();
        if (hold == Hold.OTHER_CLUSTER || !node.decision.foreign().isEmpty()) {
            // The node may have met a second cluster between that cluster's first vote and its first leader.
            cluster.nodes().stream().filter(EditedNode::isUnderTest).forEach(this::noteMember);
        }
        cluster.check(
                hold != Hold.FOUNDED_APART && (hold != Hold.DROPPED || !forced.isUnknown()),
                "only the command stops a node for good");
        boolean maySeemSplit = !forced.isUnknown();
        check(hold != Hold.OTHER_CLUSTER || maySeemSplit, "nothing holds a cluster that has never split");
        if (hold == Hold.DROPPED && node.disk.writeNanos < 10 * MILLI) {
            cluster.after(SECOND, () -> {
                if (cluster.running.get(node.machine) == node) {
                    dropped.add(node.disk);
                }
            });
        }
        cluster.check(
                hold == Hold.DROPPED
                        || !dropped.contains(node.disk)
                        || node.plan().lineage().equals(forced),
                "a dropped voter stays stopped");
        if (!node.decision.foreign().isEmpty()) {
            cluster.reached.add("alarm");
            cluster.alarmed.add(node.machine);
            check(maySeemSplit || cluster.disks.containsKey(11), "a cluster that has never split raises no alarm");
        }
    }

    /** Notices the first vote of a new disk, and checks whether it was right to found a cluster with it. */
    private void noteMember(EditedNode node) {
        boolean isMember = node.listElections().stream()
                .anyMatch(each -> each.termRecord().promisedTerm() > 0 || each.leader() != null);
        if (!isMember) {
            return;
        }
        node.memberSince = Math.min(node.memberSince, cluster.now);
        Lineage lineage = node.plan().lineage();
        boolean isKnown = members.isEmpty()
                || members.containsKey(node.disk)
                || cluster.disks.values().stream()
                        .map(members::get)
                        .anyMatch(other -> other != null
                                && (!other.differsFrom(lineage)
                                        || other.descendsFrom(lineage)
                                        || lineage.descendsFrom(other)));
        if (!isKnown || (!members.containsKey(node.disk) && isAmongNewNodes(node))) {
            if (isKnown && onlyFollowsSurvivor(node)) {
                return;
            }
            checkFounding(node);
        }
        members.put(node.disk, lineage);
        if (node.plan().voters().ids().stream()
                .map(id -> cluster.disks.get(id.number()))
                .anyMatch(this::isRestoredWithoutLineage)) {
            borrowed.add(lineage);
        }
    }

    /** Such a node has founded nothing yet, and is judged later. A diskless one may get its vote without a founding. */
    private boolean onlyFollowsSurvivor(EditedNode node) {
        return cluster.kind != Kind.DISKLESS
                && node.listElections().stream().noneMatch(each -> each.isAdmitted())
                && followsSurvivor(node);
    }

    private boolean followsSurvivor(EditedNode node) {
        return node.listElections().stream()
                .map(each -> each.leader())
                .anyMatch(id -> id != null && members.containsKey(cluster.disks.get(id.number())));
    }

    private boolean isRestoredWithoutLineage(Disk disk) {
        return Lineage.UNKNOWN.equals(members.get(disk)) && disk.declared == FoundingSettings.Disk.RESTORED;
    }

    private boolean isAmongNewNodes(EditedNode node) {
        List<NodeId> fresh = node.plan().voters().order().stream()
                .filter(id -> !members.containsKey(cluster.disks.get(id.number())))
                .toList();
        // The first node that is noticed may have only seen the others' plan, or have voted before it knew their
        // lineage.
        boolean areAllNew = fresh.size() == node.plan().voters().members().size();
        boolean founds = node.plan().basis() == Plan.Basis.OWN
                && node.plan().lineage().steps().size() == 1;
        return !members.isEmpty()
                && (founds || areAllNew)
                && !node.decision.hasChangedMembers()
                && node.plan().voters().hasMajorityAmong(fresh)
                && lastTokens[0] + lastTokens[1] > 0;
    }

    private void checkFounding(EditedNode founder) {
        if (exemptions.isEmpty() && cluster.kind != Kind.DISKLESS) {
            // A node that follows the second cluster's leader founds nothing, so it waits for nobody.
            boolean followsOutsider = founder.links.values().stream()
                    .anyMatch(peer -> !peer.isUnderTest()
                            && founder.listElections().stream().anyMatch(each -> peer.id.equals(each.leader())));
            boolean awaitsAll = !founder.settings.isRestored() && !followsOutsider;
            for (NodeId listed : founder.settings.voters().ids()) {
                EditedNode other = cluster.running.get(listed.number());
                boolean isMember = members.containsKey(cluster.disks.get(listed.number()));
                boolean couldAnswer =
                        other != null && Math.max(other.memberSince, cluster.calmSince) < cluster.now - 3 * SECOND;
                cluster.check(!isMember || !(couldAnswer || awaitsAll), "nothing is founded beside a listed member");
            }
        }
        exempt(Exemption.FOUNDED_APART);
    }

    void onElected(EditedNode leader, int election) {
        long token = leader.listElections().get(election).token();
        cluster.note(leader.machine + " leads election " + election + " with token " + token);
        cluster.reached.add("leader of election " + election);
        if (!leader.isUnderTest()) {
            return;
        }
        cluster.nodes().forEach(this::noteMember);
        Lineage lineage = leader.plan().lineage();
        if (!forced.isUnknown() && !lineage.equals(forced) && !lineage.descendsFrom(forced)) {
            exempt(Exemption.DROPPED_VOTERS_LED);
        }
        check(
                cluster.nodes().stream()
                                .filter(each -> each.leadsElection(election))
                                .count()
                        <= 1,
                "there is one leader");
        // Nodes without disks forget their terms.
        if (cluster.kind != Kind.DISKLESS) {
            check(token > lastTokens[election], "tokens grow");
            Long before = lastTokensByLineage.get(election).put(lineage, token);
            boolean grows = before == null || before < token || !cluster.wiped.isEmpty() || lineage.isUnknown();
            cluster.check(grows || borrowed.contains(lineage), "the tokens of one lineage always grow");
            checkClustersAreToldApart(grows, "only a second cluster shares a lineage with a restored one");
        }
        lastTokens[election] = token;
    }

    /**
     * Lets a leader append to the newest log of a majority, and returns whether it could. A log that does not follow
     * changes of members is promised only that it never mixes with another.
     */
    boolean commitEntry(EditedNode leader) {
        if (!leader.isUnderTest()) {
            return leader.leads();
        }
        noteMember(leader);
        if (!leader.leads() || leader.isPaused() || !cluster.kind.hasLog) {
            return leader.leads() && !leader.isPaused();
        }
        List<EditedNode> holders = new ArrayList<>(leader.links.values());
        holders.removeIf(each -> each.isPaused() || !leader.id.equals(each.election.leader()) || !each.hasStoredAll());
        holders.add(leader);
        Voters voters = new Voters(leader.listMembers());
        // A replaced disk counts only once it has the log, or has heard from all.
        boolean hasAll = holders.stream().map(each -> each.id).toList().containsAll(voters.ids());
        List<NodeId> voting = holders.stream()
                .filter(each ->
                        each.isReady() && (hasAll || each.disk.last != null || !cluster.wiped.contains(each.machine)))
                .map(each -> each.id)
                .toList();
        if (!voters.hasMajorityAmong(voting)) {
            return false;
        }
        Entry newest =
                Collections.max(holders.stream().map(each -> each.disk.last).toList(), NEWEST);
        if (cluster.kind == Kind.FIXED_ATTACHMENT) {
            newest = firstEntries.computeIfAbsent(findFirstStep(leader, holders), any -> new Entry(0, null));
        } else {
            check(newest == lastAcknowledged, "no acknowledged entry is missing");
        }
        lastAcknowledged = new Entry(leader.election.token(), newest);
        for (EditedNode each : holders) {
            boolean mayRepeatLineage = !exemptions.isEmpty() && !cluster.wiped.isEmpty();
            checkClustersAreToldApart(
                    each.disk.last == null || each.disk.last.first == lastAcknowledged.first || mayRepeatLineage,
                    "the logs of two clusters never mix");
            each.disk.last = lastAcknowledged;
        }
        cluster.reached.add("entry");
        return true;
    }

    /**
     * A replacement that restarts during a founding can lead without a lineage. It learns none from the reports that its
     * followers sent while they were new.
     */
    private long findFirstStep(EditedNode leader, List<EditedNode> holders) {
        if (leader.plan().lineage().isUnknown()) {
            cluster.reached.add(LEADER_WITHOUT_LINEAGE);
        }
        return Stream.concat(Stream.of(leader), holders.stream())
                .flatMap(each -> each.plan().lineage().steps().stream())
                .findFirst()
                .orElse(0L);
    }
}
