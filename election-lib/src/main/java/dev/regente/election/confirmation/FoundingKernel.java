package dev.regente.election.confirmation;

import dev.regente.election.confirmation.FoundingRecord.Standing;
import dev.regente.election.confirmation.NodeReport.Stage;
import dev.regente.election.confirmation.Plan.Basis;
import dev.regente.election.confirmation.Plan.Hold;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Kernel} that looks for a running cluster, remembers the voters with which its node has run, and notices
 * other clusters of the same name. It publishes a {@link Decision}.
 *
 * <p>Its only message is this node's {@link #report}. The host answers each report that a peer sends with this node's,
 * and delivers either {@link FoundingAsk.Answer} or {@link FoundingAsk.NoAnswer} for each report that this kernel sends,
 * unless the answer is one that it cannot understand.
 */
public final class FoundingKernel implements Kernel<NodeReport> {
    /** The name of the kernel's store. Only its last record counts. */
    public static final String STORE = "voters";

    private static final String LOOK_END = "LOOK-END";
    private static final String ASK_AWAITED = "ASK-AWAITED";
    private static final String ASK = "ASK";
    private static final long ASK_AWAITED_NANOS = 100_000_000L;
    static final long ASK_NANOS = 1_000_000_000L;

    private final FoundingSettings settings;
    private final OwnState own = new OwnState();
    private final PeerReports peers;
    private final EditBacking edit;
    private final VoterReplacement replacement;
    private final OtherClusters others;

    private boolean isStarted;
    private boolean hasVotedBefore;
    private boolean hasWriteFailed;
    private boolean isAsking;
    /** See {@link Decision#awaitsMembers}. */
    private boolean awaitsMembers;
    /** See {@link Decision.Edit#isReordered}. */
    private boolean isReordered;
    /** The ticket of the last write; negative once that is durable. */
    private long pendingWrite = -1;

    // These two follow from the other fields, and are null before the start.
    private @Nullable Value written;
    private @Nullable Decision decision;

