package dev.regente.election.schedule.kernel;

/** The rules of jobs that tests switch off, to show that their checks find what breaks. The public API has no such switch. */
public enum JobRule {
    /** Work begins only if the compare-and-set that takes its slot has succeeded. */
    TAKE_BEFORE_WORK,
    /** A leader takes no slot after one that was taken under a larger token. */
    TOKENS_RISE,
    /** Unless repetition was asked for, a node begins an open slot only if it is its own unanswered take. */
    ONLY_OWN_OPEN_SLOT,
    /** An unanswered take no longer counts as a node's own once another node has held the lock: that one may have the same token. */
    OWN_ONLY_UNDER_OWN_LOCK,
    /** The slots of a gap end where the gap ends. */
    GAP_ENDS,
    /** A slot is taken only under the run lock. */
    LOCK_BEFORE_TAKE,
    /** Each heartbeat changes the row of the lock. */
    HEARTBEAT_CHANGES_ROW,
    /** Silence is measured against the limit of the holder, not that of the node that waits. */
    LIMIT_OF_HOLDER,
    /** Work that commits its slot itself leaves the slot open when it fails. */
    FAILURE_LEAVES_OPEN,
    /** A group leaves a job to a larger token until a slot is late. */
    OUTBID_ONLY_WHEN_LATE
}
