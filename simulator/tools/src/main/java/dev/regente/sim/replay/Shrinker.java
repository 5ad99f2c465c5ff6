package dev.regente.sim.replay;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.Algorithms;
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
import dev.regente.sim.shrink.SimplerScenario;
import dev.regente.sim.shrink.Size;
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
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reduces a failing run to a small one that violates the same property, by delta debugging: nodes, faults, settings and
 * random choices are removed or simplified as long as the run still fails. Not thread-safe; use a new instance for each
 * run.
 */
public final class Shrinker {
    /** Number of random runs to try after each removal, because the old choices seldom fail in the new scenario. */
    private static final int RANDOM_TRIES = 8;
    /** Number of random runs of the same scenario to try, to find one with fewer events. */
    private static final int MANY_RANDOM_TRIES = 60;

    /**
     * The approximate number of fault times at which the shrinker tries to start the run with a leader already elected.
     * Rounding may double it.
     */
    private static final int START_POINTS = 12;

    private static final long EXTRA_NANOS = 2_000_000_000L;
    private static final Pattern OUTSIDE = Pattern.compile("outside the assumptions: ([a-z-]+)");
    /** Choices for which zero is no simpler than another number: identities of disks, and operations of clients. */
    private static final Pattern NEVER_SIMPLIFIED = Pattern.compile("node/[0-9]+/disk(/[0-9]+)?|workload/.*");

    private final SystemUnderTest system;
    private final RunFile file;
    private String property;
    private BooleanSupplier mayContinue = () -> true;
    private Consumer<Progress> listener = progress -> {};
    /**
     * Whether findings count as failures. A finding is a violation that occurred outside the algorithm's assumptions.
     */
    private boolean acceptsFindings;

    private String outside;
    private FailingRun best;
    /** A cache of the numbers of unusual settings, by scenario without faults and expectations. */
    private final Map<Scenario, Integer> nonDefaultSettingCounts =
            new HashMap<>(); // never iterated: its order is undefined

    /**
     * The scenarios and seeds that were already tried. They are not retried, because the best run only gets smaller.
     */
    private final Set<List<Object>> tried = new HashSet<>(); // never iterated: its order is undefined

    private long tries;
    private boolean stopped;

    /** A violating run: its choices by stream, the time of the violation, and whether only the run's end shows it. */
    private record FailingRun(
            Scenario scenario, Map<String, List<Long>> choices, Size size, long atNanos, boolean atEnd) {}

    /** Creates a shrinker for a run, with the system of its scenario. */
    public Shrinker(RunFile file) {
        this(SystemUnderTest.named(file.scenario().system()), file);
    }

    /** Creates a shrinker for a run, with this system. */
    public Shrinker(SystemUnderTest system, RunFile file) {
        this.system = system;
        this.file = file;
    }

    /**
     * Sets the property that must stay violated or found; null for the default, see {@link #broken(String,
     * ScenarioRun.Outcome)}.
     */
    public Shrinker property(String name) {
        property = name;
        return this;
    }

    /** Sets a condition that is checked before every try; shrinking stops when it is false. */
    public Shrinker continueWhile(BooleanSupplier condition) {
        mayContinue = condition;
        return this;
    }

    /** Sets a listener that receives the progress after every try. */
    public Shrinker watch(Consumer<Progress> progress) {
        listener = progress;
        return this;
    }

    /**
     * The progress of shrinking.
     *
     * @param size of the smallest run so far
     * @param best the smallest run so far, if it is a new one
     */
    public record Progress(long tries, Size size, Optional<RunFile> best) {}

    /**
     * The result of shrinking.
     *
     * @param property the property that both runs violate
     * @param complete whether everything was tried: shrinking again would change nothing
     */
    public record Result(RunFile shrunk, String property, Size before, Size after, long tries, boolean complete) {}

