package dev.regente.sim.explore.search;

/**
 * An action that the model checker can take in a state, such as a delivery or a crash. Instances that represent the
 * same action in different states must be equal.
 */
public interface Action {
    /** Returns the zero-based index of the node at which the action happens, or -1 if it affects all nodes. */
    int node();

    /**
     * Returns the zero-based index of the sender if this action receives a message, or -1 otherwise.
     */
    int sender();

    /**
     * Returns a key for the kind of the action, such as delivery or crash. Random schedulers group actions by this key.
     */
    Object kind();

    /**
     * Returns a key that identifies where the action comes from, such as a link or a timer. All deliveries on one link
     * have equal keys, and so do all expiries of one timer. Random schedulers assign priorities by this key.
     */
    Object source();
}
