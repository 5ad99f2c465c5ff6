package dev.regente.sim.algorithm.paper;

/** A message between nodes of a ring. */
public sealed interface RingMessage extends CountedMessage {

    /** Returns how many node ids the message carries, as a measure of its size. */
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
     * A candidate's id that travels around the ring in one of the two directions.
     *
     * @param type the message name that the algorithm's paper uses
     * @param forward true if the message travels from each node to its successor, false if to its predecessor
     */
    record Directed(String type, int id, boolean forward) implements RingMessage {}

    /**
     * A message of the Hirschberg-Sinclair algorithm, by which the candidate {@code id} tests whether a larger
     * candidate is within 2^{@code phase} links.
     *
     * @param hop how many links the message has crossed when it arrives
     * @param forward true if the message travels from each node to its successor, false if to its predecessor
     */
    record Probe(int id, int phase, long hop, boolean forward) implements RingMessage {
        @Override
        public String type() {
            return "PROBE";
        }
    }

    /**
     * The answer to a {@link Probe} that has travelled its full distance without meeting a larger candidate. It travels
     * back to the candidate {@code id}.
     */
    record Reply(int id, int phase, boolean forward) implements RingMessage {
        @Override
        public String type() {
            return "REPLY";
        }
    }

    /**
     * A random number that a node has drawn and sends around the ring, in the Itai-Rodeh algorithm or another
     * randomized ring election.
     *
     * @param drawn the drawn number, not a node's id
     * @param hop how many links the message has crossed when it arrives
     * @param unique false once the message has passed a competing node that drew the same number in the same round;
     *     only Itai-Rodeh uses this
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
