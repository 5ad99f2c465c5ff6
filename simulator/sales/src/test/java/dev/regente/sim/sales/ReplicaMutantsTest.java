package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.ReplicaMessage;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Interceptor;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.election.SweptRuns;
import dev.regente.support.Bounds;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that each safety rule is needed: without it, some workload violates a guarantee. Seeds are tried in order from
 * 1, so the outcome is deterministic.
 */
@Tag("slow")
class ReplicaMutantsTest {

    private static final List<String> PROMISES = List.of(
            "Agreement",
            "NoDouble",
            "NoLoss",
            "NotTruncated",
            "Copies",
            "not-truncated",
            "terms-grow",
            "commit-in-log");

    private static final int NODES = 3;
    private static final long MILLI = 1_000_000;
    private static final int SEEDS = 2_000;

    /** Returns the storm that reveals soonest that this rule is missing. */
    private static String storm(ReplicaRule rule) {
        return switch (rule) {
            case COMMIT_ONLY_OWN_TERM -> "short-messages";
            case POSITION_AFTER_PROMISE -> "slow-disks";
            case FETCH_ONLY_WHILE_PROMISED -> "late-fetches";
            case RESTART_ENDS_TERM -> "revivals";
            case RETURNED_DISK_LEARNS -> "returns";
            default -> "mixed";
        };
    }

