package dev.regente.sales.replica;

/**
 * Says whether a replica may vote. The status is stored on disk with the replica's log. For a new, empty data
 * directory, the creator of the replica chooses the status.
 */
public enum VotingStatus {
    /**
     * The node votes and may lead. Use this for an empty data directory only if the directories of all nodes are known
     * to be new, as in tests.
     */
    VOTES("votes"),
    /**
     * The node sends nothing until the election confirms that it never voted with another data directory
     * ({@link ReplicaRequest.Admitted}). This is the status on a first start. An observer with this status copies the
     * log, and votes once it is promoted to a voter.
     */
    WAITS("not-admitted"),
    /**
     * The node catches up before it votes. This is the status of a data directory that may have replaced a lost one.
     */
    LEARNS("learner");

    private final String word;

    VotingStatus(String word) {
        this.word = word;
    }

    String reasonCode() {
        return word;
    }
}
