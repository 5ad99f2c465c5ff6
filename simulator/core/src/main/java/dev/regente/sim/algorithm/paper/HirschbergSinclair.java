package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;

/**
 * The bidirectional ring election of D. S. Hirschberg, J. B. Sinclair, <i>Decentralized Extrema-Finding in Circular
 * Configurations of Processors</i>, Communications of the ACM 23(11), 1980. The candidates are the nodes that start the
 * election (the starters). In phase k, a candidate sends a probe with its id in each direction, which travels over 2^k
 * links. A starter with a larger id discards the probe; otherwise the last node on the probe's path replies. A
 * candidate that gets both replies begins phase k + 1. A candidate that receives its own probe has the largest id of
 * all starters, and wins.
 *
 * <p>The algorithm assumes a bidirectional ring and no failures; links need not be FIFO. The number of messages depends
 * only on the order of the ids on the ring, not on timing. With n nodes it is at most 8n + 8 ceil(n log2 n), plus n to
 * announce the winner.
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

    @Override
    protected void fields(StateFields state) {
        super.fields(state);
        competes = state.flag("competes", competes);
        won = state.flag("won", won);
        phase = state.integer("phase", phase);
        replies = state.integer("replies", replies);
    }
}
