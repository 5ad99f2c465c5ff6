package dev.regente.sales.http.node;

import java.time.Instant;
import java.util.Optional;

/** A node's own health, for health checks and metrics. Implementations are thread-safe and never block. */
public interface NodeHealth {
    /** Returns the reason why this node has failed; empty while it works. */
    Optional<String> failure();

    /** Returns why this node may not vote in elections at present; empty if it may. */
    default Optional<String> nonVotingReason() {
        return Optional.empty();
    }

    /**
     * Returns why the state of this node's replicated log keeps the node from becoming the leader, for example because
     * the log is new or far behind. Returns empty if the node is eligible.
     */
    default Optional<String> ineligibleReason() {
        return Optional.empty();
    }

    /** Returns whether this voter gets nothing from the leader, and knows it only through other nodes. */
    default boolean followsByHearsay() {
        return false;
    }

    /** Returns to how many voters this node is connected, itself included. */
    default int reachableVoters() {
        return 0;
    }

    /** Returns the number of {@linkplain dev.regente.election.ElectionControl#foreignNodes foreign nodes}. */
    default int foreignNodes() {
        return 0;
    }

    /** Returns when the certificate for connections between nodes expires; empty if there is none. */
    default Optional<Instant> nodeCertificateExpiry() {
        return Optional.empty();
    }
}
