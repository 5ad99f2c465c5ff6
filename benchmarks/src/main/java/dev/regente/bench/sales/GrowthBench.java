package dev.regente.bench.sales;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.ProcessUsage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente bench growth}: runs commands at two sizes, to show work that grows faster than its input. */
@Command(
        name = "growth",
        header = "Measures how the cost of commands grows with their input.",
        description =
                "Measures the CPU time of imports and of simulator commands at one size and at ten times that size.",
        sortOptions = false)
public final class GrowthBench extends AbstractBenchmark {
    private static final int FACTOR = 10;
    private static final String HEADINGS = "id;date;store;seller;amount;product";
    private static final String SELLER = "12345678901";
    private static final Pattern IMPORT_ID = Pattern.compile("\"imports\":\\[\\{\"id\":\"([^\"]+)");

    /**
     * One measured command. In both texts, {@code SIZE} stands for the number of sales. In the command, {@code DIR}
     * stands for the directory of the files, and {@code ID} for the import that was last listed.
     *
     * @param expected a part of the output that shows that the command did all its work
     */
    private record Step(String command, String expected) {}

    /** Later steps use what earlier ones have recorded or written. */
    private static final List<Step> STEPS = List.of(
            new Step("sales import DIR/year.csv --dry-run", "\"sales\":SIZE,"),
            new Step("sales import DIR/year.xlsx --dry-run", "\"sales\":SIZE,"),
            new Step("sales import DIR/year.csv", "\"recorded\":SIZE,"),
            new Step("sales imports", "year.csv"),
            new Step("sales void --import ID --reason test --yes", ":SIZE"),
            new Step("sales restore --import ID --reason test", ":SIZE"),
            new Step("sales import DIR/two-lines.csv", "\"recorded\":2,"),
            new Step("sim run DIR/64-nodes.yaml", "all held"),
            new Step("sim run DIR/5-nodes.yaml --record DIR/5-nodes.run", "all held"),
            new Step("sim replay DIR/5-nodes.run", "identical"),
            new Step("sim replay DIR/5-nodes.run --html DIR/page.html", "identical"),
            new Step("sim replay DIR/5-nodes.run --trace=DIR/trace.jsonl", "identical"),
            new Step("sim view DIR/trace.jsonl --html DIR/page.html", "events of 5 nodes"));

    @Option(
            names = "--size",
            defaultValue = "20000",
            description =
                    "The smaller size: the sales in a file, and the simulated milliseconds of 64 nodes; 5 nodes run"
                            + " 30 times as long (default: ${DEFAULT-VALUE}).")
    private int size;

    private String importId = "";

