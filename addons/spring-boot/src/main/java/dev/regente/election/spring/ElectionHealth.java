package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.LeaderElection;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.Health;
import dev.regente.election.spring.internal.components.LeaderOnlyComponents;
import dev.regente.election.spring.internal.fence.FenceWaits;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.jobs.LeaderOnlyMethod;
import dev.regente.election.spring.internal.node.ElectedListenerFailures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * The result of one of the election's health indicators, in a form that does not depend on the version of Spring Boot.
 * The checks also work if the application has no election or a fake one. The indicators must exist even then, because
 * Spring Boot refuses to start if a health group names a missing indicator.
 *
 * <p>A <em>component</em> is a lifecycle bean or message listener container that runs only on the leader.
 *
 * @param downReason why the indicator is down; empty if it is up
 */
record ElectionHealth(Optional<String> downReason, Map<String, Object> details) {

    /**
     * Returns the liveness: whether this node takes part in the application's election and in those of its job groups.
     * All groups share one election node, so checking one of them suffices.
     */
    static ElectionHealth checkLiveness(ObjectProvider<LeaderElection> elections, LeaderOnlyJobs jobs) {
        LeaderElection election = elections.getIfUnique();
        Optional<String> downReason = election instanceof Election real ? Health.whyNotLive(real) : Optional.empty();
        return createWithLeaderDetail(
                election,
                downReason.or(() -> jobs.groupElections().values().stream()
                        .findAny()
                        .flatMap(Health::whyNotLive)
                        .map(why -> "job groups: " + why)));
    }

    /** Returns the readiness: whether this node knows a leader and is able to vote. */
    static ElectionHealth checkReadiness(ObjectProvider<LeaderElection> elections) {
        LeaderElection election = elections.getIfUnique();
        if (election instanceof Election real) {
            return createWithLeaderDetail(election, Health.whyNotReady(real));
        }
        boolean known = election == null || election.leadership().leader().isPresent();
        return createWithLeaderDetail(election, known ? Optional.empty() : Optional.of("no leader is known"));
    }

    /** Returns this result, or DOWN if a leader-only component has failed to stop in time. */
    ElectionHealth withStuckComponents(@Nullable LeaderOnlyComponents components) {
        return components == null ? this : new ElectionHealth(downReason.or(components::whyStuck), details);
    }

    /**
     * Returns this result, or DOWN if a component has failed. A component that ended without an error appears only in
     * the details.
     */
    ElectionHealth withFailedComponents(@Nullable LeaderOnlyComponents components) {
        if (components == null) {
            return this;
        }
        Map<String, Object> all = new LinkedHashMap<>(details);
        List<String> ended = components.findEndedComponents();
        if (!ended.isEmpty()) {
            all.put("stoppedComponents", ended);
        }
        return new ElectionHealth(downReason.or(components::whyNotRunning), all);
    }

    /** Adds the failure of a listener of {@code Elected} to the details. It leaves the result up, as the jobs still run. */
    ElectionHealth withFailedListener(@Nullable ElectedListenerFailures listeners) {
        Map<String, Object> all = new LinkedHashMap<>(details);
        if (listeners != null) {
            listeners.describeFailure().ifPresent(why -> all.put("electedListenerFailed", why));
        }
        return new ElectionHealth(downReason, all);
    }

    /** Returns this result, or DOWN if transactions are waiting for a row lock to check their fencing token. */
    ElectionHealth withBlockedFences(@Nullable FenceWaits waits) {
        return waits == null ? this : new ElectionHealth(downReason.or(waits::describeLongWaits), details);
    }

    private static ElectionHealth createWithLeaderDetail(LeaderElection election, Optional<String> downReason) {
        Optional<NodeId> leader =
                election == null ? Optional.empty() : election.leadership().leader();
        String number = leader.map(id -> Integer.toString(id.number())).orElse("none");
        return new ElectionHealth(downReason, Map.of("leader", number));
    }

    /**
     * Returns the health of the scheduled jobs, which is DOWN if this instance is the leader for a job but cannot run
     * it.
     *
     * <p>Overdue runs appear only in the details, and do not make the result DOWN. During a rolling deployment, a newly
     * added job is overdue for as long as the leader runs the old release. Reporting DOWN then would block the very
     * deployment that replaces that leader.
     */
    static ElectionHealth checkJobs(LeaderOnlyJobs jobs) {
        Map<String, Object> details = new LinkedHashMap<>();
        Map<String, Integer> overdue = new LinkedHashMap<>();
        for (LeaderOnlyMethod method : jobs.jobs()) {
            method.job().whyNotRunning().ifPresent(why -> details.put(method.name(), why));
            int slots = method.job().overdueSlots();
            if (slots > 0) {
                overdue.put(method.name(), slots);
            }
        }
        Optional<String> downReason =
                details.isEmpty() ? Optional.empty() : Optional.of("these jobs cannot run: " + details.keySet());
        Map<String, String> groups = new LinkedHashMap<>();
        jobs.groupElections()
                .forEach((name, election) -> groups.put(
                        name,
                        election.isLeader()
                                ? "leads"
                                : election.leadership().leader().isPresent() ? "follows" : "no leader"));
        if (!groups.isEmpty()) {
            details.put("groups", groups);
        }
        List<String> longRuns = jobs.describeLongRuns();
        if (!longRuns.isEmpty()) {
            details.put("longRuns", longRuns);
        }
        if (!overdue.isEmpty()) {
            details.put("overdueSlots", overdue);
        }
        return new ElectionHealth(downReason, details);
    }
}
