package dev.regente.sim.core;

import java.util.Set;

/**
 * Observes a simulated run, usually to check a property and report its violations. A checker is called after every
 * event, so to stay fast it should look only at the node on which the event happened. Every run needs a new instance. A
 * checker must not change the simulation.
 */
public interface Checker {

    /**
     * Called after every event.
     *
     * @param occurrence the event that was just handled; the object and its lists are valid only during the call
     */
    void after(Occurrence occurrence, World world);

    /** Called once when the run has ended, to check what must have happened by then. */
    default void atEnd(World world) {}

    /**
     * Returns the names of the checks whose violations this checker reports, such as {@code one-leader-per-term}. A
     * scenario that names a check which no checker reports is refused.
     */
    default Set<String> checkedProperties() {
        return Set.of();
    }
}
