package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.property.Expectations;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs a scenario one event at a time for the step-through debugger, and keeps each node's state before and after its
 * last event. Not thread-safe.
 */
public final class ScenarioStepper {
    private final Simulation simulation;
    private final Supplier<List<Expectations.Result>> expectations;
    private final long untilNanos;
    private final NodeLabels labels;
    private final Map<NodeId, Map<String, Value>> states = new TreeMap<>();
    private final Map<NodeId, Map<String, Value>> before = new TreeMap<>();
    private int choicesBefore;
    private int violations;
    private int findings;
    private List<Violation> newViolations = List.of();
    private boolean isOver;

    /** Sets up a run of the given scenario, with the system that it names. */
    public ScenarioStepper(Scenario scenario, Choices choices) {
        ScenarioRun.Begun begun = new ScenarioRun(scenario).begin(choices, true);
        simulation = begun.simulation();
        expectations = begun.expectations();
        untilNanos = scenario.untilNanos();
        labels = NodeLabels.of(scenario);
    }

    /** Returns the mapping from the nodes' internal ids to the numbers that the user sees. */
    public NodeLabels labels() {
        return labels;
    }

    /**
     * Handles the next event and returns true. If no event is left, runs the checkers' final checks, which may still
     * find violations, and returns false.
     */
    public boolean step() {
        choicesBefore = choices().recording().size();
        if (isOver || !simulation.step(untilNanos)) {
            if (!isOver) {
                simulation.run(untilNanos);
                collectViolations();
            }
            isOver = true;
            return false;
        }
        Occurrence o = simulation.last();
        if (o.node() != null && o.part() != null && o.kind() != Occurrence.Kind.DROPPED) {
            Map<String, Value> now = states.computeIfAbsent(o.node(), node -> new TreeMap<>());
            before.put(o.node(), new TreeMap<>(now));
            now.put(o.part(), simulation.kernel(o.node(), o.part()).save());
        }
        collectViolations();
        return true;
    }

    private void collectViolations() {
        List<Violation> now = new ArrayList<>();
        now.addAll(simulation
                .violations()
                .subList(violations, simulation.violations().size()));
        now.addAll(simulation.findings().subList(findings, simulation.findings().size()));
        violations = simulation.violations().size();
        findings = simulation.findings().size();
        newViolations = List.copyOf(now);
    }

    /** Returns the last event. The next step reuses the returned object. */
    public Occurrence lastEvent() {
        return simulation.last();
    }

    /** Returns whether the run has ended. */
    public boolean isOver() {
        return isOver;
    }

    /** Returns the results of all expectations; empty until the run has ended. */
    public List<Expectations.Result> expectationResults() {
        return isOver ? expectations.get() : List.of();
    }

    /**
     * Returns whether no violation has been found so far. Once the run has ended, all expectations must also have been
     * met.
     */
    public boolean hasPassedSoFar() {
        return violations == 0 && expectationResults().stream().allMatch(Expectations.Result::held);
    }

    /**
     * Returns the violations found at the last event, followed by its findings (violations that do not fail the run);
     * usually empty.
     */
    public List<Violation> violationsOfLastEvent() {
        return newViolations;
    }

    /** Returns whether a node was elected in the last event. */
    public boolean lastEventElectedLeader() {
        return !isOver && lastEvent().notices().stream().anyMatch(notice -> notice instanceof ElectionNotice.Elected);
    }

    /** Returns whether a node began to lead or to follow a leader of {@code term} in the last event. */
    public boolean lastEventEnteredTerm(long term) {
        return !isOver
                && lastEvent().notices().stream()
                        .anyMatch(notice -> (notice instanceof ElectionNotice.Elected elected
                                        && elected.token() == term)
                                || (notice instanceof ElectionNotice.LeaderChanged changed && changed.term() == term));
    }

    /** Returns the source of the run's random choices. */
    public Choices choices() {
        return simulation.choices();
    }

    /** Returns the number of random choices made before the last step. All later choices belong to that step. */
    public int choiceCountBeforeLastStep() {
        return choicesBefore;
    }

    /** Returns the simulation in its present state. */
    public Simulation simulation() {
        return simulation;
    }

    /**
     * Returns the state of each of the node's kernels, by kernel name, after the node's last event. The map is empty if
     * the node has had no event yet.
     */
    public Map<String, Value> stateAfterLastEvent(NodeId node) {
        return states.getOrDefault(node, Map.of());
    }

    /** Returns the state of each of the node's kernels, by kernel name, before the node's last event. */
    public Map<String, Value> stateBeforeLastEvent(NodeId node) {
        return before.getOrDefault(node, Map.of());
    }
}
