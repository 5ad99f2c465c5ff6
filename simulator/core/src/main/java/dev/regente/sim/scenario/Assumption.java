package dev.regente.sim.scenario;

import java.util.Locale;

/**
 * An assumption under which an algorithm claims a property. A run records when each assumption is first broken. From
 * then on, a violation of a property that needs it is a finding and no failure.
 */
public enum Assumption {
    /** No process ends. */
    NO_CRASH,
    /** A process that has ended stays down. */
    NO_RESTART,
    /** Records that were reported durable are found again, unless the disk is replaced. */
    HONEST_DISK,
    /** No disk is lost or replaced. */
    NO_DISK_LOSS,
    /** No majority of the voters has lost its disks at a time, and the only records left are not those of repeated restores. */
    MAJORITY_OF_DISKS,
    /** No message is lost: by the network, a cut link or damage. */
    NO_LOSS,
    /** No message arrives twice. */
    NO_DUPLICATES,
    /** Messages from one node to another arrive in the order of sending. */
    FIFO,
    /** Message delays are bounded and processes never pause, so that silence for the timeout means a crash. */
    SYNCHRONY,
    /** Links and disks are as quick as the guarantee L1 requires, except for one message or write in a hundred. */
    ANSWERS_IN_TIME,
    /** No fault picks single messages, or clogs or slows a link. */
    NO_MESSAGE_FAULTS,
    /** Clocks run within the bound on drift that the cluster is configured with. */
    CLOCK_BOUND,
    /** Every process runs under the id of its own node. */
    OWN_IDENTITY,
    /** The failure detector suspects no running process, and no connection to one closes. */
    ACCURATE_DETECTOR,
    /** At most one node starts an election. */
    ONE_STARTER,
    /** No rule of the algorithm is left out. */
    ALL_RULES;

    /** The name as in the documents. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
