package dev.regente.election.confirmation;

import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LegacyBehaviour;
import dev.regente.election.protocol.LocalNode;

/**
 * Lets the other candidates go first after this node has failed to get or keep a lease that is shorter than the timeout
 * (rule R11). Its links may be fast enough for votes but too slow for a lease, so it could win and lose without end.
 * There is no pause unless another voter has said that it may lead, and the pause ends as soon as one does.
 */
final class CandidacyPause {
    static final String END = "PAUSE-END";
    static final String REASON = "too-slow";

    private static final String FIELD = "pausesCandidacy";
    /** The voters wait one timeout for a winner, and then need time for an election without it. */
    private static final int TIMEOUTS_AFTER_LATE_ACKS = 3;
    /** The time that each further node of a distant minority takes to fail in the same way. */
    private static final int TIMEOUTS_FOR_FURTHER_NODE = 5;

    private final LocalNode node;
    private final Leader leader;
    private boolean isActive;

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
                && !node.settings().has(LegacyBehaviour.WINS_WITHOUT_LEASE)
                && leader.isAwaitingAcks()
                && !leader.holdsToken()
                && 1 + node.otherVoters().stream().filter(leader::hasAck).count() >= node.quorum()) {
            long minority = Math.min(countOtherCandidates(), node.otherVoters().size() / 2);
            begin(TIMEOUTS_AFTER_LATE_ACKS + TIMEOUTS_FOR_FURTHER_NODE * Math.max(0, minority - 1));
        }
    }

    private long countOtherCandidates() {
        return node.otherVoters().stream()
                .filter(each -> leader.hasAck(each) && !leader.ineligible.contains(each))
                .count();
    }

    private void begin(long timeouts) {
        if (countOtherCandidates() > 0) {
            isActive = true;
            node.startTimer(END, timeouts * node.settings().timeoutNanos());
        }
    }

    void end() {
        if (isActive) {
            isActive = false;
            node.stopTimer(END);
        }
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        isActive = state.optional(FIELD, isActive) && state.flag(FIELD, true);
    }
}
