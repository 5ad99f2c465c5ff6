package dev.regente.election.founding;

import dev.regente.election.founding.FoundingRecord.Standing;
import dev.regente.election.founding.NodeReport.Stage;
import dev.regente.election.founding.Plan.Basis;
import dev.regente.election.founding.Plan.Hold;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Kernel} that looks for a running cluster, remembers the voters with which its node has run, and notices
 * other clusters of the same name. It publishes a {@link Decision}.
 *
 * <p>Its only message is this node's {@link #report}. The host answers each report that a peer sends with this node's,
 * and delivers either the peer's answer or {@link FoundingAsk.NoAnswer} for each report that this kernel sends.
 */
public final class FoundingKernel implements Kernel<NodeReport> {
    /** The name of the kernel's store. Only its last record counts. */
    public static final String STORE = "voters";

    private static final String LOOK_END = "LOOK-END";
    private static final String ASK_AWAITED = "ASK-AWAITED";
    private static final String ASK = "ASK";
    private static final long ASK_AWAITED_NANOS = 100_000_000L;
    private static final long ASK_NANOS = 1_000_000_000L;

    private final FoundingSettings settings;
    private final PeerReports peers;
    private final FullStopChanges changes;

    private FoundingRecord stored = FoundingRecord.NEW;
    private boolean isStarted;
    private boolean hasVotedBefore;
    private boolean hasWriteFailed;
    private boolean isAsking;
    /** Whether this node has voted or known a leader since its start, so that its voters are fixed. */
    private boolean isSettled;

    private @Nullable NodeId leader;
    private Voters changed = Voters.UNKNOWN;
    /** Follows from the other fields; null before the start. */
    private @Nullable Decision decision;

    public FoundingKernel(FoundingSettings settings) {
        this.settings = settings;
        this.peers = new PeerReports(settings);
        this.changes = new FullStopChanges(settings, peers);
    }

    // --- queries, after the start

    /** Returns what this node tells its peers. */
    public NodeReport report() {
        Plan plan = decision.plan();
        return new NodeReport(
                settings.self(),
                findStage(plan),
                plan.voters(),
                plan.lineage(),
                stored.isFormerMember() ? stored.lineage() : Lineage.UNKNOWN,
                leader,
                !changed.isUnknown(),
                settings.isRestored(),
                settings.voters().ids(),
                decision.unfinished());
    }

    private Stage findStage(Plan plan) {
        if (plan.hold() == Hold.FOUNDED_APART || plan.hold() == Hold.LEFT_BEHIND) {
            return Stage.STOPPED;
        } else if (!stored.isFormerMember()) {
            return Stage.NEW;
        }
        boolean isUnedited = settings.hasVoters(stored.voters()) && plan.basis() == Basis.OWN;
        return isSettled || isUnedited ? Stage.RUNNING : Stage.EDITED;
    }

    /** Returns the peers in the settings and among the voters, with their addresses. */
    public Map<NodeId, String> listPeers() {
        Map<NodeId, String> addresses = listMembers();
        // A node that only the settings name may belong to another cluster (F6).
        settings.voters().members().forEach(each -> addresses.putIfAbsent(each.id(), each.address()));
        addresses.remove(settings.self());
        return addresses;
    }

    /** Returns the peers that may belong to this node's cluster, with their addresses. */
    private Map<NodeId, String> listMembers() {
        Map<NodeId, String> addresses = new TreeMap<>();
        stored.voters().members().forEach(each -> addresses.put(each.id(), each.address()));
        if (changed.isUnknown()) {
            settings.members().forEach(each -> addresses.put(each.id(), each.address()));
        } else {
            addresses.clear();
            changed.members().forEach(each -> addresses.put(each.id(), each.address()));
        }
        addresses.remove(settings.self());
        return addresses;
    }

    // --- events

