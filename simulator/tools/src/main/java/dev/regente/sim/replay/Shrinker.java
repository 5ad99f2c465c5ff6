package dev.regente.sim.replay;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.property.Expectations;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.shrink.DeltaDebugging;
import dev.regente.sim.shrink.FailingRunSize;
import dev.regente.sim.shrink.ScenarioSimplifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reduces a failing run to a small one that violates the same property, by delta debugging: nodes, faults, settings and
 * random choices are removed or simplified as long as the run still fails. Not thread-safe; use a new instance for each
 * run.
 *
 * <p>A random choice is a recorded decision, such as the delay or loss of a message; its simplest value is zero. The
 * best run is the smallest failing run so far. A finding is a violation that occurred outside the algorithm's
 * assumptions.
 *
 * <p>An expectation under {@code leader-at}, {@code holds-at} or {@code sometimes} follows from the nodes, faults and
 * settings of its scenario, and a correct algorithm misses it without them. So only the random choices of such a run are
 * simplified.
 */
public final class Shrinker {
    /**
     * The number of runs with new random choices to try for each simplified scenario. They are needed because the
     * recorded random choices seldom reproduce the failure in a changed scenario.
     */
    private static final int RANDOM_TRIES = 8;
    /** Number of random runs of the same scenario to try, to find one with fewer events. */
    private static final int MANY_RANDOM_TRIES = 60;

    /**
     * The approximate number of start times that {@link #tryStartingWithLeader} tries. Because of rounding, it may try
     * up to twice as many.
     */
    private static final int START_POINTS = 12;

    private static final long EXTRA_NANOS = 2_000_000_000L;
    private static final Pattern OUTSIDE = Pattern.compile("outside the assumptions: ([a-z-]+)");
    /**
     * Matches the labels of random choices for which zero is no simpler than any other value: disk ids and client
     * operations.
     */
    private static final Pattern NEVER_SIMPLIFIED = Pattern.compile("node/[0-9]+/disk(/[0-9]+)?|workload/.*");

    private final SystemUnderTest system;
    private final RunFile file;
    private String property;
    private BooleanSupplier mayContinue = () -> true;
    private Consumer<Progress> listener = progress -> {};
    /** Whether findings count as violations of {@link #property}. */
    private boolean acceptsFindings;

    private String brokenAssumption;
    /** If the property is a {@code leader-at}: who leads at its time in the original run, and must in the shrunk one. */
    private Optional<List<NodeId>> wrongLeaders;

    private FailingRun best;
    /**
     * Caches how many settings of a scenario differ from their simplest value. The key is the scenario without its
     * faults and expectations.
     */
    private final Map<Scenario, Integer> nonDefaultSettingCounts = new HashMap<>(); // only used for lookups

    /**
     * The combinations of scenario and seed that were already tried. Trying one again would be useless: the best run
     * only gets smaller, so a run that was rejected once would be rejected again.
     */
    private final Set<List<Object>> tried = new HashSet<>(); // only used for lookups

    private long tries;
    private boolean stopped;

    /**
     * A run that violates the property.
     *
     * @param choices the values of its random choices, grouped by label
     * @param atNanos the time of the violation
     * @param atEnd true if the failure is an unmet expectation, which shows only at the end of the run
     */
    private record FailingRun(
            Scenario scenario, Map<String, List<Long>> choices, FailingRunSize size, long atNanos, boolean atEnd) {}

    /** Creates a shrinker that replays the run on the system that its scenario names. */
    public Shrinker(RunFile file) {
        this(SystemUnderTest.named(file.scenario().system()), file);
    }

    /** Creates a shrinker that replays the run on the given system. */
    public Shrinker(SystemUnderTest system, RunFile file) {
        this.system = system;
        this.file = file;
    }

    /** Sets the property that the shrunk run must still violate. If it is null, {@link #chooseProperty} chooses one. */
    public Shrinker withProperty(String name) {
        property = name;
        return this;
    }

    /**
     * Sets a condition that is checked before each attempt to reproduce the failure with a simpler run. Shrinking stops
     * when the condition is false.
     */
    public Shrinker continueWhile(BooleanSupplier condition) {
        mayContinue = condition;
        return this;
    }

