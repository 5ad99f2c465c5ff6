package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Notice;

/**
 * A client's request to record a sale, in the lab {@code log}. A client that gets no acknowledgement sends the same
 * sale again, to any node.
 *
 * @param id identifies the sale, such as {@code sale-07}
 */
public record Sale(String id) implements Ask {
    /**
     * Published by a node when it applies a committed sale. On a node that the client asked, this is the client's
     * acknowledgement. A restarted node publishes all sales again, from the first one.
     */
    public record Recorded(String id) implements Notice {}
}
