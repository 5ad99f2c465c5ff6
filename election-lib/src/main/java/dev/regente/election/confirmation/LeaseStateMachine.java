package dev.regente.election.confirmation;

import static dev.regente.election.protocol.SavedFlags.optionalFlag;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HoldsRow;
import dev.regente.election.protocol.ElectionMessage.Introduction;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.ReleasesRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.Stagger;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * Moves a node that uses a lease store between its roles: follower, candidate, and leader. The leader is the node that
 * holds the election's <i>row</i>, its record in the store. The role changes when the store answers, when another
 * candidate is heard or suspected, and when the nominator starts a campaign.
 *
 * <p>An <i>identity</i> is the random number of a process.
 */
final class LeaseStateMachine implements Nominator.Confirmation {
    /** The timer for the store's answer. When it fires, the node reads the row, in case a message was lost. */
    static final String ANSWER = "REGISTER-ANSWER";
    /** The timer for polling the row. The node skips the poll while heartbeats show that the leader is alive. */
    static final String POLL = "REGISTER-LOOK";
    /** The timer that fires when the lease of the row's holder has expired. */
    static final String TAKE = "REGISTER-TAKE";

    /** The timer that starts a new nomination after a back-off. */
    static final String RETRY = "RETRY";

    final LocalNode node;
    final LeaseStoreAccess access;
    final HeldLease lead;
    final Follower follower;
    final Nominator nominator;
    private final Stagger stagger;
    /**
     * Maps the identity of a process to that process's lease duration in nanoseconds. A result of 0 means the same
     * duration as this node's.
     */
    private final LongUnaryOperator holderLease;

    private final Set<LeaseRule> removed = EnumSet.noneOf(LeaseRule.class);

    /** Whether this node tries to take the row. */
    private boolean campaigning;
    /**
     * The identity of a former leader whose terms up to {@link #endedTerm} count as ended, or 0 if there is none. A
     * candidate need not wait for the leases of those terms to expire.
     */
    private long endedIdentity;

    private long endedTerm;
    /** Whether that former leader has released its terms itself, so that a renewal of them is merely late. */
    private boolean isEndedByRelease;

    private int failures;
    /** Why the application does not let this node lead; empty if it does. */
    private String ineligibleReason = "";

    private boolean steppedDown;
    /**
     * Whether the last leader has transferred the leadership to another node, which has one timeout to take the row.
     */
    boolean awaitsSuccessor;

    LeaseStateMachine(
            ElectionSettings settings,
            NodeId leaseStore,
            Function<Nominator.Confirmation, Nominator> algorithm,
            LongUnaryOperator holderLease,
            long renewalNanos,
            Set<LeaseRule> withoutRules) {
        this.holderLease = holderLease;
        removed.addAll(withoutRules);
        node = new LocalNode(settings, Set.of());
        access = new LeaseStoreAccess(node, leaseStore, removed);
        lead = new HeldLease(node, renewalNanos, removed);
        follower = new Follower(node);
        stagger = new Stagger(this);
        nominator = algorithm.apply(this);
    }

    void start() {
        follower.endStartGrace();
        readRow();
        schedulePoll(thirdOfLease());
    }

    // ------------------------------------------------------------------ the lease store

    private long thirdOfLease() {
        return node.settings().times().leaseNanos() / 3;
    }

    private void startAnswerTimer() {
        long quarter = node.settings().times().leaseNanos() / 4;
        node.startTimer(ANSWER, Math.min(node.settings().timeoutNanos(), quarter));
    }

    void readRow() {
        access.readRow();
        startAnswerTimer();
    }

    /** Takes or renews the row. A leader that has seen a higher term than its own continues in a new, higher term. */
    void writeRow() {
        boolean isRenewal = lead.holdsToken() && lead.token() >= access.highestTerm();
        access.writeSelfAsHolder(isRenewal ? lead.token() : access.nextTerm());
        startAnswerTimer();
    }

    /**
     * Releases the row, and tells the other candidates if this node was the leader. If there is a {@code target}, only
     * that node may take the row at once.
     */
    private void releaseRow(boolean hasLed, NodeId target) {
        if (access.mayHoldRow()) {
            LeaseRow released = access.releaseRow();
            startAnswerTimer();
            if (hasLed) {
                if (!removed.contains(LeaseRule.ABOVE_OWN_RELEASE)) {
                    access.observeTerm(released.term());
                }
                node.connectedPeers().forEach(peer -> node.send(peer, new ReleasesRow(released, target)));
            }
        }
    }

