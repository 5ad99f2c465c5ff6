package dev.regente.election.confirmation;

import dev.regente.election.confirmation.FoundingRecord.Standing;
import dev.regente.election.confirmation.FoundingSettings.Changes;
import dev.regente.election.confirmation.NodeReport.Stage;
import dev.regente.election.confirmation.Plan.Basis;
import dev.regente.election.confirmation.Plan.Hold;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replaces the whole list of voters where no leader can change them one at a time (rule F4). An old voter first
 * <i>gives up</i> the old list: it stores that it no longer votes with it. Once a majority has, the old list can elect
 * nobody, and the new one applies. {@code docs/spec/Founding.tla} is the model of these steps.
 */
final class VoterReplacement {
    static final String LEASE_END = "LEASE-END";

    /** How far this process has come with the list in its settings. */
    private enum Phase {
        IDLE,
        /** It has stopped voting, but a leader may still rely on its last acknowledgement. */
        AWAITS_LEASE_END,
        AWAITS_WRITE,
        /** It reports that it has given up the old list. */
        GIVEN_UP,
        /** A majority has given up. The new list is reported and used only once it is durable. */
        STORES_NEW_LIST
    }

    private final FoundingSettings settings;
    private final OwnState own;
    private final PeerReports peers;

    private Phase phase = Phase.IDLE;
    /** The list for which the stored voters were given up, also by an earlier process; otherwise empty. */
    private final TreeSet<NodeId> givenUpFor = new TreeSet<>();

    VoterReplacement(FoundingSettings settings, OwnState own, PeerReports peers) {
        this.settings = settings;
        this.own = own;
        this.peers = peers;
    }

    void start(Value.Rec record) {
        givenUpFor.addAll(NodeIds.decode(record.has("givenUpFor") ? record.text("givenUpFor") : ""));
    }

    /** Returns the record to write, which is ahead of the one in use while the new list is being stored. */
    Value.Rec toRecord() {
        return phase == Phase.STORES_NEW_LIST
                ? createReplacedRecord().toValue()
                : own.stored.toValue().with("givenUpFor", NodeIds.encode(givenUpFor));
    }

    private FoundingRecord createReplacedRecord() {
        Voters list = settings.voters();
        return own.stored
                .with(Standing.MEMBER)
                .with(list)
                .with(own.stored.lineage().continuedBy(list));
    }

    boolean hasGivenUp() {
        return !givenUpFor.isEmpty();
    }

    boolean reportsGivenUp() {
        return phase == Phase.GIVEN_UP || phase == Phase.STORES_NEW_LIST;
    }

    void onLeaseEnd() {
        phase = phase == Phase.AWAITS_LEASE_END ? Phase.AWAITS_WRITE : phase;
    }

    /** Takes the steps that are due. {@code isDurable} says whether all records so far are on the disk. */
    void update(boolean isDurable, Host<NodeReport> host) {
        if (own.hasChangedMembers() || own.stored.isStopped() || own.voters().isUnknown()) {
            return;
        }
        if (phase == Phase.STORES_NEW_LIST) {
            if (isDurable) {
                finish(createReplacedRecord());
            }
            return;
        }
        findSuccessor().filter(this::mayFollow).ifPresent(this::follow);
        if (isEditWithdrawn() && findVotersThatMayApplyEdit().isEmpty()) {
            givenUpFor.clear();
        }
        if (phase == Phase.IDLE
                && (hasGivenUp()
                        ? !isEditWithdrawn()
                        : isDue() && findMissingVoters().isEmpty())) {
            givenUpFor.addAll(settings.voters().ids());
            own.stored = own.stored.isFormerMember() ? own.stored : own.stored.with(Standing.AWAITS_VOTE);
            phase = Phase.AWAITS_LEASE_END;
            host.startTimer(LEASE_END, settings.leaseNanos(), settings.leaseNanos());
        } else if (phase == Phase.AWAITS_WRITE && isDurable) {
            phase = Phase.GIVEN_UP;
        }
        if (phase == Phase.GIVEN_UP) {
            storeNewListIfMajorityHasGivenUp();
        }
    }

