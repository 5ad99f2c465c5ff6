package dev.regente.sales.replica;

/**
 * The voting status of a replica, which is stored on its disk. A kernel is told which status to assume for an empty
 * disk.
 */
public enum VotingStatus {
    /** The node votes and may lead. Use this for an empty disk only if all disks are known to be new, as in tests. */
    VOTES("votes"),
    /**
     * The node sends nothing until it receives {@link ReplicaAsk.Admitted}. Used on a first start. An observer with
     * this status copies the log, and votes once it is promoted to a voter.
     */
    WAITS("not-admitted"),
    /** The node catches up before it votes. Used for a disk that may have replaced a lost one. */
    LEARNS("learner");

    private final String word;

    VotingStatus(String word) {
        this.word = word;
    }

    String word() {
        return word;
    }
}