    void handleStoreAnswer(RowAnswer answer) {
        if (lead.holdsToken() && !lead.isLeader(node.now())) {
            // Do not renew an expired lease: the application may have seen it expire, and LEAD_END is about to fire.
            return;
        }
        LeaseStoreAccess.Result result = access.handleAnswer(answer);
        if (result == LeaseStoreAccess.Result.IGNORED) {
            // The ANSWER timer keeps running, and will repeat the read.
            return;
        }
        node.stopTimer(ANSWER);
        boolean isWritten = result == LeaseStoreAccess.Result.WRITTEN;
        if (access.isHeldByThisProcess()) {
            boolean wantsLead = lead.holdsToken() || campaigning;
            boolean mayLead = wantsLead || whyIneligible() == null;
            if (isWritten && mayLead && lead.extend(access.row().term(), access.writeSentAtNanos())) {
                beginOrExtendLeadership();
            } else if (wantsLead) {
                // Write again, because a lease can only be measured from a write whose send time is known.
                writeRow();
            } else {
                releaseRow(false, null);
            }
        } else if (lead.holdsToken()) {
            endLeadership(Reason.SUPERSEDED);
            followRowHolder();
        } else if (result == LeaseStoreAccess.Result.CHANGED && !(isEndedByRelease && isHolderEnded())) {
            // As after a heartbeat. A nomination that went on would keep asking others to campaign.
            trustHolder(access.row());
            endCampaign();
            followRowHolder();
        } else if (campaigning && (result == LeaseStoreAccess.Result.READ || remainingHolderLeaseNanos() == 0)) {
            takeRowWhenLeaseExpires();
            skipPollThatWouldDelayWrite();
        } else if (!isWritten) {
            if (campaigning) {
                withdraw();
                nominator.onCampaignFailed();
            }
            if (access.row().holder() == null) {
                followRowHolder();
            }
        }
    }

    /** Skips a candidate's next poll if, with an answer as slow as this one, it would be open when the lease ends. */
    private void skipPollThatWouldDelayWrite() {
        long barred = remainingHolderLeaseNanos();
        long lateness = pollIntervalNanos() - barred;
        if (barred > 0 && lateness > 0 && lateness < access.answerNanos()) {
            schedulePoll(barred);
        }
    }

    /** Makes this node wait for the lease of a holder that has shown to be active, even if it had given that one up. */
    private void trustHolder(LeaseRow row) {
        if (row.identity() == endedIdentity) {
            endedIdentity = 0;
        }
    }

    private void beginOrExtendLeadership() {
        if (!follower.isFollowing(node.self(), lead.token())) {
            endCampaign();
            failures = 0;
        }
        follow(node.self(), lead.token());
        sendHeartbeats();
    }

    /** Follows an active leader, which may be this node. The next nomination begins with the short deadlines. */
    private void follow(NodeId leader, long term) {
        follower.follow(leader, term);
        node.deadlines().reset();
    }

    /**
     * Follows the node that the row names as the leader, unless this node already receives a leader's heartbeats. If
     * the row names no node, starts to look for a new leader.
     */
    private void followRowHolder() {
        LeaseRow row = access.row();
        if (row.holder() == null) {
            suspectLeader(row.isHolderUnknown() ? "holder-unknown" : "released");
        } else if (!follower.isFollowing()) {
            follower.followReportedLeader(row.holder(), row.term());
            // The holder's lease counts from now. If it is short or answers are slow, the polls must count from now
            // too, or that lease could end before a read has shown the next renewal.
            long interval = pollIntervalNanos();
            if (interval < thirdOfLease() || access.answerNanos() > interval / 4) {
                schedulePoll(interval);
            }
        }
    }

    /** Returns a third of this node's lease, or of the holder's if that is shorter and so could end between two polls. */
    private long pollIntervalNanos() {
        return Math.min(thirdOfLease(), findHolderLeaseNanos(access.row()) / 3);
    }

    private void schedulePoll(long nanos) {
        node.startTimer(POLL, nanos);
    }