    @Override
    public void on(Event<NodeReport> event, Host<NodeReport> host) {
        FoundingRecord before = stored;
        if (event instanceof Event.Started<NodeReport> start) {
            before = start.restored().last(STORE).map(FoundingRecord::fromValue).orElse(null);
            start(before, host);
        } else if (event instanceof Event.Asked<NodeReport> it && it.ask() instanceof FoundingAsk ask) {
            handleRequest(ask, host.now());
        } else if (event instanceof Event.Received<NodeReport> it) {
            changes.onReport(it.message());
            peers.add(it.message(), host.now());
        } else if (event instanceof Event.LinkUp<NodeReport> it) {
            peers.setConnected(it.peer(), true);
        } else if (event instanceof Event.LinkDown<NodeReport> it) {
            peers.setConnected(it.peer(), false);
        } else if (event instanceof Event.PersistFailed<NodeReport>) {
            hasWriteFailed = true;
        } else if (event instanceof Event.TimerFired<NodeReport> it
                && it.timer().equals(LOOK_END)) {
            peers.stopAwaitingVoters();
        }
        if (!isStarted) {
            return;
        }
        peers.removeOld(host.now());
        Decision previous = decision;
        updateRecord();
        decision = decide();
        if (!stored.equals(before) && !hasWriteFailed) {
            host.persist(STORE, stored.toValue());
        }
        if (previous != null && !isSettled && decision.plan().leavesGroupOf(previous.plan())) {
            // The connections are about to close. Without a hold, that could make this node a candidate among the
            // previous voters, and its vote would then make the new plan final.
            host.publish(previous.with(previous.plan().held(Hold.LOOKING)));
        }
        if (!decision.equals(previous)) {
            host.publish(decision);
        }
        sendReports(event, previous == null || !previous.plan().equals(decision.plan()), host);
    }

    private void start(@Nullable FoundingRecord last, Host<NodeReport> host) {
        isStarted = true;
        stored = last == null ? FoundingRecord.NEW : last;
        Set<NodeId> voters = settings.voters().ids();
        if (hasVotedBefore && !stored.isFormerMember()) {
            stored = inferRecord();
            voters.addAll(peers.listMet());
        }
        voters.addAll(stored.voters().ids());
        peers.beginLook(listMembers().keySet(), voters);
        if (peers.isLooking()) {
            host.startTimer(LOOK_END, settings.lookNanos(), settings.lookNanos());
        }
        if (!changed.isUnknown()) {
            settle();
            changes.onStartWithChangedMembers(stored.voters(), changed);
        }
    }

    /**
     * Returns the record for a directory that has voted, but has not stored with which voters. It has met a majority of
     * them, so if it has met no majority of those in the settings, the cluster is about to grow.
     */
    private FoundingRecord inferRecord() {
        Set<NodeId> known = peers.listMet();
        known.add(settings.self());
        Voters earlier = settings.voters().retain(known);
        boolean grows = settings.changes() != FoundingSettings.Changes.AT_FULL_STOP
                && !settings.isRestored()
                && changed.isUnknown()
                && earlier.ids().equals(known)
                && earlier.canElect()
                && known.size() < settings.voters().quorum();
        return grows
                ? new FoundingRecord(Standing.MEMBER, earlier, Lineage.foundedBy(earlier))
                : FoundingRecord.NEW.with(Standing.MEMBER);
    }

    private void handleRequest(FoundingAsk ask, long nowNanos) {
        if (ask instanceof FoundingAsk.VotedBefore it) {
            hasVotedBefore = true;
            peers.addMet(it.met());
        } else if (ask instanceof FoundingAsk.NoAnswer it) {
            peers.onNoAnswer(it.peer(), it.hangs());
        } else if (ask instanceof FoundingAsk.GreetedWithOtherVoters it) {
            // A peer that this node cannot ask matters only if it may be a voter that the edited settings lack.
            if (peers.wasMet(it.peer()) && !listPeers().containsKey(it.peer())) {
                peers.add(NodeReport.ofEarlierRelease(it.peer(), Voters.UNKNOWN, null), nowNanos);
            }
        } else if (ask instanceof FoundingAsk.Progress it) {
            leader = it.leader();
            // An election that closes no longer reports its members.
            changed = it.changed().isUnknown() ? changed : it.changed();
            if (isStarted && !isSettled && (leader != null || it.hasVoted() || !changed.isUnknown())) {
                settle();
            }
        }
    }

