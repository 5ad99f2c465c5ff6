package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.jvm.HandlerWatch;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Units;
import dev.regente.sim.shrink.SimplerScenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * One scenario of {@link FaultScenarios}. Its cluster and conditions are fixed, while its faults are aimed during the run. All of it
 * follows from the seed, so the same code runs the same way each time. Immutable.
 */
public final class FaultScenario {

    private final Scenario scenario;
    private final FaultAim.Plan plan;
    private final Operations.Source operations;

    FaultScenario(Scenario scenario, FaultAim.Plan plan, Operations.Source operations) {
        this.scenario = scenario;
        this.plan = plan;
        this.operations = operations;
    }

    /** Returns the seed from which {@link FaultScenarios#draw} makes this scenario again. */
    public long seed() {
        return scenario.seed();
    }

    /** Returns the nodes, with ids from 1. */
    public List<NodeId> nodes() {
        return scenario.cluster().ids();
    }

    /**
     * Runs the election alone, and checks what its algorithm guarantees and what the scenario requires.
     *
     * @throws AssertionError if a check fails; the message shows the smallest run that fails in the same way
     */
    public Observations check() {
        return check(SystemUnderTest.named(scenario.system()));
    }

    /** Runs and checks a system that you have written for the simulator's engine. */
    public Observations check(SystemUnderTest system) {
        if (operations.intervalNanos() > 0) {
            throw new IllegalStateException(
                    "operations need a server: run this scenario with SimulatedCluster.of(scenario)");
        }
        return check(none -> system);
    }

    /** Runs the system, or repeats the run that {@code -Dregente.replay} names. */
    Observations check(Function<Operations, SystemUnderTest> withOperations) {
        RunFile recorded = FailedRuns.requested();
        if (recorded != null) {
            SystemUnderTest system = withOperations.apply(operations.draw(recorded.scenario()));
            if (recorded.scenario().system().equals(system.name())) {
                FailedRuns.replayOnce(new ScenarioRun(system, recorded.scenario()), recorded);
            }
            return Observations.OF_REPLAY;
        }
        SystemUnderTest system = withOperations.apply(operations.draw(scenario));
        Result result = HandlerWatch.get(() -> run(system));
        if (!result.outcome().held()) {
            throw failure(system, result);
        }
        return result.observations();
    }

    /** @param faults those that were aimed, and those that the scenario had before */
    record Result(ScenarioRun.Outcome outcome, List<Fault> faults, Observations observations) {}

    /** Runs the system once, and aims the faults. */
    Result run(SystemUnderTest system) {
        List<FaultAim> aim = new ArrayList<>();
        Observer observer = new Observer(scenario.cluster().timeoutNanos());
        ScenarioRun.Outcome outcome = new ScenarioRun(system, scenario).runLive(run -> {
            observer.start(run);
            aim.add(new FaultAim(plan, scenario, run));
            aim.get(0).start();
        });
        List<Fault> faults = new ArrayList<>(scenario.faults());
        faults.addAll(aim.get(0).faults());
        faults.sort(Comparator.comparingLong(Fault::atNanos));
        return new Result(outcome, faults, observer.observations());
    }

    /** Returns the scenario with its faults written out, which can be recorded, shrunk and replayed like any other. */
    Scenario written(SystemUnderTest system, Result result) {
        return SimplerScenario.with(scenario.withFaults(result.faults()), List.of("system=" + system.name()));
    }

    private AssertionError failure(SystemUnderTest system, Result result) {
        ScenarioRun run = new ScenarioRun(system, written(system, result));
        ScenarioRun.Outcome again = HandlerWatch.get(run::run);
        if (again.held()) {
            return new AssertionError(result.outcome().firstFailure() + "\nNOT DETERMINISTIC: a second run of seed "
                    + seed() + " has passed; do a kernel or a checker keep state between runs, or read a clock?");
        }
        return FailedRuns.error(run, again, "seed " + seed());
    }

    @Override
    public String toString() {
        Scenario.Cluster cluster = scenario.cluster();
        return "seed " + seed() + ": " + cluster.ids().size() + " nodes, " + cluster.algorithm() + " at "
                + cluster.safety() + ", " + plan.kinds() + " for " + Units.duration(plan.busyNanos());
    }
}
