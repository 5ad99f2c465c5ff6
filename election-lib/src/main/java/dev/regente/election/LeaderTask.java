package dev.regente.election;

/** The work of a leader; see {@link ElectionBuilder#whileLeader(LeaderTask)}. */
@FunctionalInterface
public interface LeaderTask {
    /**
     * Works until it is {@linkplain Lead#isStopRequested asked to stop}, and then returns or throws {@link InterruptedException}.
     *
     * @param lead the leadership, whose token goes with every write. It stays valid while the node waits for this method
     *     to return, so {@link Lead#isValid} cannot end a loop
     */
    void run(Lead lead) throws Exception;
}