    /** Sets a listener that receives the progress after each attempt to reproduce the failure with a simpler run. */
    public Shrinker withProgressListener(Consumer<Progress> progress) {
        listener = progress;
        return this;
    }

    /**
     * The progress of shrinking.
     *
     * @param tries the number of simpler runs that were tried so far
     * @param size the size of the smallest failing run so far
     * @param best the smallest failing run, present only if the latest attempt found it
     */
    public record Progress(long tries, FailingRunSize size, Optional<RunFile> best) {}

    /**
     * The result of shrinking.
     *
     * @param shrunk the smallest failing run that was found
     * @param property the property that both the original and the shrunk run violate
     * @param before the size of the original run
     * @param after the size of the shrunk run
     * @param tries the number of simpler runs that were tried
     * @param complete true if every simplification was tried, so that shrinking again would change nothing
     */
    public record Result(
            RunFile shrunk,
            String property,
            FailingRunSize before,
            FailingRunSize after,
            long tries,
            boolean complete) {}

    /**
     * Shrinks the run.
     *
     * @throws IllegalArgumentException if the run violates nothing, or its replay does not violate the property
     */
    public Result shrink() {
        file.requireNoManualSteps("shrinking");
        ScenarioRun.Outcome first = new ScenarioRun(system, file.scenario()).run(Choices.replay(file.choices()));
        property = chooseProperty(property, first);
        acceptsFindings =
                first.violations().stream().noneMatch(each -> each.property().equals(property));
        brokenAssumption =
                findViolation(first).map(Shrinker::findBrokenAssumption).orElse(null);
        wrongLeaders = findLeadersAtExpectedTime(file.scenario(), Choices.replay(file.choices()));
        best = runAndMeasureFailure(file.scenario(), Choices.replay(file.choices()), Long.MAX_VALUE)
                .orElseThrow(() -> new IllegalArgumentException("cannot shrink for " + property
                        + ", because another property is violated first; this run violates: "
                        + String.join(", ", findViolatedProperties(first))));
        FailingRunSize before = best.size();
        FailingRunSize last;
        do {
            last = best.size();
            runShrinkingPass();
        } while (!stopped && best.size().compareTo(last) < 0);
        RunFile shrunk = best.size().equals(before) ? file : recordBestRun();
        return new Result(shrunk, property, before, best.size(), tries, !stopped);
    }

    private void runShrinkingPass() {
        if (needsWholeScenario()) {
            tryCandidate(best::scenario, MANY_RANDOM_TRIES);
        } else {
            simplifyScenario();
        }
        simplifyChoices();
    }

    private Expect.Goals goals() {
        return file.scenario().expect().at(file.scenario().cluster().safety());
    }

    private boolean needsWholeScenario() {
        return Stream.concat(goals().leaderAt().stream(), goals().holdsAt().stream())
                        .anyMatch(goal -> goal.toString().equals(property))
                || goals().sometimes().stream().anyMatch(what -> property.equals("sometimes " + what));
    }

    /** Returns who leads at the time of the {@code leader-at} that is the property; empty for any other property. */
    private Optional<List<NodeId>> findLeadersAtExpectedTime(Scenario scenario, Choices choices) {
        return goals().leaderAt().stream()
                .filter(goal -> goal.toString().equals(property))
                .findFirst()
                .map(goal -> {
                    ScenarioRun.Begun run = new ScenarioRun(system, scenario).begin(choices, false);
                    run.simulation().run(goal.atNanos());
                    return run.system().leaderView().leaders(run.simulation());
                });
    }

    private void simplifyScenario() {
        tryCandidate(best.scenario().until(Math.max(1, best.atNanos())), toChoices(best.choices()));
        tryCandidate(() -> best.scenario().with(Expect.NOTHING));
        List<NodeId> highestFirst = new ArrayList<>(best.scenario().cluster().ids());
        // Delta debugging removes elements from the end of the list first. Reversing the list therefore keeps the nodes
        // with the highest ids, which are usually the leaders.
        Collections.reverse(highestFirst);
        minimize(highestFirst, nodes -> tryCandidate(() -> ScenarioSimplifier.withNodes(best.scenario(), nodes)));
        makeRandomFaultsExplicit();
        tryStartingWithLeader();
        minimize(
                best.scenario().faults(),
                faults -> tryCandidate(() -> best.scenario().withFaults(faults)));
        minimize(ScenarioSimplifier.SETTINGS, nonDefault -> tryCandidate(() -> simplifySettingsExcept(nonDefault)));
        tryCandidate(best::scenario, MANY_RANDOM_TRIES);
        for (long part = 1; part <= 64; part *= 2) {
            long by = findEarliestFaultTime() / part / 1_000_000 * 1_000_000;
            tryCandidate(() -> ScenarioSimplifier.shiftFaultsEarlier(best.scenario(), by));
        }
    }