    private record Result(MeasuredProcess.Cost command, double serverSeconds) {
        double seconds() {
            return command.seconds() + serverSeconds;
        }
    }

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        requireBetween("--size", size, 100, 35_000); // ten times as much still fits in a trace
        report.begin(
                "Growth",
                "Seconds of CPU time of one run, as command + server. Each command runs in a new JVM without class data"
                        + " sharing. A growth above " + FACTOR + " means that the work grows faster than its input.");
        List<Result> small = runSteps(size);
        List<Result> large = runSteps(FACTOR * size);
        report.beginTable(String.format(
                Locale.ROOT,
                "command | size %,d | size %,d | growth | peak resident memory (MiB)",
                size,
                FACTOR * size));
        for (int i = 0; i < STEPS.size(); i++) {
            report.addRow(
                    "`%s` | %.1f + %.1f | %.1f + %.1f | %.1f | %.0f",
                    STEPS.get(i).command().replace("DIR/", ""),
                    small.get(i).command().seconds(),
                    small.get(i).serverSeconds(),
                    large.get(i).command().seconds(),
                    large.get(i).serverSeconds(),
                    large.get(i).seconds() / small.get(i).seconds(),
                    large.get(i).command().mebibytes());
        }
        return true;
    }

    private List<Result> runSteps(int count) throws IOException, InterruptedException {
        Path directory = createTemporaryDirectory();
        writeSalesFiles(directory, count);
        writeScenario(directory, 64, count);
        writeScenario(directory, 5, 30L * count);
        List<Result> results = new ArrayList<>();
        try (SalesCluster cluster = new SalesCluster(directory.resolve("sales"), 1)
                .withJvmOptions(_ -> List.of("-Xmx256m", "-Xmn80m", "-XX:TieredStopAtLevel=4"))
                .withServerOptions(_ -> List.of("--no-rehearsal"))) {
            cluster.processes().startAll();
            cluster.awaitPreferredLeader();
            String login = "sales login --cpf 56789012345 --password-stdin --servers http://127.0.0.1:";
            run(new Step(login + cluster.httpPort(1), ""), directory, count);
            ProcessHandle server = cluster.processes().process(1);
            for (Step step : STEPS) {
                Duration before = ProcessUsage.of(server).cpu();
                MeasuredProcess.Cost cost = run(step, directory, count);
                Duration used = ProcessUsage.of(server).cpu().minus(before);
                results.add(new Result(cost, isOfSales(step) ? used.toMillis() / 1e3 : 0));
            }
        }
        return results;
    }

    private static boolean isOfSales(Step step) {
        return step.command().startsWith("sales");
    }

    /** Returns the options with which the regente script runs the command. */
    private static List<String> listJvmOptions(Step step) {
        if (step.command().startsWith("sales import ")) {
            return MeasuredProcess.IMPORT_OPTIONS;
        }
        if (isOfSales(step)) {
            return MeasuredProcess.CLIENT_OPTIONS;
        }
        List<String> options = List.of("-Xmx2g", "-Duser.language=en");
        return step.command().matches("sim replay .* --(html|trace).*")
                ? CommandLineArguments.of(options, "-XX:FreqInlineSize=100", "-XX:InlineSmallCode=1000")
                : options;
    }

    private MeasuredProcess.Cost run(Step step, Path directory, int count) throws IOException, InterruptedException {
        List<String> words = Stream.of(step.command().split(" "))
                .map(word -> word.equals("ID") ? importId : word.replace("DIR", directory.toString()))
                .toList();
        MeasuredProcess.Cost cost = MeasuredProcess.run(
                directory,
                listJvmOptions(step),
                System.getProperty("java.class.path"),
                "dev.regente.cli.Main",
                isOfSales(step)
                        ? CommandLineArguments.of(words, "--json", "--session-file", directory.resolve("session"))
                        : words,
                step.expected().replace("SIZE", Integer.toString(count)));
        Matcher listed = IMPORT_ID.matcher(cost.printed());
        if (listed.find()) {
            importId = listed.group(1);
        }
        return cost;
    }

    /** Writes the sales of a year as text and as a workbook, and a file of two further sales that are a year apart. */
    private static void writeSalesFiles(Path directory, int count) throws IOException {
        Random random = new Random(1);
        LocalDate first = LocalDate.of(2020, 1, 1);
        try (Writer text = Files.newBufferedWriter(directory.resolve("year.csv"));
                OutputStream out = Files.newOutputStream(directory.resolve("year.xlsx"));
                Workbook workbook = new Workbook(out, "Regente", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("sales");
            for (int row = 0; row <= count; row++) {
                LocalDate date = first.plusDays(365L * row / count);
                BigDecimal amount = BigDecimal.valueOf(100 + random.nextInt(50_000), 2);
                List<?> cells = row == 0
                        ? List.of(HEADINGS.split(";"))
                        : List.of("sale-" + row, date, "martins-1", SELLER, amount, "Item " + random.nextInt(500));
                text.write(String.join(";", CommandLineArguments.of(cells)) + "\n");
                for (int column = 0; column < cells.size(); column++) {
                    switch (cells.get(column)) {
                        case LocalDate day -> {
                            sheet.value(row, column, day);
                            sheet.style(row, column).format("dd/mm/yyyy").set();
                        }
                        case Number number -> sheet.value(row, column, number);
                        case Object other -> sheet.value(row, column, other.toString());
                    }
                }
                sheet.flush();
            }
        }
        String rest = ";martins-1;" + SELLER + ";4321.00;Item";
        Files.write(
                directory.resolve("two-lines.csv"),
                List.of(HEADINGS, "early;" + first + rest, "late;" + first.plusDays(365) + rest));
    }

    private static void writeScenario(Path directory, int nodes, long millis) throws IOException {
        Files.write(
                directory.resolve(nodes + "-nodes.yaml"),
                List.of(
                        "until: " + millis + "ms",
                        "cluster: { algorithm: bully, safety: leased, nodes: " + nodes + " }",
                        "network: { latency: { uniform: [1ms, 5ms] }, loss: 1% }"));
    }
}