    public FoundingKernel(FoundingSettings settings) {
        this.settings = settings;
        this.peers = new PeerReports(settings);
        this.edit = new EditBacking(settings, own, peers);
        this.replacement = new VoterReplacement(settings, own, peers);
        this.others = new OtherClusters(settings, own, peers, edit);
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
                own.stored.ranAs(),
                own.leader,
                own.hasChangedMembers(),
                settings.isRestored(),
                settings.voters().ids(),
                new NodeReport.Edit(edit.listBacked(), decision.edit().agreed(), replacement.reportsGivenUp()),
                Math.max(own.stored.termFloor(), replacement.reportsGivenUp() ? own.term : 0));
    }

    private Stage findStage(Plan plan) {
        if (own.stored.isStopped() || plan.hold() == Hold.LEFT_BEHIND) {
            return Stage.STOPPED;
        } else if (!own.stored.isFormerMember()) {
            return Stage.NEW;
        }
        boolean isUndecided =
                !own.isSettled && (own.voters().isUnknown() || createPlanner().awaitsFullStop());
        return isUndecided || replacement.hasGivenUp() ? Stage.EDITED : Stage.RUNNING;
    }

    /** Returns the peers in the settings and among the voters, with their addresses. */
    public Map<NodeId, String> listPeers() {
        // A node that only the settings name may belong to another cluster (F6).
        Map<NodeId, String> addresses = settings.listAddresses();
        if (own.hasChangedMembers()) {
            addresses.keySet().retainAll(settings.voters().ids());
        }
        if (!isMovedCopy()) {
            listKnownVoters().members().forEach(each -> addresses.putIfAbsent(each.id(), each.address()));
            own.changed.members().forEach(each -> addresses.put(each.id(), each.address()));
        }
        addresses.remove(settings.self());
        return addresses;
    }

    /** The voters that a new node has only planned with bind it to nothing. */
    private Voters listKnownVoters() {
        return own.stored.standing() == Standing.NEW ? Voters.UNKNOWN : own.voters();
    }

    private boolean isMovedCopy() {
        return own.isCopy && settings.isMovedFrom(own.voters().members());
    }

    // --- events

    @Override
    public void on(Event<NodeReport> event, Host<NodeReport> host) {
        NodeReport reported = isStarted ? report() : null;
        handle(event, host);
        if (!isStarted) {
            return;
        }
        peers.removeOld(host.now());
        awaitsMembers = awaitsMembers && !peers.isLookOver() && !peers.areAllNew();
        updateRecord();
        edit.update();
        replacement.update(pendingWrite < 0 && !hasWriteFailed, host);
        others.update();
        Value record = toRecord();
        if (!record.equals(written) && !hasWriteFailed) {
            written = record;
            pendingWrite = host.persist(STORE, record);
        }
        Decision previous = decision;
        decision = decide();
        if (previous != null && !own.hasChangedMembers() && decision.plan().leavesGroupOf(previous.plan())) {
            // The connections are about to close. Without a hold, that could make this node a candidate among the
            // previous voters, and its vote would then make the new plan final.
            host.publish(previous.with(previous.plan().held(Hold.LOOKING)));
        }
        if (!decision.equals(previous)) {
            host.publish(decision);
        }
        // A node without a lineage learns it only from a peer that reports that it runs.
        boolean hasNews = previous == null
                || reported.stage() != report().stage()
                || !previous.plan().equals(decision.plan())
                || !reported.edit().equals(report().edit());
        sendReports(event, hasNews, host);
    }

    private void handle(Event<NodeReport> event, Host<NodeReport> host) {
        if (event instanceof Event.Started<NodeReport> it) {
            start(it, host);
        } else if (event instanceof Event.Asked<NodeReport> it && it.ask() instanceof FoundingAsk ask) {
            handleRequest(ask, host.now());
        } else if (event instanceof Event.Received<NodeReport> it) {
            peers.add(it.message(), host.now());
        } else if (event instanceof Event.LinkUp<NodeReport> it) {
            peers.setConnected(it.peer(), true);
        } else if (event instanceof Event.LinkDown<NodeReport> it) {
            peers.setConnected(it.peer(), false);
        } else if (event instanceof Event.Durable<NodeReport> it && it.ticket() >= pendingWrite) {
            pendingWrite = -1;
        } else if (event instanceof Event.PersistFailed<NodeReport>) {
            hasWriteFailed = true;
        } else if (isTimer(event, LOOK_END)) {
            peers.endLook();
        } else if (isTimer(event, VoterReplacement.LEASE_END)) {
            replacement.onLeaseEnd();
        }
    }

    private static boolean isTimer(Event<NodeReport> event, String timer) {
        return event instanceof Event.TimerFired<NodeReport> it && it.timer().equals(timer);
    }

    private void start(Event.Started<NodeReport> start, Host<NodeReport> host) {
        // Without a disk, the record outlasts a stop only together with the votes that it explains.
        Value.Rec record = (Value.Rec) start.restored()
                .last(STORE)
                .filter(any -> hasVotedBefore || !settings.isDiskless())
                .orElseGet(FoundingRecord.NEW::toValue);
        isStarted = true;
        written = record;
        own.stored = FoundingRecord.fromValue(record);
        own.disk = start.identity();
        own.isCopy = start.restored().copy() != 0;
        Set<NodeId> voters = settings.voters().ids();
        if (hasVotedBefore && !own.stored.isFormerMember()) {
            own.stored = own.stored.voters().isUnknown() ? inferRecord() : own.stored.with(Standing.MEMBER);
            voters.addAll(peers.listMet());
        }
        awaitsMembers = !hasVotedBefore;
        isReordered = createPlanner().isReordered();
        edit.start(record);
        replacement.start(record);
        others.start(record);
        if (own.hasChangedMembers()) {
            settle(hasVotedBefore);
        }
        voters.addAll(listKnownVoters().ids());
        peers.beginLook(listPeers().keySet(), voters);
        // A node cannot ask holders that it does not list, so it waits for several of their reports.
        long lookNanos = (others.wasHeld() ? 2 : 1) * settings.lookNanos();
        host.startTimer(LOOK_END, lookNanos, lookNanos);
    }

    /** Returns whether this node's directory has voted, or has followed a leader. */
    public boolean isFormerMember() {
        return own.stored.isFormerMember();
    }

    private Value toRecord() {
        return others.addTo(edit.addTo(replacement.toRecord()));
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
                && !own.hasChangedMembers()
                && earlier.ids().equals(known)
                && earlier.canElect()
                && known.size() < settings.voters().quorum();
        FoundingRecord member = FoundingRecord.NEW.with(Standing.MEMBER);
        return grows ? member.with(earlier).with(Lineage.foundedBy(earlier)) : member;
    }

    private void handleRequest(FoundingAsk ask, long nowNanos) {
        if (ask instanceof FoundingAsk.VotedBefore it) {
            hasVotedBefore = true;
            peers.addMet(it.met());
        } else if (ask instanceof FoundingAsk.Answer it) {
            peers.addAnswer(it.report(), nowNanos);
        } else if (ask instanceof FoundingAsk.NoAnswer it) {
            peers.onNoAnswer(it.peer(), it.hangs());
        } else if (ask instanceof FoundingAsk.Progress it) {
            own.leader = it.leader();
            own.term = it.term();
            // An election that closes no longer reports its members.
            own.changed = it.changed().isUnknown() ? own.changed : it.changed();
            if (isStarted && !own.isSettled && (own.leader != null || it.hasVoted() || own.hasChangedMembers())) {
                settle(it.hasVoted());
            }
        }
    }

    /** Makes the present plan final, because the elections have acted on it. */
    private void settle(boolean hasVoted) {
        FoundingRecord stored = own.stored;
        if (stored.isStopped()) {
            return;
        }
        own.isSettled = true;
        // Changed members prove nothing about a lineage that this node has only assumed. One that it has seen on a
        // peer is that of the cluster from which the members came.
        if (!own.hasChangedMembers() || (decision != null && decision.plan().basis() == Basis.SEEN)) {
            Plan plan = decision.plan();
            // A replacement is never held, so it may follow a cluster that it did not see when it assumed a lineage.
            boolean isAssumed = settings.disk() == FoundingSettings.Disk.REPLACEMENT
                    && !stored.isFormerMember()
                    && !hasVoted
                    && plan.basis() != Basis.SEEN
                    && !plan.lineage().isForced();
            stored = stored.with(plan.voters()).with(isAssumed ? Lineage.UNKNOWN : plan.lineage());
        } else if (stored.standing() == Standing.NEW) {
            stored = stored.with(Voters.UNKNOWN).with(stored.lineage().isForced() ? stored.lineage() : Lineage.UNKNOWN);
        }
        boolean awaitsVote = stored.standing() == Standing.SAW_CLUSTER || stored.standing() == Standing.AWAITS_VOTE;
        own.stored = stored.with(awaitsVote ? Standing.AWAITS_VOTE : Standing.MEMBER);
    }

    // --- decisions

    private Planner createPlanner() {
        return new Planner(settings, own.stored, peers);
    }

    private void updateRecord() {
        if (!own.stored.isFormerMember()) {
            rememberPlan(createPlanner().choosePlan());
        } else {
            if (own.stored.standing() == Standing.AWAITS_VOTE && !lacksVote(own.voters())) {
                own.stored = own.stored.with(Standing.MEMBER);
            }
            if (own.changed.ids().equals(settings.voters().ids())) {
                own.stored = own.stored.with(settings.voters());
            }
            if (own.isSettled
                    && own.stored.lineage().isUnknown()
                    && !settings.isRestored()
                    && !own.stored.isStopped()) {
                own.stored = own.stored.with(learnLineage(own.voters()));
            }
        }
        // A new voter knows none of the terms from before the voters were replaced.
        peers.findAll(peer -> !peer.ranAs().isUnknown()
                        && peer.ranAs().equals(own.stored.lineage())
                        && !peer.edit().hasGivenUp())
                .forEach(peer -> own.stored = own.stored.withTermFloor(peer.termFloor()));
    }

    /** A new node stores its plan ahead of its first vote, so that no crash leaves a vote with unknown voters. */
    private void rememberPlan(Plan plan) {
        if (plan.basis() == Basis.SEEN) {
            own.stored = own.stored.with(Standing.SAW_CLUSTER);
        }
        if (plan.hold() == Hold.NONE) {
            own.stored = own.stored.with(settings.complete(plan.voters())).with(plan.lineage());
        } else if (plan.hold() == Hold.REFUSED) {
            own.stored = own.stored.with(Voters.UNKNOWN).with(Lineage.UNKNOWN);
        }
    }

    private boolean lacksVote(Voters voters) {
        return settings.voters().contains(settings.self()) && !voters.contains(settings.self());
    }

    /** Takes the lineage of a connected peer. If a majority has none, their cluster counts as founded by them. */
    private Lineage learnLineage(Voters voters) {
        var fellows = peers.findAll(peer -> peer.stage() == Stage.RUNNING && peers.isConnected(peer.node()));
        long voting =
                fellows.stream().filter(peer -> voters.contains(peer.node())).count()
                        + (voters.contains(settings.self()) ? 1 : 0);
        // A leader's heartbeat can overtake its report, which may name a lineage.
        boolean awaitsLeader = own.leader != null
                && !own.leader.equals(settings.self())
                && !(peers.isConnected(own.leader)
                        && peers.findLatest(own.leader)
                                .filter(NodeReport::isRunning)
                                .isPresent());
        // Restored nodes never take a lineage over (F7), and changed members are not the founders.
        boolean areFounders = voting >= voters.quorum()
                && !awaitsLeader
                && !own.hasChangedMembers()
                && fellows.stream().noneMatch(peer -> peer.isRestored() || peer.hasChangedMembers());
        // Without a lineage, this node may also have accepted a connection from another cluster.
        return fellows.stream()
                .filter(peer -> listPeers().containsKey(peer.node()))
                .map(NodeReport::lineage)
                .filter(lineage -> !lineage.isUnknown())
                .findFirst()
                .orElse(areFounders ? Lineage.foundedBy(voters) : Lineage.UNKNOWN);
    }

    private Plan choosePlan() {
        Plan asStored = new Plan(own.voters(), own.stored.lineage(), Basis.OWN);
        Plan plan;
        if (own.stored.isStopped()) {
            plan = asStored.held(
                    own.stored.isDropped() ? Hold.DROPPED : Hold.FOUNDED_APART,
                    own.stored.stoppedBy().ids());
        } else {
            plan = others.restrict(replacement
                    .findHold()
                    .orElseGet(() -> own.isSettled ? asStored : createPlanner().choosePlan()));
        }
        if (!own.hasChangedMembers()) {
            plan = plan.with(settings.complete(plan.voters().isUnknown() ? settings.voters() : plan.voters()));
            if (plan.hold() == Hold.NONE && !settings.mayConnectWith(plan.voters())) {
                plan = plan.held(Hold.NEEDS_OWN_VOTERS, plan.voters().ids());
            }
        }
        if (plan.basis() == Basis.OWN && isReplacementWithoutFounders(plan.voters())) {
            plan = new Plan(plan.voters(), plan.lineage(), Basis.REPLACEMENT, plan.hold(), plan.concerned());
        }
        return hasWriteFailed ? plan.held(Hold.CANNOT_WRITE) : plan;
    }

    /** Such a node is not held like other new nodes, because it must be able to complete its replacement (rule F1). */
    private boolean isReplacementWithoutFounders(Voters voters) {
        // The members of a cluster with named elections found each election that they open later.
        boolean mayOpenElections =
                own.stored.isFormerMember() && settings.changes() == FoundingSettings.Changes.AT_FULL_STOP;
        if (settings.disk() != FoundingSettings.Disk.REPLACEMENT || mayOpenElections) {
            return false;
        }
        return !createPlanner().listMissingFounders(voters).isEmpty();
    }

    private Decision decide() {
        Plan plan = choosePlan();
        Voters voters = findVotersAfterMissedRemoval().orElse(plan.voters());
        Decision.Join join = Decision.Join.NO;
        if (plan.hold() == Hold.NONE && lacksVote(voters) && edit.isInvited()) {
            join = Decision.Join.INVITED;
        } else if (plan.hold() == Hold.NONE && lacksVote(plan.voters()) && settings.joins()) {
            join = Decision.Join.UNLESS_REMOVED;
        }
        return new Decision(
                plan,
                own.hasChangedMembers(),
                own.stored.termFloor(),
                isMovedCopy(),
                awaitsMembers,
                new Decision.Edit(
                        voters,
                        lacksVote(plan.voters()) && own.stored.standing() != Standing.MEMBER,
                        join,
                        !edit.listBacked().isEmpty(),
                        isReordered,
                        edit.findAgreed(),
                        edit.findVotersToRemove(),
                        findSilentVoters(plan.voters())),
                others.listForeign());
    }

    /** No connection tells a node of its removal if all the voters that it knows have left too. */
    private Optional<Voters> findVotersAfterMissedRemoval() {
        return peers
                .findAnswers(peer -> own.leader == null
                        && own.stored.isFormerMember()
                        && !own.voters().isOnly(settings.self())
                        && peer.hasLeader()
                        && peer.hasChangedMembers()
                        && !peer.ranAs().differsFrom(own.stored.lineage())
                        && !peer.voters().contains(settings.self()))
                .stream()
                .findFirst()
                .map(NodeReport::voters);
    }

    private Set<NodeId> findSilentVoters(Voters voters) {
        Set<NodeId> silent = voters.ids();
        boolean matters = own.stored.isFormerMember()
                && peers.isLookOver()
                && !silent.equals(settings.voters().ids());
        silent.removeIf(id -> !matters
                || id.equals(settings.self())
                || peers.isConnected(id)
                || peers.findLatest(id).isPresent());
        return silent;
    }

    // --- reports

    /** Reports to the peers whose answers may matter. A node whose peers are all connected sends none. */
    private void sendReports(Event<NodeReport> event, boolean hasNews, Host<NodeReport> host) {
        boolean asksAll =
                !own.isSettled || decision.edit().awaitsVote() || edit.isUnderWay() || replacement.hasGivenUp();
        boolean asksAgain = !peers.isEmpty();
        for (NodeId peer : listPeers().keySet()) {
            boolean isOfInterest = asksAll || !peers.isConnected(peer);
            boolean isNewLink = event instanceof Event.LinkUp<NodeReport> it
                    && it.peer().equals(peer)
                    && own.stored.lineage().isUnknown();
            boolean isUnconfirmed = event instanceof Event.Received<NodeReport> it
                    && it.message().node().equals(peer)
                    && needsConfirmation(it.message());
            boolean isAwaited = !own.isSettled && peers.isAwaited(peer);
            if (hasNews
                    || isNewLink
                    || (isOfInterest && (isUnconfirmed || isTimer(event, ASK)))
                    || (isAwaited && isTimer(event, ASK_AWAITED))) {
                host.send(peer, report());
                if (isAwaited) {
                    host.startTimer(ASK_AWAITED, ASK_AWAITED_NANOS, ASK_AWAITED_NANOS);
                }
            }
            asksAgain |= isOfInterest;
        }
        isAsking &= !isTimer(event, ASK);
        if (asksAgain && !isAsking) {
            isAsking = true;
            host.startTimer(ASK, ASK_NANOS, ASK_NANOS);
        }
    }

    /** Only an answer can change the voters or stop this node, so it asks back at once if such news arrives unasked. */
    private boolean needsConfirmation(NodeReport peer) {
        Plan plan = decision.plan();
        boolean matters = edit.isUnderWay()
                || plan.hold() == Hold.AWAITS_FOUNDERS
                || (plan.basis() == Basis.REPLACEMENT && peer.stage() == Stage.NEW)
                || peer.ranAs().differsFrom(plan.lineage());
        return matters && peers.findAnswers(peer::equals).isEmpty();
    }

    // --- state

    @Override
    public Value save() {
        return StateFields.save("founding", this::saveOrRestoreFields);
    }

    @Override
    public void restore(Value state) {
        StateFields.restore(state, this::saveOrRestoreFields);
        written = isStarted ? toRecord() : null;
        decision = isStarted ? decide() : null;
    }

    private void saveOrRestoreFields(StateFields state) {
        isStarted = state.flag("started", isStarted);
        hasVotedBefore = state.flag("votedBefore", hasVotedBefore);
        hasWriteFailed = state.flag("writeFailed", hasWriteFailed);
        isAsking = state.flag("asking", isAsking);
        awaitsMembers = state.flag("awaitsMembers", awaitsMembers);
        isReordered = state.flag("reordered", isReordered);
        pendingWrite = state.number("pendingWrite", pendingWrite);
        state.part("own", own::saveOrRestoreFields);
        state.part("peers", peers::saveOrRestoreFields);
        state.part("edit", edit::saveOrRestoreFields);
        state.part("replacement", replacement::saveOrRestoreFields);
        state.part("others", others::saveOrRestoreFields);
    }
}
