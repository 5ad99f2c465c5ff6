package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;

/**
 * The base class of ring elections that assume no failures. It sends messages to a node's neighbours, and passes the
 * announcement of the winner around the ring once. The nodes that start the election (starters) compete; the others
 * only forward messages. Nodes that are down from the start are not part of the ring; a later crash breaks the ring.
 */
abstract class RingKernel extends AlgorithmKernel<RingMessage> {
    private boolean announcing;

    RingKernel(Setting setting, String name) {
        super(setting, name);
    }

    /** Starts the election on this node. It is called only if the ring has at least two nodes. */
    abstract void startElection();

    /** Handles a message other than the announcement. */
    abstract void handleMessage(NodeId from, RingMessage message);

    @Override
    protected final void begin() {
        if (setting.starts() && !setting.restarted()) {
            if (setting.size() == 1) {
                lead();
            } else {
                startElection();
            }
        }
    }

    final void sendToSuccessor(RingMessage message) {
        host.send(setting.ahead(1), message);
    }

    final void sendToNeighbour(boolean forward, RingMessage message) {
        host.send(setting.ahead(forward ? 1 : -1), message);
    }

    /** Announces the winner to the whole ring. */
    final void announceWinner(int id) {
        decide(id);
        announcing = true;
        sendToSuccessor(new RingMessage.Elected(id));
    }

    /**
     * Accepts the announced winner and passes the announcement on, until it is back at the node that sent it first.
     * Hands every other message to {@code handleMessage}.
     */
    @Override
    public final void received(NodeId from, RingMessage message, Host<RingMessage> current) {
        if (!(message instanceof RingMessage.Elected elected)) {
            handleMessage(from, message);
        } else if (announcing) {
            announcing = false;
        } else {
            decide(elected.id());
            sendToSuccessor(elected);
        }
    }

    @Override
    protected void fields(StateFields state) {
        announcing = state.flag("announcing", announcing);
    }
}
