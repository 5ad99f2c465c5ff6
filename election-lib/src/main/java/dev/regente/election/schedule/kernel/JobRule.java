package dev.regente.election.schedule.kernel;

/**
 * The safety rules of the protocol that runs scheduled jobs. Tests switch off one rule at a time, to show that the
 * tests detect the resulting errors. The public API has no such switch.
 *
 * <p>The package {@link dev.regente.election.schedule.kernel} defines the terms, such as claim and open slot.
 */
public enum JobRule {
    /** Start work only after the compare-and-set that claims its slot has succeeded. */
    CLAIM_BEFORE_WORK,
    /** Claim no slot if the previous slot was claimed with a larger fencing token than this leader's. */
    TOKENS_RISE,
    /**
     * Run a slot that is found open only if it is this node's own unconfirmed claim, or if the job is configured to
     * repeat interrupted runs.
     */
    ONLY_OWN_OPEN_SLOT,
    /**
     * Discard unconfirmed claims after another node has held the run lock. That node may have the same token, so its
     * claim could be mistaken for this node's.
     */
    OWN_ONLY_UNDER_OWN_LOCK,
    /**
     * When running slots that an earlier leader skipped (see {@link SlotGaps}), stop at the end of the skipped range.
     */
    GAP_ENDS,
    /** Claim a slot only while holding the run lock. */
    LOCK_BEFORE_CLAIM,
    /** Change the lock's row with each heartbeat, so that waiting nodes see that the holder is alive. */
    HEARTBEAT_CHANGES_ROW,
    /**
     * Expire the lock after the heartbeat timeout of the holder, and not after the timeout of the waiting node.
     *
     * <p>A node with a shorter timeout would otherwise take over between two heartbeats.
     */
    LIMIT_OF_HOLDER,
    /** Leave the slot open when exactly-once work fails, so that it is retried. */
    FAILURE_LEAVES_OPEN,
    /**
     * While a deployment moves a job from one election to another, leave the job to the leader with the larger token
     * until a slot is late.
     */
    OUTBID_ONLY_WHEN_LATE,
    /** If the job's row has vanished, write it again as this node last saw it, instead of taking the job for new. */
    VANISHED_ROW_IS_RECREATED
}
