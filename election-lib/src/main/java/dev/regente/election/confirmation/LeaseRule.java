package dev.regente.election.confirmation;

import dev.regente.election.lease.LeaseStore;

/**
 * The safety rules of an election through a lease store ({@code docs/internals/protocol/register.md}) that tests can
 * switch off, to show what breaks without them. The public API has no such switch.
 *
 * <p>The <i>row</i> is the election's record in the {@linkplain LeaseStore lease store}; it names the leader and its
 * term. A leader that gives up <i>releases</i> the row by writing it without a holder.
 */
public enum LeaseRule {
    /**
     * Every write gives the row a new version number, even a write that only renews the leadership.
     *
     * <p>So a delayed write changes nothing, because the version that it expects is gone.
     */
    OWN_VERSION,
    /**
     * A candidate chooses a term that is higher than every term it has seen, and not merely higher than the term in the
     * row.
     *
     * <p>A leader that hears of a higher term moves above it. Tokens therefore keep growing even if the store forgets
     * some, as long as one candidate remembers them.
     */
    ABOVE_ALL_SEEN,
    /** A lease is measured from the moment at which the write was sent, not from the answer. */
    LEASE_FROM_SEND,
    /**
     * The lease of the leader is shorter than the wait of the candidates, by the drift of the clocks and by a fixed
     * safety margin.
     */
    DRIFT_OFF_THE_LEASE,
    /**
     * Before a candidate takes a row that another node holds, it waits for a whole lease, counted from when it first
     * saw the current version of the row.
     *
     * <p>It reads the row as soon as it misses the leader, which may have renewed just before it died. At the level
     * {@code tokens} it does not wait: a closed connection or a silent leader is enough.
     */
    WHOLE_WAIT,
    /** A leader stops acting as the leader before it releases the row. */
    END_BEFORE_RELEASE,
    /**
     * When a leader announces that it has released a term, candidates stop waiting for the lease only of that term and
     * of earlier terms. They still wait if the same process leads again in a later term.
     */
    EXACT_RELEASE,
    /** A token never becomes valid again after its leadership has ended. */
    ENDED_LEAD_STAYS_ENDED,
    /**
     * If the row is new or was reset, an earlier leader may still be acting. So at the safety level {@code leased}, a
     * candidate waits for a whole lease before it takes such a row.
     *
     * <p>The store gives the row the highest token that it knows, an unknown holder, and the longest lease that it
     * remembers.
     */
    UNKNOWN_IS_HELD,
    /**
     * A node never leads in a term whose release it has announced. That term may be higher than its last token, if it
     * was trying to raise the token.
     */
    ABOVE_OWN_RELEASE
}
