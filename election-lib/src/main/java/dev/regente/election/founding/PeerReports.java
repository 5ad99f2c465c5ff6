package dev.regente.election.founding;

import dev.regente.election.founding.NodeReport.Stage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What a node knows of its peers: their recent reports, its connections, and how far it has looked for them. */
final class PeerReports {
    private record Received(NodeReport report, long nanos) {}

    private final FoundingSettings settings;
    private final TreeMap<NodeId, Received> reports = new TreeMap<>();
    private final TreeSet<NodeId> connected = new TreeSet<>();
    /** The peers whose latest report arrived without a connection, and that have not connected since. */
    private final TreeSet<NodeId> apart = new TreeSet<>();
    /** The peers whose disks this node's election has recorded. */
    private final TreeSet<NodeId> met = new TreeSet<>();
    /** The peers that this node has yet to try for the first time. */
    private final TreeSet<NodeId> untried = new TreeSet<>();
    /** The voters that have not answered yet; emptied when the time to look for them is over. */
    private final TreeSet<NodeId> awaited = new TreeSet<>();

    /** The peers that have accepted the last connection, but have not answered. */
    private final TreeSet<NodeId> hanging = new TreeSet<>();

    PeerReports(FoundingSettings settings) {
        this.settings = settings;
    }

    // --- changes

    void beginLook(Set<NodeId> peers, Set<NodeId> voters) {
        untried.addAll(peers);
        awaited.addAll(voters);
        awaited.remove(settings.self());
    }

    void stopAwaitingVoters() {
        awaited.clear();
    }

    void add(NodeReport report, long nowNanos) {
        reports.put(report.node(), new Received(report, nowNanos));
        if (!isConnected(report.node())) {
            apart.add(report.node());
        }
        untried.remove(report.node());
        hanging.remove(report.node());
        // Only a connection shows whether a node that tells nothing accepts this one, and that may take a moment.
        if (!report.voters().isUnknown()) {
            awaited.remove(report.node());
        }
    }

    void onNoAnswer(NodeId peer, boolean hangs) {
        if (hangs) {
            hanging.add(peer);
        } else {
            hanging.remove(peer);
        }
        reports.remove(peer);
        untried.remove(peer);
    }

    void removeOld(long nowNanos) {
        reports.values().removeIf(each -> nowNanos - each.nanos() > 2 * settings.lookNanos());
    }

    void setConnected(NodeId peer, boolean isConnected) {
        if (isConnected) {
            connected.add(peer);
            apart.remove(peer);
        } else {
            connected.remove(peer);
        }
    }

    void addMet(Set<NodeId> peers) {
        met.addAll(peers);
    }

    // --- queries

    boolean isLooking() {
        return !untried.isEmpty() || !awaited.isEmpty();
    }

    boolean isAwaited(NodeId peer) {
        return awaited.contains(peer);
    }

    boolean isEmpty() {
        return reports.isEmpty();
    }

    boolean isConnected(NodeId peer) {
        return connected.contains(peer);
    }

    /** A report from before a connection closed may be several changes of members behind. */
    boolean hasReportedWithoutConnection(NodeId peer) {
        return apart.contains(peer);
    }

    boolean isReachable(NodeId peer) {
        return connected.contains(peer) || reports.containsKey(peer) || hanging.contains(peer);
    }

    boolean hasHangingPeerAmong(Voters voters) {
        return hanging.stream().anyMatch(voters::contains);
    }

    boolean hasTriedAll() {
        return untried.isEmpty();
    }

    boolean wasMet(NodeId peer) {
        return met.contains(peer);
    }

    Set<NodeId> listMet() {
        return new TreeSet<>(met);
    }

    /** Returns the reports that match. A restored node disregards the machines that were not restored with it. */
    List<NodeReport> findAll(Predicate<NodeReport> matches) {
        return reports.values().stream()
                .map(Received::report)
                .filter(peer -> peer.isRestored() || !settings.isRestored())
                .filter(matches)
                .toList();
    }

    /** Returns a report that matches, and prefers one of a node that knows a leader. */
    Optional<NodeReport> find(Predicate<NodeReport> matches) {
        List<NodeReport> all = findAll(matches);
        return all.stream().filter(NodeReport::hasLeader).findFirst().or(() -> all.stream()
                .findFirst());
    }

    /** Returns whether a peer that does not tell its voters has accepted those with which this node runs. */
    boolean isAcceptedByEarlierRelease() {
        return !findAll(peer -> peer.voters().isUnknown() && isConnected(peer.node()))
                .isEmpty();
    }

    /** Returns the peers that neither tell their voters nor accept this node's connections. */
    Set<NodeId> findRefusing() {
        Set<NodeId> refusing = new TreeSet<>();
        findAll(peer -> peer.voters().isUnknown() && !isConnected(peer.node()))
                .forEach(peer -> refusing.add(peer.node()));
        return refusing;
    }

    /** Returns whether the peer is a former member whose settings name these voters. */
    boolean hasSameEdit(NodeId id, Voters wanted) {
        Received known = reports.get(id);
        return known != null
                && known.report().stage() != Stage.NEW
                && known.report().wanted().equals(wanted.ids());
    }

    /** Returns whether one of these peers has a new data directory that was not filled from a backup. */
    boolean hasEmptyDiskAmong(Set<NodeId> ids) {
        return reports.values().stream()
                .map(Received::report)
                .anyMatch(peer -> ids.contains(peer.node()) && peer.stage() == Stage.NEW && !peer.isRestored());
    }

    void saveOrRestoreFields(StateFields state) {
        state.byNode(
                "reports",
                "of",
                reports,
                (rec, each) -> rec.with("report", each.report().encode()).with("nanos", each.nanos()),
                rec -> new Received(NodeReport.decode(rec.text("report")), rec.num("nanos")));
        state.nodes("connected", connected);
        state.nodes("apart", apart);
        state.nodes("met", met);
        state.nodes("hanging", hanging);
        state.nodes("untried", untried);
        state.nodes("awaited", awaited);
    }
}
