package dev.regente.sim.election;

import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.ScenarioRun.Outcome;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Bounds;
import dev.regente.support.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Judges the simulated runs of sweeps. From fixed seeds, each failure fails the test. From new ones, a run that breaks only bounds and
 * then {@linkplain Recovery recovers} is left to {@link Bounds}.
 */
public final class SweptRuns {
    private SweptRuns() {}

    /**
     * Runs a scenario, and returns its outcome unless it has missed a bound.
     *
     * @param strict runs the scenario and explains its failure, as {@code GeneratedRun.check} does
     */
    public static Optional<Outcome> check(
            SystemUnderTest system, Scenario scenario, BiFunction<SystemUnderTest, Scenario, Outcome> strict) {
        if (!Seeds.areNew()) {
            return Optional.of(strict.apply(system, scenario));
        }
        Outcome outcome = new ScenarioRun(system, scenario).run();
        try {
            return judge(system, outcome) ? Optional.of(outcome) : Optional.empty();
        } catch (AssertionError failure) {
            try {
                var _ = strict.apply(system, scenario);
            } catch (AssertionError explained) {
                failure.initCause(explained);
            }
            throw failure;
        }
    }

    /**
     * Judges a run whose faults are drawn while it goes on, and returns its result unless it has missed a bound.
     *
     * @param strict {@code FaultScenario.check}, which repeats a failed run from a scenario that lists the drawn faults
     */
    public static <T> Optional<T> checkDrawn(SystemUnderTest system, Function<SystemUnderTest, T> strict) {
        if (!Seeds.areNew()) {
            return Optional.of(strict.apply(system));
        }
        Bounds.countRun();
        List<Scenario> opened = new CopyOnWriteArrayList<>();
        try {
            return Optional.of(strict.apply(new Watched(system, opened)));
        } catch (AssertionError failure) {
            if (opened.size() < 2) {
                throw failure;
            }
            Outcome repeated = new ScenarioRun(system, opened.get(1)).run();
            if (repeated.held() || !failure.getMessage().startsWith(repeated.firstFailure())) {
                throw failure;
            }
            try {
                reportMiss(system, repeated, repeated.firstFailure());
            } catch (AssertionError worse) {
                throw new AssertionError(worse.getMessage(), failure);
            }
            return Optional.empty();
        }
    }

    private record Watched(SystemUnderTest system, List<Scenario> opened) implements SystemUnderTest {
        @Override
        public String name() {
            return system.name();
        }

        @Override
        public String description() {
            return system.description();
        }

        @Override
        public SystemRun open(Scenario scenario) {
            opened.add(scenario);
            return system.open(scenario);
        }
    }

    /** Counts a run with its scenario's seed that the caller has made, and returns false if it has missed a bound. */
    public static boolean judge(SystemUnderTest system, Outcome outcome) {
        Bounds.countRun();
        if (!outcome.held()) {
            reportMiss(system, outcome, outcome.firstFailure());
        }
        return outcome.held();
    }

    /** Counts a run that the caller has measured against a bound of its own. {@code miss} says how it has failed that or any check. */
    public static void judge(SystemUnderTest system, Scenario scenario, Optional<String> miss) {
        Bounds.countRun();
        miss.ifPresent(what -> reportMiss(system, new ScenarioRun(system, scenario).run(), what));
    }

    /** Counts a run of the sales log that has no scenario, and has just ended. Returns false if it has missed a bound. */
    public static boolean judge(Simulation ended, long untilNanos, long seed) {
        Bounds.countRun();
        List<Violation> violations = ended.violations();
        if (violations.isEmpty()) {
            return true;
        }
        String what = violations.getFirst().toString();
        Optional<String> problem = mayBeMiss(violations) ? Recovery.findProblem(ended, untilNanos) : Optional.of(what);
        if (problem.isPresent()) {
            throw new AssertionError("seed " + seed + ": " + describe(what, problem.get()));
        }
        Bounds.miss(seed, what, Map.of());
        return false;
    }

    private static boolean mayBeMiss(List<Violation> violations) {
        return Seeds.areNew() && violations.stream().allMatch(Recovery::isOfBound);
    }

    private static void reportMiss(SystemUnderTest system, Outcome outcome, String what) {
        Scenario scenario = outcome.scenario();
        ScenarioRun run = new ScenarioRun(system, scenario);
        String yaml = ScenarioYaml.write(scenario);
        if (!mayBeMiss(outcome.violations())) {
            throw new AssertionError(what + "\n" + yaml);
        }
        // The recording ends at the miss. The continued run comes last, because the caller's checkers judge the last
        // one.
        String recording = RunFile.of(run, run.run()).toText();
        Optional<String> problem = Recovery.findProblem(run, scenario);
        if (problem.isPresent()) {
            throw new AssertionError(describe(what, problem.get()) + "\n" + yaml);
        }
        Bounds.miss(scenario.seed(), what, Map.of("yaml", yaml, "run", recording));
    }

    private static String describe(String first, String worst) {
        return first.equals(worst) ? first : worst + "\nIt began with: " + first;
    }
}
