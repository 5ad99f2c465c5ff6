package dev.regente.election;

/** The reason why a leadership ended. */
public enum RevokeReason {
    /** The leader did not hear from a majority in time to extend its leadership. */
    QUORUM_LOST,
    /** The leadership was handed to another node. */
    HANDED_OFF,
    /** The leadership was given up on request. */
    STEPPED_DOWN,
    /**
     * A follower had voted in a higher term, so this node ends its leadership and at once begins a new one with a
     * larger token.
     */
    RENEWED,
    /** The machine was suspended, or its wall clock jumped forward: the lease may be over. */
    CLOCK_GAP,
    /** Another leader of a higher term was seen. */
    SUPERSEDED,
    /** The election was closed. */
    CLOSED,
    /** The disk cannot be written any more. */
    STORAGE_FAILED,
    /** The node has stopped because of an internal failure, such as a violated invariant. */
    BROKEN
}
