package dev.regente.election;

/**
 * Whether a node may vote at this moment, and why not. See {@link Election#votingState}.
 *
 * @param description a clause for people that says why the node may not vote and what to do; empty if nothing is wrong.
 *     Its wording may change in any release
 */
public record VotingState(Kind kind, String description) {

    /** The states of a node. Later releases may add more. */
    public enum Kind {
        /** The node votes. */
        VOTING,
        /** The node has no vote, and needs none: it is an observer, or no majority confirms the leader. */
        NOT_A_VOTER,
        /** The node was not started, or has stopped. */
        STOPPED,
        /** The node's first write is not durable yet. */
        STARTING,
        /** The node's event loop has stood still for seconds, so its last known state no longer counts. */
        NOT_RESPONDING,
        /**
         * The node looks for its cluster, waits for the other founders or to be added, has given way to another cluster,
         * or has missed its cluster's restart.
         */
        OUTSIDE_CLUSTER,
        /** Its data directory is new, and it waits to hear from the other voters. This is normal on a first start. */
        NEW_DISK,
        /** The other voters know a different data directory of this node. */
        UNKNOWN_DISK,
        /** Its data directory replaces a lost one, and it waits to hear from the other voters. */
        REPLACING_DISK,
        /** Its data directory was restored from a copy, and it waits to hear from the other voters. */
        RESTORED_DISK,
        /** Its data directory lacks changes of the members. */
        STALE_DISK,
        /** A write hangs or has failed, or the data directory is gone. */
        DISK_FAILED,
        /** It has restarted, and waits until a lease that it may have granted before has ended. */
        EARLIER_LEASE,
        /** It votes, but some voters ignore it, because they know a different data directory. A leader is not in this state. */
        IGNORED_DISK
    }

    /** Returns whether the node should vote, but cannot. Such a node is not ready. */
    public boolean isImpaired() {
        return kind != Kind.VOTING && kind != Kind.NOT_A_VOTER;
    }
}
