package dev.regente.sales.log;

import dev.regente.election.kernel.NodeId;

/** Receives status changes of this node and its peers. Implementations must not block. */
public interface NodeStatusListener {
    /**
     * Called when this node starts serving, that is, accepting requests as the {@linkplain SalesLog coordinator}.
     *
     * @param token the term in which this node leads
     * @param applied the index of the last log entry applied to this node's database
     */
    void onServingStarted(long token, long applied);

    /**
     * Called when this node stops serving as the leader of the term {@code token}, or when it was elected in that term
     * but could not start serving.
     */
    void onServingEnded(long token, String reason);

    /** Called when this node becomes eligible or ineligible for leadership because of the state of its log. */
    void onEligibilityChanged(boolean eligible, String reason);

    /** Called when the connection to a peer is opened or closed. */
    void onLinkChanged(NodeId peer, boolean up);

    /**
     * Called when a peer reports its status.
     *
     * @param process a random id that changes when the peer restarts; 0 if not reported
     * @param state why the peer cannot lead; empty if it can
     */
    void onPeerReported(NodeId peer, long process, String state);
}
