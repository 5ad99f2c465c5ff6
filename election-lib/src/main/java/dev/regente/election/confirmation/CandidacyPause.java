package dev.regente.election.confirmation;

import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LocalNode;

/**
 * Lets the other candidates go first after this node has lost a lease that is shorter than the timeout (rule R11), because
 * the cause may still be there. There is no pause unless another voter has said that it may lead, and the pause ends as
 * soon as one does.
 */
final class CandidacyPause {
    static final String END = "PAUSE-END";
    static final String REASON = "too-slow";

    private static final String FIELD = "pausesCandidacy";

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
        if (node.otherVoters().stream().anyMatch(each -> leader.hasAck(each) && !leader.ineligible.contains(each))) {
            isActive = true;
            node.startTimer(END, node.settings().timeoutNanos());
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
        isActive = state.optional(FIELD, isActive);
    }
}
