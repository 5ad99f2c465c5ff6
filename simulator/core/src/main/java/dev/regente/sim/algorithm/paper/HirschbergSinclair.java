package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;

/**
 * The bidirectional ring election of D. S. Hirschberg, J. B. Sinclair, <i>Decentralized Extrema-Finding in Circular
 * Configurations of Processors</i>, Communications of the ACM 23(11), 1980. In phase k a candidate sends a probe over
 * 2^k links in both directions. A node with a larger id that also started the election (a starter) discards the probe;
 * otherwise the last node on its path replies. With both replies the candidate begins phase k + 1. A candidate that
 * receives its own probe is the largest starter.
 *
 * <p>Assumes a ring in both directions, no failures; links need not be FIFO. The number of messages depends only on the
 * order of ids on the ring, not on timing: at most 8n + 8 ceil(n lg n), and n to announce.
 */
public final class HirschbergSinclair extends RingKernel {
    private boolean competes;
    private boolean won;
    private int phase;
    private int replies;

    /** Creates the state machine of the node that {@code setting} describes. */
    public HirschbergSinclair(Setting setting) {
        super(setting, "hirschberg-sinclair");
    }

    @Override
    void startElection() {
        competes = true;
        sendProbes();
    }

    private void sendProbes() {
        replies = 0;
        sendToNeighbour(true, new RingMessage.Probe(self.number(), phase, 1, true));
        sendToNeighbour(false, new RingMessage.Probe(self.number(), phase, 1, false));
    }

    @Override
    void handleMessage(NodeId from, RingMessage message) {
        if (message instanceof RingMessage.Probe probe) {
            onProbeReceived(probe);
        } else {
            onReplyReceived((RingMessage.Reply) message);
        }
    }

    private void onProbeReceived(RingMessage.Probe probe) {
        if (probe.id() == self.number()) {
            if (!won) {
                won = true;
                announceWinner(self.number());
            }
        } else if (competes && probe.id() < self.number()) {
            return; // a larger starter discards the probe
        } else if (probe.hop() < 1L << probe.phase()) {
            sendToNeighbour(
                    probe.forward(),
                    new RingMessage.Probe(probe.id(), probe.phase(), probe.hop() + 1, probe.forward()));
        } else {
            sendToNeighbour(!probe.forward(), new RingMessage.Reply(probe.id(), probe.phase(), !probe.forward()));
        }
    }

    private void onReplyReceived(RingMessage.Reply reply) {
        if (reply.id() != self.number()) {
            sendToNeighbour(reply.forward(), reply);
        } else if (reply.phase() == phase && ++replies == 2) {
            phase++;
            sendProbes();
        }
    }

    @Override
    public long phases() {
        return phase;
    }

    /** Saves the fields to {@code state} or restores them from it, depending on the mode of {@code state}. */
    @Override
    protected void fields(StateFields state) {
        super.fields(state);
        competes = state.flag("competes", competes);
        won = state.flag("won", won);
        phase = state.integer("phase", phase);
        replies = state.integer("replies", replies);
    }
}
