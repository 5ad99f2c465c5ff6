package dev.regente.sim.algorithm.paper;

/**
 * A message that tells the simulator under which name and purpose to count it in the statistics. Messages that do not
 * implement this interface are counted as election messages, under the name of their class.
 */
public interface CountedMessage {

    /**
     * Returns the name under which the message is counted and traced, which is the name that the algorithm's paper
     * uses, in capital letters.
     */
    String type();

    /** Returns the category under which the message is counted. It must be the same for all messages of one type. */
    default Purpose purpose() {
        return Purpose.ELECTION;
    }

    /**
     * Returns how many node ids the message carries. The statistics use this number to compute how many bits an
     * algorithm sends (its bit complexity).
     */
    default int ids() {
        return 0;
    }

    /** The categories in which messages are counted. */
    enum Purpose {
        /** Part of the search for a leader. */
        ELECTION,
        /** Announces the leader; counted as an election message too. */
        ANNOUNCE,
        /**
         * Used to detect failures, like heartbeats, probes, and acknowledgements between ring neighbours. Such messages
         * never count as election messages.
         */
        LIVENESS
    }
}
