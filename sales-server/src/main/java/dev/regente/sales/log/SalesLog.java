package dev.regente.sales.log;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Decision;
import java.util.concurrent.CompletionStage;

/**
 * The log as the HTTP server uses it. Thread-safe and non-blocking. Stages complete within a bounded time, fail only
 * with {@link LogException}, and complete on a thread that must not be blocked: continue on an executor of your own.
 */
public interface SalesLog {

    /** The largest payload. */
    int MAX_PAYLOAD_BYTES = 128 * 1024;

    /**
     * Appends a command, and completes once it is committed and decided on this node. A read after {@link #confirmRead}
     * sees its effects.
     *
     * @param payload an encoded command
     */
    CompletionStage<Decision> submit(Value.Bytes payload);

    /** Completes once this node's database has everything that any node acknowledged before this call. */
    CompletionStage<?> confirmRead();

    /** Whether this node is the coordinator and accepts requests, as in {@link #status}. */
    boolean serving();

    /** A random number that only the nodes of this cluster know, to recognize each other's requests. Never log it. */
    long secret();

    /** Whether this is the {@link #secret} of another node. */
    boolean isSecretOfNode(long secret);

    /** Returns the cluster as this node sees it now. */
    ClusterStatus status();
}
