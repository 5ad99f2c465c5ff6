package dev.regente.sim.cli;

import dev.regente.sim.core.Traffic;
import dev.regente.sim.property.Expectations;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.SpellingSuggestions;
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

/** Prints the result of a run in human-readable form: a header, the metrics and the verdict. */
final class RunPrinter {
    private RunPrinter() {}

    static void print(ScenarioRun.Outcome outcome, PrintWriter out) {
        printHeader(outcome, out);
        printMetrics(outcome, out);
        printVerdict(outcome, Optional.empty(), out);
    }

    static void printHeader(ScenarioRun.Outcome outcome, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "%s: seed %d, %.3f s of virtual time, %d events, fingerprint %s%n",
                outcome.scenario().name(),
                outcome.scenario().seed(),
                outcome.virtualNanos() / 1e9,
                outcome.events(),
                outcome.fingerprint());
    }

    static void printMetrics(ScenarioRun.Outcome outcome, PrintWriter out) {
        outcome.traffic().byType().forEach((type, count) -> out.printf("  %-18s %s%n", type, count));
        NodeLabels.of(outcome.scenario())
                .relabelReport(outcome.report())
                .forEach((key, value) -> printMetric(key, value, out));
    }

    /**
     * Prints the violations, the result of each expectation, and the overall verdict.
     *
     * @param problem a remark about the election's result that violates no property, for example that there is no
     *     leader. It is appended to the verdict of a passing run
     */
    static void printVerdict(ScenarioRun.Outcome outcome, Optional<String> problem, PrintWriter out) {
        NodeLabels labels = NodeLabels.of(outcome.scenario());
        Consumer<String> print = line -> out.println(labels.relabelText(line));
        outcome.scenario().faults().forEach(fault -> warnIfMessageTypeNeverSent(fault, outcome.traffic(), labels, out));
        describeIneffectiveParts(outcome.scenario()).forEach(print);
        outcome.missedFaults().stream()
                // Faults scheduled after the end of the run were already reported above.
                .filter(missed -> missed.fault().atNanos() <= outcome.virtualNanos())
                .forEach(missed ->
                        print.accept("did not happen: " + missed.fault().text() + "; " + missed.why()));
        outcome.findings().forEach(finding -> print.accept("found: " + finding));
        outcome.violations().forEach(violation -> print.accept("VIOLATED: " + violation));
        printExpectations(outcome.expectations(), print);
        if (outcome.held()) {
            out.println("all held" + problem.map(text -> ", but " + text).orElse(""));
        }
    }

    /** Prints a metric, with one line per entry if it is a list. Prints nothing if it was not measured. */
    private static void printMetric(String name, Object value, PrintWriter out) {
        if (value instanceof Collection<?> entries && !entries.isEmpty()) {
            String label = name;
            for (Object entry : entries) {
                out.printf("  %-18s %s%n", label, formatValue(entry));
                label = "";
            }
        } else if (value != null) {
            out.printf("  %-18s %s%n", name, formatValue(value));
        }
    }

    private static String formatValue(Object value) {
        Stream<String> parts;
        if (value instanceof Map<?, ?> map) {
            parts = map.entrySet().stream()
                    .filter(entry -> entry.getValue() != null)
                    .map(entry -> entry.getKey() + " " + formatValue(entry.getValue()));
        } else if (value instanceof Collection<?> entries) {
            parts = entries.stream().map(RunPrinter::formatValue);
        } else {
            return String.valueOf(value);
        }
        return parts.reduce((one, next) -> one + ", " + next).orElse("none");
    }

    static void printExpectations(List<Expectations.Result> expectations, Consumer<String> print) {
        expectations.forEach(each -> print.accept((each.held() ? "as expected: " : "NOT AS EXPECTED: ") + each.text()));
    }

    /**
     * Warns if a fault applies to a message type that was never sent, which usually means that the type is misspelled.
     */
    private static void warnIfMessageTypeNeverSent(Fault fault, Traffic traffic, NodeLabels labels, PrintWriter out) {
        if (fault instanceof Fault.Match match && match.messages().type() != null) {
            String type = match.messages().type();
            List<String> sent = List.copyOf(traffic.byType().keySet());
            if (sent.stream().noneMatch(type::equalsIgnoreCase)) {
                out.println("match " + labels.relabelNumbers(match.messages().toString()) + " matched no message: no "
                        + type + " was sent" + SpellingSuggestions.formatSuggestion(type, sent));
            }
        }
    }

    /**
     * Returns a warning for each part of a scenario that has no effect: faults and expectations that are scheduled
     * after the end of the run, and expectations about stale writes when the workload never writes. The user needs
     * these warnings, because the run might pass only because these parts were never executed or checked.
     */
    private static List<String> describeIneffectiveParts(Scenario scenario) {
        Expect.Goals goals = scenario.expect().at(scenario.cluster().safety());
        List<String> late = new ArrayList<>();
        long end = scenario.untilNanos();
        scenario.faults().stream().filter(each -> each.atNanos() > end).forEach(each -> late.add(each.text()));
        goals.leaderAt().stream().filter(each -> each.atNanos() > end).forEach(each -> late.add(each.toString()));
        goals.holdsAt().stream().filter(each -> each.atNanos() > end).forEach(each -> late.add(each.toString()));
        List<String> lines = new ArrayList<>();
        late.forEach(each ->
                lines.add("never reached: " + each + "; the run ends at " + Units.formatDuration(end) + " (until)"));
        if (!scenario.workload().app().equals("register")) {
            Stream.concat(goals.always().stream(), goals.sometimes().stream())
                    .filter(each -> each.name().contains("stale-write"))
                    .forEach(each -> lines.add("nothing to check for " + each
                            + ": no node writes data unless the scenario has" + " workload: { app: register }"));
        }
        return lines;
    }
}
