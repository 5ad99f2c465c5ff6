package dev.regente.sim.algorithm.paper;

/** A message between nodes of a ring. */
public sealed interface RingMessage extends CountedMessage {

    @Override
    default int ids() {
        return 1;
    }

    /** A node's id that goes around the ring, with {@code type} as the message name that the algorithm's paper uses. */
    record Id(String type, int id) implements RingMessage {}

    /** The winner's id that goes around the ring. */
    record Elected(int id) implements RingMessage {
        @Override
        public String type() {
            return "ELECTED";
        }

        @Override
        public Purpose purpose() {
            return Purpose.ANNOUNCE;
        }
    }

    /**
     * A candidate's id that travels in one of the two directions.
     *
     * @param forward true in the direction of travel of the ring, false against it
     */
    record Directed(String type, int id, boolean forward) implements RingMessage {}

    /**
     * A probe of Hirschberg and Sinclair.
     *
     * @param hop how many links the message has crossed when it arrives
     */
    record Probe(int id, int phase, long hop, boolean forward) implements RingMessage {
        @Override
        public String type() {
            return "PROBE";
        }
    }

    /** The answer to a probe that has travelled its full distance. */
    record Reply(int id, int phase, boolean forward) implements RingMessage {
        @Override
        public String type() {
            return "REPLY";
        }
    }

    /**
     * A token of Itai and Rodeh, or a drawn number that goes around a synchronous ring.
     *
     * @param drawn the drawn number, not a node's id
     * @param hop how many links the message has crossed when it arrives
     */
    record Drawn(int round, int drawn, int hop, boolean unique) implements RingMessage {
        @Override
        public String type() {
            return "TOKEN";
        }

        @Override
        public int ids() {
            return 0;
        }
    }
}
