package dev.regente.sim.stats;

import dev.regente.sim.core.Traffic;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun.Purpose;
import dev.regente.sim.scenario.NodeLabels;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The result of a run as plain values, for {@code sim run --json} and the rows of a sweep. */
public final class RunReport {
    /** Keys that every report has; the value is null if the run did not measure it. */
    private static final List<String> MEASURED = List.of(
            "idsCarried",
            "phases",
            "electedAtMillis",
            "agreedAtMillis",
            "availability",
            "splitBrainMillis",
            "staleWritesAccepted");

    /** Keys of numbers that are not measurements. */
    private static final List<String> NO_METRICS = List.of("i", "seed", "point", "finalLeader");

    private RunReport() {}

    /** Returns the report of an outcome. */
    public static Map<String, Object> of(ScenarioRun.Outcome outcome) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("name", outcome.scenario().name());
        report.put("system", outcome.scenario().system());
        report.put("seed", outcome.scenario().seed());
        report.put("algorithm", outcome.scenario().cluster().algorithm());
        report.put("safety", outcome.scenario().cluster().safety());
        report.put("virtualMillis", outcome.virtualNanos() / 1e6);
        report.put(
                "measuredMillis",
                Math.max(0, outcome.virtualNanos() - outcome.scenario().warmUpNanos()) / 1e6);
        report.put("events", outcome.events());
        report.put("finalLeader", null);
        report.put("leaders", List.of());
        Map<String, Object> messages = new LinkedHashMap<>();
        outcome.traffic()
                .byType()
                .forEach((type, count) -> messages.put(
                        type, entry("sent", count.sent(), "delivered", count.delivered(), "dropped", count.dropped())));
        report.put("messages", messages);
        report.put("electionMessages", counts(outcome, Purpose.ELECTION, Purpose.ANNOUNCE));
        report.put("announceMessages", counts(outcome, Purpose.ANNOUNCE));
        MEASURED.forEach(key -> report.put(key, null));
        report.putAll(outcome.report());
        report.put("violations", violations(outcome.violations()));
        report.put("findings", violations(outcome.findings()));
        report.put(
                "expectations",
                outcome.expectations().stream()
                        .map(each -> entry("text", each.text(), "held", each.held()))
                        .toList());
        report.put(
                "missedFaults",
                outcome.missedFaults().stream()
                        .map(each -> entry("fault", each.fault().text(), "why", each.why()))
                        .toList());
        report.put("fingerprint", outcome.fingerprint().toString());
        String version = RunFile.thisProgram();
        if (version != null) {
            report.put("regente", version);
        }
        return NodeLabels.of(outcome.scenario()).report(report);
    }

    /** Creates a map from alternating keys and values, in this order. */
    private static Map<String, Object> entry(Object... keysAndValues) {
        Map<String, Object> entry = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entry.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return entry;
    }

    private static Map<String, Object> counts(ScenarioRun.Outcome outcome, Purpose... purposes) {
        return entry(
                "sent", count(outcome, Traffic.Count::sent, purposes),
                "delivered", count(outcome, Traffic.Count::delivered, purposes));
    }

    /** Counts the messages with these purposes; {@code what} selects those sent or those delivered. */
    public static long count(ScenarioRun.Outcome outcome, ToLongFunction<Traffic.Count> what, Purpose... purposes) {
        return outcome.traffic().byType().entrySet().stream()
                .filter(type -> List.of(purposes).contains(outcome.purposes().get(type.getKey())))
                .mapToLong(type -> what.applyAsLong(type.getValue()))
                .sum();
    }

    private static List<Map<String, Object>> violations(List<Violation> violations) {
        return violations.stream()
                .map(each -> entry(
                        "property",
                        each.property(),
                        "atMillis",
                        each.atNanos() / 1e6,
                        "node",
                        each.node() == null ? null : each.node().number(),
                        "detail",
                        each.detail()))
                .toList();
    }

    /** Returns the metrics of a report: numbers, sizes of lists, 1 for true and 0 for false; nested keys have dots. */
    public static Map<String, Double> metrics(Map<?, ?> report) {
        Map<String, Double> metrics = new TreeMap<>();
        collect("", report, metrics);
        return metrics;
    }

    private static void collect(String prefix, Map<?, ?> values, Map<String, Double> metrics) {
        values.forEach((key, value) -> {
            String name = prefix + key;
            if (NO_METRICS.contains(name)) {
                return;
            }
            if (value instanceof Number number) {
                metrics.put(name, number.doubleValue());
            } else if (value instanceof Boolean truth) {
                metrics.put(name, truth ? 1.0 : 0.0);
            } else if (value instanceof Collection<?> list) {
                metrics.put(name, (double) list.size());
            } else if (value instanceof Map<?, ?> nested) {
                collect(name + ".", nested, metrics);
            }
        });
    }
}