    /** Makes the present plan final, because the elections have acted on it. */
    private void settle() {
        if (stored.isStopped()) {
            return;
        }
        isSettled = true;
        // Changed members prove nothing about a lineage that this node has only assumed. One that it has seen on a
        // peer is that of the cluster from which the members came.
        boolean takesPlan =
                changed.isUnknown() || (decision != null && decision.plan().basis() == Basis.SEEN);
        Voters voters = takesPlan ? decision.plan().voters() : stored.voters();
        Lineage lineage = takesPlan ? decision.plan().lineage() : stored.lineage();
        boolean awaitsVote = stored.standing() == Standing.SAW_CLUSTER || stored.standing() == Standing.AWAITS_VOTE;
        stored = new FoundingRecord(awaitsVote ? Standing.AWAITS_VOTE : Standing.MEMBER, voters, lineage);
    }

    // --- decisions

    private void updateRecord() {
        if (!isSettled && !stored.isFormerMember()) {
            Plan plan = choosePlan();
            if (plan.basis() == Basis.SEEN) {
                stored = new FoundingRecord(
                        Standing.SAW_CLUSTER,
                        plan.hold() == Hold.REFUSED ? Voters.UNKNOWN : plan.voters(),
                        plan.lineage());
            }
            return;
        }
        Voters voters = currentVoters();
        boolean lacksVote = settings.voters().contains(settings.self()) && !voters.contains(settings.self());
        if (stored.standing() == Standing.AWAITS_VOTE && !lacksVote) {
            stored = stored.with(Standing.MEMBER);
        }
        if (!changed.isUnknown() && changed.ids().equals(settings.voters().ids())) {
            stored = stored.with(settings.voters());
        }
        if (isSettled && stored.lineage().isUnknown() && !settings.isRestored()) {
            stored = stored.with(learnLineage(voters));
        }
        if (!stored.isStopped()) {
            peers.find(peer -> isForeign(peer) && peer.hasLeader() && voters.isPartOf(peer.voters()))
                    .ifPresent(larger -> stored = stored.asStoppedBy(larger.voters()));
        }
    }

    private Voters currentVoters() {
        return changed.isUnknown() ? stored.voters() : changed;
    }

    /** Takes the lineage of a connected peer. If a majority has none, their cluster counts as founded by them. */
    private Lineage learnLineage(Voters voters) {
        var fellows = peers.findAll(peer -> peer.stage() == Stage.RUNNING && peers.isConnected(peer.node()));
        long voting =
                fellows.stream().filter(peer -> voters.contains(peer.node())).count()
                        + (voters.contains(settings.self()) ? 1 : 0);
        return fellows.stream()
                .map(NodeReport::lineage)
                .filter(lineage -> !lineage.isUnknown())
                .findFirst()
                .orElse(changed.isUnknown() && voting >= voters.quorum() ? Lineage.foundedBy(voters) : Lineage.UNKNOWN);
    }

    /** Returns whether the peer belongs to another cluster, in a way that the rules R14 and R15 do not cover (F6). */
    private boolean isForeign(NodeReport peer) {
        // R15 stops a sole voter only over a connection, which the changed members open only if they list it.
        boolean meetsChangedMembers = changed.isUnknown()
                ? peer.hasChangedMembers() && stored.voters().isOneOf(peer.voters())
                : !peer.hasChangedMembers() && peer.voters().isOneOf(changed);
        if (!stored.isFormerMember()
                || peer.stage() == Stage.NEW
                || peers.isConnected(peer.node())
                || settings.isRestored()
                || peer.isRestored()
                || meetsChangedMembers) {
            return false;
        }
        if (leadsApartFrom(peer)) {
            return true;
        }
        Lineage own = stored.lineage();
        if (own.isUnknown() || peer.ranAs().isUnknown()) {
            return changed.isUnknown()
                    && !peer.hasChangedMembers()
                    && leader != null
                    && peer.hasLeader()
                    && !leader.equals(peer.leader())
                    && !peer.voters().ids().equals(stored.voters().ids());
        }
        // Voters that were replaced at a full stop are another cluster only if they have gone on by themselves.
        return own.isForeignTo(peer.ranAs())
                || (own.descendsFrom(peer.ranAs()) && peer.hasLeader())
                || (peer.ranAs().descendsFrom(own) && isSettled);
    }

