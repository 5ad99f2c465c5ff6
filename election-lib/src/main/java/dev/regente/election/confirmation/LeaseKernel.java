package dev.regente.election.confirmation;

import static dev.regente.election.protocol.SavedFlags.optionalFlag;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HoldsRow;
import dev.regente.election.protocol.ElectionMessage.Introduction;
import dev.regente.election.protocol.ElectionMessage.ReleasesRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.Stagger;
import dev.regente.election.protocol.TransferCheck;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The election {@linkplain Kernel kernel} of a node that uses a {@linkplain LeaseStore lease store} instead of a
 * majority of voters.
 *
 * <p>The store keeps one record for each election, called the <i>row</i>. The node that has written its own id into the
 * row is the leader, and the term in the row is its fencing token. So each token has one holder, even if clocks or
 * networks misbehave. The rules are in {@code docs/internals/protocol/register.md}.
 *
 * <p>The kernel treats the store like a peer: it sends requests as messages, and answers may arrive late or never. The
 * other candidates are the nodes that have connected to this node. They receive the leader's heartbeats, and so detect
 * its failure within milliseconds. A node that receives no heartbeats polls the row instead.
 */
public final class LeaseKernel implements Kernel<ElectionMessage>, Event.Handler<ElectionMessage>, TransferCheck {
    /** The id under which a server's kernels send messages to the lease store. No candidate has it. */
    public static final NodeId STORE = NodeId.of(Integer.MAX_VALUE);

    /** The field of the saved state that says which answers of the lease store are late. */
    public static final String LATE_ANSWERS = "lateAnswers";

    private static final String STEP_DOWN_END = "STAND-AGAIN";

    private final String storeName;
    private final LeaseStateMachine roles;
    private final LocalNode node;
    private final LeaseStoreAccess access;
    private final HeldLease lead;
    private final Follower follower;

    /** The other candidates that have said that they cannot lead now. */
    private final TreeSet<NodeId> ineligible = new TreeSet<>();

    private boolean closed;

    /**
     * Creates a kernel for a real node, whose identity is a {@link HolderIdentity}.
     *
     * @param settings the settings, whose roster contains only this node, because the other candidates introduce
     *     themselves when they connect
     * @param storeName the name by which explanations refer to the lease store
     * @param renewalNanos the time between two renewals, which is capped at a third of the lease
     */
    public LeaseKernel(
            ElectionSettings settings,
            String storeName,
            long renewalNanos,
            Function<Nominator.Confirmation, Nominator> algorithm) {
        this(
                storeName,
                new LeaseStateMachine(
                        settings, STORE, algorithm, HolderIdentity::decodeLeaseNanos, renewalNanos, Set.of()));
    }

    /**
     * Creates a kernel for a simulation, in which all candidates have the same lease duration. Tests can switch off the
     * rules in {@code withoutRules}, to show what each rule is for.
     */
    public LeaseKernel(
            ElectionSettings settings,
            NodeId leaseStore,
            Function<Nominator.Confirmation, Nominator> algorithm,
            Set<LeaseRule> withoutRules) {
        this(
                "database",
                new LeaseStateMachine(settings, leaseStore, algorithm, identity -> 0, Long.MAX_VALUE, withoutRules));
    }

    LeaseKernel(String storeName, LeaseStateMachine roles) {
        this.storeName = storeName;
        this.roles = roles;
        node = roles.node;
        access = roles.access;
        lead = roles.lead;
        follower = roles.follower;
    }

    // ------------------------------------------------------------------ queries

    /** Returns the token that this node holds, 0 if none. */
    public long token() {
        return lead.token();
    }

    /** Returns whether this node leads at {@code nowNanos} on its own clock. */
    public boolean isLeader(long nowNanos) {
        return lead.isLeader(nowNanos);
    }

    /** Returns the leader that this node knows, itself included, or null. */
    public NodeId leader() {
        return follower.knownLeader();
    }

    /** Returns the highest term that this node has seen. */
    public long highestTerm() {
        return access.highestTerm();
    }

    /**
     * Returns whether the row is new or was reset, so that this node cannot tell whether an earlier holder still leads.
     */
    public boolean isHolderUnknown() {
        return access.row().isHolderUnknown();
    }

    /** Returns why this node may not lead now, or null if it may. */
    public String whyIneligible() {
        return roles.whyIneligible();
    }

