package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.property.Expectations;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;

/**
 * The name that {@link ScenarioStepper} had in release 0.5.
 *
 * @deprecated use {@link ScenarioStepper}
 */
@Deprecated
public final class Stepper {
    private final ScenarioStepper stepper;

    /** Sets up a run of the given scenario. */
    public Stepper(Scenario scenario, Choices choices) {
        stepper = new ScenarioStepper(scenario, choices);
    }

    /** See {@link ScenarioStepper#step}. */
    public boolean step() {
        return stepper.step();
    }

    /** See {@link ScenarioStepper#lastEvent}. */
    public Occurrence last() {
        return stepper.lastEvent();
    }

    /** See {@link ScenarioStepper#isOver}. */
    public boolean isOver() {
        return stepper.isOver();
    }

    /** See {@link ScenarioStepper#expectationResults}. */
    public List<Expectations.Result> expectations() {
        return stepper.expectationResults();
    }

    /** See {@link ScenarioStepper#hasPassedSoFar}. */
    public boolean held() {
        return stepper.hasPassedSoFar();
    }

    /** See {@link ScenarioStepper#violationsOfLastEvent}. */
    public List<Violation> broken() {
        return stepper.violationsOfLastEvent();
    }

    /** See {@link ScenarioStepper#lastEventElectedLeader}. */
    public boolean elects() {
        return stepper.lastEventElectedLeader();
    }

    /** See {@link ScenarioStepper#lastEventEnteredTerm}. */
    public boolean reaches(long term) {
        return stepper.lastEventEnteredTerm(term);
    }

    /** See {@link ScenarioStepper#choices}. */
    public Choices choices() {
        return stepper.choices();
    }

    /** See {@link ScenarioStepper#choiceCountBeforeLastStep}. */
    public int choicesBefore() {
        return stepper.choiceCountBeforeLastStep();
    }

    /** See {@link ScenarioStepper#simulation}. */
    public Simulation simulation() {
        return stepper.simulation();
    }

    /** See {@link ScenarioStepper#stateAfterLastEvent}. */
    public Map<String, Value> state(NodeId node) {
        return stepper.stateAfterLastEvent(node);
    }

    /** See {@link ScenarioStepper#stateBeforeLastEvent}. */
    public Map<String, Value> stateBefore(NodeId node) {
        return stepper.stateBeforeLastEvent(node);
    }
}