    private void simplifyChoices() {
        List<Choice> nonDefault = findNonZeroChoices(best.choices());
        Map<String, List<Long>> all = best.choices();
        minimize(nonDefault, some -> {
            Set<Choice> kept = new HashSet<>(some);
            List<Choice> others =
                    nonDefault.stream().filter(each -> !kept.contains(each)).toList();
            return tryCandidate(best.scenario(), toChoicesWithZeros(all, others));
        });
    }

    private <T> void minimize(List<T> parts, Predicate<List<T>> fails) {
        DeltaDebugging.minimize(parts, fails, () -> !stopped);
    }

    private Scenario simplifySettingsExcept(List<String> nonDefault) {
        List<String> simple = new ArrayList<>(ScenarioSimplifier.SETTINGS);
        simple.removeAll(nonDefault);
        return ScenarioSimplifier.withoutUnusedWriteChecks(ScenarioSimplifier.withSettings(best.scenario(), simple));
    }

    private long findEarliestFaultTime() {
        return best.scenario().faults().stream()
                .mapToLong(Fault::atNanos)
                .filter(at -> at > 0)
                .min()
                .orElse(0);
    }

    /** Replaces random faults by explicit ones at the times at which they happened. */
    private void makeRandomFaultsExplicit() {
        List<Fault> faults = new ArrayList<>(best.scenario().faults());
        if (!stopped && faults.removeIf(Fault.Every.class::isInstance)) {
            faults.addAll(new ScenarioRun(system, best.scenario()).randomFaults(toChoices(best.choices())));
            tryCandidate(() -> best.scenario().withFaults(faults));
        }
    }

    /**
     * Tries to start the run with a leader already in place, dropping the initial election and the earliest faults.
     * This is skipped for user-written algorithms, because such an algorithm may not support starting with a leader,
     * and then no node would ever begin an election.
     */
    private void tryStartingWithLeader() {
        Scenario scenario = best.scenario();
        if (AlgorithmCatalog.usesUserKernel(scenario.cluster())
                || !system.open(scenario).beginsAgreed()) {
            return;
        }
        List<Fault> faults = new ArrayList<>(scenario.faults());
        faults.sort(Comparator.comparingLong(Fault::atNanos));
        int stride = Math.max(1, faults.size() / START_POINTS);
        boolean kept = false;
        for (int first = faults.size(); first >= 0 && !kept && !stopped; first -= stride) {
            List<Fault> later = faults.subList(first, faults.size());
            long begin = later.isEmpty() ? 0 : later.get(0).atNanos();
            for (NodeId leader : scenario.cluster().ids()) {
                String setting = "cluster.initial-leader=" + leader.number();
                kept |= tryCandidate(() -> ScenarioSimplifier.shiftFaultsEarlier(
                        ScenarioSimplifier.withSettings(scenario.withFaults(later), List.of(setting)), begin));
            }
        }
    }

    // ------------------------------------------------------------------ trying simpler runs

    /**
     * Tries a scenario with the random choices of the best (smallest failing) run so far, then with all choices set to
     * zero, then with new random ones. Returns true if one of these runs became the new best run.
     */
    private boolean tryCandidate(Supplier<Scenario> candidate) {
        return tryCandidate(candidate, RANDOM_TRIES);
    }

    private boolean tryCandidate(Supplier<Scenario> candidate, int randomTries) {
        if (stopped) {
            return false;
        }
        Scenario scenario;
        try {
            scenario = withExtraTime(candidate.get());
        } catch (ScenarioException | IllegalArgumentException e) {
            // The simplified scenario is invalid, for example because it names a node that was removed.
            return false;
        }
        boolean kept = tryCandidate(scenario, toChoices(best.choices()))
                || (tried.add(List.of(scenario, 0)) && tryCandidate(scenario, toSimplestChoices(best.choices())));
        for (int seed = 1; seed <= randomTries && !kept && !stopped; seed++) {
            kept = tried.add(List.of(scenario, seed)) && tryCandidate(scenario, Choices.seeded(seed));
        }
        return kept;
    }

