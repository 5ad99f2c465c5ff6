package dev.regente.sales.log;

import dev.regente.election.kernel.NodeId;

/** Ignores all notifications. */
class IgnoringListener implements NodeStatusListener {
    @Override
    public void onServingStarted(long token, long applied) {}

    @Override
    public void onServingEnded(long token, String reason) {}

    @Override
    public void onEligibilityChanged(boolean eligible, String reason) {}

    @Override
    public void onLinkChanged(NodeId peer, boolean up) {}

    @Override
    public void onPeerReported(NodeId peer, long process, String state) {}
}
