package dev.regente.sim.experiment;

import dev.regente.sim.core.Choices;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.stats.ConfidenceInterval;
import dev.regente.sim.stats.ResultTable;
import dev.regente.sim.stats.RunReport;
import dev.regente.sim.stats.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Compares two scenarios by running both with the same seeds (the method of common random numbers). Each kind of random
 * choice has its own random stream, so both runs of a pair see the same delays on the same links and the same crashes.
 * The difference between them therefore varies less than the difference between independent runs.
 */
public record PairedComparison(List<Pair> pairs) {
    /**
     * The measurements of the two runs that used the same seed.
     *
     * @param a the metrics of the first scenario's run, by name
     * @param b the metrics of the second scenario's run, by name
     */
    public record Pair(long seed, Map<String, Double> a, Map<String, Double> b) {
        private TreeSet<String> metricNames() {
            TreeSet<String> names = new TreeSet<>(a.keySet());
            names.addAll(b.keySet());
            // Leave out the counts per message type, because a run reports only the types that it sent.
            names.removeIf(name -> name.startsWith("messages."));
            return names;
        }
    }

    /**
     * The comparison of one metric between the two scenarios. Only pairs in which both runs report the metric are used.
     *
     * @param pairs the number of such pairs
     * @param a the mean in the first scenario
     * @param b the mean in the second scenario
     * @param difference the mean over all pairs of the second scenario's value minus the first scenario's value
     * @param correlation the correlation between the two scenarios' values, or NaN if either is constant. The closer
     *     the correlation is to 1, the more the shared seeds narrow the confidence interval of the difference
     */
    public record MetricComparison(
            String metric,
            int pairs,
            ConfidenceInterval a,
            ConfidenceInterval b,
            ConfidenceInterval difference,
            double correlation) {}

    /**
     * Runs both scenarios with each seed from {@code from} to {@code to}, inclusive.
     *
     * @param afterA receives each run of {@code a} with its outcome, and {@code afterB} each of {@code b}
     * @param done is called with each seed as its turn comes, so that the caller can show progress
     */
    public static PairedComparison runPairs(
            Scenario a,
            Scenario b,
            long from,
            long to,
            BiConsumer<ScenarioRun, ScenarioRun.Outcome> afterA,
            BiConsumer<ScenarioRun, ScenarioRun.Outcome> afterB,
            LongConsumer done) {
        return new PairedComparison(LongStream.rangeClosed(from, to)
                .peek(done)
                .mapToObj(seed -> new Pair(seed, runAndMeasure(a, seed, afterA), runAndMeasure(b, seed, afterB)))
                .toList());
    }

    private static Map<String, Double> runAndMeasure(
            Scenario scenario, long seed, BiConsumer<ScenarioRun, ScenarioRun.Outcome> after) {
        ScenarioRun run = new ScenarioRun(scenario.withSeed(seed));
        ScenarioRun.Outcome outcome = run.run(Choices.unrecorded(seed));
        after.accept(run, outcome);
        return RunReport.extractMetrics(RunReport.of(outcome));
    }

    /** Compares each metric that at least one of the scenarios reports. The result is sorted by metric name. */
    public List<MetricComparison> compareMetrics() {
        TreeSet<String> names = new TreeSet<>();
        pairs.forEach(pair -> names.addAll(pair.metricNames()));
        List<MetricComparison> lines = new ArrayList<>();
        for (String name : names) {
            Sample a = new Sample();
            Sample b = new Sample();
            Sample differences = new Sample();
            for (Pair pair : pairs) {
                Double x = pair.a().get(name);
                Double y = pair.b().get(name);
                if (x != null && y != null) {
                    a.add(x);
                    b.add(y);
                    differences.add(y - x);
                }
            }
            lines.add(new MetricComparison(
                    name,
                    a.size(),
                    a.meanWithConfidenceInterval(),
                    b.meanWithConfidenceInterval(),
                    differences.meanWithConfidenceInterval(),
                    computeCorrelation(a, b)));
        }
        return lines;
    }

    private static double computeCorrelation(Sample a, Sample b) {
        double meanA = a.mean();
        double meanB = b.mean();
        double product = 0;
        for (int i = 0; i < a.size(); i++) {
            product += (a.get(i) - meanA) * (b.get(i) - meanB);
        }
        double deviations = a.standardDeviation() * b.standardDeviation();
        return deviations == 0 ? Double.NaN : product / (a.size() - 1) / deviations;
    }

    /** Returns a table with a row for each metric. */
    public ResultTable toSummaryTable() {
        ResultTable table = new ResultTable(
                "metric",
                "pairs",
                "a",
                "aLow",
                "aHigh",
                "b",
                "bLow",
                "bHigh",
                "difference",
                "low",
                "high",
                "correlation");
        for (MetricComparison line : compareMetrics()) {
            List<Object> row = new ArrayList<>(List.of(line.metric(), line.pairs()));
            for (ConfidenceInterval each : List.of(line.a(), line.b(), line.difference())) {
                row.addAll(List.of(each.estimate(), each.low(), each.high()));
            }
            row.add(line.correlation());
            row.replaceAll(value -> value instanceof Double number && number.isNaN() ? null : value);
            table.addRow(row.toArray());
        }
        return table.withColumn("regente", RunFile.currentProgramVersion());
    }

    /** Returns a table of the raw measurements, with one row per pair and metric. */
    public ResultTable toRawTable() {
        ResultTable table = new ResultTable("seed", "metric", "a", "b");
        for (Pair pair : pairs) {
            pair.metricNames()
                    .forEach(name -> table.addRow(
                            pair.seed(), name, pair.a().get(name), pair.b().get(name)));
        }
        return table.withColumn("regente", RunFile.currentProgramVersion());
    }
}