    /**
     * Extends the duration of a scenario. The smallest failing run so far ends at its violation, but a simpler run may
     * need longer to violate the property.
     */
    private Scenario withExtraTime(Scenario scenario) {
        return best.atEnd() ? scenario : scenario.until(Math.max(scenario.untilNanos(), best.atNanos() + EXTRA_NANOS));
    }

    /**
     * Runs a scenario. If the run violates the same property and is smaller than the best run, it becomes the best run
     * and the method returns true.
     */
    private boolean tryCandidate(Scenario scenario, Choices choices) {
        stopped |= !mayContinue.getAsBoolean();
        if (stopped) {
            return false;
        }
        tries++;
        Optional<FailingRun> smaller;
        try {
            smaller = runAndMeasureFailure(scenario, choices, 2 * best.size().events() + 1_000)
                    .filter(each -> each.size().compareTo(best.size()) < 0);
        } catch (ScenarioException | IllegalArgumentException e) {
            // The system under test does not support the simplified scenario.
            return false;
        }
        smaller.ifPresent(each -> best = each);
        listener.accept(new Progress(tries, best.size(), smaller.map(each -> recordBestRun())));
        return smaller.isPresent();
    }

    private Optional<FailingRun> runAndMeasureFailure(Scenario scenario, Choices choices, long mostEvents) {
        ScenarioRun run = new ScenarioRun(system, scenario);
        ScenarioRun.Outcome outcome = run.run(choices, List.of(), mostEvents);
        Optional<Violation> found = findViolation(outcome);
        boolean unmet = outcome.violations().isEmpty()
                && outcome.expectations().stream()
                        .anyMatch(each -> !each.held() && each.text().equals(property));
        // An unmet expectation counts only in a run of the original length, because a shorter run may end before the
        // moment that the expectation is about.
        if (found.isEmpty()
                && (!unmet || scenario.untilNanos() != file.scenario().untilNanos())) {
            return Optional.empty();
        }
        Map<String, List<Long>> candidate =
                groupChoicesByLabel(outcome.choices().recording());
        if (wrongLeaders.isPresent()
                && !wrongLeaders.equals(findLeadersAtExpectedTime(scenario, toChoices(candidate)))) {
            return Optional.empty();
        }
        CausalHistory.HistorySize story = CausalHistory.runAndMeasureHistory(run, toChoices(candidate), found);
        int faults = scenario.faults().stream()
                .mapToInt(fault -> fault instanceof Fault.Every ? FailingRunSize.RANDOM_FAULT_WEIGHT : 1)
                .sum();
        FailingRunSize size = new FailingRunSize(
                scenario.cluster().ids().size(),
                faults,
                nonDefaultSettingCounts.computeIfAbsent(
                        scenario.with(Expect.NOTHING).withFaults(List.of()).until(1),
                        ScenarioSimplifier::countUnsimplifiedSettings),
                story.steps(),
                findNonZeroChoices(candidate).size(),
                outcome.events(),
                story.past(),
                scenario.untilNanos());
        long atNanos = found.map(Violation::atNanos).orElse(scenario.untilNanos());
        return Optional.of(new FailingRun(scenario, candidate, size, atNanos, found.isEmpty()));
    }

    private RunFile recordBestRun() {
        ScenarioRun run = new ScenarioRun(system, best.scenario());
        return RunFile.of(run, run.run(toChoices(best.choices())));
    }

    // ------------------------------------------------------------------ choices

    /** Identifies a random choice by its label ({@code stream}) and its index among the choices with that label. */
    private record Choice(String stream, int place) {}

    private static Map<String, List<Long>> groupChoicesByLabel(Choices.Recording recording) {
        List<String> labels = recording.labels();
        Map<String, List<Long>> streams = new TreeMap<>();
        for (int i = 0; i < recording.size(); i++) {
            streams.computeIfAbsent(labels.get(recording.labelAt(i)), label -> new ArrayList<>())
                    .add(recording.offset(i));
        }
        return streams;
    }

