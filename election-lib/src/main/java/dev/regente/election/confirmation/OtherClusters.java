package dev.regente.election.confirmation;

import dev.regente.election.confirmation.NodeReport.Stage;
import dev.regente.election.confirmation.Plan.Hold;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Recognises the nodes of other clusters of the same name, and decides whether they hold or stop this node (F5, F6). */
final class OtherClusters {
    /**
     * The alarm waits for a report that arrives this much later than the first one. A node that wakes from a long pause may
     * report once before it notices that it no longer leads.
     */
    private static final long SECOND_REPORT_NANOS = FoundingKernel.ASK_NANOS / 2;

    private final FoundingSettings settings;
    private final OwnState own;
    private final PeerReports peers;
    private final EditBacking edit;

    /** The nodes that hold this one. Their silence releases nothing, because it may be a partition. */
    private final TreeSet<NodeId> holders = new TreeSet<>();
    /** The nodes that held the previous process; emptied when they have had the time to report again. */
    private final TreeSet<NodeId> earlierHolders = new TreeSet<>();

    /** For each peer that seems to belong to another cluster, the arrival of the first report that showed this. */
    private final TreeMap<NodeId, Long> foreignSince = new TreeMap<>();

    OtherClusters(FoundingSettings settings, OwnState own, PeerReports peers, EditBacking edit) {
        this.settings = settings;
        this.own = own;
        this.peers = peers;
        this.edit = edit;
    }

    void start(Value.Rec record) {
        earlierHolders.addAll(NodeIds.decode(record.has("heldBy") ? record.text("heldBy") : ""));
    }

    Value.Rec addTo(Value.Rec record) {
        Set<NodeId> all = new TreeSet<>(holders);
        all.addAll(earlierHolders);
        return record.with("heldBy", NodeIds.encode(all));
    }

    boolean wasHeld() {
        return !earlierHolders.isEmpty();
    }

    void update() {
        updateHolds();
        for (NodeReport peer : peers.findAll(any -> true)) {
            if (isForeign(peer)) {
                foreignSince.putIfAbsent(peer.node(), peers.getArrivalNanos(peer.node()));
            } else {
                foreignSince.remove(peer.node());
            }
        }
        foreignSince.keySet().removeIf(peers::isConnected);
    }

    private void updateHolds() {
        if (!own.stored.isFormerMember() || own.stored.isStopped()) {
            return;
        }
        peers.findAnswers(this::hasDroppedThisNode).stream()
                .findFirst()
                .ifPresent(forced ->
                        own.stored = own.stored.asDroppedBy(forced.voters()).withTermFloor(forced.termFloor()));
        holdIfListedVotersAreForeign();
        holdIfLargerClusterReports();
        holders.removeIf(this::hasReleased);
        earlierHolders.removeIf(id -> hasReleased(id) || peers.isLookOver());
    }

    private boolean hasDroppedThisNode(NodeReport peer) {
        // All members of a forced cluster have its lineage. But a restored node may be newer than that cluster.
        boolean isOutside = own.stored.lineage().isUnknown() && peer.ranAs().isForced() && !settings.isRestored();
        return peer.stage() != Stage.STOPPED
                && (own.voters().contains(peer.node()) || peers.wasMet(peer.node()))
                && (isOutside || peer.ranAs().hasDropped(own.stored.lineage(), own.disk));
    }

    private void holdIfListedVotersAreForeign() {
        Set<NodeId> foreign = new TreeSet<>();
        peers.findAnswers(peer -> settings.voters().contains(peer.node()) && mayHold(peer))
                .forEach(peer -> foreign.add(peer.node()));
        Set<NodeId> ours = own.voters().ids();
        ours.removeAll(foreign);
        if (!settings.voters().hasMajorityAmong(ours)
                && edit.listBacked().stream().anyMatch(foreign::contains)) {
            holders.addAll(foreign);
        }
    }

    private void holdIfLargerClusterReports() {
        List<NodeReport> claims = peers.findAll(peer -> mayHold(peer)
                && own.voters().isPartOf(peer.voters())
                && peer.voters().contains(peer.node())
                && !answersAbandonedPlan(peer.node()));
        for (NodeReport claim : claims) {
            List<NodeId> fellows = claims.stream()
                    .filter(other -> other.lineage().equals(claim.lineage()))
                    .map(NodeReport::node)
                    .toList();
            if (claim.voters().hasMajorityAmong(fellows) || earlierHolders.contains(claim.node())) {
                holders.add(claim.node());
            }
        }
    }

    /** One outside node can make a new node ask that node's whole cluster, although no other member lists it. */
    private boolean answersAbandonedPlan(NodeId id) {
        return peers.isLatestAnAnswer(id)
                && !own.voters().contains(id)
                && !settings.listAddresses().containsKey(id);
    }

    /** A voter that this node has dropped holds nobody: it stops when it reads this node's answer. */
    private boolean mayHold(NodeReport peer) {
        return isForeign(peer) && peer.stage() != Stage.STOPPED && !isDropped(peer);
    }

    private boolean isDropped(NodeReport peer) {
        Lineage lineage = own.stored.lineage();
        return peer.ranAs().isUnknown() ? lineage.isForced() : lineage.hasDropped(peer.ranAs(), 0);
    }

