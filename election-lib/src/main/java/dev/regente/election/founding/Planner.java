package dev.regente.election.founding;

import dev.regente.election.founding.FoundingRecord.Standing;
import dev.regente.election.founding.FoundingSettings.Changes;
import dev.regente.election.founding.NodeReport.Stage;
import dev.regente.election.founding.Plan.Basis;
import dev.regente.election.founding.Plan.Hold;
import dev.regente.election.kernel.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Chooses the {@link Plan} of a node that has neither voted nor known a leader since its start. The plan is a function
 * of the settings, the stored record and the peers' reports; in each method, the first case that applies decides.
 */
record Planner(FoundingSettings settings, FoundingRecord stored, PeerReports peers) {

    Plan choosePlan() {
        Plan plan;
        if (!stored.isFormerMember()) {
            plan = planForNewNode();
        } else if (stored.voters().isUnknown()) {
            plan = planAfterUpgrade();
        } else {
            plan = settings.isRestored() ? planAfterRestore() : planForFormerMember();
        }
        if (settings.hasVoters(plan.voters())) {
            return plan.with(settings.voters());
        } else if (settings.changes() == Changes.SETTINGS_ONLY && plan.hold() == Hold.NONE) {
            plan = plan.held(Hold.NEEDS_OWN_VOTERS, plan.voters().ids());
        }
        return plan.with(plan.voters().withAddressesOf(settings.members()));
    }

    // --- a new node (F1, F2)

    private Plan planForNewNode() {
        Voters own = settings.voters();
        Plan asConfigured = new Plan(own, Lineage.UNKNOWN, Basis.OWN);
        if (settings.disk() != FoundingSettings.Disk.ORDINARY || !own.contains(settings.self())) {
            return asConfigured;
        }
        Optional<NodeReport> same = peers.find(peer -> peer.isRunning() && isConfigured(peer));
        if (same.isPresent()) {
            return new Plan(own, same.get().lineage(), Basis.OWN);
        }
        Optional<NodeReport> other = peers.find(peer -> peer.isRunning() && hasVotersBesideSelf(peer))
                .or(() -> peers.find(peer -> peer.stage() == Stage.EDITED && isConfigured(peer)))
                .or(() -> peers.find(peer -> peer.stage() == Stage.EDITED && hasVotersBesideSelf(peer)));
        if (other.isPresent()) {
            return new Plan(other.get().voters(), other.get().lineage(), Basis.SEEN);
        }
        if (stored.standing() == Standing.SAW_CLUSTER && !stored.voters().isUnknown()) {
            return new Plan(stored.voters(), stored.lineage(), Basis.SEEN);
        }
        if (peers.isAcceptedByEarlierRelease()) {
            return asConfigured;
        } else if (peers.isLooking()) {
            return asConfigured.held(Hold.LOOKING);
        }
        if (stored.standing() == Standing.SAW_CLUSTER || !peers.findRefusing().isEmpty()) {
            return new Plan(own, Lineage.UNKNOWN, Basis.SEEN).held(Hold.REFUSED, peers.findRefusing());
        }
        return new Plan(own, Lineage.foundedBy(own), Basis.OWN);
    }

    /** Returns whether the peer runs with the voters in this node's settings. */
    private boolean isConfigured(NodeReport peer) {
        return settings.hasVoters(peer.voters());
    }

    /** An observer of this node's lost disk is no cluster: this node would be its only voter. */
    private boolean hasVotersBesideSelf(NodeReport peer) {
        return peer.voters().ids().stream().anyMatch(id -> !id.equals(settings.self()));
    }

    // --- a former member (F3, F4)

    private Plan planForFormerMember() {
        Plan asStored = new Plan(stored.voters(), stored.lineage(), Basis.OWN);
        Optional<NodeReport> fellow = peers.find(this::runsWithStoredVoters);
        Optional<NodeReport> successor =
                peers.find(peer -> peer.stage() != Stage.STOPPED && peer.ranAs().descendsFrom(stored.lineage()));
        boolean isEdited = !settings.hasVoters(stored.voters());
        if (fellow.isPresent() && (fellow.get().hasLeader() || (isEdited && successor.isEmpty()))) {
            // The running nodes decide the order of the ring.
            Voters theirs = fellow.get().voters();
            return theirs.ids().equals(stored.voters().ids()) ? asStored.with(theirs) : asStored;
        } else if (successor.isPresent()) {
            return planBesideSuccessor(successor.get(), asStored);
        } else if (!isEdited
                || peers.hasHangingPeerAmong(stored.voters())
                || peers.find(this::objectsToEdit).isPresent()) {
            return asStored;
        }
        return peers.isLooking() ? asStored.held(Hold.LOOKING) : planAfterFullStop();
    }

