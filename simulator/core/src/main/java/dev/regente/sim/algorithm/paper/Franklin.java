package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The bidirectional ring election of W. R. Franklin, <i>On an Improved Algorithm for Decentralized Extrema Finding in
 * Circular Configurations of Processors</i>, Communications of the ACM 25(5), 1982. A node that still competes is
 * called active; the others only forward messages. In each phase, an active node sends its id in both directions, and
 * receives the ids of the nearest active node on each side. It stays active only if its id is larger than both. If it
 * receives its own id, it is the only active node left, and wins.
 *
 * <p>The algorithm assumes a bidirectional ring, FIFO links and no failures. With n nodes, it sends 2n messages in each
 * phase, 2n to detect that one active node is left, and n to announce the winner. The number of phases is the same as
 * in {@link DolevKlaweRodeh}.
 */
public final class Franklin extends RingKernel {
    private static final String CANDIDATE = "CANDIDATE";

    private boolean active;
    private boolean won;
    private final Deque<Integer> fromBehind = new ArrayDeque<>();
    private final Deque<Integer> fromAhead = new ArrayDeque<>();
    private long phases;

    /** Creates the state machine of the node that {@code setting} describes. */
    public Franklin(Setting setting) {
        super(setting, "franklin");
    }

    @Override
    void startElection() {
        active = true;
        sendIdToBothNeighbours();
    }

    private void sendIdToBothNeighbours() {
        sendToNeighbour(true, new RingMessage.Directed(CANDIDATE, self.number(), true));
        sendToNeighbour(false, new RingMessage.Directed(CANDIDATE, self.number(), false));
    }

    @Override
    void handleMessage(NodeId from, RingMessage message) {
        RingMessage.Directed id = (RingMessage.Directed) message;
        if (id.id() == self.number()) {
            if (!won) {
                won = true;
                active = false;
                announceWinner(self.number());
            }
        } else if (!active) {
            sendToNeighbour(id.forward(), id);
        } else {
            (id.forward() ? fromBehind : fromAhead).add(id.id());
            endPhaseIfComplete();
        }
    }

    /** Ends the phase once the ids from both directions have arrived; one may arrive long before the other. */
    private void endPhaseIfComplete() {
        if (fromBehind.isEmpty() || fromAhead.isEmpty()) {
            return;
        }
        phases++;
        active = self.number() > Math.max(fromBehind.remove(), fromAhead.remove());
        if (active) {
            sendIdToBothNeighbours();
        } else {
            fromBehind.forEach(id -> sendToNeighbour(true, new RingMessage.Directed(CANDIDATE, id, true)));
            fromAhead.forEach(id -> sendToNeighbour(false, new RingMessage.Directed(CANDIDATE, id, false)));
            fromBehind.clear();
            fromAhead.clear();
        }
    }

    @Override
    public long phases() {
        return phases;
    }

    @Override
    protected void fields(StateFields state) {
        super.fields(state);
        active = state.flag("active", active);
        won = state.flag("won", won);
        replaceContents(fromBehind, saveOrRestoreNumbers(state, "behind", fromBehind));
        replaceContents(fromAhead, saveOrRestoreNumbers(state, "ahead", fromAhead));
        phases = state.number("phases", phases);
    }

    private static void replaceContents(Deque<Integer> ids, List<Integer> saved) {
        ids.clear();
        ids.addAll(saved);
    }
}
