package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;

/**
 * The base class of elections on a unidirectional ring that eliminate candidates in phases. A node that still competes
 * is called active; the others only forward messages. Each active node holds a temporary id, which is at first its own
 * id and may be replaced by an id that it receives. When a node receives the temporary id that it holds, the election
 * is over: that id is the largest of all nodes that started the election, and the node whose real id it is wins.
 */
abstract class TemporaryIdRing extends RingKernel {
    private final String firstType;
    private boolean active;
    int held; // the temporary id that this node holds
    long phases;

    /** Creates the state machine of one node; {@code firstType} is the type of the message that begins a phase. */
    TemporaryIdRing(Setting setting, String name, String firstType) {
        super(setting, name);
        this.firstType = firstType;
    }

    /** Handles an id that this active node receives in the current phase. */
    abstract void onIdReceived(int id);

    @Override
    final void startElection() {
        active = true;
        held = self.number();
        sendToSuccessor(new RingMessage.Id(firstType, held));
    }

    @Override
    final void handleMessage(NodeId from, RingMessage message) {
        RingMessage.Id id = (RingMessage.Id) message;
        if (active) {
            onIdReceived(id.id());
        } else {
            sendToSuccessor(id);
        }
    }

    /** Announces the winner, which is the node whose real id equals this node's temporary id. */
    final void announceTemporaryIdAsWinner() {
        active = false;
        announceWinner(held);
    }

    /** Ends a phase. If the node stays active, it begins the next phase with {@code id} as its temporary id. */
    final void endPhase(boolean staysActive, int id) {
        phases++;
        active = staysActive;
        if (active) {
            held = id;
            sendToSuccessor(new RingMessage.Id(firstType, held));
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
        held = state.integer("held", held);
        phases = state.number("phases", phases);
    }
}
