package dev.regente.sim.core;

import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * Observes each call of a simulated node's event handler, so that a watchdog can detect a handler that never returns.
 */
public interface HandlerObserver {
    /** Does nothing. */
    HandlerObserver NONE = new HandlerObserver() {
        @Override
        public void begin(Supplier<String> what) {}

        @Override
        public void end() {}
    };

    /**
     * Called just before a node's handler processes an event.
     *
     * @param what supplies a description of the event; other threads may call the supplier until {@link #end} is called
     */
    void begin(Supplier<String> what);

    /** Called when the handler has returned. */
    void end();

    /**
     * Creates an observer for each run. The implementation is found with {@link ServiceLoader}, so that every run is
     * observed regardless of which code starts it. The browser build has no implementation.
     */
    interface Source {
        /**
         * Creates the observer for a simulated run that executes entirely on the calling thread.
         *
         * @param run a description of the run, such as its scenario and seed
         */
        HandlerObserver of(String run);
    }

    /**
     * Creates the observer for a run that starts on the calling thread. Returns {@link #NONE} if no {@link Source} is
     * installed.
     */
    static HandlerObserver ofRun(String run) {
        return InstalledObservers.SOURCE.of(run);
    }
}
