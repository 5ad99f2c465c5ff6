package dev.regente.election.lease.kernel;

import dev.regente.election.confirmation.Follower;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HoldsRow;
import dev.regente.election.protocol.ElectionMessage.Introduction;
import dev.regente.election.protocol.ElectionMessage.PreCheckAnswer;
import dev.regente.election.protocol.ElectionMessage.ReleasesRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.RegisterRow;
import dev.regente.election.protocol.Stagger;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * The roles of a candidate of a lease store: it follows a leader, campaigns for the row, or holds it and leads. Changes them when the
 * lease store answers, when another candidate is heard or suspected, and when the nominator says so.
 */
final class LeaseStateMachine implements Nominator.Confirmation {
    /** The lease store has not answered yet: the node asks again, in case the request or the answer was lost. */
    static final String ANSWER = "REGISTER-ANSWER";
    /** Reads the row, unless a heartbeat has shown that its holder lives. */
    static final String LOOK = "REGISTER-LOOK";
    /** The lease of the row's holder is over. */
    static final String TAKE = "REGISTER-TAKE";

    static final String RETRY = "RETRY";

    final LocalNode node;
    final LeaseStoreAccess access;
    final HeldLease lead;
    final Follower follower;
    final Nominator nominator;
    private final Stagger stagger;
    /** Returns the lease of an identity in nanoseconds, or 0 if it is that of this node. */
    private final LongUnaryOperator holderLease;

    private final Set<LeaseRule> removed = EnumSet.noneOf(LeaseRule.class);

    /** Whether this node tries to take the row. */
    private boolean campaigning;
    /** The process whose leads up to {@link #overTerm} are over, so that nobody waits for the end of their leases; 0 if none. */
    private long overIdentity;

    private long overTerm;
    private int failures;
    /** Why the application does not let this node lead; empty if it does. */
    private String whyNot = "";

    private boolean steppedDown;
    /** Whether the last leader has transferred the leadership to another node, which has one timeout to take the row. */
    boolean awaitsSuccessor;

    LeaseStateMachine(
            ElectionSettings settings,
            NodeId register,
            Function<Nominator.Confirmation, Nominator> algorithm,
            LongUnaryOperator holderLease,
            long renewalNanos,
            Set<LeaseRule> withoutRules) {
        this.holderLease = holderLease;
        removed.addAll(withoutRules);
        node = new LocalNode(settings, Set.of());
        access = new LeaseStoreAccess(node, register, removed);
        lead = new HeldLease(node, renewalNanos, removed);
        follower = new Follower(node);
        stagger = new Stagger(this);
        nominator = algorithm.apply(this);
    }

    void start() {
        follower.endStartGrace();
        readRow();
        startLook(thirdOfLease());
    }

    // ------------------------------------------------------------------ the lease store

    private long thirdOfLease() {
        return node.settings().times().leaseNanos() / 3;
    }

    private void awaitAnswer() {
        long quarter = node.settings().times().leaseNanos() / 4;
        node.startTimer(ANSWER, Math.min(node.settings().timeoutNanos(), quarter));
    }

    void readRow() {
        access.read();
        awaitAnswer();
    }

    /** Takes or renews the row. A leader that has seen a higher term than its own goes on in a new one. */
    void writeRow() {
        boolean isRenewal = lead.holdsToken() && lead.token() >= access.highestTerm();
        access.hold(isRenewal ? lead.token() : access.nextTerm());
        awaitAnswer();
    }

    /** Gives up the row, and tells the other candidates if this node led. Only the one that is named may take it at once. */
    private void releaseRow(boolean hasLed, NodeId target) {
        if (access.mayHold()) {
            RegisterRow released = access.release();
            awaitAnswer();
            if (hasLed) {
                node.connectedPeers().forEach(peer -> node.send(peer, new ReleasesRow(released, target)));
            }
        }
    }

    void handleAnswer(RowAnswer answer) {
        if (lead.holdsToken() && !lead.isLeader(node.now())) {
            return; // the application may have seen that the leadership is over. The timer of its end is due
        }
        LeaseStoreAccess.Result result = access.answered(answer);
        if (result == LeaseStoreAccess.Result.IGNORED) {
            return; // the timer ANSWER runs on
        }
        node.stopTimer(ANSWER);
        boolean isWritten = result == LeaseStoreAccess.Result.WRITTEN;
        if (access.isOwn()) {
            boolean wantsLead = lead.holdsToken() || campaigning;
            boolean mayLead = wantsLead || whyIneligible() == null;
            if (isWritten && mayLead && lead.extend(access.row().term(), access.writtenNanos())) {
                beginOrExtendLead();
            } else if (wantsLead) {
                writeRow(); // the lease counts from a write of which this node knows when it was sent
            } else {
                releaseRow(false, null);
            }
        } else if (lead.holdsToken()) {
            endLead(Reason.SUPERSEDED);
            followRow();
        } else if (campaigning && (result == LeaseStoreAccess.Result.READ || barredNanos() == 0)) {
            takeRowInTime();
        } else if (!isWritten) {
            if (campaigning) {
                withdraw();
                nominator.campaignFailed();
            }
            followRow();
        }
    }

