package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Notice;

/**
 * A client's request to record a sale. It is used in the course exercise (lab) named {@code log}, in which students
 * write a replicated log. A client that gets no acknowledgement sends the same sale again, to any node.
 *
 * @param id identifies the sale, such as {@code sale-07}
 */
public record Sale(String id) implements Ask {
    /**
     * Published by a node when it applies a committed sale. If the client sent its request to this node, this
     * notification also acknowledges that request. A restarted node publishes all sales again, from the first one.
     */
    public record Recorded(String id) implements Notice {}
}
