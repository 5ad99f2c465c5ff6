package dev.regente.sim.sales;

import dev.regente.sales.replica.ReplicaRule;
import java.util.EnumSet;
import java.util.Set;

/** Deliberate bugs in the sales service that clients can observe. The linearizability check must find each one. */
enum ServiceMutant {
    /** A node that believes that it is the coordinator answers reads without asking a majority. */
    READ_WITHOUT_ROUND,
    /** Any node answers reads from its own state. */
    READ_ANYWHERE,
    /** A sale is acknowledged when it is in the coordinator's own log. */
    ACK_BEFORE_MAJORITY,
    /** A coordinator serves before it has adopted the best log of a majority. */
    SERVE_BEFORE_ADOPTION,
    /** A repeat is answered as if it were the first. */
    REPEAT_AS_NEW,
    /** A repeat is counted once more in the totals. */
    REPEAT_COUNTED,
    /** A snapshot does not say which sales were voided. */
    SNAPSHOT_FORGETS_VOIDS;

    /** Returns the rules of the replica that this mutant removes. */
    Set<ReplicaRule> removed() {
        return switch (this) {
            case ACK_BEFORE_MAJORITY -> EnumSet.of(ReplicaRule.ACK_AFTER_MAJORITY);
            case SERVE_BEFORE_ADOPTION -> EnumSet.of(ReplicaRule.ADOPT_BEFORE_SERVING);
            default -> EnumSet.noneOf(ReplicaRule.class);
        };
    }
}
