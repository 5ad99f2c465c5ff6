package dev.regente.election.confirmation;

import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.Deadlines;
import dev.regente.election.protocol.LocalNode;

/**
 * {@linkplain Deadlines#preferCloseNodes Lets close nodes campaign first} after a short leadership has ended in silence
 * (rule R11). That leader may be too far from the voters, and have passed its pre-vote by one lucky round trip. In a
 * ring it would win again and again, because the others wait for its lap.
 */
final class CloseNodesFirst {
    static final String END = "CLOSE-NODES-END";

    private static final String FIELD = "leaderSinceNanos";
    private static final int SHORT_LEADERSHIP_TIMEOUTS = 16;
    /** In a ring, the last turn comes after three timeouts. */
    private static final int PREFERENCE_TIMEOUTS = 4;

    private final LocalNode node;
    private boolean hasLeader;
    private long leaderSinceNanos;

    CloseNodesFirst(LocalNode node) {
        this.node = node;
    }

    void onLeaderActive() {
        hasLeader = true;
        leaderSinceNanos = node.now();
    }

    void onLeaderSilent() {
        long timeout = node.settings().timeoutNanos();
        if (hasLeader && node.now() - leaderSinceNanos < SHORT_LEADERSHIP_TIMEOUTS * timeout) {
            node.deadlines().preferCloseNodes(true);
            node.startTimer(END, PREFERENCE_TIMEOUTS * timeout);
        }
        hasLeader = false;
    }

    void end() {
        node.deadlines().preferCloseNodes(false);
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        hasLeader = state.optional(FIELD, hasLeader);
        leaderSinceNanos = hasLeader ? state.number(FIELD, leaderSinceNanos) : 0;
    }
}