    private static List<Choice> findNonZeroChoices(Map<String, List<Long>> streams) {
        List<Choice> nonDefault = new ArrayList<>();
        streams.forEach((stream, numbers) -> {
            if (NEVER_SIMPLIFIED.matcher(stream).matches()) {
                return;
            }
            for (int i = 0; i < numbers.size(); i++) {
                if (numbers.get(i) != 0) {
                    nonDefault.add(new Choice(stream, i));
                }
            }
        });
        return nonDefault;
    }

    private static Choices toChoices(Map<String, List<Long>> streams) {
        return toChoicesWithZeros(streams, List.of());
    }

    private static Choices toSimplestChoices(Map<String, List<Long>> streams) {
        return toChoicesWithZeros(streams, findNonZeroChoices(streams));
    }

    /**
     * Creates choices that replay the given values, except that those listed in {@code zeros} are set to zero, the
     * simplest value.
     */
    private static Choices toChoicesWithZeros(Map<String, List<Long>> streams, List<Choice> zeros) {
        Map<String, long[]> offsets = new TreeMap<>();
        streams.forEach((stream, numbers) ->
                offsets.put(stream, numbers.stream().mapToLong(Long::longValue).toArray()));
        zeros.forEach(choice -> offsets.get(choice.stream())[choice.place()] = 0);
        return Choices.byStream(offsets);
    }

    // ------------------------------------------------------------------ violations

    /**
     * Returns the properties and expectations that a run violates. If there are none, returns the properties of its
     * findings (violations outside the algorithm's assumptions).
     */
    public static List<String> findViolatedProperties(ScenarioRun.Outcome outcome) {
        if (outcome.held()) {
            return listPropertyNames(outcome.findings());
        }
        List<String> missed = outcome.expectations().stream()
                .filter(each -> !each.held())
                .map(Expectations.Result::text)
                .toList();
        return Stream.concat(listPropertyNames(outcome.violations()).stream(), missed.stream())
                .distinct()
                .toList();
    }

    private static List<String> listPropertyNames(List<Violation> violations) {
        return violations.stream().map(Violation::property).distinct().toList();
    }

    /**
     * Chooses the property to examine. This is {@code wanted} if it is given. Otherwise it is the first property or
     * expectation that the run violates. If the run has only findings (violations outside the algorithm's assumptions),
     * it is the property of those findings.
     *
     * @param wanted the property that the user named, or null to choose one
     * @throws IllegalArgumentException if the run does not violate {@code wanted}, violates nothing, or has findings
     *     for several properties among which the user must choose
     */
    public static String chooseProperty(String wanted, ScenarioRun.Outcome outcome) {
        List<String> broken = findViolatedProperties(outcome);
        if (wanted != null) {
            if (!broken.contains(wanted)
                    && !listPropertyNames(outcome.findings()).contains(wanted)) {
                throw new IllegalArgumentException("in this run " + wanted + " is not broken; "
                        + (broken.isEmpty()
                                ? "the run violates no property at all"
                                : "broken properties: " + String.join(", ", broken)));
            }
            return wanted;
        }
        if (broken.isEmpty()) {
            throw new IllegalArgumentException("nothing is violated in this run");
        }
        if (outcome.held() && broken.size() > 1) {
            throw new IllegalArgumentException(
                    "this run breaks several properties; choose one with --property: " + String.join(", ", broken));
        }
        return broken.get(0);
    }

    /**
     * Returns the run's violation of the property. If the original failure was a finding, also accepts a finding for
     * which the same assumption of the algorithm was broken.
     */
    private Optional<Violation> findViolation(ScenarioRun.Outcome outcome) {
        if (!outcome.violations().isEmpty()
                && outcome.violations().get(0).property().equals(property)) {
            return Optional.of(outcome.violations().get(0));
        }
        return outcome.findings().stream()
                .filter(each -> acceptsFindings
                        && each.property().equals(property)
                        && (brokenAssumption == null || brokenAssumption.equals(findBrokenAssumption(each))))
                .findFirst();
    }

    private static String findBrokenAssumption(Violation finding) {
        Matcher named = OUTSIDE.matcher(finding.toString());
        return named.find() ? named.group(1) : "";
    }
}
