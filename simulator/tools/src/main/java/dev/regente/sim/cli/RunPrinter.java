package dev.regente.sim.cli;

import dev.regente.sim.core.Traffic;
import dev.regente.sim.property.Expectations;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.SimilarWord;
import dev.regente.sim.scenario.Units;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Prints the result of a run, for people. */
final class RunPrinter {
    private RunPrinter() {}

    static void print(ScenarioRun.Outcome outcome, PrintWriter out) {
        head(outcome, out);
        figures(outcome, out);
        verdict(outcome, Optional.empty(), out);
    }

    static void head(ScenarioRun.Outcome outcome, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "%s: seed %d, %.3f s of virtual time, %d events, fingerprint %s%n",
                outcome.scenario().name(),
                outcome.scenario().seed(),
                outcome.virtualNanos() / 1e9,
                outcome.events(),
                outcome.fingerprint());
    }

    static void figures(ScenarioRun.Outcome outcome, PrintWriter out) {
        outcome.traffic().byType().forEach((type, count) -> out.printf("  %-18s %s%n", type, count));
        NodeLabels.of(outcome.scenario()).report(outcome.report()).forEach((key, value) -> figure(key, value, out));
    }

    /**
     * Prints what was broken and what held.
     *
     * @param problem what is wrong with the election's result although no claim is broken, such as that nobody leads
     */
    static void verdict(ScenarioRun.Outcome outcome, Optional<String> problem, PrintWriter out) {
        NodeLabels labels = NodeLabels.of(outcome.scenario());
        Consumer<String> print = line -> out.println(labels.text(line));
        outcome.scenario().faults().forEach(fault -> warnIfUnmatched(fault, outcome.traffic(), labels, out));
        withoutEffect(outcome.scenario()).forEach(print);
        outcome.missedFaults().stream()
                .filter(missed -> missed.fault().atNanos() <= outcome.virtualNanos()) // later ones are named above
                .forEach(missed ->
                        print.accept("did not happen: " + missed.fault().text() + "; " + missed.why()));
        outcome.findings().forEach(finding -> print.accept("found: " + finding));
        outcome.violations().forEach(violation -> print.accept("VIOLATED: " + violation));
        print(outcome.expectations(), print);
        if (outcome.held()) {
            out.println("all held" + problem.map(text -> ", but " + text).orElse(""));
        }
    }

    /** Prints nothing for a figure that was not measured, and a line for each entry of a list. */
    private static void figure(String name, Object value, PrintWriter out) {
        if (value instanceof Collection<?> entries && !entries.isEmpty()) {
            String label = name;
            for (Object entry : entries) {
                out.printf("  %-18s %s%n", label, words(entry));
                label = "";
            }
        } else if (value != null) {
            out.printf("  %-18s %s%n", name, words(value));
        }
    }

    private static String words(Object value) {
        Stream<String> parts;
        if (value instanceof Map<?, ?> map) {
            parts = map.entrySet().stream()
                    .filter(entry -> entry.getValue() != null)
                    .map(entry -> entry.getKey() + " " + words(entry.getValue()));
        } else if (value instanceof Collection<?> entries) {
            parts = entries.stream().map(RunPrinter::words);
        } else {
            return String.valueOf(value);
        }
        return parts.reduce((one, next) -> one + ", " + next).orElse("none");
    }

    static void print(List<Expectations.Result> expectations, Consumer<String> print) {
        expectations.forEach(each -> print.accept((each.held() ? "as expected: " : "NOT AS EXPECTED: ") + each.text()));
    }

    /** Warns if a fault matches a message type that was never sent, which is mostly a typing error. */
    private static void warnIfUnmatched(Fault fault, Traffic traffic, NodeLabels labels, PrintWriter out) {
        if (fault instanceof Fault.Match match && match.messages().type() != null) {
            String type = match.messages().type();
            List<String> sent = List.copyOf(traffic.byType().keySet());
            if (sent.stream().noneMatch(type::equalsIgnoreCase)) {
                out.println("match " + labels.numbersIn(match.messages().toString()) + " matched no message: no " + type
                        + " was sent" + SimilarWord.hint(type, sent));
            }
        }
    }

    /**
     * Lists the parts of a scenario that have no effect: faults and expectations after the end of the run, and
     * properties of writes without a workload that writes. A run may hold only because of them.
     */
    private static List<String> withoutEffect(Scenario scenario) {
        Expect.Goals goals = scenario.expect().at(scenario.cluster().safety());
        List<String> late = new ArrayList<>();
        long end = scenario.untilNanos();
        scenario.faults().stream().filter(each -> each.atNanos() > end).forEach(each -> late.add(each.text()));
        goals.leaderAt().stream().filter(each -> each.atNanos() > end).forEach(each -> late.add(each.toString()));
        goals.holdsAt().stream().filter(each -> each.atNanos() > end).forEach(each -> late.add(each.toString()));
        List<String> lines = new ArrayList<>();
        late.forEach(
                each -> lines.add("never reached: " + each + "; the run ends at " + Units.duration(end) + " (until)"));
        if (!scenario.workload().app().equals("register")) {
            Stream.concat(goals.always().stream(), goals.sometimes().stream())
                    .filter(each -> each.name().contains("stale-write"))
                    .forEach(each ->
                            lines.add("nothing to check for " + each + ": only workload: { app: register } writes"));
        }
        return lines;
    }
}
