package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.StateFields;

/**
 * The base class of the ring elections of Peterson and of Dolev, Klawe and Rodeh. A node that still competes is called
 * active, and holds a temporary id, which is at first its own id. In each phase, an active node receives two ids from
 * its predecessor, first {@code a} and then {@code b}, and compares them with its temporary id to decide whether it
 * stays active.
 */
abstract class TwoIdRing extends TemporaryIdRing {
    private final String secondType;
    private boolean second; // whether the node waits for b
    private int first; // the id a, which arrived first in this phase

    TwoIdRing(Setting setting, String name, String firstType, String secondType) {
        super(setting, name, firstType);
        this.secondType = secondType;
    }

    /** Returns the id that a node sends after it has received the first id of a phase, {@code a}. */
    abstract int secondIdToSend(int a);

    /**
     * Returns whether a node that has received both ids of a phase stays active. If it does, {@code a} becomes its
     * temporary id.
     */
    abstract boolean staysActive(int a, int b);

    @Override
    final void onIdReceived(int id) {
        if (second) {
            second = false;
            endPhase(staysActive(first, id), first);
            return;
        }
        first = id;
        if (id == held) {
            announceTemporaryIdAsWinner();
        } else {
            second = true;
            sendToSuccessor(new RingMessage.Id(secondType, secondIdToSend(id)));
        }
    }

    @Override
    protected final void fields(StateFields state) {
        super.fields(state);
        second = state.flag("second", second);
        first = state.integer("first", first);
    }
}
