package dev.regente.election.confirmation;

import dev.regente.election.kernel.StateFields;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.LocalNode;
import java.util.Set;

/**
 * The lease of this node while it is the leader. Each successful write of the election's row in the
 * {@linkplain LeaseStore lease store} extends the lease.
 */
final class HeldLease {
    static final String HEARTBEAT = "HEARTBEAT";
    static final String RENEWAL = "RENEWAL";
    static final String LEAD_END = "LEAD-END";
    static final String AT_RISK = "AT-RISK";

    private final LocalNode node;
    private final long renewalNanos;
    private final Set<LeaseRule> removed;

    /** The token that this node holds, 0 if none. */
    private long token;
    /** The highest token that this node has held. */
    private long newestToken;

    private long endNanos;

    HeldLease(LocalNode node, long renewalNanos, Set<LeaseRule> removed) {
        this.node = node;
        this.renewalNanos = renewalNanos;
        this.removed = removed;
    }

    long token() {
        return token;
    }

    boolean holdsToken() {
        return token > 0;
    }

    long endNanos() {
        return endNanos;
    }

    boolean isLeader(long nowNanos) {
        return token > 0 && nowNanos - endNanos < 0;
    }

    /**
     * Returns how long one successful write lets this node lead. At the safety level {@code leased} this is a little
     * less than the configured lease, to allow for clock drift.
     */
    private long leaseNanos() {
        boolean isShorter = node.settings().isLeased() && !removed.contains(LeaseRule.DRIFT_OFF_THE_LEASE);
        return isShorter
                ? node.settings().leadershipValidityNanos()
                : node.settings().times().leaseNanos();
    }

    /**
     * Begins or extends the leadership, because this node has written the row.
     *
     * @param sentNanos when the write was sent
     * @return false if the lease that the write grants has already expired, or the leadership in {@code term} has ended
     */
    boolean extend(long term, long sentNanos) {
        boolean isNew = term != token;
        boolean hasEnded = isNew && term <= newestToken && !removed.contains(LeaseRule.ENDED_LEAD_STAYS_ENDED);
        long until = (removed.contains(LeaseRule.LEASE_FROM_SEND) ? node.now() : sentNanos) + leaseNanos();
        long left = until - node.now();
        if (hasEnded || left <= 0) {
            return false;
        }
        if (isNew && token > 0) {
            node.publish(new ElectionNotice.Revoked(token, Reason.RENEWED));
        }
        token = term;
        newestToken = Math.max(newestToken, term);
        endNanos = until;
        // Publish LeadUntil before Elected, so that isLeader() is true for a listener of Elected.
        node.publish(new ElectionNotice.LeadUntil(token, until));
        if (isNew) {
            node.publish(new ElectionNotice.Elected(token));
        }
        long third = leaseNanos() / 3;
        node.startTimer(LEAD_END, left);
        node.startTimer(AT_RISK, Math.max(1, left - third));
        node.startTimer(RENEWAL, Math.max(1, left - Math.max(2 * third, leaseNanos() - renewalNanos)));
        return true;
    }

    /** Warns the application that the lease is about to expire, if this node holds a token. */
    void warnOfExpiry() {
        if (holdsToken()) {
            node.publish(new ElectionNotice.AtRisk(token, endNanos));
        }
    }

    /** Ends the leadership. Its token never becomes valid again. */
    void endLeadership(Reason reason) {
        node.stopTimer(HEARTBEAT);
        node.stopTimer(RENEWAL);
        node.stopTimer(LEAD_END);
        node.stopTimer(AT_RISK);
        long ended = token;
        token = 0;
        endNanos = node.now();
        node.publish(new ElectionNotice.LeadUntil(ended, endNanos));
        node.publish(new ElectionNotice.Revoked(ended, reason));
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        token = state.number("token", token);
        newestToken = state.number("newestToken", newestToken);
        endNanos = state.number("endNanos", endNanos);
    }
}
