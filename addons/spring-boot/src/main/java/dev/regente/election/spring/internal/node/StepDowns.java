package dev.regente.election.spring.internal.node;

import dev.regente.election.Election;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Lets another instance try the work that fails on this one. */
public final class StepDowns {
    /** Long enough for connected nodes to elect another leader. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private StepDowns() {}

    /** Steps down, and stays out of the election until another node has had time to win it. Does not block. */
    public static void makeWay(Election election) {
        // Followers without a connection to this node notice the step-down only when they read the lease store, which
        // they do three or four times per lease.
        Duration unnoticed = election.port() == 0 ? election.config().lease().dividedBy(2) : Duration.ZERO;
        election.stepDown(Collections.max(List.of(PAUSE, unnoticed)));
    }
}
