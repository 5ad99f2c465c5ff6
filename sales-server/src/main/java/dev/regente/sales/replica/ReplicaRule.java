package dev.regente.sales.replica;

/**
 * The safety rules that protect the acknowledged entries of the replicated log. Tests and course exercises switch off
 * one rule at a time, to show that the simulator detects the resulting loss of entries. A server always enforces all
 * rules. A node <em>promises</em> a term by recording on disk that it will follow no older term.
 */
public enum ReplicaRule {
    /** An entry is committed only when a majority has it. */
    ACK_AFTER_MAJORITY,
    /** A node counts towards an entry's majority only when that entry and all earlier ones are on its disk. */
    COPY_DURABLE_BEFORE_COUNTED,
    /**
     * A new coordinator first collects promises for its term from a majority. It then copies the most up-to-date log
     * among those nodes, and only afterwards accepts proposals.
     */
    ADOPT_BEFORE_SERVING,
    /**
     * Of two logs, the one whose last entry has the higher term is more up to date. If these terms are equal, the
     * longer log is more up to date.
     */
    COMPARE_LAST_TERM_FIRST,
    /**
     * For a coordinator to commit an entry, it is not enough that a majority has it: the entry must also be from the
     * coordinator's own term. Entries of older terms are committed together with such an entry.
     */
    COMMIT_ONLY_OWN_TERM,
    /** A follower refuses messages from a term below the one it has promised. */
    REFUSE_SMALLER_TERM,
    /**
     * A voter promises a new coordinator to follow no older term. It reads the log position that it reports only after
     * that promise has taken effect.
     */
    POSITION_AFTER_PROMISE,
    /** A coordinator that promises a higher term to another node stops leading its own term. */
    OWN_PROMISE_BINDS,
    /**
     * A voter lets a coordinator copy entries only until the voter promises a higher term. The copy ends at the
     * position that the voter reported with its promise.
     */
    FETCH_ONLY_WHILE_PROMISED,
    /**
     * If a new coordinator fails to copy the log from a voter, that voter's promise no longer counts towards the
     * majority.
     */
    FAILED_SOURCE_LEAVES,
    /** A restarted coordinator does not continue its term. */
    RESTART_ENDS_TERM,
    /** A follower advances its commit index only as far as its log is known to match the current coordinator's. */
    FOLLOWER_COMMIT_COMPARED,
    /**
     * When a follower receives entries, it truncates its log only from the first entry whose term differs from the term
     * of the received entry at the same index.
     */
    CUT_AT_FIRST_DIFFERENCE,
    /** A compaction keeps the position of the last dropped entry, including its term. */
    COMPACTION_KEEPS_POSITION,
    /** A compaction drops only entries known to be committed. */
    COMPACT_ONLY_COMMITTED,
    /**
     * A node whose data directory was restored from an older copy does not vote until its log is as up to date as all
     * others.
     */
    RETURNED_DISK_LEARNS,
    /**
     * When a follower lacks entries that it had acknowledged, the coordinator notifies the follower and discards those
     * acknowledgements.
     */
    COORDINATOR_REMEMBERS,
    /**
     * The member list changes only while the coordinator accepts proposals and a majority of the current voters has
     * every committed entry.
     */
    LOG_BEFORE_MEMBERS
}
