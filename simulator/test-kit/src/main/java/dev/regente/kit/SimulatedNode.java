package dev.regente.kit;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.LeaderTask;
import dev.regente.election.Leadership;
import dev.regente.election.RevokeReason;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.kernel.NodeId;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One process of a {@link SimulatedApplication}, from its start to its crash. Use it only in code that the simulation
 * calls. Callbacks run in the order of the election's events, shortly after them, and in the order in which they were
 * added.
 *
 * <p>In each process, each {@code every}, the {@code whileLeader} task and the queue of callbacks has a thread of its
 * own. With {@code failingCalls()}, one call in ten fails, before or after its effect.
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
     * while the task's previous run, or a write of it, is under way.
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

    /**
     * Calls the shared resource as one would a database, and waits in virtual time for the answer. The request and the
     * answer each take about as long as a {@link #write}, and any fault can fall in between. As with JDBC, an interrupt does
     * not end the wait. The call does not wait for earlier writes, and cannot be made in {@code onStart} itself.
     *
     * @param value names the call in a counterexample, by its {@code toString()}
     * @param operation reads or changes the resource in one atomic step. The call throws what it throws
     * @throws CallFailedException now and then, with {@link SimulatedApplication#failingCalls}
     */
    default <T extends @Nullable Object> T call(Object value, Function<? super R, ? extends T> operation) {
        return process().callResource(value, operation);
    }

    /**
     * Waits in virtual time, in place of {@link Thread#sleep}.
     *
     * @throws InterruptedException if the thread is interrupted, as that of a {@link #whileLeader} task is at its stop
     */
    default void sleep(Duration time) throws InterruptedException {
        process().sleepInVirtualTime(time);
    }

    /**
     * Sets the leader's work, which is started, stopped and awaited as by {@link
     * dev.regente.election.ElectionBuilder#whileLeader(LeaderTask)}. If a refused or failed call ends the task, the node
     * steps down for a second. A task that never obeys a request to stop fails the property. Call this once, in {@code onStart}.
     */
    default void whileLeader(LeaderTask task) {
        whileLeader(task, Duration.ofSeconds(30));
    }

    /** Sets the leader's work, and how long a transfer or step-down waits for it. */
    default void whileLeader(LeaderTask task, Duration limit) {
        process().setLeaderTask(task, limit);
    }

    /** Returns the shared resource, for reading. It does not show the writes that are still under way. */
    R resource();

    /** Returns the guard of the shared resource, which is the same for all nodes. Use it inside a {@link #write} or {@link #call}. */
    FencingGuard guard();

    /** A released interface grows only by default methods, which reach its only implementation here. */
    private ApplicationKernel<R> process() {
        return (ApplicationKernel<R>) this;
    }
}