    /** Explains which node leads, or why none does, as this node sees it. */
    public Explanation explainState(long nowNanos) {
        Explanation state = explainRole(nowNanos);
        String why = roles.whyIneligible();
        return why == null || lead.holdsToken() ? state : state.with("mayNotLead", why);
    }

    private Explanation explainRole(long nowNanos) {
        LeaseRow row = access.row();
        if (lead.holdsToken()) {
            long remaining = LocalNode.toMillis(lead.endNanos() - nowNanos);
            return Explanation.of("leads", "token", lead.token(), "remainingMillis", remaining);
        }
        if (follower.isFollowing()) {
            long heard = LocalNode.toMillis(nowNanos - follower.lastHeardNanos());
            return Explanation.of("follows", "leader", follower.leader(), "term", follower.term())
                    .with("heardMillisAgo", heard);
        }
        if (leader() != null) {
            return Explanation.of("follows", "leader", leader(), "term", row.term(), "knownFrom", "the " + storeName);
        }
        if (!access.isRowKnown()) {
            return Explanation.of(Explanation.NO_LEADER, storeName.replace(' ', '-'), "has not answered yet");
        }
        Explanation why = Explanation.of(Explanation.NO_LEADER, "lastTerm", row.term());
        if (row.isHolderUnknown()) {
            why = why.with(
                    "holder",
                    "unknown: the record is new or another program has changed it, and its last holder may still lead");
        }
        return why;
    }

    // ------------------------------------------------------------------ events

    @Override
    public void on(Event<ElectionMessage> event, Host<ElectionMessage> host) {
        if (!closed) {
            node.beginEvent(host);
            event.dispatch(this, host);
        }
    }

    @Override
    public void started(Restored restored, long identity, Host<ElectionMessage> host) {
        node.setIdentityAndBootNumber(identity, 1);
        node.markStarted();
        roles.start();
    }

    @Override
    public void linkUp(NodeId peer, Host<ElectionMessage> host) {
        if (!peer.equals(access.storeId())) {
            node.connectedPeers().add(peer);
            roles.sendIntroduction(peer);
            if (lead.holdsToken()) {
                node.send(peer, new HoldsRow(access.row(), node.now()));
            }
        }
    }

    @Override
    public void linkDown(NodeId peer, Host<ElectionMessage> host) {
        if (node.connectedPeers().remove(peer)) {
            roles.nominator.onLinkDown(peer);
            ineligible.remove(peer);
            if (node.roster().contains(peer)) {
                node.removeMember(peer);
            }
            if (follower.isFollowing() && peer.equals(follower.leader())) {
                roles.suspectLeader("connection-closed");
            }
        }
    }

    @Override
    public void received(NodeId from, ElectionMessage message, Host<ElectionMessage> host) {
        Body body = message.body();
        if (from.equals(node.self())) {
            node.explain(
                    "ignored-message", "type", body.type(), "from", from); // Another process uses this node's number.
        } else if (body instanceof RowAnswer answer) {
            roles.handleStoreAnswer(answer);
        } else if (body instanceof Introduction it) {
            node.addOrUpdateMember(new Roster.Member(from, Roster.Role.VOTER, it.priority()));
            setEligible(from, it.mayLead());
            roles.handleReportedTerm(it.term());
        } else if (body instanceof HoldsRow held) {
            roles.handleHeartbeat(from, message.boot(), held);
        } else if (body instanceof HeartbeatAck ack) {
            setEligible(from, ack.mayLead());
        } else if (body instanceof ReleasesRow released) {
            roles.handleRelease(from, message.identity(), released);
        } else if (!roles.nominator.onMessage(from, message.boot(), body)) {
            node.explain("ignored-message", "type", body.type(), "from", from);
        }
    }

    private void setEligible(NodeId peer, boolean mayLead) {
        if (mayLead) {
            ineligible.remove(peer);
        } else {
            ineligible.add(peer);
        }
    }

    @Override
    public void timerFired(String timer, Host<ElectionMessage> host) {
        switch (timer) {
            case LeaseStateMachine.ANSWER -> {
                node.explain("register-silent");
                roles.readRow();
            }
            case LeaseStateMachine.POLL -> roles.pollRow();
            case LeaseStateMachine.TAKE -> roles.takeRowWhenLeaseExpires();
            case LeaseStateMachine.RETRY -> roles.startNomination();
            case Stagger.TURN -> roles.startPostponedNomination();
            case STEP_DOWN_END -> roles.setSteppedDown(false);
            case Follower.LEADER_SILENT -> roles.suspectLeader("silent");
            case HeldLease.HEARTBEAT -> roles.sendHeartbeats();
            case HeldLease.RENEWAL -> roles.writeRow();
            case HeldLease.AT_RISK -> lead.warnOfExpiry();
            case HeldLease.LEAD_END -> roles.endLeadership(Reason.QUORUM_LOST);
            default -> roles.nominator.onTimer(timer);
        }
    }

