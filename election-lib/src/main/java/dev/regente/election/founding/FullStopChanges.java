package dev.regente.election.founding;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the changes of members that remain after the settings were edited at a full stop (rule F4). Each is made once,
 * so a node that an operator removes later stays removed.
 */
final class FullStopChanges {
    private final FoundingSettings settings;
    private final PeerReports peers;
    /** The nodes that vote either in the settings or in the cluster, but not in both. */
    private final TreeSet<NodeId> unfinished = new TreeSet<>();

    private boolean hasBegun;
    /** See {@link Decision#isEditedAfterChange}. */
    private boolean isEditedAfterChange;
    /** Whether a peer had a leader before this node had tried all of them, which rules out a full stop. */
    private boolean hasSeenLeader;

    FullStopChanges(FoundingSettings settings, PeerReports peers) {
        this.settings = settings;
        this.peers = peers;
    }

    /** Notices an edit by comparing the changed members with the last voters on which they and the settings agreed. */
    void onStartWithChangedMembers(Voters agreed, Voters changed) {
        isEditedAfterChange = agreed.ids().equals(changed.ids())
                && !agreed.ids().equals(settings.voters().ids());
    }

    boolean isEditedAfterChange() {
        return isEditedAfterChange;
    }

    /** Called before the report is stored. */
    void onReport(NodeReport peer) {
        hasSeenLeader |= !peers.hasTriedAll() && peer.hasLeader();
    }

    void update(Plan plan, boolean isSettled) {
        Voters wanted = settings.voters();
        Set<NodeId> differing = wanted.without(plan.voters());
        differing.addAll(plan.voters().without(wanted));
        if (!isSettled) {
            hasBegun = plan.basis() == Plan.Basis.FULL_STOP && plan.hold() == Plan.Hold.NONE;
            unfinished.clear();
            unfinished.addAll(hasBegun ? differing : new TreeSet<>());
        } else if (!hasBegun && isEditedAfterChange && peers.hasTriedAll() && !hasSeenLeader) {
            hasBegun = true;
            unfinished.addAll(differing);
        } else if (!hasBegun) {
            // A node that starts a little later than the others sees no full stop, but may become their leader.
            peers.find(peer -> hasUnfinished(peer, plan) && peer.wanted().equals(wanted.ids()))
                    .ifPresent(peer -> hasBegun = unfinished.addAll(peer.unfinished()));
        }
        unfinished.retainAll(differing);
        isEditedAfterChange &= !differing.isEmpty();
    }

    private static boolean hasUnfinished(NodeReport peer, Plan plan) {
        return !peer.unfinished().isEmpty() && !peer.lineage().differsFrom(plan.lineage());
    }

    Set<NodeId> listUnfinished() {
        return new TreeSet<>(unfinished);
    }

    /** Returns whether this node, which has no vote although its settings give it one, must ask for it. */
    Decision.Join chooseJoin(Plan plan) {
        NodeId self = settings.self();
        boolean isInvited = peers.find(peer -> hasUnfinished(peer, plan)
                        && peer.unfinished().contains(self)
                        && peer.wanted().contains(self)
                        && peer.voters().contains(peer.node()))
                .isPresent();
        if (isInvited) {
            return Decision.Join.INVITED;
        }
        return settings.joins() ? Decision.Join.UNLESS_REMOVED : Decision.Join.NO;
    }

    boolean awaitsRemoval(Plan plan) {
        return unfinished.stream().anyMatch(plan.voters()::contains);
    }

    /** Returns the voters that do not run, and that the settings of all remaining voters lack. */
    Set<NodeId> findVotersToRemove(Plan plan) {
        Voters wanted = settings.voters();
        boolean allAgree = plan.voters().retain(wanted.ids()).ids().stream()
                .allMatch(id -> id.equals(settings.self()) || peers.hasSameEdit(id, wanted));
        Set<NodeId> gone = plan.voters().retain(unfinished).ids();
        gone.removeIf(id -> !allAgree || id.equals(settings.self()) || peers.isReachable(id));
        return gone;
    }

    void saveOrRestoreFields(StateFields state) {
        state.nodes("unfinished", unfinished);
        isEditedAfterChange = state.flag("edited", isEditedAfterChange);
        hasSeenLeader = state.flag("seenLeader", hasSeenLeader);
        hasBegun = state.flag("begun", hasBegun);
    }
}
