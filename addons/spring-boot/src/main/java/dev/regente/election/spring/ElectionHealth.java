package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.LeaderElection;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.Health;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * The answers of the health indicators, for both versions of Spring Boot. The indicators exist without an election too, and with a fake
 * one in tests: a health group may name them, and refuses names that do not exist.
 *
 * @param trouble why the indicator is down; empty if it is up
 */
record ElectionHealth(Optional<String> trouble, Map<String, Object> details) {

    /** Whether this node takes part in the election, and in those of its job groups, which all have one node. */
    static ElectionHealth live(ObjectProvider<LeaderElection> elections, LeaderOnlyJobs jobs) {
        LeaderElection election = elections.getIfUnique();
        Optional<String> trouble = election instanceof Election real ? Health.whyNotLive(real) : Optional.empty();
        return of(election, trouble.or(() -> jobs.groupElections().values().stream()
                .findAny()
                .flatMap(Health::whyNotLive)
                .map(why -> "job groups: " + why)));
    }

    /** Whether this node knows a leader and has its vote. */
    static ElectionHealth ready(ObjectProvider<LeaderElection> elections) {
        LeaderElection election = elections.getIfUnique();
        if (election instanceof Election real) {
            return of(election, Health.whyNotReady(real));
        }
        boolean known = election == null || election.leadership().leader().isPresent();
        return of(election, known ? Optional.empty() : Optional.of("no leader is known"));
    }

    /** Returns this answer, or one that is down because a component does not stop. */
    ElectionHealth andComponentsStop(@Nullable LeaderOnlyComponents components) {
        return components == null ? this : new ElectionHealth(trouble.or(components::whyStuck), details);
    }

    /** Returns this answer, or one that is down because a component has failed. One that has merely ended is only a detail. */
    ElectionHealth andComponentsRun(@Nullable LeaderOnlyComponents components) {
        if (components == null) {
            return this;
        }
        Map<String, Object> all = new LinkedHashMap<>(details);
        List<String> ended = components.ended();
        if (!ended.isEmpty()) {
            all.put("stoppedComponents", ended);
        }
        return new ElectionHealth(trouble.or(components::whyNotRunning), all);
    }

    /** Returns this answer, or one that is down because fenced transactions wait for a lock. */
    ElectionHealth andFencesPass(@Nullable FenceWaits waits) {
        return waits == null ? this : new ElectionHealth(trouble.or(waits::whyBlocked), details);
    }

    private static ElectionHealth of(LeaderElection election, Optional<String> trouble) {
        Optional<NodeId> leader =
                election == null ? Optional.empty() : election.leadership().leader();
        String number = leader.map(id -> Integer.toString(id.number())).orElse("none");
        return new ElectionHealth(trouble, Map.of("leader", number));
    }

    /**
     * Whether this node, if it leads, can run all jobs. Overdue slots are only a detail: a new instance with a new job must become ready,
     * or the old leader without that job would never be replaced.
     */
    static ElectionHealth jobs(LeaderOnlyJobs jobs) {
        Map<String, Object> details = new LinkedHashMap<>();
        Map<String, Integer> overdue = new LinkedHashMap<>();
        for (LeaderOnlyMethod method : jobs.jobs()) {
            method.job().whyNotRunning().ifPresent(why -> details.put(method.name(), why));
            int slots = method.job().overdueSlots();
            if (slots > 0) {
                overdue.put(method.name(), slots);
            }
        }
        Optional<String> trouble =
                details.isEmpty() ? Optional.empty() : Optional.of("jobs do not run: " + details.keySet());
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
        if (!overdue.isEmpty()) {
            details.put("overdueSlots", overdue);
        }
        return new ElectionHealth(trouble, details);
    }
}
