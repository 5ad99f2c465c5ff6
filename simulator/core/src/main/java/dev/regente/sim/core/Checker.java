package dev.regente.sim.core;

/**
 * Observes a simulated run, usually to check a property and report its violations. It is called after every event, so
 * it should look only at the node concerned. Every run needs a new instance. A checker must not change anything.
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
}
