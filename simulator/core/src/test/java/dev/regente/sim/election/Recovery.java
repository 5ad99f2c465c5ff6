package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a slow cluster from a broken one, by running it on to ten times its length. It has recovered if it breaks nothing but bounds,
 * and in the second half breaks none and mostly has a leader. Some checks report only once, so their silence alone proves nothing.
 */
final class Recovery {
    private static final int FACTOR = 10;
    private static final long SHORTEST_NANOS = 100_000_000_000L;
    private static final int MOST_VIOLATIONS = 10_000;
    private static final long MOST_EVENTS = 20_000_000;

    /** Shorter than any election, and in step with no timer. */
    private static final long SAMPLE_NANOS = 7_000_000;

    private static final Set<String> OF_THE_ELECTION = PropertyType.promises().stream()
            .filter(type -> !type.isSafety())
            .map(PropertyType::key)
            .collect(Collectors.toSet());

    /** These report again for as long as the log stands still. */
    private static final Set<String> OF_THE_SALES_LOG = Set.of("Agreed", "Converged", "Progress", "Audited");

    private final Simulation simulation;
    private final long untilNanos;
    private final long endNanos;
    private int samples;
    private int healthySamples;
    private long healthySinceNanos = -1;
    private long longestHealthyNanos;

    private Recovery(Simulation simulation, long untilNanos) {
        this.simulation = simulation.violationLimit(MOST_VIOLATIONS).eventLimit(MOST_EVENTS);
        this.untilNanos = untilNanos;
        this.endNanos = Math.max(FACTOR * untilNanos, SHORTEST_NANOS);
    }

    /** Any other violation is one of safety, or is unknown here. */
    static boolean isOfBound(Violation violation) {
        return OF_THE_ELECTION.contains(violation.property()) || OF_THE_SALES_LOG.contains(violation.property());
    }

    /** Repeats the run with the scenario's seed, and returns what is worse about it than a missed bound. */
    static Optional<String> findProblem(ScenarioRun run, Scenario scenario) {
        ScenarioRun.Begun begun = run.begin(Choices.unrecorded(scenario.seed()), false);
        LeaderView view = new LeaderView(scenario.cluster().initialLeader());
        Recovery recovery = new Recovery(begun.simulation().watch(view), scenario.untilNanos());
        return recovery.runToUsualEnd()
                .or(() -> begun.expectations().get().stream()
                        .filter(result -> !result.held())
                        .map(result -> "not as expected: " + result.text())
                        .findFirst())
                .or(() -> recovery.runOnElection(scenario, begun.system(), view));
    }

    /** Continues a simulation of the sales log, and returns what is worse about it than a missed bound. */
    static Optional<String> findProblem(Simulation simulation, long untilNanos) {
        Recovery recovery = new Recovery(simulation, untilNanos);
        return recovery.runToUsualEnd().or(() -> recovery.runOn(() -> true, 0));
    }

    private Optional<String> runToUsualEnd() {
        simulation.run(untilNanos);
        return findOtherViolation();
    }

    private Optional<String> findOtherViolation() {
        return simulation.violations().stream()
                .filter(violation -> !isOfBound(violation))
                .map(Violation::toString)
                .findFirst();
    }

    private Optional<String> runOnElection(Scenario scenario, SystemRun system, LeaderView view) {
        List<Violation> missed = simulation.violations();
        if (!missed.isEmpty() && missed.stream().allMatch(each -> OF_THE_SALES_LOG.contains(each.property()))) {
            return runOn(() -> true, 0);
        }
        if (isAmong(PropertyType.ANSWERS_END, missed.stream())) {
            // Each chain is reported once, so only a new checker notices that it still goes on.
            simulation.at(endNanos / 2, world -> world.watch(new AnswerChainCheck(scenario)));
        }
        return runOn(() -> isHealthy(system, view), 2 * scenario.cluster().timeoutNanos());
    }

    private Optional<String> runOn(BooleanSupplier isHealthy, long lastingNanos) {
        simulation.at(endNanos / 2, _ -> sample(isHealthy));
        simulation.run(endNanos);
        List<Violation> all = simulation.violations();
        String never = "the cluster has not recovered after " + endNanos / 1_000_000_000 + " s: ";
        return findOtherViolation().or(() -> {
            if (all.size() >= MOST_VIOLATIONS
                    || (!all.isEmpty() && all.getLast().atNanos() >= endNanos / 2)) {
                return Optional.of(never + all.getLast());
            }
            return 2 * healthySamples > samples && longestHealthyNanos >= lastingNanos
                    ? Optional.empty()
                    : Optional.of(never + "it has no lasting leader that the nodes follow");
        });
    }

    private void sample(BooleanSupplier isHealthy) {
        samples++;
        if (isHealthy.getAsBoolean()) {
            healthySamples++;
            healthySinceNanos = healthySinceNanos < 0 ? simulation.now() : healthySinceNanos;
            longestHealthyNanos = Math.max(longestHealthyNanos, simulation.now() - healthySinceNanos);
        } else {
            healthySinceNanos = -1;
        }
        simulation.at(simulation.now() + SAMPLE_NANOS, _ -> sample(isHealthy));
    }

    private boolean isHealthy(SystemRun system, LeaderView view) {
        NodeId leader = view.leader(simulation);
        if (leader == null) {
            // A later fault may have taken the majority away for good.
            return system.explainWhyNoLeaderIsDue(simulation) != null;
        }
        List<Violation> missed = simulation.violations();
        return (!isAmong(PropertyType.AGREED_LEADER, missed.stream()) || view.agreedLeader(simulation) != null)
                && missed.stream()
                        .filter(each -> each.property().equals(PropertyType.FOLLOWED_WITHIN_BOUND.key()))
                        .allMatch(each -> followsOrIsAway(each.node(), leader));
    }

    private boolean followsOrIsAway(NodeId node, NodeId leader) {
        return node.equals(leader)
                || !simulation.isUp(node)
                || !simulation.connected(node, leader)
                || kernel(node).acknowledgedTerm() >= kernel(leader).token();
    }

    private ElectionKernel kernel(NodeId node) {
        return simulation.kernel(node, ElectionProgram.PART, ElectionKernel.class);
    }

    private static boolean isAmong(PropertyType type, Stream<Violation> violations) {
        return violations.anyMatch(each -> each.property().equals(type.key()));
    }
}
