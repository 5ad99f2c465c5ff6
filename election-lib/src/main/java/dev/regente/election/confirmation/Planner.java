package dev.regente.election.confirmation;

import dev.regente.election.confirmation.FoundingRecord.Standing;
import dev.regente.election.confirmation.FoundingSettings.Changes;
import dev.regente.election.confirmation.NodeReport.Stage;
import dev.regente.election.confirmation.Plan.Basis;
import dev.regente.election.confirmation.Plan.Hold;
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
            plan = planForFormerMember();
        }
        return plan;
    }

    // --- a new node (F1, F2)

    private Plan planForNewNode() {
        Voters own = settings.voters();
        Plan asConfigured = new Plan(own, Lineage.UNKNOWN, Basis.OWN);
        if (!own.contains(settings.self())) {
            return new Plan(own, findForcedLineage().orElse(Lineage.UNKNOWN), Basis.OWN);
        }
        if (hasSeenClusterEnd()) {
            return planFounding(asConfigured);
        }
        Optional<NodeReport> same =
                peers.find(peer -> peer.isRunning() && (isConfigured(peer) || hasGrownInOtherOrder(peer)));
        Optional<Plan> other = same.isPresent() ? Optional.empty() : findClusterToJoin();
        if (other.isPresent()) {
            // This holds for a replacement disk too, because a member with other voters may refuse its connection.
            return other.get();
        } else if (settings.disk() == FoundingSettings.Disk.REPLACEMENT) {
            return planForReplacement(same);
        } else if (same.isPresent()) {
            Lineage lineage = same.get().lineage();
            // Restored nodes may still be founding the cluster that this peer already reports.
            boolean mayFound = settings.isRestored() && !lineage.differsFrom(Lineage.foundedBy(own));
            return new Plan(own, lineage, mayFound ? Basis.OWN : Basis.SEEN);
        }
        Set<NodeId> stopped = new TreeSet<>();
        peers.findAll(peer -> peer.stage() == Stage.STOPPED && own.contains(peer.node()))
                .forEach(peer -> stopped.add(peer.node()));
        Plan besideMember = new Plan(own, Lineage.UNKNOWN, Basis.SEEN);
        if (!stopped.isEmpty()) {
            return besideMember.held(Hold.REFUSED, stopped);
        } else if (peers.isLooking()) {
            return asConfigured.held(Hold.LOOKING);
        } else if (stored.standing() == Standing.SAW_CLUSTER) {
            return besideMember.held(Hold.REFUSED);
        }
        return planFounding(asConfigured);
    }

    /** A replacement is never held, so that it can complete. It founds a cluster with the lineage of any other new node. */
    private Plan planForReplacement(Optional<NodeReport> same) {
        Voters own = settings.voters();
        Lineage lineage = findForcedLineage()
                .or(() -> same.map(NodeReport::lineage))
                .orElse(peers.areAllNew() ? Lineage.foundedBy(own) : Lineage.UNKNOWN);
        return new Plan(own, lineage, Basis.OWN);
    }

    /** A node without a lineage learns it over a connection, but a forced cluster accepts none from such a node. */
    private Optional<Lineage> findForcedLineage() {
        return peers.findAnswers(peer -> peer.isRunning() && peer.lineage().isForced()).stream()
                .findFirst()
                .map(NodeReport::lineage);
    }

    /** Returns the plan to follow the cluster of a former member that this node sees, or has seen before. */
    private Optional<Plan> findClusterToJoin() {
        boolean hasSeen =
                stored.standing() == Standing.SAW_CLUSTER && !stored.voters().isUnknown();
        return peers.find(peer -> peer.isRunning() && hasVotersBesideSelf(peer) && !isOutsider(peer))
                .or(() -> peers.find(peer -> peer.stage() == Stage.EDITED && isConfigured(peer)))
                .or(() -> peers.find(
                        peer -> peer.stage() == Stage.EDITED && hasVotersBesideSelf(peer) && !isOutsider(peer)))
                .map(peer -> new Plan(peer.voters(), peer.lineage(), Basis.SEEN))
                .or(() -> Optional.of(new Plan(stored.voters(), stored.lineage(), Basis.SEEN))
                        .filter(any -> hasSeen));
    }

    /** Without disks, nothing is left of a cluster once all its voters have restarted, even if not at the same time. */
    private boolean hasSeenClusterEnd() {
        return settings.isDiskless()
                && stored.standing() == Standing.SAW_CLUSTER
                && settings.hasVoters(stored.voters())
                && peers.areAllNew()
                && listMissingFounders(settings.voters()).isEmpty();
    }

    /** A silent voter may belong to a cluster. Restored nodes replace that cluster on purpose, so a majority will do. */
    private Plan planFounding(Plan asConfigured) {
        if (settings.isRestored()) {
            return asConfigured;
        }
        Voters own = settings.voters();
        Set<NodeId> missing = listMissingFounders(own);
        return missing.isEmpty()
                ? new Plan(own, Lineage.foundedBy(own), Basis.OWN)
                : asConfigured.held(Hold.AWAITS_FOUNDERS, missing);
    }

    /** Returns those of the other voters that have not answered that they are new, and have this node's settings. */
    Set<NodeId> listMissingFounders(Voters voters) {
        Set<NodeId> missing = voters.ids();
        missing.remove(settings.self());
        peers.findAnswers(peer -> peer.stage() == Stage.NEW && isConfigured(peer))
                .forEach(peer -> missing.remove(peer.node()));
        return missing;
    }

    /** Returns whether the peer runs with the voters in this node's settings. */
    private boolean isConfigured(NodeReport peer) {
        return settings.hasVoters(peer.voters());
    }

    /** A restored node must not keep the ring of such a peer, which may be left over from an earlier restore. */
    private boolean hasGrownInOtherOrder(NodeReport peer) {
        return settings.isRestored()
                && peer.hasChangedMembers()
                && peer.voters().ids().equals(settings.voters().ids());
    }

    /** An observer of this node's lost disk is no cluster: this node would be its only voter. */
    private boolean hasVotersBesideSelf(NodeReport peer) {
        return peer.voters().ids().stream().anyMatch(id -> !id.equals(settings.self()));
    }

    /** Returns whether the settings lack this peer, and list a member of another cluster that this node can join. */
    private boolean isOutsider(NodeReport peer) {
        return !settings.voters().contains(peer.node())
                && peers.find(listed -> settings.voters().contains(listed.node())
                                && (listed.isRunning() || listed.stage() == Stage.EDITED)
                                && hasVotersBesideSelf(listed)
                                && peer.ranAs().differsFrom(listed.ranAs())
                                && !peer.ranAs().descendsFrom(listed.ranAs()))
                        .isPresent();
    }

    // --- a former member (F3)

    /** Keeps the stored voters. Only their order can change here, which leaves all majorities as they are. */
    private Plan planForFormerMember() {
        Plan asStored = new Plan(stored.voters(), stored.lineage(), Basis.OWN);
        // The running nodes decide the order of the ring. Nodes that both count as running must not swap theirs.
        Optional<NodeReport> fellow = peers.find(peer -> runsWithStoredVoters(peer)
                && (peer.hasLeader()
                        || (awaitsFullStop() && stored.voters().contains(peer.node()))
                        || (!settings.hasVoters(stored.voters())
                                && !awaitsFullStop()
                                && peer.node().compareTo(settings.self()) < 0)));
        if (fellow.isPresent()) {
            Voters theirs = fellow.get().voters();
            return theirs.ids().equals(stored.voters().ids()) ? asStored.with(theirs) : asStored;
        } else if (!awaitsFullStop()) {
            return asStored;
        } else if (peers.isLooking()) {
            return asStored.held(Hold.LOOKING);
        }
        boolean isEditedOtherwise = peers.find(peer -> peer.stage() == Stage.EDITED
                        && stored.voters().contains(peer.node())
                        && !peer.wanted().equals(settings.voters().ids()))
                .isPresent();
        return isReordered() && !isEditedOtherwise ? asStored.with(settings.voters()) : asStored;
    }

    /** Returns whether the settings have an edit that applies only if no cluster runs. */
    boolean awaitsFullStop() {
        return isReordered() || (settings.changes() != Changes.BY_LEADER && !settings.hasVoters(stored.voters()));
    }

    boolean isReordered() {
        return !settings.hasVoters(stored.voters())
                && settings.voters().ids().equals(stored.voters().ids());
    }

    private boolean runsWithStoredVoters(NodeReport peer) {
        return peer.isRunning()
                && !peer.lineage().differsFrom(stored.lineage())
                && (peer.voters().ids().equals(stored.voters().ids()) || peer.hasChangedMembers());
    }

    // --- a directory of release 0.6, which has stored no voters

    private Plan planAfterUpgrade() {
        Voters own = settings.voters();
        Plan asConfigured = new Plan(own, Lineage.UNKNOWN, Basis.OWN);
        Optional<NodeReport> same = peers.find(peer ->
                peer.isRunning() && !peer.lineage().isForced() && (isConfigured(peer) || peer.hasChangedMembers()));
        if (same.isPresent()) {
            return new Plan(own, same.get().lineage(), Basis.OWN);
        }
        Optional<NodeReport> other = peers.find(peer -> peer.isRunning()
                && !peer.lineage().isForced()
                && peer.voters().contains(settings.self())
                && (peer.hasLeader() || peers.wasMet(peer.node())));
        if (other.isPresent()) {
            return new Plan(other.get().voters(), other.get().lineage(), Basis.OWN);
        } else if (peers.isLooking()) {
            return asConfigured.held(Hold.LOOKING);
        }
        return settings.isRestored() ? asConfigured : new Plan(own, Lineage.foundedBy(own), Basis.OWN);
    }
}
