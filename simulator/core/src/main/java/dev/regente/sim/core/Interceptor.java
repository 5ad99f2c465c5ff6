package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;

/**
 * A hook that can drop, delay, duplicate, hold or corrupt individual messages before the simulated network handles
 * them. It is called for every message sent, even one that a cut link is about to lose.
 */
@FunctionalInterface
public interface Interceptor {

    /** Decides what happens to a message that is being sent. */
    Verdict sent(NodeId from, NodeId to, String type, Object message);

    /** The possible decisions. */
    enum Action {
        PASS,
        DROP,
        DELAY,
        DUPLICATE,
        /** Held back until {@link Simulation#release}. */
        HOLD,
        /** Arrives damaged; the receiver drops it because of its checksum. */
        CORRUPT
    }

    /**
     * The interceptor's decision about one message.
     *
     * @param action what happens to the message
     * @param nanos the extra delay of a message that is neither dropped nor held
     * @param by the id under which the message is held back, if the action is {@link Action#HOLD}. Calling {@link
     *     Simulation#release} with this id delivers the message
     */
    record Verdict(Action action, long nanos, int by) {
        /** Passes the message unchanged. */
        public static final Verdict PASS = new Verdict(Action.PASS, 0, 0);
        /** Loses the message. */
        public static final Verdict DROP = new Verdict(Action.DROP, 0, 0);
        /** Damages the message. */
        public static final Verdict CORRUPT = new Verdict(Action.CORRUPT, 0, 0);
        /** Sends the message twice. */
        public static final Verdict DUPLICATE = new Verdict(Action.DUPLICATE, 0, 0);

        /** Returns the decision to delay the message by {@code nanos}. Messages that are sent later may overtake it. */
        public static Verdict delay(long nanos) {
            return new Verdict(Action.DELAY, nanos, 0);
        }

        /**
         * Returns the decision to hold the message back until {@link Simulation#release} is called with the id {@code
         * by}.
         */
        public static Verdict hold(int by) {
            return new Verdict(Action.HOLD, 0, by);
        }
    }
}
