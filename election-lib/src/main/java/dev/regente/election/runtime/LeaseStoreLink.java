package dev.regente.election.runtime;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.Address;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.platform.EventLoop;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event loop's access to the {@linkplain LeaseStore lease store}. The default methods are for a node that has no
 * lease store.
 */
public interface LeaseStoreLink {
    /** The link of a node without a lease store. */
    LeaseStoreLink NONE = new LeaseStoreLink() {};

    /** Returns the network settings with the candidates' shared key added, if the store keeps one. */
    default MeshConfig addSharedKey(MeshConfig network) {
        return network;
    }

    /** Returns whether this node opens a network port and connects to the other candidates. */
    default boolean hasPort() {
        return true;
    }

    /**
     * Begins to use the store, once this node's network port is open.
     *
     * @param ownAddress returns where this node listens for the other candidates; may block
     * @param onCandidates gets the addresses of the other candidates, on the event loop
     */
    default void start(EventLoop loop, Supplier<Address> ownAddress, Consumer<Map<NodeId, Address>> onCandidates) {}

    /**
     * Makes this node keep its instance name in the store. Call it before {@link #start}.
     *
     * @param receiver gets all known names of the candidates after each reading, on any thread
     */
    default void shareNames(String ownName, Consumer<Map<NodeId, String>> receiver) {}

    /** Queues an election's request to the store. The answer is delivered on the event loop. */
    default void send(String election, byte[] message, Consumer<byte[]> onAnswer) {
        throw new IllegalStateException("this node has no lease store");
    }

    /** Describes how the store is failing, silent, or too slow for the lease; null if it works. Thread-safe. */
    default @Nullable String describeProblem() {
        return null;
    }

    /** Returns whether the store has failed, or has not answered, for a whole lease. Thread-safe. */
    default boolean isUnavailable() {
        return false;
    }

    /** Returns how long the store takes to answer a request, as last measured; at most a lease. Thread-safe. */
    default Duration answerTime() {
        return Duration.ZERO;
    }

    /** Describes why a lease expired without being renewed; null if there is no store. Thread-safe. */
    default @Nullable String describeRenewalFailure() {
        return null;
    }

    /**
     * Returns {@code state}, the description of an election, with details added: what is wrong with the store, and why
     * this node cannot be a candidate, if either applies. Thread-safe.
     *
     * @param isAlone whether there are other candidates, and none of them is connected
     */
    default Explanation addProblemDetails(Explanation state, String election, boolean isAlone) {
        return state;
    }

    /** Stops using the store once all queued requests have been executed. */
    default void stop() {}

    /**
     * Stops using the store as soon as the current request has finished, and drops the queued requests. May be called
     * more than once.
     */
    default void abandon() {}

    /** Waits until the store is no longer used. Returns false if a request is still running after {@code millis}. */
    default boolean awaitStop(long millis) throws InterruptedException {
        return true;
    }

    /**
     * Removes this node from the store's list of candidates, and blocks until that is done. Use it for a node that has
     * registered but was never started.
     */
    default void leaveCandidateList() {}
}
