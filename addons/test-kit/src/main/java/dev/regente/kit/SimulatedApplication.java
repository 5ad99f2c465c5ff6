package dev.regente.kit;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs ordinary code that takes a {@link dev.regente.election.LeaderElection} on each node of a generated scenario, in
 * virtual time. The nodes share one resource, such as a list that stands for a database table, which no fault affects.
 * To test a protocol with messages of its own, use {@link SimulatedCluster}.
 *
 * <p>Threads are not simulated: each call of your code takes no virtual time, and must return without waiting. Your
 * code must not read a real clock or keep state between runs, because a failing run is repeated to shrink it. Not
 * thread-safe.
 *
 * @param <R> the type of the shared resource
 */
public final class SimulatedApplication<R> {
    private final FaultScenario scenario;
    private final Supplier<? extends R> resource;
    private final Map<String, Predicate<? super R>> invariants = new LinkedHashMap<>();
    private Consumer<SimulatedNode<R>> start;

    private SimulatedApplication(FaultScenario scenario, Supplier<? extends R> resource) {
        this.scenario = scenario;
        this.resource = resource;
    }

    /**
     * Creates an application for a generated scenario.
     *
     * @param resource creates the shared resource; it must return a new object for each run
     */
    public static <R> SimulatedApplication<R> of(FaultScenario scenario, Supplier<? extends R> resource) {
        return new SimulatedApplication<>(scenario, resource);
    }

    /**
     * Sets the code that creates your objects, and tells the node when to call them. It runs at each start of a node, so
     * a crash loses all state that is not in the shared resource.
     */
    public SimulatedApplication<R> onStart(Consumer<SimulatedNode<R>> code) {
        start = code;
        return this;
    }

    /** Adds a condition on the shared resource, which must hold after each call of your code and after each write. */
    public SimulatedApplication<R> invariant(String name, Predicate<? super R> holds) {
        if (invariants.putIfAbsent(name, holds) != null) {
            throw new IllegalArgumentException("there is already an invariant " + name + "; choose another name");
        }
        return this;
    }

    /**
     * Runs the scenario, and returns the situations that occurred in it; a write counts as an {@link
     * Observation#RESULT}. Warns on standard error if there is an invariant but no node wrote.
     *
     * @throws AssertionError if an invariant is broken, or your code throws anything but a {@link
     *     dev.regente.election.NotLeaderException}; the message shows the smallest run that fails in the same way
     * @throws IllegalStateException if your code waits, or uses its node from another thread
     */
    public Observations run() {
        if (start == null) {
            throw new IllegalStateException("there is no code to run: call onStart(node -> ...) before run()");
        }
        Observations observations = SimulationThread.supervise(
                thread -> scenario.check(calls -> new ApplicationSystem<>(resource, start, invariants, calls, thread)));
        if (!invariants.isEmpty() && observations.lacks(Observation.RESULT)) {
            System.err.println("WARNING: seed " + scenario.seed() + " did not test "
                    + String.join(", ", invariants.keySet())
                    + ", because no node wrote. If this warning appears for every seed, check that your code is called"
                    + " (SimulatedNode.every or onCall) and uses SimulatedNode.write.");
        }
        return observations;
    }
}
