package dev.regente.kit;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import dev.regente.election.RevokeReason;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.kernel.NodeId;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One process of a {@link SimulatedApplication}, from its start to its crash. Use it only in code that the simulation
 * calls. Callbacks run in the order of the election's events, shortly after them, and in the order in which they were
 * added.
 *
 * @param <R> the type of the shared resource
 */
public sealed interface SimulatedNode<R> permits ApplicationKernel {

    /** Returns the id of this node. */
    NodeId id();

    /**
     * Returns this node's view of the election, whose lease runs on the node's virtual clock. Its {@code awaitLeader} is
     * refused if it would have to wait.
     */
    LeaderElection election();

    /** Adds a callback for the start of each leadership of this node. */
    void onElected(Consumer<Lead> callback);

    /** Adds a callback for the end of each leadership of this node. A crash ends a leadership without a callback. */
    void onRevoked(BiConsumer<Lead, RevokeReason> callback);

    /** Adds a callback for each change of the leader that this node knows. */
    void onLeaderChanged(Consumer<Leadership> callback);

    /**
     * Runs a task at a fixed rate, for the first time after one period. Runs are left out while the node is paused, and
     * while a write of the task's previous run is under way.
     *
     * @param period one millisecond or more
     */
    void every(Duration period, Runnable task);

    /** Adds a handler for those of the {@linkplain FaultScenarios#calls generated calls} that have the given type. */
    <T> void onCall(Class<T> type, Consumer<? super T> handler);

    /**
     * Begins a write to the shared resource, and returns. The write takes effect later: usually within 50 ms, but one in
     * 50 may take longer than a failover. A pause of this node holds it back, and a crash loses it. The writes of one
     * process take effect in order.
     *
     * @param value names the write in a counterexample, by its {@code toString()}
     * @param change changes the resource. If it throws a {@link dev.regente.election.fencing.StaleTokenException}, the
     *     write counts as refused
     */
    void write(Object value, Consumer<? super R> change);

    /** Returns the shared resource, for reading. It does not show the writes that are still under way. */
    R resource();

    /** Returns the guard of the shared resource, which is the same for all nodes. Use it inside a {@link #write}. */
    FencingGuard guard();
}
