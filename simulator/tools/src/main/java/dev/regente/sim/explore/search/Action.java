package dev.regente.sim.explore.search;

/**
 * An action that may happen in a state, such as a delivery or a crash. Instances that represent the same action in
 * different states must be equal.
 */
public interface Action {
    /** The node at which the action happens, from 0; -1 for all nodes. */
    int node();

    /** The node that sent the message that is received, from 0; -1 if none is received. */
    int sender();

    /** The kind of the action: equal for all actions of the same kind. */
    Object kind();

    /** The source of the action: equal for all messages on one link, and for all expiries of one timer. */
    Object source();
}
