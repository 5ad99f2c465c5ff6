package dev.regente.election.nomination;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator.Confirmation;
import java.util.Set;
import java.util.TreeSet;

/**
 * Limits how long a node waits for its {@linkplain dev.regente.election.nomination lap} to return. A lap takes longer the
 * more nodes the ring has, especially if some are silent, but the guaranteed election time must not grow with the ring.
 * The node also sends a pre-vote directly to all voters, and those answers arrive within one timeout in a ring of any
 * size. So the node can campaign on the strength of these answers, without the lap.
 *
 * <p>To keep nodes from campaigning at the same time, they take <i>turns</i> in the order of their rank: after each
 * timeout, the node checks whether its turn has come. One timeout is enough for a higher-ranked node to store its own
 * vote and request the other votes.
 */
final class LapTimeout {
    /** The timer of the next check. */
    static final String TIMER = "LAP-LATE";

    private static final String FIELD = "lateLap";
    /** With up to this many voters, the lap's own deadline is short enough, and this class does nothing. */
    private static final int SMALL_RING = 3;
    /**
     * The number of the last turn. The two highest-ranked nodes have one turn each, and all other nodes share the
     * third.
     */
    private static final int LAST_TURN = 3;

    private final Confirmation confirmation;
    private final LocalNode node;

    /** Whether this node has campaigned without waiting for its lap since the last time there was a leader. */
    private boolean hadTurn;
    /**
     * The higher-ranked nodes that compete with this node. Before this node has taken its turn, these are the nodes
     * that have sent a pre-vote (ineligible nodes send none). After that, they are the nodes that have requested votes
     * since its turn.
     */
    private final TreeSet<NodeId> rivals = new TreeSet<>();
    /** The number of the turn that starts when the timer fires, from 1; 0 while no lap is awaited. */
    private int turn;
    /** The highest term in which this node had voted when it sent its lap. */
    private long promisedTerm;

    LapTimeout(Confirmation confirmation) {
        this.confirmation = confirmation;
        this.node = confirmation.node();
    }

    private boolean isEnabled() {
        return node.roster().voters().size() > SMALL_RING;
    }

    void onLapSent() {
        if (isEnabled()) {
            promisedTerm = confirmation.ownPreVoteAnswer().promisedTerm();
            scheduleNextTurn();
        }
    }

    void scheduleNextTurn() {
        turn++;
        node.startTimer(TIMER, node.settings().timeoutNanos());
    }

    void stop() {
        if (turn > 0) {
            node.stopTimer(TIMER);
        }
        turn = 0;
        promisedTerm = 0;
    }

    void onPreVote(NodeId from) {
        if (!hadTurn) {
            addRival(from);
        }
    }

    void onVoteRequest(NodeId from) {
        if (hadTurn) {
            addRival(from);
        }
    }

    /**
     * Records that this node takes its turn and campaigns. The higher-ranked nodes have missed their turns, so from now
     * on this node waits for such a node only if that node campaigns too.
     */
    void takeTurn() {
        hadTurn = true;
        rivals.clear();
    }

    private void addRival(NodeId from) {
        if (isEnabled() && node.roster().votes(from) && node.roster().outranks(from, node.self())) {
            rivals.add(from);
        }
    }

    /** Forgets the rivals, because there is a leader. */
    void reset() {
        hadTurn = false;
        rivals.clear();
    }

    /**
     * Returns whether this node has voted for another candidate since it sent its lap. Campaigning now would disrupt
     * that candidate.
     */
    boolean hasVotedSinceLapSent() {
        return turn > 0 && confirmation.ownPreVoteAnswer().promisedTerm() > promisedTerm;
    }

    /**
     * Returns whether this nomination of a lower-ranked node is outdated, because this node has since voted in a higher
     * term than the lap found. On slow links the nominee's campaign is long over when the lap arrives. Without this
     * check, all nodes would wait for each other after a split vote.
     */
    boolean isNominationOutdated(Nominated lap) {
        return node.roster().outranks(node.self(), lap.nominee())
                && confirmation.ownPreVoteAnswer().promisedTerm() > lap.aboveTerm();
    }

    /**
     * Returns whether this node's turn has come, because all rivals have had their turns or this is the last turn.
     * Until this node has taken a turn, it counts only the rivals in {@code answeredBy}, the voters that have answered
     * its pre-vote.
     */
    boolean isOwnTurn(Set<NodeId> answeredBy) {
        long ahead = hadTurn
                ? rivals.size()
                : rivals.stream().filter(answeredBy::contains).count();
        return isLastTurn() || ahead < turn;
    }

    boolean isLastTurn() {
        return turn >= LAST_TURN;
    }

    /** Saves or restores the state of this object. */
    void saveOrRestoreFields(StateFields state) {
        if (state.optional(FIELD, turn > 0 || hadTurn || !rivals.isEmpty())) {
            state.part(FIELD, part -> {
                hadTurn = part.flag("hadTurn", hadTurn);
                part.nodes("rivals", rivals);
                turn = part.integer("turn", turn);
                promisedTerm = part.number("promisedTerm", promisedTerm);
            });
        } else {
            reset();
            turn = 0;
            promisedTerm = 0;
        }
    }
}
