package dev.regente.sales.log;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;

/**
 * A request that the sales server makes to its own {@link PeerMessagingKernel}, which exchanges status messages with the
 * other nodes.
 */
public sealed interface PeerMessagingRequest extends Ask {

    /** Publishes the last index of this node's log. The other nodes learn it within about a second. */
    record ReportLogEnd(long lastIndex) implements PeerMessagingRequest {}

    /** Publishes why this node cannot lead, or an empty text if it can. The other nodes are told at once. */
    record ReportState(String state) implements PeerMessagingRequest {}

    /** Sends a message to another node. The message is not sent again if it is lost. */
    record Send(NodeId to, PeerMessage message) implements PeerMessagingRequest {}
}
