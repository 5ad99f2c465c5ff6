package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LegacyBehaviour;
import dev.regente.election.protocol.LocalNode;
import java.util.TreeSet;

/**
 * Lets the other candidates go first after this node has lost a lease that is shorter than the timeout (rule R11), because
 * the cause may still be there. There is no pause unless another voter has said that it may lead, and the pause ends as
 * soon as one does.
 *
 * <p>The pause after late acknowledgements runs only in recordings of release 0.12, whose nodes did not time their pre-votes.
 */
final class CandidacyPause {
    static final String END = "PAUSE-END";
    static final String REASON = "too-slow";

    private static final String FIELD = "pausesCandidacy";
    /** The voters wait one timeout for a winner, and then need time for an election without it. */
    private static final int TIMEOUTS_AFTER_LATE_ACKS = 3;
    /** Before that, a winner waits for its acknowledgements for up to two timeouts. */
    private static final int TIMEOUTS_AFTER_OTHER_WINNER = TIMEOUTS_AFTER_LATE_ACKS + 2;

    private final LocalNode node;
    private final Leader leader;
    private boolean isActive;
    /** After late acknowledgements: this node, and those that have won since. Otherwise empty. */
    private final TreeSet<NodeId> winners = new TreeSet<>();

    CandidacyPause(LocalNode node, Leader leader) {
        this.node = node;
        this.leader = leader;
    }

    boolean isActive() {
        return isActive;
    }

    void beginAfterExpiry() {
        begin(1);
    }

    /** Begins a pause if a majority has acknowledged the won term, which has nevertheless not become active. */
    void beginIfAcksWereLate() {
        if (node.settings().hasLeaseBelowTimeout()
                && node.settings().has(LegacyBehaviour.IGNORES_ROUND_TRIPS)
                && !node.settings().has(LegacyBehaviour.WINS_WITHOUT_LEASE)
                && leader.isAwaitingAcks()
                && !leader.holdsToken()
                && 1 + node.otherVoters().stream().filter(leader::hasAck).count() >= node.quorum()) {
            begin(TIMEOUTS_AFTER_LATE_ACKS);
            if (isActive) {
                winners.add(node.self());
            }
        }
    }

    /**
     * Prolongs a pause after late acknowledgements, once for each further winner. That node may be distant too, and the two
     * would otherwise take turns for ever.
     */
    void onOtherWinner(NodeId winner) {
        if (!winners.isEmpty() && winners.add(winner)) {
            node.startTimer(END, TIMEOUTS_AFTER_OTHER_WINNER * node.settings().timeoutNanos());
        }
    }

    private void begin(int timeouts) {
        if (node.otherVoters().stream().anyMatch(each -> leader.hasAck(each) && !leader.ineligible.contains(each))) {
            isActive = true;
            node.startTimer(END, timeouts * node.settings().timeoutNanos());
        }
    }

    void end() {
        if (isActive) {
            isActive = false;
            winners.clear();
            node.stopTimer(END);
        }
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        isActive = state.optional(FIELD, isActive);
        if (isActive) {
            state.nodes(FIELD, winners);
        } else {
            winners.clear();
        }
    }
}