    void pollRow() {
        awaitsSuccessor = false;
        long barred = remainingHolderLeaseNanos();
        schedulePoll(barred > 0 ? Math.min(barred, pollIntervalNanos()) : thirdOfLease());
        boolean isWaiting = campaigning || stagger.isWaiting();
        if (lead.holdsToken() || follower.isFollowing()) {
            return;
        }
        if (!isWaiting && access.isRowKnown() && barred == 0) {
            suspectLeader("row-unchanged");
        }
        boolean isAboutToWrite = campaigning && barred == 0;
        // Many nodes wait for their turn, and they need no read if the successor is heard within a timeout.
        boolean expectsHeartbeat = stagger.isWaiting()
                && node.now() - follower.lastHeardNanos() <= node.settings().timeoutNanos();
        if (!isAboutToWrite && !expectsHeartbeat && !access.isAwaitingAnswer()) {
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
            // Ignore a heartbeat that was sent before the connection closed.
            return;
        }
        LeaseRow row = held.row();
        if (row.term() < access.row().term() || !from.equals(row.holder())) {
            node.explain("ignored-older-leader", "from", from, "term", row.term());
            // Tell the sender about the higher term.
            sendIntroduction(from);
            return;
        }
        if (lead.holdsToken()) {
            endLeadership(Reason.SUPERSEDED);
        }
        trustHolder(row);
        access.observeRow(row);
        awaitsSuccessor = false;
        if (!follower.isFollowing(from, row.term())) {
            endCampaign();
        }
        follow(from, row.term());
        node.send(from, new HeartbeatAck(boot, row.term(), held.stampNanos(), whyIneligible() == null));
    }

    void sendIntroduction(NodeId peer) {
        int priority = node.roster().member(node.self()).priority();
        node.send(peer, new Introduction(priority, whyIneligible() == null, access.highestTerm()));
    }

    /**
     * Records a term that a peer or the application has reported. If this node leads in a lower term, the lease store
     * may have lost the reported term, so this node writes the row again to get a higher token.
     */
    void handleReportedTerm(long term) {
        access.observeTerm(term);
        if (lead.holdsToken() && lead.token() < term && !access.isAwaitingAnswer()) {
            writeRow();
        }
    }

    void handleRelease(NodeId from, long identity, ReleasesRow released) {
        endedIdentity = identity;
        endedTerm = released.row().term();
        isEndedByRelease = true;
        access.observeRow(released.row());
        if (lead.holdsToken() || !from.equals(follower.leader())) {
            return;
        }
        follower.suspectLeader("released");
        boolean isForOther = released.target() != null && !released.target().equals(node.self());
        if (isForOther) {
            endCampaign();
            awaitsSuccessor = true;
            schedulePoll(node.settings().timeoutNanos());
        } else if (whyIneligible() == null && (campaigning || released.target() != null)) {
            campaign();
        } else {
            stagger.onLeaderLost(from);
            startNomination();
        }
    }