    private void beginOrExtendLead() {
        if (!follower.isFollowing(node.self(), lead.token())) {
            endCampaign();
            failures = 0;
        }
        follower.follow(node.self(), lead.token());
        sendHeartbeats();
    }

    /** Follows the holder of the row, if no heartbeats arrive. */
    private void followRow() {
        RegisterRow row = access.row();
        if (row.holder() == null) {
            suspectLeader(row.isHolderUnknown() ? "holder-unknown" : "released");
        } else if (!follower.isFollowing()) {
            follower.followByHearsay(row.holder(), row.term());
        }
    }

    private void startLook(long nanos) {
        node.startTimer(LOOK, nanos);
    }

    void look() {
        awaitsSuccessor = false;
        long barred = barredNanos();
        startLook(barred > 0 ? Math.min(barred, thirdOfLease()) : thirdOfLease());
        if (lead.holdsToken() || follower.isFollowing() || campaigning || stagger.isWaiting()) {
            return;
        }
        if (access.isKnown() && barred == 0) {
            suspectLeader("row-unchanged");
        }
        if (!campaigning && !access.isWaiting()) {
            readRow();
        }
    }

    // ------------------------------------------------------------------ the other candidates

    void sendHeartbeats() {
        node.connectedPeers().forEach(peer -> node.send(peer, new HoldsRow(access.row(), node.now())));
        node.startTimer(HeldLease.HEARTBEAT, node.settings().heartbeatNanos());
    }

    void handleHeartbeat(NodeId from, int boot, HoldsRow held) {
        if (!node.connectedPeers().contains(from)) {
            return; // sent before the connection closed
        }
        RegisterRow row = held.row();
        if (row.term() < access.row().term() || !from.equals(row.holder())) {
            node.explain("ignored-older-leader", "from", from, "term", row.term());
            introduce(from); // so it learns of the higher term
            return;
        }
        if (lead.holdsToken()) {
            endLead(Reason.SUPERSEDED);
        }
        if (row.identity() == overIdentity) {
            overIdentity = 0;
        }
        access.observe(row);
        awaitsSuccessor = false;
        if (!follower.isFollowing(from, row.term())) {
            endCampaign();
        }
        follower.follow(from, row.term());
        node.send(from, new HeartbeatAck(boot, row.term(), held.stampNanos(), whyIneligible() == null));
    }

    void introduce(NodeId peer) {
        int priority = node.roster().member(node.self()).priority();
        node.send(peer, new Introduction(priority, whyIneligible() == null, access.highestTerm()));
    }

    /** A leader that learns of a higher term takes a new one: the lease store may have forgotten that term. */
    void handleTerm(long term) {
        access.observeTerm(term);
        if (lead.holdsToken() && lead.token() < term && !access.isWaiting()) {
            writeRow();
        }
    }

    void handleRelease(NodeId from, long identity, ReleasesRow released) {
        overIdentity = identity;
        overTerm = released.row().term();
        access.observe(released.row());
        if (lead.holdsToken() || !from.equals(follower.leader())) {
            return;
        }
        follower.suspectLeader("released");
        boolean isForOther = released.target() != null && !released.target().equals(node.self());
        if (isForOther) {
            endCampaign();
            awaitsSuccessor = true;
            startLook(node.settings().timeoutNanos());
        } else if (whyIneligible() == null && (campaigning || released.target() != null)) {
            campaign();
        } else {
            stagger.leaderLost(from);
            startNomination();
        }
    }

    /** Looks for a new leader. At level {@code tokens} nobody waits for the end of a suspected leader's lease. */
    void suspectLeader(String reason) {
        if (follower.isFollowing() && !node.settings().leased()) {
            overIdentity = access.row().identity();
            overTerm = access.row().term();
        }
        if (follower.isFollowing()) {
            stagger.leaderLost(follower.leader());
        }
        follower.suspectLeader(reason);
        startNomination();
    }

    // ------------------------------------------------------------------ campaigns

    void startNomination() {
        String why = whyIneligible();
        if (why != null) {
            node.explain("cannot-stand", "reason", why);
        } else if (!campaigning && !awaitsSuccessor && !stagger.isWaiting() && follower.knownLeader() == null) {
            nominator.begin();
        }
    }

    /** Begins the nomination that this node has put off in favour of better ones. */
    void takeTurn() {
        stagger.stop();
        startNomination();
    }

