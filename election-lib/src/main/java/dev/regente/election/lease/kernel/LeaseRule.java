package dev.regente.election.lease.kernel;

/**
 * The safety rules of an election through a lease store ({@code docs/internals/protocol/register.md}) that tests can
 * switch off, to show what breaks without them. The public API has no such switch.
 *
 * <p>The <i>row</i> is the election's record in the lease store (a database or Kubernetes); it names the leader and its
 * term. A leader that gives up <i>releases</i> the row by writing it without a holder.
 */
public enum LeaseRule {
    /** Each row that a process writes has a version of its own, also when it only renews the leadership. */
    OWN_VERSION,
    /** A term is above all terms that its candidate has seen, not only above that of the row. */
    ABOVE_ALL_SEEN,
    /** A lease is measured from the moment at which the write was sent, not from the answer. */
    LEASE_FROM_SEND,
    /**
     * The lease of the leader is shorter than the wait of the candidates, by the drift of the clocks and by a fixed
     * safety margin.
     */
    DRIFT_OFF_THE_LEASE,
    /** A candidate waits for a whole lease after it first saw the current version of the row. */
    WHOLE_WAIT,
    /** A leadership is over before the row is released. */
    END_BEFORE_RELEASE,
    /** A release ends the wait only for terms up to the one that its sender released. */
    EXACT_RELEASE,
    /** A token never becomes valid again after its leadership has ended. */
    ENDED_LEAD_STAYS_ENDED,
    /**
     * A row whose holder is unknown counts as held: at the safety level {@code leased}, a candidate waits for a lease.
     */
    UNKNOWN_IS_HELD
}
