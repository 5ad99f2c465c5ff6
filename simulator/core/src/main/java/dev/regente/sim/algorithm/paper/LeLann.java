package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;

/**
 * The ring election of G. Le Lann, <i>Distributed Systems: Towards a Formal Approach</i>, IFIP Congress 1977. Each node
 * that starts the election (a starter) sends its id around the ring and remembers the largest id that it receives. When
 * its own id returns, the starter has received the ids of all other starters, and the node with the largest id is the
 * leader.
 *
 * <p>The algorithm assumes a unidirectional ring, FIFO links, no failures, and that starters start before they receive
 * a message. With n nodes, it sends exactly n messages for each starter. The winner is not announced: a node that did
 * not start follows the largest id that it has forwarded so far, and never learns whether that id is the final winner.
 */
public final class LeLann extends RingKernel {
    private int largest;
    private boolean waiting; // whether this node's id is still travelling around the ring

    /** Creates the state machine of the node that {@code setting} describes. */
    public LeLann(Setting setting) {
        super(setting, "le-lann");
    }

    @Override
    void startElection() {
        waiting = true;
        largest = self.number();
        sendToSuccessor(new RingMessage.Id("TOKEN", self.number()));
    }

    @Override
    void handleMessage(NodeId from, RingMessage message) {
        RingMessage.Id token = (RingMessage.Id) message;
        largest = Math.max(largest, token.id());
        if (token.id() == self.number()) {
            waiting = false;
            decide(largest);
        } else {
            sendToSuccessor(token);
            if (!waiting) {
                follow(NodeId.of(largest));
            }
        }
    }

    @Override
    protected void fields(StateFields state) {
        super.fields(state);
        largest = state.integer("largest", largest);
        waiting = state.flag("waiting", waiting);
    }
}
