package dev.regente.sales.log;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Decision;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The ordered log of commands, as the HTTP server sees it. Thread-safe and non-blocking. The returned stages complete
 * within a bounded time and fail only with {@link SalesLogException}. They complete on a thread that must not be
 * blocked, so continue on your own executor.
 *
 * <p>The <em>coordinator</em> is the elected leader of the sales servers, and the only node that adds commands to the
 * log. Its fencing token is the number of its term.
 */
public interface SalesLog {

    /** The maximum size of an encoded command. */
    int MAX_PAYLOAD_BYTES = 128 * 1024;

    /**
     * Appends a command to the log. The returned stage completes with the command's result once the command is
     * committed and has been applied on this node. To see the command's effects in the database, wait for {@link
     * #confirmRead} before reading.
     *
     * @param payload an encoded command
     */
    CompletionStage<Decision> submit(Value.Bytes payload);

    /**
     * Returns a stage that completes once this node's database contains everything that any node acknowledged before
     * this call.
     */
    CompletionStage<?> confirmRead();

    /**
     * Returns whether this node is the coordinator and accepts requests. The result of {@link #status} has the same
     * information.
     */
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

    /** Returns which disk lacks how much space, if that keeps this node from getting a snapshot; otherwise empty. */
    default Optional<String> describeMissingSpace() {
        return Optional.empty();
    }

    /** Returns the cluster as this node sees it now. */
    ClusterStatus status();

    /** Returns the cause and the remedy if this node was restored and cannot join the others yet; otherwise empty. */
    default Optional<String> describeUnconfirmedBackup() {
        return Optional.empty();
    }
}