    /**
     * Shrinks the run.
     *
     * @throws IllegalArgumentException if the run violates nothing, or its replay does not violate the property
     */
    public Result shrink() {
        file.requireNoMoves("shrinking");
        ScenarioRun.Outcome first = new ScenarioRun(system, file.scenario()).run(Choices.replay(file.choices()));
        property = broken(property, first);
        acceptsFindings =
                first.violations().stream().noneMatch(each -> each.property().equals(property));
        outside = findViolation(first).map(Shrinker::brokenAssumption).orElse(null);
        best = runIfBroken(file.scenario(), Choices.replay(file.choices()), Long.MAX_VALUE)
                .orElseThrow(() -> new IllegalArgumentException("in this run " + property
                        + " is broken only after another property: " + String.join(", ", broken(first))));
        Size before = best.size();
        Size last;
        do {
            last = best.size();
            shrinkOnce();
        } while (best.size().compareTo(last) < 0);
        RunFile shrunk = best.size().equals(before) ? file : bestRun();
        return new Result(shrunk, property, before, best.size(), tries, !stopped);
    }

    private void shrinkOnce() {
        attempt(best.scenario().until(Math.max(1, best.atNanos())), allChoices(best.choices()));
        attempt(() -> best.scenario().with(Expect.NOTHING));
        List<NodeId> highestFirst = new ArrayList<>(best.scenario().cluster().ids());
        Collections.reverse(
                highestFirst); // The end of the list is removed first, which keeps the highest nodes, the usual
        // leaders.
        DeltaDebugging.minimize(
                highestFirst, nodes -> attempt(() -> SimplerScenario.withNodes(best.scenario(), nodes)));
        makeRandomFaultsExplicit();
        startWithLeader();
        DeltaDebugging.minimize(
                best.scenario().faults(),
                faults -> attempt(() -> best.scenario().withFaults(faults)));
        DeltaDebugging.minimize(SimplerScenario.SETTINGS, unusual -> attempt(() -> simplifySettingsExcept(unusual)));
        attempt(best::scenario, MANY_RANDOM_TRIES);
        for (long part = 1; part <= 64; part *= 2) {
            long by = firstFaultNanos() / part / 1_000_000 * 1_000_000;
            attempt(() -> SimplerScenario.earlier(best.scenario(), by));
        }
        List<Choice> unusual = unusual(best.choices());
        Map<String, List<Long>> all = best.choices();
        DeltaDebugging.minimize(unusual, some -> {
            List<Choice> others = new ArrayList<>(unusual);
            others.removeAll(some);
            return attempt(best.scenario(), choicesWithZeros(all, others));
        });
    }

    private Scenario simplifySettingsExcept(List<String> unusual) {
        List<String> simple = new ArrayList<>(SimplerScenario.SETTINGS);
        simple.removeAll(unusual);
        return SimplerScenario.with(best.scenario(), simple);
    }

    private long firstFaultNanos() {
        return best.scenario().faults().stream()
                .mapToLong(Fault::atNanos)
                .filter(at -> at > 0)
                .min()
                .orElse(0);
    }

    /** Replaces random faults by explicit ones at the times at which they happened. */
    private void makeRandomFaultsExplicit() {
        List<Fault> faults = new ArrayList<>(best.scenario().faults());
        if (faults.removeIf(Fault.Every.class::isInstance)) {
            faults.addAll(new ScenarioRun(system, best.scenario()).randomFaults(allChoices(best.choices())));
            attempt(() -> best.scenario().withFaults(faults));
        }
    }

    /**
     * Starts the run with an agreed leader instead of an election, and leaves out the faults before that. Not for a
     * user's own kernel: it may not support such a start, and no node would begin an election.
     */
    private void startWithLeader() {
        Scenario scenario = best.scenario();
        if (Algorithms.namesOwnKernel(scenario.cluster())
                || !system.open(scenario).beginsAgreed()) {
            return;
        }
        List<Fault> faults = new ArrayList<>(scenario.faults());
        faults.sort(Comparator.comparingLong(Fault::atNanos));
        int stride = Math.max(1, faults.size() / START_POINTS);
        boolean kept = false;
        for (int first = faults.size(); first >= 0 && !kept; first -= stride) {
            List<Fault> later = faults.subList(first, faults.size());
            long begin = later.isEmpty() ? 0 : later.get(0).atNanos();
            for (NodeId leader : scenario.cluster().ids()) {
                String setting = "cluster.initial-leader=" + leader.number();
                kept |= attempt(() -> SimplerScenario.earlier(
                        SimplerScenario.with(scenario.withFaults(later), List.of(setting)), begin));
            }
        }
    }