    /** A lineage repeats if the founders of a cluster, after their removal, found another with empty disks. */
    private boolean leadsApartFrom(NodeReport peer) {
        return leader != null
                && peer.hasLeader()
                && !peer.voters().isUnknown()
                && !peer.voters().contains(leader)
                && !currentVoters().contains(peer.leader())
                && peers.hasReportedWithoutConnection(peer.node());
    }

    private Plan choosePlan() {
        if (stored.isStopped()) {
            return new Plan(currentVoters(), stored.lineage(), Basis.OWN)
                    .held(Hold.FOUNDED_APART, stored.stoppedBy().ids());
        }
        Plan plan = isSettled
                ? new Plan(currentVoters(), stored.lineage(), Basis.OWN)
                : new Planner(settings, stored, peers).choosePlan();
        return hasWriteFailed ? plan.held(Hold.CANNOT_WRITE) : plan;
    }

    private Decision decide() {
        Plan plan = choosePlan();
        changes.update(plan, isSettled);
        NodeId self = settings.self();
        boolean lacksVote = settings.voters().contains(self) && !plan.voters().contains(self);
        Map<NodeId, Voters> foreign = new TreeMap<>();
        peers.findAll(this::isForeign).forEach(peer -> foreign.put(peer.node(), peer.voters()));
        return new Decision(
                plan,
                !changed.isUnknown(),
                changes.isEditedAfterChange(),
                lacksVote && (stored.standing() != Standing.MEMBER || plan.basis() == Basis.SEEN),
                lacksVote && plan.hold() == Hold.NONE ? changes.chooseJoin(plan) : Decision.Join.NO,
                changes.listUnfinished(),
                self.equals(leader) ? changes.findVotersToRemove(plan) : new TreeSet<>(),
                foreign);
    }

    // --- reports

    /** Reports to the peers whose answers may matter. A node whose peers are all connected sends none. */
    private void sendReports(Event<NodeReport> event, boolean hasNewPlan, Host<NodeReport> host) {
        String timer = event instanceof Event.TimerFired<NodeReport> it ? it.timer() : "";
        boolean asksAll = !isSettled || decision.awaitsVote() || changes.awaitsRemoval(decision.plan());
        boolean asksAgain = !peers.isEmpty();
        for (NodeId peer : listPeers().keySet()) {
            boolean isOfInterest = asksAll || !peers.isConnected(peer);
            boolean isNewLink = event instanceof Event.LinkUp<NodeReport> it
                    && it.peer().equals(peer)
                    && stored.lineage().isUnknown();
            boolean isAwaited = !isSettled && peers.isAwaited(peer);
            if (hasNewPlan
                    || isNewLink
                    || (timer.equals(ASK) && isOfInterest)
                    || (timer.equals(ASK_AWAITED) && isAwaited)) {
                host.send(peer, report());
                if (isAwaited) {
                    host.startTimer(ASK_AWAITED, ASK_AWAITED_NANOS, ASK_AWAITED_NANOS);
                }
            }
            asksAgain |= isOfInterest;
        }
        isAsking &= !timer.equals(ASK);
        if (asksAgain && !isAsking) {
            isAsking = true;
            host.startTimer(ASK, ASK_NANOS, ASK_NANOS);
        }
    }

    // --- state

    @Override
    public Value save() {
        return StateFields.save("founding", this::saveOrRestoreFields);
    }

    @Override
    public void restore(Value state) {
        StateFields.restore(state, this::saveOrRestoreFields);
        decision = isStarted ? decide() : null;
    }

    private void saveOrRestoreFields(StateFields state) {
        stored = state.value("stored", stored, FoundingRecord::toValue, FoundingRecord::fromValue);
        isStarted = state.flag("started", isStarted);
        hasVotedBefore = state.flag("votedBefore", hasVotedBefore);
        hasWriteFailed = state.flag("writeFailed", hasWriteFailed);
        isAsking = state.flag("asking", isAsking);
        isSettled = state.flag("settled", isSettled);
        leader = state.node("leader", leader);
        changed = Voters.decode(state.text("changed", changed.encode()));
        state.part("peers", peers::saveOrRestoreFields);
        state.part("changes", changes::saveOrRestoreFields);
    }
}
