package dev.regente.sales.log;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;

/** A request of a node to its {@link ContactKernel}. */
public sealed interface ContactAsk extends Ask {

    /** Publishes the last index of this node's log. The other nodes learn it within about a second. */
    record ReportLogEnd(long lastIndex) implements ContactAsk {}

    /** Publishes why this node cannot lead, or an empty text if it can. The other nodes are told at once. */
    record ReportState(String state) implements ContactAsk {}

    /** Sends a message once; it may be lost. */
    record Send(NodeId to, ContactMessage message) implements ContactAsk {}
}