    private void finish(FoundingRecord replaced) {
        own.stored = replaced;
        // The leader of the old list may have reported before a majority gave that list up, and hang since.
        peers.forgetWhoIsApart();
        givenUpFor.clear();
        phase = Phase.IDLE;
    }

    /** Returns the plan of a node that must not vote with its stored voters; empty if it may. */
    Optional<Plan> findHold() {
        Plan asStored = new Plan(own.voters(), own.stored.lineage(), Basis.OWN);
        Optional<NodeReport> successor = own.isSettled ? Optional.empty() : findSuccessor();
        if (successor.isPresent()) {
            return Optional.of(
                    asStored.held(Hold.LEFT_BEHIND, successor.get().voters().ids()));
        } else if (isEditWithdrawn()) {
            return Optional.of(asStored.held(Hold.WITHDRAWS_EDIT, findVotersThatMayApplyEdit()));
        } else if (hasGivenUp()) {
            Set<NodeId> awaited = listOtherRemainingVoters();
            findVotersThatGaveUp().forEach(peer -> awaited.remove(peer.node()));
            return Optional.of(
                    phase == Phase.GIVEN_UP ? asStored.held(Hold.AWAITS_VOTERS, awaited) : asStored.held(Hold.LOOKING));
        }
        boolean waits = !own.isSettled && !settings.isDiskless() && isDue();
        return waits ? Optional.of(asStored.held(Hold.AWAITS_VOTERS, findMissingVoters())) : Optional.empty();
    }

    // --- giving up the old list

    /** Returns whether a majority of the old voters has this node's list, and no running cluster needs this node. */
    private boolean isDue() {
        Voters old = own.voters();
        boolean takesPart = settings.isDiskless() || (own.stored.isFormerMember() && old.contains(settings.self()));
        if (settings.changes() == Changes.BY_LEADER
                || own.hasChangedMembers()
                || !takesPart
                || old.ids().equals(settings.voters().ids())
                || peers.isLooking()
                || findOldVotersWithSameList().size() < old.quorum()) {
            return false;
        }
        if (!findVotersThatGaveUp().isEmpty()) {
            return true;
        } else if (settings.isDiskless()) {
            return old.without(settings.voters()).stream().allMatch(peers::isAbsent);
        }
        return !own.isSettled
                && peers.find(peer -> peer.isRunning() && old.contains(peer.node()) && isOfOwnLineage(peer))
                        .isEmpty();
    }

    private Set<NodeId> findOldVotersWithSameList() {
        Set<NodeId> ids = new TreeSet<>(List.of(settings.self()));
        peers.findAll(peer -> hasSameList(peer) && (peer.stage() != Stage.NEW || settings.isDiskless()))
                .forEach(peer -> ids.add(peer.node()));
        ids.retainAll(own.voters().ids());
        ids.retainAll(settings.voters().ids());
        return ids;
    }

    /** Returns the voters without which the new list could not elect. A new disk gets its vote only from all others. */
    private Set<NodeId> findMissingVoters() {
        Set<NodeId> missing = new TreeSet<>();
        if (settings.isDiskless()
                || findOldVotersWithSameList().size() < settings.voters().quorum()) {
            missing.addAll(settings.voters().ids());
            missing.remove(settings.self());
            peers.findAll(this::hasSameList).forEach(peer -> missing.remove(peer.node()));
        }
        return missing;
    }

    private boolean hasSameList(NodeReport peer) {
        return peer.wanted().equals(settings.voters().ids()) && peer.stage() != Stage.STOPPED && isOfOwnLineage(peer);
    }

    private boolean isOfOwnLineage(NodeReport peer) {
        return !peer.ranAs().differsFrom(own.stored.lineage());
    }

    private List<NodeReport> findVotersThatGaveUp() {
        // A sole voter without a disk gives up by restarting, because it never adopts itself as the only voter.
        boolean restartSuffices =
                settings.isDiskless() && own.voters().members().size() == 1;
        return peers.findAnswers(peer -> own.voters().contains(peer.node())
                && hasSameList(peer)
                && (peer.edit().hasGivenUp() || (restartSuffices && peer.stage() == Stage.NEW)));
    }

