package dev.regente.sim.cli;

import dev.regente.sim.experiment.PairedComparison;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.sweep.ComparisonFairness;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sim compare}: runs two scenarios with the same seeds and prints the differences between their metrics. */
@Command(
        name = "compare",
        header = "Compares two scenarios under the same seeds.",
        description =
                "Runs two scenarios with the same seeds and prints the mean difference of each metric, with its 95 %% confidence interval. The scenarios' expectations are ignored.")
final class CompareCommand extends SimSubcommand {
    private static final long MAX_PAIRS = 1_000_000;

    @Parameters(index = "0", paramLabel = "A", description = "A scenario file, or a bundled scenario's name.")
    private String a;

    @Parameters(index = "1", paramLabel = "B", description = "A second scenario, or the same one with other settings.")
    private String b;

    @Option(names = "--seeds", paramLabel = "A..B", description = "Range of seeds (default: ${DEFAULT-VALUE}).")
    private String seeds = "0..999";

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting for both scenarios; may be repeated.")
    private List<String> both = new ArrayList<>();

    @Option(names = "--set-a", paramLabel = "KEY=VALUE", description = "A setting for A alone; may be repeated.")
    private List<String> onlyA = new ArrayList<>();

    @Option(
            names = "--set-b",
            paramLabel = "KEY=VALUE",
            description = "A setting for B alone, like cluster.algorithm=list-ring; may be repeated.")
    private List<String> onlyB = new ArrayList<>();

    @Option(names = "--csv", paramLabel = "FILE", description = "Write the summary to this file.")
    private Path csv;

    @Option(
            names = "--jsonl",
            paramLabel = "FILE",
            description = "Write the results of each pair of runs to this file, as JSON Lines.")
    private Path jsonLines;

    private Scenario loadScenario(String name, List<String> settings, List<String> more) throws IOException {
        ScenarioSource source = ScenarioSource.find(name);
        List<ScenarioSetting> given = Stream.concat(settings.stream(), more.stream())
                .map(ScenarioSetting::parse)
                .toList();
        Scenario scenario = source.scenario(given);
        printWarnings(source.findIgnoredSettings(scenario, given));
        return scenario;
    }

    @Override
    int runCommand() throws IOException {
        long[] range = parseSeedRange(seeds);
        long from = range[0];
        long to = range[1];
        if (to < from || to - from >= MAX_PAIRS) {
            throw new IllegalArgumentException(
                    "--seeds must be an ascending range of at most " + MAX_PAIRS + " seeds, not " + seeds);
        }
        Scenario first = loadScenario(a, both, onlyA);
        Scenario second = loadScenario(b, both, onlyB);
        warnIfNonDeterministic(first, second);
        warnIfOrderingAddsLatency(first, second);
        if (ComparisonFairness.benefitsFromClosedConnections(first) && ComparisonFairness.waitsForTimeout(second)) {
            printWarnings(List.of(ComparisonFairness.formatWarning("A", "B")));
        } else if (ComparisonFairness.benefitsFromClosedConnections(second)
                && ComparisonFairness.waitsForTimeout(first)) {
            printWarnings(List.of(ComparisonFairness.formatWarning("B", "A")));
        }
        PairedComparison comparison;
        try (ProgressLine line = new ProgressLine(err())) {
            comparison = PairedComparison.runPairs(
                    first,
                    second,
                    from,
                    to,
                    seed -> line.printIfDue(() -> (seed - from) + " of " + (to - from + 1) + " pairs"));
        }
        PrintWriter out = out();
        out.printf("%-28s %-30s %-30s %-30s %s%n", "metric (pairs)", "A", "B", "B - A", "correlation");
        for (PairedComparison.MetricComparison line : comparison.compareMetrics()) {
            out.printf(
                    Locale.ROOT,
                    "%-28s %-30s %-30s %-30s %s%n",
                    line.metric() + " (" + line.pairs() + ")",
                    line.a(),
                    line.b(),
                    line.difference(),
                    Double.isNaN(line.correlation()) ? "-" : String.format(Locale.ROOT, "%.2f", line.correlation()));
        }
        printWarnings(comparison.compareMetrics().stream()
                .filter(line -> line.pairs() < to - from + 1)
                .map(line -> countRunsWithMetric(line.metric(), comparison, PairedComparison.Pair::a)
                        + " runs of A and "
                        + countRunsWithMetric(line.metric(), comparison, PairedComparison.Pair::b) + " of B have a"
                        + " value for "
                        + line.metric()
                        + ", out of " + (to - from + 1) + " runs each"
                        + (line.pairs() == 0
                                ? ""
                                : ": the means are biased, because they leave out the runs without a value"))
                .toList());
        writeIfRequested(csv, comparison.toSummaryTable()::toCsv, out);
        writeIfRequested(jsonLines, comparison.toRawTable()::toJsonLines, out);
        return SUCCESS;
    }

    /**
     * Counts the runs of one of the two scenarios that produced a value for the metric. The function {@code side}
     * selects that scenario's metrics from a pair of runs.
     */
    private static long countRunsWithMetric(
            String metric, PairedComparison comparison, Function<PairedComparison.Pair, Map<String, Double>> side) {
        return comparison.pairs().stream()
                .filter(pair -> side.apply(pair).get(metric) != null)
                .count();
    }

    private static void writeIfRequested(Path file, Supplier<String> text, PrintWriter out) throws IOException {
        if (file != null) {
            Files.writeString(file, text.get());
            out.println("written: " + file);
        }
    }
}
