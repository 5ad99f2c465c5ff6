package dev.regente.election.confirmation;

import static dev.regente.election.protocol.SavedFlags.optionalFlag;

import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LocalNode;

/**
 * Decides whether a leader that has just renewed its term may do so again (rule R12).
 *
 * <p>Without leases, nothing keeps a voter from supporting a second leader. Two leaders that cannot reach each other
 * could take the voters that both reach from each other for ever, one renewal after the other. So a repeated renewal
 * waits until a majority has acknowledged a heartbeat that was sent after the news of the higher term. A leader that
 * was replaced never gets those acknowledgements.
 */
final class RenewalCheck {
    private final LocalNode node;

    /** Whether the token comes from a renewal, and has not yet lasted long enough to count as stable. */
    private boolean hasJustRenewed;

    private boolean hasSeenHigherTerm;
    private long higherTermSeenNanos;

    RenewalCheck(LocalNode node) {
        this.node = node;
    }

    private boolean applies() {
        return !node.settings().isLeased();
    }

    void onRenewed() {
        hasJustRenewed = applies();
    }

    void onHigherTermSeen() {
        if (applies()) {
            hasSeenHigherTerm = true;
            higherTermSeenNanos = node.now();
        }
    }

    /** Allows the next renewal at once, because the leadership has lasted or ended. */
    void reset() {
        hasJustRenewed = false;
        hasSeenHigherTerm = false;
    }

    /** Returns whether the leader may renew, given the end of its leadership as a majority has acknowledged it. */
    boolean allowsRenewal(long leadEndNanos) {
        long acknowledgedNanos = leadEndNanos - node.settings().leadershipValidityNanos();
        return !hasJustRenewed || !hasSeenHigherTerm || acknowledgedNanos - higherTermSeenNanos >= 0;
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        hasJustRenewed = optionalFlag(state, "justRenewed", hasJustRenewed);
        hasSeenHigherTerm = state.optional("higherTermSeenNanos", hasSeenHigherTerm);
        if (hasSeenHigherTerm) {
            higherTermSeenNanos = state.number("higherTermSeenNanos", higherTermSeenNanos);
        }
    }
}