    private void storeNewListIfMajorityHasGivenUp() {
        List<NodeReport> others = findVotersThatGaveUp();
        int count = others.size() + (own.voters().contains(settings.self()) ? 1 : 0);
        // A node that withdraws asks only the voters of the new list, so no other node may decide.
        if (count >= own.voters().quorum() && settings.voters().contains(settings.self())) {
            own.stored = own.stored.withTermFloor(
                    others.stream().mapToLong(NodeReport::termFloor).reduce(Math.max(1, own.term), Math::max));
            phase = Phase.STORES_NEW_LIST;
        }
    }

    // --- withdrawing an edit

    private boolean isEditWithdrawn() {
        return hasGivenUp() && !givenUpFor.equals(settings.voters().ids());
    }

    /**
     * Returns the voters that may have counted this node, or still may. A process with another list never will, and its
     * successor must ask this node again.
     */
    private Set<NodeId> findVotersThatMayApplyEdit() {
        Set<NodeId> ids = listOtherRemainingVoters();
        peers.findAnswers(peer -> !peer.wanted().equals(givenUpFor) && isOfOwnLineage(peer))
                .forEach(peer -> ids.remove(peer.node()));
        return ids;
    }

    private Set<NodeId> listOtherRemainingVoters() {
        Set<NodeId> ids = own.voters().retain(givenUpFor).ids();
        ids.remove(settings.self());
        return ids;
    }

    // --- following a list that others have applied

    /** Returns a peer whose voters have replaced the stored ones, unless those still have a leader. */
    private Optional<NodeReport> findSuccessor() {
        boolean hasLeader = own.leader != null
                || peers.find(peer -> peer.hasLeader()
                                && peer.voters().ids().equals(own.voters().ids())
                                && isOfOwnLineage(peer))
                        .isPresent();
        return hasLeader || !own.stored.isFormerMember()
                ? Optional.empty()
                : peers.findAnswers(this::isSuccessor).stream().findFirst();
    }

    private boolean isSuccessor(NodeReport peer) {
        Lineage lineage = own.stored.lineage();
        if (peer.stage() == Stage.STOPPED) {
            return false;
        } else if (peer.ranAs().descendsFrom(lineage)) {
            return true;
        }
        // While this node was stopped, the other diskless voters have restarted, and founded the cluster again.
        if (settings.isDiskless()
                && !own.isSettled
                && peer.isRunning()
                && own.voters().ids().equals(peer.voters().ids())) {
            return lineage.differsFrom(peer.ranAs())
                    && peer.ranAs().equals(Lineage.foundedBy(peer.voters()))
                    && peers.find(other -> other.isRunning() && other.ranAs().equals(lineage))
                            .isEmpty();
        }
        // No lineage shows the descent if this node has none, or if diskless voters have all restarted.
        return (settings.isDiskless() || (lineage.isUnknown() && peer.termFloor() > 0))
                && settings.changes() != Changes.BY_LEADER
                && peer.isRunning()
                && !lineage.descendsFrom(peer.ranAs())
                && settings.hasVoters(peer.voters())
                && !own.voters().ids().equals(peer.voters().ids());
    }

    private boolean mayFollow(NodeReport successor) {
        Voters old = own.voters();
        boolean isLeftOut = old.contains(settings.self()) && !successor.voters().contains(settings.self());
        boolean isNextList = successor.ranAs().equals(own.stored.lineage().continuedBy(successor.voters()));
        if (successor.ranAs().hasDropped(own.stored.lineage(), own.disk)) {
            return false;
        } else if (settings.hasLog() && (isLeftOut || !isNextList)) {
            return false; // Its log may have entries that the others lack.
        } else if (settings.changes() == Changes.BY_LEADER) {
            return !own.isSettled && !isLeftOut;
        }
        // In release 0.7 a minority could replace the voters, which must not draw a running node away.
        return !own.isSettled || old.hasMajorityAmong(successor.voters().ids());
    }

    private void follow(NodeReport successor) {
        Voters voters = successor.voters();
        finish(own.stored
                .with(voters.contains(settings.self()) ? Standing.MEMBER : Standing.AWAITS_VOTE)
                .with(settings.complete(voters))
                .with(successor.ranAs())
                .withTermFloor(successor.termFloor()));
    }

    void saveOrRestoreFields(StateFields state) {
        phase = state.constant("phase", phase);
        state.nodes("givenUpFor", givenUpFor);
    }
}
