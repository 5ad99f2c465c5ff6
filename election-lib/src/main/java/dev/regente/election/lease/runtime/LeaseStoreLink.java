package dev.regente.election.lease.runtime;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.EventLoop;
import dev.regente.election.tcp.Address;
import dev.regente.election.tcp.MeshConfig;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event loop's access to the lease store (a database or Kubernetes). The default methods are for a node that has no
 * lease store.
 */
public interface LeaseStoreLink {
    /** The link of a node without a lease store. */
    LeaseStoreLink NONE = new LeaseStoreLink() {};

    /** Returns the network settings with the candidates' shared key added, if the store keeps one. */
    default MeshConfig addSharedKey(MeshConfig network) {
        return network;
    }

    /** Returns whether this node listens, and connects to the others. */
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

    /** Queues an election's request to the store. The answer is delivered on the event loop. */
    default void send(String election, byte[] message, Consumer<byte[]> onAnswer) {
        throw new IllegalStateException("this node has no lease store");
    }

    /** Describes how the store is failing, silent, or too slow for the lease; null if it works. Thread-safe. */
    default @Nullable String describeProblem() {
        return null;
    }

    /** Describes why a lease expired without being renewed; null if there is no store. Thread-safe. */
    default @Nullable String describeRenewalFailure() {
        return null;
    }

    /**
     * Extends the description of an election's state with what is wrong with the store, and why this node only follows.
     * Thread-safe.
     *
     * @param isAlone whether there are other candidates, and none of them is connected
     */
    default Explanation addProblemDetails(Explanation state, String election, boolean isAlone) {
        return state;
    }

    /** Ends the use of the store after all queued requests. */
    default void stop() {}

    /** Ends the use of the store after the present request, and drops the queued ones. May be called more than once. */
    default void abandon() {}

    /** Waits until the store is no longer used. Returns false if a request is still running after {@code millis}. */
    default boolean awaitStop(long millis) throws InterruptedException {
        return true;
    }

    /** Removes a node that was never started from the list of candidates. Blocks. */
    default void leave() {}
}
