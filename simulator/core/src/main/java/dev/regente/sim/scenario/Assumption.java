package dev.regente.sim.scenario;

import java.util.Locale;

/**
 * An assumption about the environment that an algorithm needs in order to guarantee a property. A run records when each
 * assumption is first broken. From then on, a violation of a property that depends on the broken assumption is still
 * reported but does not fail the run.
 */
public enum Assumption {
    /** No process crashes. */
    NO_CRASH,
    /** A process that has crashed stays down. */
    NO_RESTART,
    /** Writes that were reported as durable are still there after a restart, unless the disk is replaced. */
    HONEST_DISK,
    /**
     * No disk is lost or replaced.
     *
     * <p>With the algorithm {@code database}, only the database's disk counts, here and for {@link #HONEST_DISK}.
     */
    NO_DISK_LOSS,
    /**
     * At no time does a majority of the voters have empty disks. In addition, if all voters have lost data at the same
     * time, then none of their disks is empty and each disk is a backup that was restored for the first time.
     *
     * <p>A voter that was never admitted counts as having an empty disk. A majority that is restored twice from one backup
     * can repeat a term although this assumption holds, and the checks then report a violation.
     */
    MAJORITY_OF_DISKS,
    /** No message is lost, whether in the network, on a cut link or through corruption. */
    NO_LOSS,
    /** No message arrives twice. */
    NO_DUPLICATES,
    /** Messages from one node to another arrive in the order of sending. */
    FIFO,
    /**
     * Message delays are bounded and processes never pause. A node that is silent for the whole timeout has therefore
     * really crashed.
     *
     * <p>The bound is a quarter of the timeout, and an eighth for {@code ring} at {@code classic}.
     */
    SYNCHRONY,
    /**
     * At least 99% of the messages and disk writes are fast enough for a leader to be elected within the configured
     * timeouts, and at most a quarter of the messages are lost, damaged or unusually late. Liveness guarantee L1 in
     * {@code docs/concepts/guarantees.md} needs this assumption. A fault that slows a node or fails its disk breaks it
     * only for a time, and only where that node is needed.
     */
    ANSWERS_IN_TIME,
    /**
     * No fault has lost, damaged or held a message, or delayed one beyond the limit of guarantee L1, within the time that L1
     * allows for an election. Unlike the other assumptions, this one holds again after that time.
     *
     * <p>Unless the fault picks a type of message, a majority whose own links were spared must still have a leader.
     */
    NO_MESSAGE_FAULTS,
    /**
     * Clocks run within the bound on drift that the cluster is configured with.
     *
     * <p>No clock may jump or stand still. The library tolerates {@code cluster.max-clock-drift}, and at least twice
     * {@code clocks.drift}. Other algorithms tolerate no {@code drift-clock}.
     */
    CLOCK_BOUND,
    /** No process is started with the id of another node by mistake. */
    OWN_IDENTITY,
    /** The failure detector suspects no running process, and no connection to a running process closes. */
    ACCURATE_DETECTOR,
    /** At most one node starts an election. */
    ONE_STARTER,
    /** No rule of the algorithm is disabled. */
    ALL_RULES;

    /** Returns the name that the documentation uses, such as {@code no-loss}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
