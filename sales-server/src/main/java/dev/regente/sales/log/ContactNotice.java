package dev.regente.sales.log;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;

/**
 * An event that a {@link ContactKernel}, which exchanges status messages with the other nodes, reports to the sales
 * server on its own node.
 */
public sealed interface ContactNotice extends Notice {

    /** The connection to a peer was opened or closed. */
    record Link(NodeId peer, boolean up) implements ContactNotice {}

    /** A message from a peer has arrived. */
    record Received(NodeId from, ContactMessage message) implements ContactNotice {}
}
