package dev.regente.sim.cli;

import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.scenario.SpellingSuggestions;
import dev.regente.sim.stats.Chart;
import dev.regente.sim.stats.ResultTable;
import dev.regente.sim.stats.SweepSummary;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code sim summary}. It reads the results of a sweep, which runs one scenario many times with different
 * parameter values and seeds. It prints statistics for each combination of parameter values, and optionally draws a
 * chart.
 */
@Command(
        name = "summary",
        header = "Prints the statistics of a sweep.",
        description =
                "Summarises the runs of a sweep for each combination of parameter values: means with 95 %% confidence intervals, medians and high percentiles. The default format is CSV.")
final class SummaryCommand extends SimSubcommand {
    @Parameters(
            index = "0..*",
            arity = "1..*",
            paramLabel = "FILE",
            description = "The .jsonl file of one sweep, or its folder.")
    private List<Path> inputs;

    @Option(names = "--metric", paramLabel = "NAME", description = "Only this metric; may be repeated.")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--where",
            paramLabel = "AXIS=VALUE",
            description = "Only the runs in which a parameter has this value, like network.loss=1%%; may be repeated.")
    private List<String> where = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "AXIS=VALUE=NAME",
            description =
                    "The label of a parameter value in charts and tables, like cluster.algorithm=raft-like=Raft; may be repeated.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--format",
            description = "csv, jsonl, markdown or latex (default: ${DEFAULT-VALUE}); latex has fewer columns.",
            defaultValue = "csv")
    private String format;

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            description =
                    "Write an SVG chart of one metric, against the parameter given with --x, or as a distribution with --cdf; needs --metric.")
    private Path svg;

    @Option(names = "--x", paramLabel = "AXIS", description = "The parameter on the chart's x axis, like network.loss.")
    private String axis;

    @Option(
            names = "--cdf",
            description = "Draw the cumulative distribution, with one curve for each combination of parameter values.")
    private boolean distribution;

    @Option(names = "--log", paramLabel = "AXES", defaultValue = "", description = "Logarithmic axes: x, y or xy.")
    private String logarithmic;

    @Override
    int runCommand() throws IOException {
        Path file = findSingleSweepFile();
        if (svg != null && ((axis == null) != distribution || metrics.size() != 1)) {
            throw new IllegalArgumentException("--svg needs one --metric, and either --x AXIS or --cdf");
        }
        if (svg != null && svg.toString().toLowerCase(Locale.ROOT).matches(".*\\.(pdf|png|eps|jpe?g)")) {
            throw new IllegalArgumentException("--svg writes SVG, not " + svg.getFileName()
                    + "; name a file like figure.svg, and convert it: rsvg-convert -f pdf -o figure.pdf figure.svg");
        }
        if (!logarithmic.matches("x?y?")) {
            throw new IllegalArgumentException("--log must be x, y or xy, not " + logarithmic);
        }
        SweepSummary summary = SweepSummary.of(file);
        Map<String, List<String>> wanted = new LinkedHashMap<>();
        for (String each : where) {
            ScenarioSetting only = ScenarioSetting.parse(each);
            wanted.computeIfAbsent(only.key(), key -> new ArrayList<>()).add(only.value());
        }
        wanted.forEach(summary::retainPoints);
        for (String each : names) {
            ScenarioSetting renamed = ScenarioSetting.parse(each);
            int end = renamed.value().lastIndexOf('=');
            if (end < 0) {
                throw new IllegalArgumentException("--name must be AXIS=VALUE=NAME, not " + each);
            }
            summary.setDisplayName(
                    renamed.key(),
                    renamed.value().substring(0, end),
                    renamed.value().substring(end + 1));
        }
        for (String metric : metrics) {
            if (!summary.listMetrics().contains(metric)) {
                throw new IllegalArgumentException("no run has a value of " + metric
                        + SpellingSuggestions.formatSuggestion(metric, summary.listMetrics()));
            }
        }
        ResultTable table = summary.toTable(metrics);
        if (table.rowCount() == 0) {
            throw new IllegalArgumentException(
                    file + " has no numeric results" + (metrics.isEmpty() ? "" : " for " + metrics));
        }
        PrintWriter out = out();
        out.print(
                switch (format) {
                    case "csv" -> table.toCsv();
                    case "jsonl" -> table.toJsonLines();
                    case "markdown" -> table.toMarkdown();
                    case "latex" -> summary.toShortTable(metrics).toLatex();
                    default ->
                        throw new IllegalArgumentException(
                                "--format must be csv, jsonl, markdown or latex, not " + format);
                });
        printWarnings(summary.findMissingValueWarnings(metrics));
        if (svg != null) {
            Chart chart = distribution
                    ? summary.createDistributionChart(metrics.get(0))
                    : summary.createMeanChart(metrics.get(0), axis);
            Files.writeString(
                    svg,
                    chart.withLogarithmicAxes(logarithmic.contains("x"), logarithmic.contains("y"))
                            .toSvg());
            // This goes to standard error, because standard output contains the table.
            err().println("written: " + svg);
        }
        return SUCCESS;
    }

    private Path findSingleSweepFile() throws IOException {
        TreeSet<Path> files = new TreeSet<>();
        for (Path input : inputs) {
            if (Files.isDirectory(input)) {
                try (Stream<Path> all = Files.list(input)) {
                    all.filter(each -> each.toString().endsWith(".jsonl")).forEach(files::add);
                }
            } else if (Files.isRegularFile(input)) {
                files.add(input);
            } else {
                throw new IllegalArgumentException("there is no file " + input);
            }
        }
        if (files.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no .jsonl file in " + inputs.get(0) + "; create one from the shards with sim merge");
        }
        return SweepChoice.findContaining(files.stream().map(List::of).toList())
                .orElseThrow(() -> new IllegalArgumentException("there are " + files.size() + " sweeps: "
                        + files.stream().map(Path::toString).collect(Collectors.joining(", ")) + "; name one of them"))
                .get(0);
    }
}