    // ------------------------------------------------------------------ tries

    /** Tries a scenario with the choices of the best run, with the simplest ones, and with random ones. */
    private boolean attempt(Supplier<Scenario> made) {
        return attempt(made, RANDOM_TRIES);
    }

    private boolean attempt(Supplier<Scenario> made, int draws) {
        Scenario scenario;
        try {
            scenario = withExtraTime(made.get());
        } catch (ScenarioException | IllegalArgumentException e) {
            return false; // not valid: it names a node that was left out, for example
        }
        boolean kept = attempt(scenario, allChoices(best.choices()))
                || (tried.add(List.of(scenario, 0)) && attempt(scenario, simplestChoices(best.choices())));
        for (int seed = 1; seed <= draws && !kept; seed++) {
            kept = tried.add(List.of(scenario, seed)) && attempt(scenario, Choices.seeded(seed));
        }
        return kept;
    }

    /** Prolongs a scenario: the best run ends at its violation, and a simpler run may violate the property later. */
    private Scenario withExtraTime(Scenario scenario) {
        return best.atEnd() ? scenario : scenario.until(Math.max(scenario.untilNanos(), best.atNanos() + EXTRA_NANOS));
    }

    /** Runs a scenario; if it violates the same property and is smaller, it becomes the best run. */
    private boolean attempt(Scenario scenario, Choices choices) {
        stopped |= !mayContinue.getAsBoolean();
        if (stopped) {
            return false;
        }
        tries++;
        Optional<FailingRun> smaller;
        try {
            smaller = runIfBroken(scenario, choices, 2 * best.size().events() + 1_000)
                    .filter(each -> each.size().compareTo(best.size()) < 0);
        } catch (ScenarioException | IllegalArgumentException e) {
            return false; // the system does not support this scenario
        }
        smaller.ifPresent(each -> best = each);
        listener.accept(new Progress(tries, best.size(), smaller.map(each -> bestRun())));
        return smaller.isPresent();
    }

    private Optional<FailingRun> runIfBroken(Scenario scenario, Choices choices, long mostEvents) {
        ScenarioRun run = new ScenarioRun(system, scenario);
        ScenarioRun.Outcome outcome = run.run(choices, List.of(), mostEvents);
        Optional<Violation> found = findViolation(outcome);
        boolean unmet = outcome.violations().isEmpty()
                && outcome.expectations().stream()
                        .anyMatch(each -> !each.held() && each.text().equals(property));
        // an expectation may be about a later moment, which a shorter run does not reach
        if (found.isEmpty()
                && (!unmet || scenario.untilNanos() != file.scenario().untilNanos())) {
            return Optional.empty();
        }
        Map<String, List<Long>> made = byStream(outcome.choices().recording());
        CausalHistory.HistorySize story = CausalHistory.measure(run, allChoices(made), found);
        int faults = scenario.faults().stream()
                .mapToInt(fault -> fault instanceof Fault.Every ? Size.RANDOM_FAULT_WEIGHT : 1)
                .sum();
        Size size = new Size(
                scenario.cluster().ids().size(),
                faults,
                nonDefaultSettingCounts.computeIfAbsent(
                        scenario.with(Expect.NOTHING).withFaults(List.of()).until(1), SimplerScenario::unusualSettings),
                story.steps(),
                unusual(made).size(),
                outcome.events(),
                story.past(),
                scenario.untilNanos());
        long atNanos = found.map(Violation::atNanos).orElse(scenario.untilNanos());
        return Optional.of(new FailingRun(scenario, made, size, atNanos, found.isEmpty()));
    }

