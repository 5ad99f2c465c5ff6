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
    /** No disk is lost or replaced. */
    NO_DISK_LOSS,
    /**
     * A majority of the voters never loses its disks at the same time. Also, if every voter has an old or empty disk,
     * each was restored from a backup only once.
     */
    MAJORITY_OF_DISKS,
    /** No message is lost, whether in the network, on a cut link or through corruption. */
    NO_LOSS,
    /** No message arrives twice. */
    NO_DUPLICATES,
    /** Messages from one node to another arrive in the order of sending. */
    FIFO,
    /** Message delays are bounded and processes never pause, so that silence for the timeout means a crash. */
    SYNCHRONY,
    /**
     * Links and disks are fast enough for a leader to be elected within the configured timeouts (liveness guarantee L1
     * in {@code docs/concepts/guarantees.md}), except for one message or write in a hundred.
     */
    ANSWERS_IN_TIME,
    /** No fault targets individual messages, holds back the messages of a link, or slows a link. */
    NO_MESSAGE_FAULTS,
    /** Clocks run within the bound on drift that the cluster is configured with. */
    CLOCK_BOUND,
    /** Every process runs under the id of its own node. */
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
