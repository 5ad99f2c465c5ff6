package dev.regente.kit;

/** A kind of fault that {@link FaultScenarios} can inject. */
public enum FaultKind {
    /**
     * A process crashes, loses its unsynced writes and restarts, often within milliseconds. Occasionally all processes
     * crash at once.
     */
    CRASH,
    /** A process is paused, as during a long garbage collection. */
    PAUSE,
    /** The nodes split into two groups, or lose single links in both directions. */
    PARTITION,
    /** A node can only send, or only receive, on one link or on all. */
    ONE_WAY_CUT,
    /** The messages of some links arrive late. */
    SLOW_LINK,
    /** During the whole run, single messages are lost, repeated, reordered or seconds late. */
    UNRELIABLE_NETWORK,
    /** The disk writes of a node are delayed by up to one election timeout. */
    SLOW_DISK,
    /** During the whole run, the clocks drift by up to as much as the nodes tolerate. */
    CLOCK_DRIFT,
    /**
     * An operator asks the library to transfer the leadership, to make the leader step down, or to jump to a higher
     * term.
     */
    LEADERSHIP_TRANSFER,
    /** The writes of a node fail until it restarts. Not injected by default. */
    FAILING_DISK,
    /** One node, always the same in a run, restarts with an empty disk. Not injected by default. */
    LOST_DISK,
    /** One node, always the same in a run, restarts with an older copy of its disk. Not injected by default. */
    RESTORED_DISK,
    /**
     * An operator adds and removes voters. Not injected by default; requires an election by majority vote, and at least
     * three nodes.
     */
    MEMBER_CHANGE
}