    /** How long the lease of the row's holder may still run: a whole lease from the moment at which this node first saw this row. */
    private long barredNanos() {
        RegisterRow row = access.row();
        boolean isOver =
                row.identity() == overIdentity && (row.term() <= overTerm || removed.contains(LeaseRule.EXACT_RELEASE));
        boolean mayBeHeld = row.holder() != null
                || (row.isHolderUnknown() && node.settings().leased() && !removed.contains(LeaseRule.UNKNOWN_IS_HELD));
        return !mayBeHeld || access.isOwn() || isOver || removed.contains(LeaseRule.WHOLE_WAIT)
                ? 0
                : Math.max(0, leaseNanosOf(row) - access.unchangedNanos());
    }

    private long leaseNanosOf(RegisterRow row) {
        long known = holderLease.applyAsLong(row.identity());
        return known > 0 ? known : node.settings().times().leaseNanos();
    }

    @Override
    public void campaign() {
        campaigning = true;
        takeRowInTime();
        if (!access.isWaiting()) {
            readRow(); // the leader may have renewed the row before it died
        }
    }

    /** Takes the row, or starts the wait for the end of its holder's lease. */
    void takeRowInTime() {
        long barred = barredNanos();
        if (barred > 0) {
            node.startTimer(TAKE, barred);
        } else if (!access.isWaiting()) {
            writeRow();
        }
    }

    private void endCampaign() {
        withdraw();
        node.stopTimer(RETRY);
        stagger.stop();
        nominator.stop();
    }

    void endLead(Reason reason) {
        lead.end(reason);
        follower.suspectLeader(reason.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        startLook(node.settings().timeoutNanos());
    }

    void resign(Reason reason, NodeId target) {
        endCampaign();
        boolean hasLed = lead.holdsToken();
        if (hasLed && !removed.contains(LeaseRule.END_BEFORE_RELEASE)) {
            endLead(reason);
        }
        awaitsSuccessor |= target != null;
        releaseRow(hasLed, target);
    }

    void setEligible(boolean eligible, String reason) {
        whyNot = eligible ? "" : "not-eligible: " + reason;
        if (eligible) {
            startNomination();
        } else if (!lead.holdsToken()) {
            endCampaign();
        }
    }

    void setSteppedDown(boolean isDown) {
        steppedDown = isDown;
        if (isDown) {
            resign(Reason.STEPPED_DOWN, null);
        } else {
            startNomination();
        }
    }

    // ------------------------------------------------------------------ for the nominator

    @Override
    public LocalNode node() {
        return node;
    }

    @Override
    public String whyIneligible() {
        return steppedDown ? "stepped-down" : whyNot.isEmpty() ? null : whyNot;
    }

    @Override
    public boolean maySeekLeader() {
        return !lead.holdsToken() && !awaitsSuccessor && follower.isSuspected();
    }

    /** A dead leader's connection may stay open for long. Waiting for its answer would outlast the turns of all other nodes. */
    @Override
    public boolean mayAnswer(NodeId peer) {
        boolean isLostLeader = node.settings().staggers() && peer.equals(follower.leader());
        return !isLostLeader && node.connectedPeers().contains(peer);
    }

    @Override
    public boolean isCampaigning() {
        return campaigning;
    }

    @Override
    public PreCheckAnswer ownPreVoteAnswer() {
        boolean follows = follower.isFollowing();
        return new PreCheckAnswer(
                node.boot(),
                0,
                !follows,
                follows ? follower.leader() : null,
                follows ? follower.term() : 0,
                barredNanos(),
                access.highestTerm());
    }

    /** Asks nobody: the lease store decides alone, so this node is a majority. */
    @Override
    public void sendPreVotes(long round) {}

    @Override
    public void observeTerm(long term) {
        access.observeTerm(term);
    }

    @Override
    public void withdraw() {
        campaigning = false;
        node.stopTimer(TAKE);
    }

    @Override
    public void followByHearsay(NodeId leader, long term) {
        follower.followByHearsay(leader, term);
    }

    @Override
    public void backOff(String reason) {
        long shortest = node.settings().timeoutNanos() / 4;
        long bound = shortest << Math.min(failures++, 3);
        node.explain("backs-off", "reason", reason, "mostMillis", LocalNode.millis(2 * bound));
        node.host().startTimer(RETRY, shortest, 2 * bound);
    }

    void fields(StateFields state) {
        state.part("access", access::fields);
        state.part("lead", lead::fields);
        state.part("follower", follower::fields);
        campaigning = state.flag("campaigning", campaigning);
        overIdentity = state.number("overIdentity", overIdentity);
        overTerm = state.number("overTerm", overTerm);
        failures = state.integer("failures", failures);
        whyNot = state.text("whyNot", whyNot);
        steppedDown = state.flag("steppedDown", steppedDown);
        stagger.fields(state);
        state.part("nominator", nominator::fields);
    }
}
