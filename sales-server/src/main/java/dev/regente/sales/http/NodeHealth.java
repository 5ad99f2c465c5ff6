package dev.regente.sales.http;

import java.time.Instant;
import java.util.Optional;

/** What a node knows about itself, beside its log. Thread-safe; answers at once. */
public interface NodeHealth {
    /** Returns the reason why this node has failed; empty while it works. */
    Optional<String> failure();

    /** Returns why this node has no vote; empty if it votes. */
    default Optional<String> whyMute() {
        return Optional.empty();
    }

    /** Returns why the log of this node cannot stand in for that of another: it is new, old or far behind. Empty if it can. */
    default Optional<String> whyLogIsUnfit() {
        return Optional.empty();
    }

    /** Returns the time at which the certificate expires that this node shows to the other nodes; empty without one. */
    default Optional<Instant> nodeCertificateEnd() {
        return Optional.empty();
    }
}
