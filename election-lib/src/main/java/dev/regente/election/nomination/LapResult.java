package dev.regente.election.nomination;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.LapEntry;
import dev.regente.election.protocol.FailedNominees;
import dev.regente.election.protocol.LocalNode;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Collects the state of each node that this node's {@linkplain dev.regente.election.nomination lap} has visited, and picks
 * the highest-ranked node that can win the election.
 */
final class LapResult {
    private static final Comparator<LapEntry> RANK =
            Comparator.comparingInt(LapEntry::priority).thenComparing(LapEntry::node);

    private final LocalNode node;
    private final FailedNominees failedNominees;

    private final TreeMap<NodeId, LapEntry> visited = new TreeMap<>();

    LapResult(LocalNode node, FailedNominees failedNominees) {
        this.node = node;
        this.failedNominees = failedNominees;
    }

    void clear() {
        visited.clear();
    }

    void add(LapEntry entry) {
        visited.put(entry.node(), entry);
    }

    Set<NodeId> visited() {
        return visited.keySet();
    }

    long findHighestPromisedTerm() {
        return visited.values().stream().mapToLong(LapEntry::promisedTerm).reduce(0, Math::max);
    }

    long findLongestLeaseWait() {
        return visited.values().stream().mapToLong(LapEntry::barredNanos).reduce(0, Math::max);
    }

    /** Returns whether a node knows no leader, may be a candidate, and has just had answers from a majority. */
    boolean canWin(LapEntry entry) {
        long proven = entry.proven().stream()
                .distinct()
                .filter(voter -> node.roster().votes(voter) && !voter.equals(entry.node()))
                .count();
        return entry.eligible() && entry.yes() && proven + 1 >= node.quorum();
    }

    /**
     * Returns the highest-ranked node that can win, or null. A node that was chosen earlier and failed to win is chosen
     * only if no other can win.
     */
    LapEntry findBest() {
        return visited.values().stream()
                .filter(entry -> mayLead(entry.node()) && canWin(entry))
                .max(Comparator.comparing((LapEntry entry) -> !failedNominees.isSkipped(entry.node()))
                        .thenComparing(RANK))
                .orElse(null);
    }

    /**
     * Returns whether a node that outranks {@code best} is likely to start its own campaign, in which case nominating
     * {@code best} could split the votes. That is a node that said no to the lap or missed it, but has since agreed to
     * a pre-vote.
     */
    boolean hasBetterCandidate(LapEntry best, Predicate<NodeId> agreesNow) {
        return node.roster().voters().stream()
                .anyMatch(each -> mayLead(each)
                        && mayCampaign(visited.get(each))
                        && node.roster().outranks(each, best.node())
                        && agreesNow.test(each)
                        && node.connectedPeers().contains(each)
                        && !failedNominees.isSkipped(each));
    }

    /**
     * Returns whether a node may campaign without a nomination: it is eligible but refused the lap, or was not visited.
     */
    private static boolean mayCampaign(LapEntry entry) {
        return entry == null || (!entry.yes() && entry.eligible());
    }

    /**
     * Returns whether this node outranks all connected nodes that may lead, apart from those that recently failed to
     * win.
     */
    boolean isHighestRankedConnectedNode() {
        return node.roster().members().stream()
                .map(Roster.Member::id)
                .noneMatch(each -> mayLead(each)
                        && node.roster().outranks(each, node.self())
                        && node.connectedPeers().contains(each)
                        && !failedNominees.isSkipped(each));
    }

    private boolean mayLead(NodeId id) {
        return node.roster().contains(id) && node.roster().member(id).role() == Roster.Role.VOTER;
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        state.values("visited", visited, LapSerializer::toValue, LapSerializer::readEntry, LapEntry::node);
    }
}
