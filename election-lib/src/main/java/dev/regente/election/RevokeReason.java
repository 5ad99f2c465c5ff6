package dev.regente.election;

/** The reason why a leadership ended. */
public enum RevokeReason {
    /** The leader did not hear from a majority, or from the lease store, in time to extend its leadership. */
    QUORUM_LOST,
    /** The leadership was handed to another node. */
    HANDED_OFF,
    /**
     * The application called {@link Election#stepDown}, an eligibility check refused, or the leader's task or
     * {@code onElected} threw.
     */
    STEPPED_DOWN,
    /**
     * This node needed a higher term, for example because a follower had voted in one. It ends its leadership, and at
     * once begins a new one with a larger token.
     */
    RENEWED,
    /** The machine was suspended, or its wall clock jumped forward: the lease may be over. */
    CLOCK_GAP,
    /** Another leader or a higher term was seen. */
    SUPERSEDED,
    /** The election was stopped or closed. */
    CLOSED,
    /** The disk cannot be written any more. */
    STORAGE_FAILED,
    /** The node has stopped because of an internal failure, a violated invariant or too many queued callbacks. */
    BROKEN
}
