package dev.regente.election.spring.internal.components;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.RevokeReason;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;

/**
 * Decides whether the end of a {@link Lead} deserves a warning. It does not if this node has only got a new token,
 * because no other node can then start the components. Thread-safe.
 */
final class LossWarning {
    /** The watcher thread may see an end before or after the election's callback gives its reason. */
    private final Map<Lead, CompletableFuture<RevokeReason>> reasons = Collections.synchronizedMap(new WeakHashMap<>());

    private volatile boolean expectsReasons;

    void expectReasons() {
        expectsReasons = true;
    }

    void onRevoked(Lead lead, RevokeReason reason) {
        findReason(lead).complete(reason);
    }

    /** Runs {@code warn} unless {@code ended} was replaced by a new token, as soon as that is known. */
    void warnUnlessRenewed(LeaderElection election, Lead ended, Runnable warn) {
        if (expectsReasons) {
            var unused = findReason(ended).thenAccept(reason -> {
                if (reason != RevokeReason.RENEWED) {
                    warn.run();
                }
            });
        } else if (election.lead().isEmpty()) {
            // The application's own election gives no reason. This guess is wrong in the instant between two tokens.
            warn.run();
        }
    }

    private CompletableFuture<RevokeReason> findReason(Lead lead) {
        return reasons.computeIfAbsent(lead, key -> new CompletableFuture<>());
    }
}
