package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;

/**
 * The randomized ring election of A. Itai, M. Rodeh, <i>Symmetry Breaking in Distributed Networks</i>, Information and
 * Computation 88(1), 1990, for nodes without ids that know the size n of the ring.
 *
 * <p>In each round, a node that still competes (an active node) draws a number from 1 to n, and sends a message with
 * the pair (round, number) around the ring. The paper calls this message a token. An active node compares each token
 * that it receives with its own pair. If the token is larger, the node stops competing and only forwards tokens from
 * then on. If the token is equal, the node marks it as not unique and forwards it. A smaller token is discarded. When a
 * node's own token returns, the node leads if the token is still unique; otherwise it draws again for the next round.
 *
 * <p>The algorithm assumes a unidirectional ring, FIFO links and no failures. It terminates with probability one. The
 * ids of the nodes serve only to name the winner.
 */
public final class ItaiRodeh extends RingKernel {
    private boolean active;
    private int round;
    private int drawn;

    /** Creates the state machine of the node that {@code setting} describes. */
    public ItaiRodeh(Setting setting) {
        super(setting, "itai-rodeh");
    }

    @Override
    void startElection() {
        active = true;
        drawNumberAndSend();
    }

    private void drawNumberAndSend() {
        round++;
        drawn = 1 + host.choose("number", setting.size());
        sendToSuccessor(new RingMessage.Drawn(round, drawn, 1, true));
    }

    @Override
    void handleMessage(NodeId from, RingMessage message) {
        RingMessage.Drawn token = (RingMessage.Drawn) message;
        if (!active) {
            forwardToken(token, token.unique());
            return;
        }
        if (token.hop() == setting.size()) {
            if (token.unique()) {
                active = false;
                announceWinner(self.number());
            } else {
                drawNumberAndSend();
            }
            return;
        }
        int order = token.round() != round ? token.round() - round : token.drawn() - drawn;
        if (order > 0) {
            active = false;
            forwardToken(token, token.unique());
        } else if (order == 0) {
            forwardToken(token, false);
        }
    }

    private void forwardToken(RingMessage.Drawn token, boolean unique) {
        sendToSuccessor(new RingMessage.Drawn(token.round(), token.drawn(), token.hop() + 1, unique));
    }

    /** Returns the number of rounds. */
    @Override
    public long phases() {
        return round;
    }

    @Override
    protected void fields(StateFields state) {
        super.fields(state);
        active = state.flag("active", active);
        round = state.integer("round", round);
        drawn = state.integer("drawn", drawn);
    }
}
