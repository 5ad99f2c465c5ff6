package dev.regente.bench.sales;

import dev.regente.bench.sales.MeasuredProcess.Cost;
import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.bench.tool.MarkdownReport;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente bench import}: measures the CPU time and memory that {@code sales import} uses on the client. */
@Command(
        name = "import",
        header = "Measures the time and memory of an import.",
        description = "Measures the CPU time and memory of sales import, compared with FastCSV reading the same file.",
        sortOptions = false)
public final class ImportBench extends AbstractBenchmark {
    private static final String MAIN = "dev.regente.cli.Main";
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final int MAX_LINES = 5_000_000;
    private static final int DAYS = 90;
    private static final List<String> STORES = List.of("max-atacado-sul", "atakadao-norte", "martins-1", "martins-2");
    private static final List<String> PAYMENTS = List.of("Pix", "Dinheiro", "Cartão de crédito", "Cartão de débito");

    @Option(
            names = "--lines",
            defaultValue = "100000",
            description = "Number of sales in the generated CSV file (default: ${DEFAULT-VALUE}).")
    private int lines;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "Number of runs of each measured program (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--older",
            paramLabel = "DIR",
            description = "Also measure an older Regente release, whose jars are in this directory.")
    private Path older;

    private Path directory;

    /** The CPU time and peak memory of each measured run, grouped by the name of the program. */
    private final Map<String, List<Cost>> costs = new LinkedHashMap<>();

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        requireBetween("--lines", lines, 1, 1_000_000);
        requireBetween("--rounds", rounds, 1, 20);
        report.begin(
                "Importing a file",
                String.format(Locale.ROOT, "A CSV file of %,d sales with eight columns.", lines)
                        + " Each program runs in a new JVM with the heap and JIT options of the regente script, but"
                        + " without class data sharing. The figures are medians for that whole process and exclude the"
                        + " server. Each run imports sales for dates on which the server has none yet."
                        + " The files in UTC have evening sales of the same stores and days, and are checked afterwards.");
        directory = createTemporaryDirectory();
        Map<String, String> builds = new LinkedHashMap<>(Map.of("", CLASS_PATH));
        if (older != null) {
            builds.put(", older release", older + File.separator + "*" + File.pathSeparator + CLASS_PATH);
        }
        try (SalesCluster cluster = new SalesCluster(directory.resolve("sales"), 1)) {
            cluster.processes().startAll();
            cluster.awaitPreferredLeader();
            String server = "http://127.0.0.1:" + cluster.httpPort(1);
            runAndMeasure(
                    CLASS_PATH,
                    MAIN,
                    buildSalesArguments("login", "--servers", server, "--cpf", "45678901234", "--password-stdin"),
                    "");
            int files = 0;
            for (int round = 0; round < rounds; round++) {
                for (Map.Entry<String, String> build : builds.entrySet()) {
                    LocalDate first = LocalDate.of(2010, 1, 1).plusDays(100L * files++);
                    measureRound(writeSalesFile(first).toString(), build.getKey(), build.getValue());
                    measureUtcFile(first, lines, build.getKey(), build.getValue());
                    measureUtcFile(first, Math.min(10 * lines, MAX_LINES), build.getKey(), build.getValue());
                }
            }
        }
        report.beginTable("program | CPU time (s) | peak resident memory (MiB) | peak heap, old generation (MiB)");
        costs.forEach((name, all) -> report.addRow(
                "%s | %.2f | %.0f | %.0f",
                name,
                selectMedian(all, Cost::seconds).seconds(),
                selectMedian(all, Cost::mebibytes).mebibytes(),
                selectMedian(all, Cost::heapMebibytes).heapMebibytes()));
        return true;
    }

    /**
     * Measures three programs on one CSV file: the FastCSV parser alone as a baseline, a dry run of the import, and a
     * real import.
     *
     * @param build the suffix that identifies the measured release in the report; empty for the current release
     * @param jars the class path for the dry run and the real import
     */
    private void measureRound(String file, String build, String jars) throws IOException, InterruptedException {
        recordCost(
                "FastCSV alone",
                runAndMeasure(
                        CLASS_PATH, MeasuredProcess.FastCsvBaseline.class.getName(), List.of(file), lines + " lines"));
        List<String> dryRun = buildSalesArguments("import", file, "--dry-run");
        recordCost("`import --dry-run`" + build, runAndMeasure(jars, MAIN, dryRun, "\"sales\":" + lines + ","));
        recordCost(
                "`import`" + build,
                runAndMeasure(jars, MAIN, buildSalesArguments("import", file), "\"recorded\":" + lines + ","));
    }

    /** Measures a dry run beside recorded sales, for a file in which each sale's day in UTC is not that of the shop. */
    private void measureUtcFile(LocalDate first, int count, String build, String jars)
            throws IOException, InterruptedException {
        Path file = directory.resolve("utc.csv");
        Random random = new Random(1);
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("date,store,amount\n");
            for (int i = 0; i < count; i++) {
                Instant time = first.plusDays(1 + (long) i * DAYS / count)
                        .atStartOfDay(ZoneOffset.UTC)
                        .toInstant()
                        .plusSeconds(1 + random.nextInt(7_000));
                String store = STORES.get(random.nextInt(STORES.size()));
                out.write(time + "," + store + "," + BigDecimal.valueOf(100 + random.nextInt(50_000), 2) + "\n");
            }
        }
        List<String> dryRun = buildSalesArguments("import", file.toString(), "--dry-run");
        recordCost(
                String.format(Locale.ROOT, "`import --dry-run`, %,d sales in UTC%s", count, build),
                runAndMeasure(jars, MAIN, dryRun, "\"sales\":" + count + ","));
    }

    private void recordCost(String program, Cost cost) {
        costs.computeIfAbsent(program, any -> new ArrayList<>()).add(cost);
    }

    private List<String> buildSalesArguments(String... words) {
        return CommandLineArguments.of(
                "sales", List.of(words), "--json", "--session-file", directory.resolve("session"));
    }

    /**
     * Writes a CSV file of generated sales. Every call generates the same sales, but {@code first} shifts their dates,
     * so that the server does not treat them as duplicates of an earlier file.
     */
    private Path writeSalesFile(LocalDate first) throws IOException {
        Path file = directory.resolve("sales.csv");
        Random random = new Random(1);
        DateTimeFormatter days = DateTimeFormatter.ofPattern("dd/MM/uuuu");
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("Cupom;Data;Hora;Loja;Produto;Valor;Forma de pagamento;Desconto\r\n");
            for (int i = 0; i < lines; i++) {
                out.write(String.format(
                        Locale.ROOT,
                        "%06d;%s;%02d:%02d;%s;Produto %d;%d,%02d;%s;0,00\r\n",
                        i + 1,
                        days.format(first.plusDays((long) i * DAYS / lines)),
                        8 + random.nextInt(12),
                        random.nextInt(60),
                        STORES.get(random.nextInt(STORES.size())),
                        random.nextInt(500),
                        1 + random.nextInt(500),
                        random.nextInt(100),
                        PAYMENTS.get(random.nextInt(PAYMENTS.size()))));
            }
        }
        return file;
    }

    private Cost runAndMeasure(String classPath, String mainClass, List<String> arguments, String expected)
            throws IOException, InterruptedException {
        return MeasuredProcess.run(
                directory, MeasuredProcess.IMPORT_OPTIONS, classPath, mainClass, arguments, expected);
    }
}
