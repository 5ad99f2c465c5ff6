package dev.regente.sim.determinism;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that a scenario is deterministic, that is, that the same seed always produces the same run. */
public record DeterminismChecks(Scenario scenario) {
    private static final int MAX_VIOLATIONS = 1_000;

    /**
     * The result of a check.
     *
     * @param check the name of the check
     * @param problems a sentence for each problem that the check found; empty if it found none
     */
    public record Result(String check, List<String> problems) {}

    /**
     * Runs the scenario twice in this JVM with the same seed, and compares the two runs event by
     * event.
     */
    public Result compareTwoRuns() {
        return new Result(
                "twin run",
                new ScenarioRun(scenario).twin().stream().map(Object::toString).toList());
    }

    /**
     * Runs the scenario, and checks for a sample of the events that a node reacts in the same way when it gets the same
     * event in the same state. Each sampled event is handled a second time by a new kernel, which is restored from the
     * state that was saved before the event.
     *
     * @param ppm the share of events to handle twice, in parts per million
     */
    public Result compareRepeatedHandlers(int ppm) {
        Simulation simulation = new ScenarioRun(scenario)
                .begin(Choices.unrecorded(scenario.seed()), false)
                .simulation()
                .handlersTwice(ppm, createProgram())
                .violationLimit(MAX_VIOLATIONS);
        simulation.run(scenario.untilNanos());
        return new Result(
                "handler twin",
                simulation.violations().stream()
                        .filter(violation -> violation.property().equals("handler-twin"))
                        .limit(3)
                        .map(Violation::toString)
                        .toList());
    }

    /**
     * Runs the scenario in this JVM and in a differently configured one (see {@link SecondJvmComparison}), and compares each
     * event.
     *
     * @param javaHome the Java installation to use for the other JVM
     * @throws IOException if the other JVM cannot be started
     */
    public Result compareWithOtherJvm(Path javaHome) throws IOException {
        Optional<SecondJvmComparison.Difference> found =
                new SecondJvmComparison(javaHome).findFirstDifference(scenario);
        return new Result(
                "hostile JVM " + javaHome, found.stream().map(Object::toString).toList());
    }

    private Program createProgram() {
        // Some programs can create their kernels only once they belong to a simulation, whose disks they read.
        return new ScenarioRun(scenario)
                .begin(Choices.unrecorded(scenario.seed()), false)
                .system()
                .program();
    }

    /**
     * Scans the byte code of the nodes' kernels for sources of non-determinism, such as reading a clock. The scan
     * covers the kernel classes that the nodes use when they first start.
     */
    public Result scanByteCode() {
        if (AlgorithmCatalog.processName(scenario.cluster()).isPresent()) {
            return new Result("kernels' byte code (skipped for an external program)", List.of());
        }
        Set<Class<?>> kernels = new LinkedHashSet<>();
        Program program = createProgram();
        for (NodeId node : scenario.cluster().ids()) {
            program.parts(node).forEach(part -> kernels.add(part.kernel().getClass()));
        }
        List<String> problems = new ArrayList<>();
        kernels.forEach(kernel -> KernelLint.scan(kernel).forEach(finding -> problems.add(finding.toString())));
        return new Result("kernels' byte code", problems);
    }
}