    /**
     * Stops trusting the current leader and starts to look for a new leader. At the safety level {@code tokens}, this
     * node will not wait for the suspected leader's lease to expire.
     */
    void suspectLeader(String reason) {
        if (follower.isFollowing() && !node.settings().isLeased()) {
            endedIdentity = access.row().identity();
            endedTerm = access.row().term();
            isEndedByRelease = false;
        }
        if (follower.isFollowing()) {
            stagger.onLeaderLost(follower.leader());
            access.onHeartbeatsEnded();
            // Begin to poll soon, because it takes two reads to see a renewal, but not during a quick failover.
            schedulePoll(Math.min(node.settings().timeoutNanos(), pollIntervalNanos()));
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

    /** Starts the nomination that this node has postponed in favour of higher-ranked nodes. */
    void startPostponedNomination() {
        stagger.stop();
        startNomination();
    }

    /**
     * Returns how long this node must still wait for the lease of the row's holder to expire, or 0 if it need not wait.
     * The lease is counted from the moment when this node first saw the current version of the row.
     */
    private long remainingHolderLeaseNanos() {
        LeaseRow row = access.row();
        boolean mayBeHeld = row.holder() != null
                || (row.isHolderUnknown()
                        && node.settings().isLeased()
                        && !removed.contains(LeaseRule.UNKNOWN_IS_HELD));
        return !mayBeHeld || access.isHeldByThisProcess() || isHolderEnded() || removed.contains(LeaseRule.WHOLE_WAIT)
                ? 0
                : Math.max(0, findHolderLeaseNanos(row) - access.rowUnchangedNanos());
    }

    private boolean isHolderEnded() {
        LeaseRow row = access.row();
        return row.identity() == endedIdentity
                && (row.term() <= endedTerm || removed.contains(LeaseRule.EXACT_RELEASE));
    }

    private long findHolderLeaseNanos(LeaseRow row) {
        long known = holderLease.applyAsLong(row.identity());
        return known > 0 ? known : node.settings().times().leaseNanos();
    }

    @Override
    public void campaign() {
        campaigning = true;
        takeRowWhenLeaseExpires();
        if (!access.isAwaitingAnswer()) {
            // Read the row, because the leader may have renewed it before it died.
            readRow();
        }
    }

    /**
     * Writes this node into the row if the holder's lease has expired. Otherwise starts a timer that calls this method
     * again at the expiry.
     */
    void takeRowWhenLeaseExpires() {
        long barred = remainingHolderLeaseNanos();
        if (barred > 0) {
            node.startTimer(TAKE, barred);
        } else if (!access.isAwaitingAnswer()) {
            writeRow();
        }
    }

    private void endCampaign() {
        withdraw();
        node.stopTimer(RETRY);
        stagger.stop();
        nominator.stop();
    }

    void endLeadership(Reason reason) {
        lead.endLeadership(reason);
        follower.suspectLeader(reason.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        schedulePoll(node.settings().timeoutNanos());
    }

    void resign(Reason reason, NodeId target) {
        endCampaign();
        boolean hasLed = lead.holdsToken();
        if (hasLed && !removed.contains(LeaseRule.END_BEFORE_RELEASE)) {
            endLeadership(reason);
        }
        awaitsSuccessor |= target != null;
        releaseRow(hasLed, target);
    }

    void setEligible(boolean eligible, String reason) {
        ineligibleReason = eligible ? "" : "not-eligible: " + reason;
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
        return steppedDown ? "stepped-down" : ineligibleReason.isEmpty() ? null : ineligibleReason;
    }

    @Override
    public boolean maySeekLeader() {
        return !lead.holdsToken() && !awaitsSuccessor && follower.hasNoTrustedLeader();
    }

    /**
     * Returns whether it is worth asking {@code peer} to campaign, which requires a connection to that peer.
     *
     * <p>The leader that was just lost is not asked either. Its connection may stay open long after it has failed.
     * While this node waited for an answer from it, the turns of all other nodes would come.
     */
    @Override
    public boolean isWorthAsking(NodeId peer) {
        boolean isLostLeader = peer.equals(follower.leader());
        return !isLostLeader && node.connectedPeers().contains(peer);
    }

    @Override
    public boolean isCampaigning() {
        return campaigning;
    }

    @Override
    public PreVoteAnswer ownPreVoteAnswer() {
        boolean follows = follower.isFollowing();
        return new PreVoteAnswer(
                node.boot(),
                0,
                !follows,
                follows ? follower.leader() : null,
                follows ? follower.term() : 0,
                remainingHolderLeaseNanos(),
                access.highestTerm());
    }

    /** Sends nothing, because the lease store alone decides and no votes are needed. */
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
    public void followReportedLeader(NodeId leader, long term) {
        follower.followReportedLeader(leader, term);
    }

    @Override
    public void backOff(String reason) {
        long shortest = node.settings().timeoutNanos() / 4;
        long bound = shortest << Math.min(failures++, 3);
        node.explain("backs-off", "reason", reason, "mostMillis", LocalNode.toMillis(2 * bound));
        node.host().startTimer(RETRY, shortest, 2 * bound);
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        state.part("access", access::saveOrRestoreFields);
        state.part("lead", lead::saveOrRestoreFields);
        state.part("follower", follower::saveOrRestoreFields);
        campaigning = state.flag("campaigning", campaigning);
        endedIdentity = state.number("overIdentity", endedIdentity);
        endedTerm = state.number("overTerm", endedTerm);
        isEndedByRelease = optionalFlag(state, "released", isEndedByRelease);
        failures = state.integer("failures", failures);
        ineligibleReason = state.text("whyNot", ineligibleReason);
        steppedDown = state.flag("steppedDown", steppedDown);
        stagger.saveOrRestoreFields(state);
        state.part("nominator", nominator::saveOrRestoreFields);
    }
}
