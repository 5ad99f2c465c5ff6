package dev.regente.kit;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Notice;

/** A situation that actually occurred in a simulation run. A planned fault that had no effect does not count. */
public enum Observation {
    /** A process crashed or was paused, a link was cut, or a disk was slow, failed or was replaced. */
    FAULT,
    /** A link was cut in both directions for longer than the election timeout. */
    LONG_PARTITION,
    /** The leader crashed. */
    LEADER_CRASH,
    /** Another node became the leader. */
    LEADER_CHANGE,
    /** A node crashed while one of its writes was not durable yet. */
    CRASH_DURING_WRITE,
    /** A fault began while there was no leader. */
    FAULT_DURING_ELECTION,
    /** Your {@linkplain Kernel kernel} published a {@link Notice}, such as the answer to a client. */
    RESULT,
    /** Your kernel published an output event after the leadership had moved to another node. */
    RESULT_AFTER_FAILOVER,
    /**
     * The run would have failed if it had ended without a leader. Only {@link FaultScenario#check} judges that, for the
     * library's election at the levels {@code tokens} and {@code leased}.
     *
     * <p>That method always reports the share of such runs.
     */
    LIVENESS_JUDGED
}