    private boolean hasReleased(NodeId id) {
        return peers.isConnected(id)
                || peers.findLatest(id)
                        .filter(peer -> peer.stage() == Stage.NEW || peer.stage() == Stage.STOPPED)
                        .isPresent();
    }

    /** Returns the plan with the hold that other clusters cause, or may cause once they have answered. */
    Plan restrict(Plan plan) {
        if (!holders.isEmpty()) {
            return plan.held(Hold.OTHER_CLUSTER, holders);
        }
        Voters list = settings.voters();
        boolean awaitsNewVoters = own.stored.isFormerMember()
                && !peers.isLookOver()
                && !list.hasMajorityAmong(own.voters().ids())
                && edit.listBacked().stream().anyMatch(id -> list.contains(id) && peers.isUntried(id));
        return plan.hold() == Hold.NONE && (wasHeld() || awaitsNewVoters) ? plan.held(Hold.LOOKING) : plan;
    }

    /** Returns the reachable nodes of other clusters, each with its voters. */
    Map<NodeId, Voters> listForeign() {
        Map<NodeId, Voters> foreign = new TreeMap<>();
        peers.findAll(peer -> raisesAlarm(peer) || holders.contains(peer.node()))
                .forEach(peer -> foreign.put(peer.node(), peer.voters()));
        return foreign;
    }

    private boolean raisesAlarm(NodeReport peer) {
        Long since = foreignSince.get(peer.node());
        // Dropped voters stop at a forced node's first answer, so their first report is the only sign that they have
        // led.
        return since != null && (isDropped(peer) || peers.getArrivalNanos(peer.node()) - since >= SECOND_REPORT_NANOS);
    }

    /** Returns whether the peer belongs to another cluster, in a way that the rules R14 and R15 do not cover. */
    private boolean isForeign(NodeReport peer) {
        if (!own.stored.isFormerMember()
                || peer.stage() == Stage.NEW
                || peers.isConnected(peer.node())
                || settings.isRestored() != peer.isRestored()
                || isLeftToStaleDiskRule(peer)) {
            return false;
        }
        Lineage lineage = own.stored.lineage();
        if (leadsApartFrom(peer)) {
            return true;
        } else if (lineage.isUnknown() || peer.ranAs().isUnknown()) {
            boolean hasOtherLeader =
                    own.leader == null ? own.voters().isOnly(settings.self()) : !own.leader.equals(peer.leader());
            return !own.hasChangedMembers()
                    && !peer.hasChangedMembers()
                    && peer.hasLeader()
                    && !settings.self().equals(peer.leader())
                    && hasOtherLeader
                    && !peer.voters().ids().equals(own.voters().ids());
        }
        // Voters that were replaced are another cluster only if they have gone on by themselves.
        if (lineage.descendsFrom(peer.ranAs())) {
            return peer.hasLeader() && (!wasAgreed(lineage, own.stored.termFloor(), peer.ranAs()) || leadsItself(peer));
        } else if (peer.ranAs().descendsFrom(lineage)) {
            return wasAgreed(peer.ranAs(), peer.termFloor(), lineage)
                    ? settings.self().equals(own.leader)
                    : own.isSettled && !own.stored.isStopped();
        }
        return lineage.differsFrom(peer.ranAs());
    }

    /**
     * Returns whether a majority has given up the earlier voters, so that followers only remember their last leader.
     * Release 0.7 replaced voters without a majority, and set no term floor.
     */
    private static boolean wasAgreed(Lineage later, long termFloor, Lineage earlier) {
        return termFloor > 0 && !later.hasDropped(earlier, 0);
    }

    private boolean leadsItself(NodeReport peer) {
        return peer.node().equals(peer.leader()) && peers.hasReportedWithoutConnection(peer.node());
    }

    /** R15 stops a sole voter only over a connection, which the changed members open only if they list it. */
    private boolean isLeftToStaleDiskRule(NodeReport peer) {
        return own.hasChangedMembers()
                ? !peer.hasChangedMembers()
                        && peer.voters().isOneOf(own.changed)
                        && !peer.ranAs().isForced()
                : peer.hasChangedMembers()
                        && own.voters().isOneOf(peer.voters())
                        && !own.stored.lineage().isForced();
    }

    /** A lineage repeats if the founders of a cluster, after their removal, found another with empty disks. */
    private boolean leadsApartFrom(NodeReport peer) {
        // A sole voter counts as a leader even while it is held.
        NodeId ours = own.voters().isOnly(settings.self()) ? settings.self() : own.leader;
        NodeId theirs = peer.voters().isOnly(peer.node()) ? peer.node() : peer.leader();
        return ours != null
                && theirs != null
                && peer.isRunning()
                && !peer.voters().contains(ours)
                && !own.voters().contains(theirs)
                && peers.hasReportedWithoutConnection(peer.node());
    }

    void saveOrRestoreFields(StateFields state) {
        state.nodes("holders", holders);
        state.nodes("earlierHolders", earlierHolders);
        state.byNode("foreign", "since", "nanos", foreignSince);
    }
}
