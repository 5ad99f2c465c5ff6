package dev.regente.sim.experiment;

import dev.regente.sim.core.Choices;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.stats.Interval;
import dev.regente.sim.stats.ResultTable;
import dev.regente.sim.stats.RunReport;
import dev.regente.sim.stats.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Compares two scenarios that run with the same seeds. Choices have named streams, so both runs of a pair have the same
 * delays on the same links, the same crashes and the same other choices. Their difference therefore varies less than
 * that of independent runs.
 */
public record PairedComparison(List<Pair> pairs) {
    /** The measurements of both runs with one seed. */
    public record Pair(long seed, Map<String, Double> a, Map<String, Double> b) {
        private TreeSet<String> metrics() {
            TreeSet<String> names = new TreeSet<>(a.keySet());
            names.addAll(b.keySet());
            names.removeIf(name -> name.startsWith("messages.")); // a run has only the types that it sent
            return names;
        }
    }

    /**
     * The comparison of one metric, over the pairs in which both runs have it.
     *
     * @param a the mean in the first scenario
     * @param b the mean in the second scenario
     * @param difference the mean of second minus first, pair by pair
     * @param correlation the correlation of the two measurements; the closer it is to 1, the more the shared\n     *
     *     seeds narrow the interval of the difference; NaN if one of them is constant
     */
    public record Line(String metric, int pairs, Interval a, Interval b, Interval difference, double correlation) {}

    /** Runs both scenarios with the seeds from {@code from} to {@code to}, inclusive. */
    public static PairedComparison of(Scenario a, Scenario b, long from, long to, LongConsumer done) {
        ScenarioRun one = new ScenarioRun(a);
        ScenarioRun other = new ScenarioRun(b);
        return new PairedComparison(LongStream.rangeClosed(from, to)
                .peek(done)
                .mapToObj(seed -> new Pair(seed, metrics(one, seed), metrics(other, seed)))
                .toList());
    }

    private static Map<String, Double> metrics(ScenarioRun run, long seed) {
        return RunReport.metrics(RunReport.of(run.run(Choices.unrecorded(seed))));
    }

    /** Returns the metrics that one of the scenarios has, sorted by name. */
    public List<Line> lines() {
        TreeSet<String> names = new TreeSet<>();
        pairs.forEach(pair -> names.addAll(pair.metrics()));
        List<Line> lines = new ArrayList<>();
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
            lines.add(new Line(
                    name, a.size(), a.meanInterval(), b.meanInterval(), differences.meanInterval(), correlation(a, b)));
        }
        return lines;
    }

    private static double correlation(Sample a, Sample b) {
        double meanA = a.mean();
        double meanB = b.mean();
        double product = 0;
        for (int i = 0; i < a.size(); i++) {
            product += (a.get(i) - meanA) * (b.get(i) - meanB);
        }
        double deviations = a.deviation() * b.deviation();
        return deviations == 0 ? Double.NaN : product / (a.size() - 1) / deviations;
    }

    /** Returns a table with a row for each metric. */
    public ResultTable summary() {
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
        for (Line line : lines()) {
            List<Object> row = new ArrayList<>(List.of(line.metric(), line.pairs()));
            for (Interval each : List.of(line.a(), line.b(), line.difference())) {
                row.addAll(List.of(each.estimate(), each.low(), each.high()));
            }
            row.add(line.correlation());
            row.replaceAll(value -> value instanceof Double number && number.isNaN() ? null : value);
            table.row(row.toArray());
        }
        return table.withColumn("regente", RunFile.thisProgram());
    }

    /** Returns the raw numbers: a row for each pair and metric. */
    public ResultTable rows() {
        ResultTable table = new ResultTable("seed", "metric", "a", "b");
        for (Pair pair : pairs) {
            pair.metrics()
                    .forEach(name -> table.row(
                            pair.seed(), name, pair.a().get(name), pair.b().get(name)));
        }
        return table.withColumn("regente", RunFile.thisProgram());
    }
}