    private boolean runsWithStoredVoters(NodeReport peer) {
        return peer.isRunning()
                && !peer.lineage().differsFrom(stored.lineage())
                && (peer.voters().ids().equals(stored.voters().ids())
                        || peer.hasChangedMembers()
                        || peer.voters().isUnknown());
    }

    /** Returns whether the peer leads another cluster, or is a voter whose settings were edited in another way. */
    private boolean objectsToEdit(NodeReport peer) {
        boolean isEditedOtherwise = peer.stage() == Stage.EDITED
                && stored.voters().contains(peer.node())
                && !peer.ranAs().isForeignTo(stored.lineage())
                && !peer.wanted().equals(settings.voters().ids());
        return isEditedOtherwise || peer.hasLeader();
    }

    /** The peer's cluster has replaced the stored voters while this node was away. */
    private Plan planBesideSuccessor(NodeReport peer, Plan asStored) {
        boolean isLeftOut =
                stored.voters().contains(settings.self()) && !peer.voters().contains(settings.self());
        boolean tookPart = !isLeftOut && peer.ranAs().equals(stored.lineage().continuedBy(peer.voters()));
        return tookPart || !settings.hasLog()
                ? new Plan(peer.voters(), peer.lineage(), Basis.SEEN)
                : asStored.held(Hold.LEFT_BEHIND, peer.voters().ids());
    }

    private Plan planAfterFullStop() {
        Voters before = stored.voters();
        Voters wanted = settings.voters();
        Voters remaining = wanted.retain(before.ids());
        if (before.ids().equals(wanted.ids())) {
            return new Plan(wanted, stored.lineage(), Basis.OWN);
        }
        boolean leaderChanges = settings.changes() == Changes.BY_LEADER;
        if (leaderChanges && remaining.members().size() >= before.quorum() && remaining.canElect()) {
            // Only a majority of the stored voters is sure to have the latest term and all acknowledged data.
            return new Plan(before, stored.lineage(), Basis.FULL_STOP);
        }
        Set<NodeId> absent = remaining.ids();
        absent.removeIf(id -> id.equals(settings.self()) || peers.hasSameEdit(id, wanted));
        int present = remaining.members().size() - absent.size();
        if (!absent.isEmpty() && present < before.quorum()) {
            return new Plan(before, stored.lineage(), Basis.OWN).held(Hold.AWAITS_VOTERS, absent);
        }
        Voters next = leaderChanges && remaining.canElect() ? remaining : wanted;
        Set<NodeId> lostMajority = present < before.quorum() ? before.without(remaining) : new TreeSet<>();
        return new Plan(next, stored.lineage().continuedBy(next), Basis.FULL_STOP, Hold.NONE, lostMajority);
    }

    // --- a restored directory, and one of release 0.6 (F7)

    /** The settings may correct a mistake of the restore, so they apply unless that endangers the restored cluster. */
    private Plan planAfterRestore() {
        Plan asConfigured = new Plan(settings.voters(), Lineage.UNKNOWN, Basis.OWN);
        Plan asStored = asConfigured.with(stored.voters());
        if (settings.hasVoters(stored.voters())
                || peers.find(peer -> peer.hasLeader() && runsWithStoredVoters(peer))
                        .isPresent()) {
            return asStored;
        } else if (peers.isLooking()) {
            return asStored.held(Hold.LOOKING);
        }
        boolean grows = settings.changes() == Changes.BY_LEADER
                && stored.voters().isPartOf(settings.voters())
                && peers.hasEmptyDiskAmong(settings.voters().without(stored.voters()));
        return grows ? new Plan(stored.voters(), Lineage.UNKNOWN, Basis.FULL_STOP) : asConfigured;
    }

    private Plan planAfterUpgrade() {
        Voters own = settings.voters();
        Plan asConfigured = new Plan(own, Lineage.UNKNOWN, Basis.OWN);
        Optional<NodeReport> same =
                peers.find(peer -> peer.isRunning() && (isConfigured(peer) || peer.hasChangedMembers()));
        if (same.isPresent()) {
            return new Plan(own, same.get().lineage(), Basis.OWN);
        }
        Optional<NodeReport> other = peers.find(peer -> peer.isRunning()
                && peer.voters().contains(settings.self())
                && (peer.hasLeader() || peers.wasMet(peer.node())));
        if (other.isPresent()) {
            return new Plan(other.get().voters(), other.get().lineage(), Basis.OWN);
        } else if (peers.isAcceptedByEarlierRelease()) {
            return asConfigured;
        } else if (peers.isLooking()) {
            return asConfigured.held(Hold.LOOKING);
        } else if (!peers.findRefusing().isEmpty()) {
            return asConfigured.held(Hold.REFUSED, peers.findRefusing());
        }
        return settings.isRestored() ? asConfigured : new Plan(own, Lineage.foundedBy(own), Basis.OWN);
    }
}
