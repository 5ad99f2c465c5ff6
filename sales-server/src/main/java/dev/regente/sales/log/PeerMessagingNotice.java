package dev.regente.sales.log;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;

/**
 * An event that {@link PeerMessagingKernel} reports to the sales server on the same node. That kernel exchanges status
 * messages with the other nodes.
 */
public sealed interface PeerMessagingNotice extends Notice {

    /** The connection to a peer was opened or closed. */
    record Link(NodeId peer, boolean up) implements PeerMessagingNotice {}

    /** A message from a peer has arrived. */
    record Received(NodeId from, PeerMessage message) implements PeerMessagingNotice {}
}
