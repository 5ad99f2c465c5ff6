package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;

/**
 * Makes followers take turns after the loss of a leader: they start their <i>nominations</i> (attempts to find a new
 * candidate) one after another, in the order of their rank, that is, by priority and then by id. Each nomination asks
 * all voters, so a failover in which all followers start together costs a quadratic number of messages. Usually the
 * highest-ranked node has won before the next node's turn comes.
 *
 * <p>A waiting node answers and votes as usual, and starts at once if another node asks it to campaign. It waits only
 * once for each lost leader, and for a bounded time, so higher-ranked nodes that cannot win delay it but never stop it.
 *
 * <p>A turn lasts a 32nd of the timeout. A follower waits one turn for each connected voter that outranks it, without
 * the lost leader. With four or more such voters, it begins four turns after the old lease has ended. The first
 * pre-vote of such a voter prolongs the wait by the rest of the lease, the time allowed for an answer, and the node's
 * own turn. Nobody waits in the first election of a cluster, or at the level {@code classic}. No safety rule depends on
 * the wait.
 *
 * <p>When the latency exceeds an eighth of the timeout, all nodes send pre-votes, unless they are still waiting for the
 * old lease. The failover takes no longer for that, but the number of messages is quadratic again. Each of the best
 * nodes that cannot win delays the failover by its turn.
 */
public final class Stagger {
    /** The timer that ends the wait. */
    public static final String TURN = "TURN";

    private static final String FIELD = "stagger";
    /** Clusters up to this size do not stagger: at most two nodes remain, so waiting would save few messages. */
    private static final int SMALL_CLUSTER = 3;
    /**
     * The position of the last turn, counted from 0. The four highest-ranked nodes have one turn each, and all other
     * nodes share the fifth turn.
     */
    private static final int LAST_PLACE = 4;

    private static final int TURNS_PER_TIMEOUT = 32;

    private enum Phase {
        /** Nothing delays a nomination. */
        IDLE,
        /**
         * This node still follows the leader, but has received a pre-vote from a higher-ranked node, which may have
         * noticed a failure first.
         */
        FOREWARNED,
        /** Waiting for the turn of this node. */
        QUEUED,
        /** Waiting for a higher-ranked node that has sent its pre-vote. */
        DEFERRING
    }

    private final Nominator.Confirmation confirmation;
    private final LocalNode node;

    private Phase phase = Phase.IDLE;
    /** How many turns come before that of this node, while it is {@code QUEUED}. */
    private int place;
    /** When the pre-vote arrived that led to the phase {@code FOREWARNED}. */
    private long forewarnedNanos;

    /** Creates the stagger of one node. */
    public Stagger(Nominator.Confirmation confirmation) {
        this.confirmation = confirmation;
        this.node = confirmation.node();
    }

    /** Starts to wait for the turn of this node, unless it has the highest rank of the remaining nodes. */
    public void onLeaderLost(NodeId leader) {
        if (!isEnabled() || confirmation.whyIneligible() != null) {
            return;
        }
        place = (int) node.connectedPeers().stream()
                .filter(peer -> !peer.equals(leader) && outranksThisNode(peer))
                .limit(LAST_PLACE)
                .count();
        if (phase == Phase.FOREWARNED && node.now() - forewarnedNanos < turnsToNanos(LAST_PLACE)) {
            deferToHigherRanked();
        } else if (place == LAST_PLACE) {
            // Also wait for the lease to expire. With a lease store there are no pre-votes, so this node cannot see
            // that a higher-ranked node is waiting for the lease too.
            startWaiting(Phase.QUEUED, remainingLeaseNanos() + turnsToNanos(place));
        } else if (place > 0) {
            startWaiting(Phase.QUEUED, turnsToNanos(place));
        }
    }

    private long turnsToNanos(int turns) {
        return turns * node.settings().timeoutNanos() / TURNS_PER_TIMEOUT;
    }

    /**
     * Handles the pre-vote of another node. If the sender has a higher rank, this node gives it time to win. Only the
     * first such pre-vote extends the wait.
     */
    public void onPreVote(NodeId from, ElectionMessage.PreVote preVote) {
        boolean isProbe = preVote.round() < 0;
        if (!isEnabled() || isProbe || !outranksThisNode(from)) {
            return;
        }
        if (phase == Phase.QUEUED) {
            deferToHigherRanked();
        } else if (phase != Phase.DEFERRING && !confirmation.maySeekLeader()) {
            phase = Phase.FOREWARNED;
            forewarnedNanos = node.now();
        }
    }

    private boolean isEnabled() {
        return node.settings().staggers() && node.roster().voters().size() > SMALL_CLUSTER;
    }

    private void deferToHigherRanked() {
        startWaiting(
                Phase.DEFERRING, remainingLeaseNanos() + node.deadlines().answerTimeoutNanos() + turnsToNanos(place));
    }

    private boolean outranksThisNode(NodeId peer) {
        Roster roster = node.roster();
        return roster.contains(peer)
                && roster.member(peer).role() == Roster.Role.VOTER
                && roster.outranks(peer, node.self());
    }

    private long remainingLeaseNanos() {
        return confirmation.ownPreVoteAnswer().barredNanos();
    }

    private void startWaiting(Phase next, long nanos) {
        phase = next;
        node.startTimer(TURN, nanos);
    }

    /** Returns whether this node must not begin a nomination by itself yet. */
    public boolean isWaiting() {
        return phase == Phase.QUEUED || phase == Phase.DEFERRING;
    }

    /** Ends the wait, because the turn has come or another node has won. */
    public void stop() {
        if (isWaiting()) {
            node.stopTimer(TURN);
        }
        phase = Phase.IDLE;
    }

    /** Saves or restores the state of this object. */
    public void saveOrRestoreFields(StateFields state) {
        phase = state.optional(FIELD, phase != Phase.IDLE) ? state.constant(FIELD, phase) : Phase.IDLE;
        if (phase == Phase.FOREWARNED) {
            forewarnedNanos = state.number("forewarnedNanos", forewarnedNanos);
        } else if (phase == Phase.QUEUED) {
            place = state.integer("place", place);
        }
    }
}
