package dev.regente.sales.log;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Decision;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The ordered log of commands, as the HTTP server sees it. Thread-safe and non-blocking. The returned stages complete
 * within a bounded time and fail only with {@link LogException}. They complete on a thread that must not be blocked, so
 * continue on your own executor.
 */
public interface SalesLog {

    /** The maximum size of an encoded command. */
    int MAX_PAYLOAD_BYTES = 128 * 1024;

    /**
     * Appends a command, and completes once it is committed and applied on this node. A read after {@link #confirmRead}
     * sees its effects.
     *
     * @param payload an encoded command
     */
    CompletionStage<Decision> submit(Value.Bytes payload);

    /**
     * Returns a stage that completes once this node's database contains everything that any node acknowledged before
     * this call.
     */
    CompletionStage<?> confirmRead();

    /** Returns whether this node is the coordinator (the leader) and accepts requests, as in {@link #status}. */
    boolean isServing();

    /**
     * Returns this node's secret: a random number that only the nodes of this cluster know. It is sent with forwarded
     * HTTP requests to prove that they come from a node. Keep it out of log messages.
     */
    long secret();

    /** Returns whether the given number is the {@link #secret} of another node. */
    boolean isPeerSecret(long secret);

    /**
     * Returns a message that says how many voters this node can reach, if they are too few to elect a coordinator.
     * Otherwise returns empty.
     */
    default Optional<String> describeMissingMajority() {
        return Optional.empty();
    }

    /** Returns the cluster as this node sees it now. */
    ClusterStatus status();
}
