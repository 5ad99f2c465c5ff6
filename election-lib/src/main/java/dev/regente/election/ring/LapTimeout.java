package dev.regente.election.ring;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator.Confirmation;
import java.util.Set;
import java.util.TreeSet;

/**
 * Limits how long a node waits for its <i>lap</i>, a message that travels round the ring, to return. A lap takes one
 * link latency for each node and one deadline for each silent node, but the guaranteed election time must not grow with
 * the ring. Direct answers to the pre-vote arrive within one timeout in a ring of any size. So after each timeout, the
 * node checks whether it is its turn to campaign without the lap.
 *
 * <p>Turns are one timeout apart, which is enough for a higher-ranked node to store its own vote and request the
 * others.
 */
final class LapTimeout {
    /** The timer of the next check. */
    static final String TIMER = "LAP-LATE";

    private static final String FIELD = "lateLap";
    /** Up to this many voters, the lap's own deadline is short enough. */
    private static final int SMALL_RING = 3;
    /** The two highest-ranked nodes have one turn each, and all others share the next. */
    private static final int LAST_TURN = 3;

    private final Confirmation confirmation;
    private final LocalNode node;

    /** Whether this node has campaigned without waiting for its lap since the last time there was a leader. */
    private boolean hadTurn;
    /**
     * The higher-ranked nodes that compete with this one. Before this node's turn, these are the nodes that have sent a
     * pre-vote (ineligible nodes send none). After the turn, they are the nodes that have requested votes since.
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
        return node.settings().staggers() && node.roster().voters().size() > SMALL_RING;
    }

    void onLapSent() {
        if (isEnabled()) {
            promisedTerm = confirmation.ownPreVoteAnswer().promisedTerm();
            awaitNextTurn();
        }
    }

    void awaitNextTurn() {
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
     * Records that this node campaigns. Higher-ranked nodes have missed their turns, so it waits for them again only if
     * they campaign too.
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
     * Returns whether all rivals have had their turns. A rival that sent a pre-vote but does not answer this node gets
     * no turn.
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

    /**
     * Saves or restores the state of this object. Nothing is saved while unused, so the hashes of recorded simulations
     * do not change.
     */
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