    private RunFile bestRun() {
        ScenarioRun run = new ScenarioRun(system, best.scenario());
        return RunFile.of(run, run.run(allChoices(best.choices())));
    }

    // ------------------------------------------------------------------ choices

    /** A choice that does not have its simplest value, by its index in its stream. */
    private record Choice(String stream, int place) {}

    private static Map<String, List<Long>> byStream(Choices.Recording recording) {
        List<String> labels = recording.labels();
        Map<String, List<Long>> streams = new TreeMap<>();
        for (int i = 0; i < recording.size(); i++) {
            streams.computeIfAbsent(labels.get(recording.labelAt(i)), label -> new ArrayList<>())
                    .add(recording.offset(i));
        }
        return streams;
    }

    private static List<Choice> unusual(Map<String, List<Long>> streams) {
        List<Choice> unusual = new ArrayList<>();
        streams.forEach((stream, numbers) -> {
            for (int i = 0; i < numbers.size(); i++) {
                if (numbers.get(i) != 0 && !NEVER_SIMPLIFIED.matcher(stream).matches()) {
                    unusual.add(new Choice(stream, i));
                }
            }
        });
        return unusual;
    }

    private static Choices allChoices(Map<String, List<Long>> streams) {
        return choicesWithZeros(streams, List.of());
    }

    private static Choices simplestChoices(Map<String, List<Long>> streams) {
        return choicesWithZeros(streams, unusual(streams));
    }

    /** Returns the choices of these streams, with zero in the given places. */
    private static Choices choicesWithZeros(Map<String, List<Long>> streams, List<Choice> zeros) {
        Map<String, long[]> offsets = new TreeMap<>();
        streams.forEach((stream, numbers) ->
                offsets.put(stream, numbers.stream().mapToLong(Long::longValue).toArray()));
        zeros.forEach(choice -> offsets.get(choice.stream())[choice.place()] = 0);
        return Choices.byStream(offsets);
    }

    // ------------------------------------------------------------------ violations

    /** Returns the properties and expectations that a run breaks; without any, the properties among its findings. */
    public static List<String> broken(ScenarioRun.Outcome outcome) {
        if (outcome.held()) {
            return properties(outcome.findings());
        }
        List<String> missed = outcome.expectations().stream()
                .filter(each -> !each.held())
                .map(Expectations.Result::text)
                .toList();
        return Stream.concat(properties(outcome.violations()).stream(), missed.stream())
                .distinct()
                .toList();
    }

    private static List<String> properties(List<Violation> violations) {
        return violations.stream().map(Violation::property).distinct().toList();
    }

    /**
     * Returns the wanted property, or by default the first property or expectation that a run breaks, or else the only
     * one among its findings.
     *
     * @param wanted null for the default
     * @throws IllegalArgumentException if the run does not break it, or there is a choice among several findings
     */
    public static String broken(String wanted, ScenarioRun.Outcome outcome) {
        List<String> broken = broken(outcome);
        if (wanted != null) {
            if (!broken.contains(wanted) && !properties(outcome.findings()).contains(wanted)) {
                throw new IllegalArgumentException("in this run " + wanted + " is not broken; "
                        + (broken.isEmpty() ? "no property is" : "broken properties: " + String.join(", ", broken)));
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

    /** Returns the violation of the property, or a finding outside the same assumption as in the original run. */
    private Optional<Violation> findViolation(ScenarioRun.Outcome outcome) {
        if (!outcome.violations().isEmpty()
                && outcome.violations().get(0).property().equals(property)) {
            return Optional.of(outcome.violations().get(0));
        }
        return outcome.findings().stream()
                .filter(each -> acceptsFindings
                        && each.property().equals(property)
                        && (outside == null || outside.equals(brokenAssumption(each))))
                .findFirst();
    }

    private static String brokenAssumption(Violation finding) {
        Matcher named = OUTSIDE.matcher(finding.toString());
        return named.find() ? named.group(1) : "";
    }
}