    /** Ignores the completion of a disk write, because this kernel writes nothing to disk. */
    @Override
    public void durable(long ticket, Host<ElectionMessage> host) {
        node.explain("ignored-write");
    }

    @Override
    public void persistFailed(long ticket, String reason, Host<ElectionMessage> host) {
        node.explain("ignored-write");
    }

    // ------------------------------------------------------------------ requests of the application

    @Override
    public void asked(Ask ask, Host<ElectionMessage> host) {
        if (ask instanceof ElectionAsk.HandOff handOff) {
            transferLeadership(handOff.target());
        } else if (ask instanceof ElectionAsk.StepDown stepDown) {
            node.startTimer(STEP_DOWN_END, stepDown.forNanos());
            roles.setSteppedDown(true);
        } else if (ask instanceof ElectionAsk.Eligible eligible) {
            roles.setEligible(eligible.eligible(), eligible.reason());
        } else if (ask instanceof ElectionAsk.TermFloor floor) {
            // The application reports a token that has already been used elsewhere. If this node leads with exactly
            // that token, record the next higher term, which makes the node take a new token.
            roles.handleReportedTerm(
                    lead.holdsToken() && lead.token() == floor.term() ? floor.term() + 1 : floor.term());
        } else if (ask instanceof ElectionAsk.ClockGap) {
            roles.resign(Reason.CLOCK_GAP, null);
        } else if (ask instanceof ElectionAsk.Expired expired) {
            if (expired.token() == lead.token()) {
                roles.resign(Reason.QUORUM_LOST, null);
            }
        } else if (ask instanceof ElectionAsk.Close) {
            roles.resign(Reason.CLOSED, null);
            closed = true;
        } else if (!(ask instanceof ElectionAsk.Learn)) {
            node.explain("ignored-request", "request", ask);
        }
    }

    /**
     * Transfers the leadership to {@code requested}, or to the best follower if that argument is null, and publishes
     * whether the transfer was possible.
     */
    private void transferLeadership(NodeId requested) {
        NodeId target = requested != null ? requested : findBestFollower();
        String why = findRefusalReason(target);
        if (why == null) {
            roles.resign(Reason.HANDED_OFF, target);
        }
        node.publish(new ElectionNotice.HandOffEnded(target, why == null, why == null ? "handed-off" : why));
    }

    @Override
    public boolean refusesTransfer(NodeId target, long nowNanos) {
        return findRefusalReason(target != null ? target : findBestFollower()) != null;
    }

    private String findRefusalReason(NodeId target) {
        if (!lead.holdsToken()) {
            return "does-not-lead";
        } else if (target == null) {
            return "nobody-to-hand-over-to";
        } else if (!node.connectedPeers().contains(target) || !node.roster().contains(target)) {
            return "not-heard-lately";
        }
        return ineligible.contains(target) ? "says-that-it-cannot-lead" : null;
    }

    /** Returns the connected candidate of the highest rank that can lead, or null. */
    private NodeId findBestFollower() {
        NodeId best = null;
        for (NodeId id : node.roster().ids()) {
            if (node.connectedPeers().contains(id)
                    && !ineligible.contains(id)
                    && (best == null || node.roster().outranks(id, best))) {
                best = id;
            }
        }
        return best;
    }

    // ------------------------------------------------------------------ state

    @Override
    public Value save() {
        return StateFields.save("register", this::saveOrRestoreFields);
    }

    @Override
    public void restore(Value state) {
        StateFields.restore(state, this::saveOrRestoreFields);
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    private void saveOrRestoreFields(StateFields state) {
        state.part("node", node::saveOrRestoreFields);
        state.nodes("connected", node.connectedPeers());
        state.nodes("ineligible", ineligible);
        closed = state.flag("closed", closed);
        state.part("roles", roles::saveOrRestoreFields);
        state.part(LATE_ANSWERS, access::saveOrRestoreLateAnswers);
        roles.awaitsSuccessor = optionalFlag(state, "awaitsSuccessor", roles.awaitsSuccessor);
    }
}
