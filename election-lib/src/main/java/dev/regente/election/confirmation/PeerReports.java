package dev.regente.election.confirmation;

import dev.regente.election.confirmation.NodeReport.Stage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What a node knows of its peers: their recent reports, its connections, and how far it has looked for them. */
final class PeerReports {
    private record Received(NodeReport report, long nanos) {}

    private final FoundingSettings settings;
    /** The latest report under each node number, asked for or not. */
    private final TreeMap<NodeId, Received> reports = new TreeMap<>();
    /** See {@link FoundingAsk.Answer}. */
    private final TreeMap<NodeId, Received> answers = new TreeMap<>();

    private final TreeSet<NodeId> connected = new TreeSet<>();
    /** The peers whose latest report arrived without a connection, and that have not connected since. */
    private final TreeSet<NodeId> apart = new TreeSet<>();
    /** The peers whose disks this node's election has recorded. */
    private final TreeSet<NodeId> met = new TreeSet<>();
    /** The peers that this node has yet to try for the first time. */
    private final TreeSet<NodeId> untried = new TreeSet<>();
    /** The voters that have not answered yet; emptied when the time to look for them is over. */
    private final TreeSet<NodeId> awaited = new TreeSet<>();

    /** The peers that have not answered the last report, and do not merely hang. */
    private final TreeSet<NodeId> absent = new TreeSet<>();

    private boolean isLookOver;

    PeerReports(FoundingSettings settings) {
        this.settings = settings;
    }

    // --- changes

    void beginLook(Set<NodeId> peers, Set<NodeId> voters) {
        untried.addAll(peers);
        awaited.addAll(voters);
        awaited.remove(settings.self());
    }

    void endLook() {
        awaited.clear();
        isLookOver = true;
    }

    void addAnswer(NodeReport report, long nowNanos) {
        answers.put(report.node(), new Received(report, nowNanos));
        untried.remove(report.node());
        add(report, nowNanos);
    }

    void add(NodeReport report, long nowNanos) {
        reports.put(report.node(), new Received(report, nowNanos));
        if (!isConnected(report.node())) {
            apart.add(report.node());
        }
        absent.remove(report.node());
        awaited.remove(report.node());
    }

    void onNoAnswer(NodeId peer, boolean hangs) {
        if (hangs) {
            absent.remove(peer);
        } else {
            absent.add(peer);
        }
        reports.remove(peer);
        answers.remove(peer);
        untried.remove(peer);
    }

    void removeOld(long nowNanos) {
        Predicate<Received> isOld = each -> nowNanos - each.nanos() > 2 * settings.lookNanos();
        reports.values().removeIf(isOld);
        answers.values().removeIf(isOld);
    }

    void setConnected(NodeId peer, boolean isConnected) {
        if (isConnected) {
            connected.add(peer);
            apart.remove(peer);
            absent.remove(peer);
        } else {
            connected.remove(peer);
        }
    }

    /** Lets only later reports show that a peer goes on apart from this node. */
    void forgetWhoIsApart() {
        apart.clear();
    }

    void addMet(Set<NodeId> peers) {
        met.addAll(peers);
    }

    // --- queries

    boolean isLooking() {
        return !untried.isEmpty() || !awaited.isEmpty();
    }

    /** Returns whether this node has finished looking, and knows of no former member. */
    boolean areAllNew() {
        return !isLooking() && findAll(peer -> peer.stage() != Stage.NEW).isEmpty();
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

    boolean isLatestAnAnswer(NodeId peer) {
        return answers.containsKey(peer) && answers.get(peer).equals(reports.get(peer));
    }

    /** Returns whether the peer was asked, and seems not to run. */
    boolean isAbsent(NodeId peer) {
        return absent.contains(peer) && !connected.contains(peer);
    }

    /** Returns whether the time to wait for silent voters has passed. */
    boolean isLookOver() {
        return isLookOver;
    }

    boolean isUntried(NodeId peer) {
        return untried.contains(peer);
    }

    boolean wasMet(NodeId peer) {
        return met.contains(peer);
    }

    Set<NodeId> listMet() {
        return new TreeSet<>(met);
    }

    /** Returns the reports that match. A restored node disregards the members that were not restored with it. */
    List<NodeReport> findAll(Predicate<NodeReport> matches) {
        return select(
                reports, matches.and(peer -> peer.isRestored() || peer.stage() == Stage.NEW || !settings.isRestored()));
    }

    List<NodeReport> findAnswers(Predicate<NodeReport> matches) {
        return select(answers, matches);
    }

    private static List<NodeReport> select(SortedMap<NodeId, Received> received, Predicate<NodeReport> matches) {
        List<NodeReport> found = new ArrayList<>();
        for (Received each : received.values()) {
            if (matches.test(each.report())) {
                found.add(each.report());
            }
        }
        return found;
    }

    boolean anyMatch(Predicate<NodeReport> matches) {
        return !select(reports, matches).isEmpty() || !findAnswers(matches).isEmpty();
    }

    Optional<NodeReport> findLatest(NodeId peer) {
        return Optional.ofNullable(reports.get(peer)).map(Received::report);
    }

    /** Returns when the latest report of a peer arrived. There must be one. */
    long getArrivalNanos(NodeId peer) {
        return reports.get(peer).nanos();
    }

    /** Returns a report that matches, and prefers one of a node that knows a leader. */
    Optional<NodeReport> find(Predicate<NodeReport> matches) {
        List<NodeReport> all = findAll(matches);
        return all.stream()
                .filter(NodeReport::hasLeader)
                .findFirst()
                .or(() -> all.stream().findFirst());
    }

    private static void saveOrRestore(StateFields state, String name, SortedMap<NodeId, Received> received) {
        state.byNode(
                name,
                "of",
                received,
                (rec, each) -> rec.with("report", each.report().encode()).with("nanos", each.nanos()),
                rec -> new Received(NodeReport.decode(rec.text("report")), rec.num("nanos")));
    }

    void saveOrRestoreFields(StateFields state) {
        saveOrRestore(state, "reports", reports);
        saveOrRestore(state, "answers", answers);
        isLookOver = state.flag("lookOver", isLookOver);
        state.nodes("connected", connected);
        state.nodes("apart", apart);
        state.nodes("met", met);
        state.nodes("absent", absent);
        state.nodes("untried", untried);
        state.nodes("awaited", awaited);
    }
}
