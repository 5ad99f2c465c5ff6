package dev.regente.sales.log;

import dev.regente.election.kernel.NodeId;

/** Receives status changes of this node and its peers. Implementations must not block. */
public interface NodeListener {
    /**
     * Called when this node starts to accept requests as the coordinator.
     *
     * @param applied the last log index in its database
     */
    void onServingStarted(long token, long applied);

    /** Called when this node stops serving under this token, or fails to start serving. */
    void onServingEnded(long token, String reason);

    /** Called when the state of this node's log starts or stops preventing it from leading. */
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