    /**
     * {@link #coordinatorRemindsFollowerWhoseDiskReturned} and {@link ChangingMembersTest} test the other rules: a
     * storm is not enough, and has the same members all the time.
     */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"COORDINATOR_REMEMBERS", "LOG_BEFORE_MEMBERS"})
    void missingRuleBreaksAPromise(ReplicaRule rule) {
        long seed = 0;
        List<Violation> violations = List.of();
        while (violations.isEmpty() && seed < SEEDS) {
            violations = violations(EnumSet.of(rule), RandomWorkload.ALL.get(storm(rule)), ++seed);
        }
        assertThat(violations)
                .as("%s with %s seeds of %s", rule, SEEDS, storm(rule))
                .isNotEmpty();
        assertThat(violations.get(0).property()).isIn(PROMISES);
    }

    /**
     * Nodes 1 and 3 commit a value that node 2 lacks. The disk of node 1 returns from a copy without it, and nothing
     * shows this: only node 3 can know. Then node 3 is cut off, and the others get a coordinator.
     */
    @Test
    void coordinatorRemindsFollowerWhoseDiskReturned() {
        assertThat(runWithHiddenReturn(Set.of())).isEmpty();
        assertThat(runWithHiddenReturn(EnumSet.of(ReplicaRule.COORDINATOR_REMEMBERS)))
                .extracting(Violation::property)
                .containsAnyOf("NoLoss", "Agreement");
    }

    private static List<Violation> runWithHiddenReturn(Set<ReplicaRule> removed) {
        WorstCaseElectionSimulation election = new WorstCaseElectionSimulation(NODES, removed, RandomWorkload.MIXED);
        Simulation run = new Simulation(Conditions.calm(NODES), election, Choices.unrecorded(1));
        election.attachTo(run);
        run.watch(election.safetyChecker());
        run.keepDiskHistory();
        List<NodeId> nodes = run.nodes();
        List<List<NodeId>> withoutSecond = List.of(List.of(nodes.get(1)), List.of(nodes.get(0), nodes.get(2)));
        List<List<NodeId>> withoutThird = List.of(List.of(nodes.get(2)), List.of(nodes.get(0), nodes.get(1)));
        String part = ReplicaChecker.PART;
        run.at(100 * MILLI, s -> s.ask(nodes.get(2), part, new ReplicaRequest.Lead(1)));
        run.at(1_000 * MILLI, s -> s.partition(withoutSecond));
        run.at(1_200 * MILLI, s -> s.ask(nodes.get(2), part, new ReplicaRequest.Propose(1, Value.of(new byte[] {1}))));
        run.at(2_000 * MILLI, s -> {
            s.crash(nodes.get(0), false);
            s.returnDisk(nodes.get(0), 900 * MILLI, true);
            s.restart(nodes.get(0));
        });
        // node 3 notices, and is cut off before node 1 has copied the value again
        run.intercept((from, to, type, message) -> run.now() > 2_000 * MILLI
                        && message instanceof ReplicaMessage.Append append
                        && !append.entries().isEmpty()
                        && from.equals(nodes.get(2))
                ? Interceptor.Verdict.DROP
                : Interceptor.Verdict.PASS);
        run.at(2_300 * MILLI, s -> {
            s.healPartition(withoutSecond);
            s.partition(withoutThird);
        });
        run.at(2_400 * MILLI, s -> s.ask(nodes.get(1), part, new ReplicaRequest.Lead(2)));
        run.run(5_000 * MILLI);
        return run.violations();
    }

    @Test
    @Sweep(weight = 2)
    void stormsBreakNothingWithAllRules() {
        for (String storm : RandomWorkload.ALL.keySet()) {
            for (long seed : Seeds.of(12, 400)) {
                assertThat(violations(Set.of(), RandomWorkload.ALL.get(storm), seed))
                        .as("%s with seed %s", storm, seed)
                        .isEmpty();
            }
        }
    }

    /** In this run, node 3 crashes while restored node 1 still writes the snapshot with which it has caught up. */
    @Test
    void restoredDiskIsJudgedOnlyOnceItsCatchUpIsDurable() {
        assertThat(violations(Set.of(), RandomWorkload.RETURNS, 137_744_040)).isEmpty();
    }

    @Test
    @Sweep
    void stormsRarelyExcuseTheLastLeader() {
        int[] seeds = Seeds.of(3, 100);
        int excused = 0;
        for (RandomWorkload storm : RandomWorkload.ALL.values()) {
            for (long seed : seeds) {
                WorstCaseElectionSimulation election = new WorstCaseElectionSimulation(NODES, Set.of(), storm);
                SweptRuns.judge(runToEnd(election, storm, seed, 0), election.runEndNanos(), seed);
                excused += election.isLastLeaderExcused() ? 1 : 0;
            }
        }
        System.out.println(excused + " of " + seeds.length * RandomWorkload.ALL.size() + " runs were excused");
        Bounds.limitShare("excused", 1, excused, (long) seeds.length * RandomWorkload.ALL.size());
    }

    /** The late messages of this storm are too short to make a leader give up. */
    @Test
    void lastLeaderThatCannotOpenItsTermViolatesProgress() {
        RandomWorkload storm = RandomWorkload.SLOW_DISKS;

        assertThat(runToEnd(new WorstCaseElectionSimulation(NODES, Set.of(), storm), storm, 1, 1_200_000_000)
                        .violations())
                .extracting(Violation::property)
                .contains("Progress");
    }

    /** Runs with all checks, and drops the promises of the first {@code deafNanos} after the last token. */
    private static Simulation runToEnd(
            WorstCaseElectionSimulation election, RandomWorkload storm, long seed, long deafNanos) {
        Simulation simulation =
                new Simulation(Conditions.calm(NODES).with(storm.network()), election, Choices.unrecorded(seed));
        election.checkers().forEach(simulation::watch);
        election.workload(simulation);
        long deafFrom = election.runEndNanos() - WorstCaseElectionSimulation.FAULT_FREE_NANOS + 1_000_000_000;
        simulation.intercept((from, to, type, message) -> message instanceof ReplicaMessage.Promised
                        && simulation.now() >= deafFrom
                        && simulation.now() < deafFrom + deafNanos
                ? Interceptor.Verdict.DROP
                : Interceptor.Verdict.PASS);
        simulation.run(election.runEndNanos());
        return simulation;
    }

    private static List<Violation> violations(Set<ReplicaRule> removed, RandomWorkload storm, long seed) {
        WorstCaseElectionSimulation election = new WorstCaseElectionSimulation(NODES, removed, storm);
        Simulation simulation =
                new Simulation(Conditions.calm(NODES).with(storm.network()), election, Choices.unrecorded(seed));
        simulation.watch(election.safetyChecker());
        election.workload(simulation);
        simulation.run(election.faultPhaseEndNanos());
        return simulation.violations();
    }
}
