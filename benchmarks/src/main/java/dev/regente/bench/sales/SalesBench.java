package dev.regente.bench.sales;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Sleeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code regente bench sales}: measures how many sales per second a cluster can replicate and store on disk. It
 * compares the result with etcd, a replicated key-value store.
 */
@Command(
        name = "sales",
        header = "Measures replicated sales per second.",
        description = "Measures durable replicated sales per second, compared with etcd (if it is on the PATH) and"
                + " with fsync alone.",
        sortOptions = false)
public final class SalesBench extends AbstractBenchmark {
    private static final Pattern LAG = Pattern.compile("\"lag\":([0-9]+)");

    @Option(
            names = "--clients",
            split = ",",
            defaultValue = "1,16,64",
            description =
                    "Number of concurrent clients; give several comma-separated values to compare them (default: 1,16,64).")
    private List<Integer> clients;

    @Option(
            names = "--rounds",
            defaultValue = "5",
            description = "Number of rounds, each of which measures sales and then etcd (default: 5).")
    private int rounds;

    @Option(
            names = "--seconds",
            defaultValue = "4",
            description = "How long each system is measured per round, in seconds (default: 4).")
    private double seconds;

    @Option(
            names = "--warm",
            defaultValue = "1",
            description = "Warm-up before each measurement in a round, in seconds (default: 1).")
    private double warm;

    @Option(
            names = "--warm-up",
            defaultValue = "60",
            description = "Seconds of load before anything is measured (default: 60).")
    private double warmUp;

    @Option(
            names = "--import-seconds",
            defaultValue = "30",
            description = "How long to measure imports, in seconds (default: 30).")
    private double importSeconds;

    @Option(
            names = "--batch",
            defaultValue = "500",
            description = "Number of sales in each imported batch, 1 to 1000 (default: 500).")
    private int batch;

    @Option(
            names = "--importers",
            defaultValue = "4",
            description = "Number of clients that import concurrently (default: 4).")
    private int importers;

    @Option(
            names = "--heap",
            defaultValue = "256m",
            description = "The maximum heap size of each server (default: 256m).")
    private String heap;

    @Option(names = "--jvm", description = "An additional option for the JVM of each server; may be repeated.")
    private List<String> jvm = List.of();

    @Option(
            names = "--no-replica",
            description = "Skip the last measurement, which runs the replicated log alone, without HTTP or a database.")
    private boolean noReplica;

    @Option(names = "--no-etcd", description = "Skip the comparison with etcd, even if etcd is installed.")
    private boolean noEtcd;

    /**
     * The results of one round, in which the disk, the sales servers and etcd are each measured once.
     *
     * @param fsyncRate the records per second that the disk allows; see {@link FsyncBaseline}
     * @param sales the result of the sales servers
     * @param etcd the result of etcd, or null if etcd is not measured
     */
    private record Round(double fsyncRate, LoadGenerator.Result sales, LoadGenerator.Result etcd) {
        double computeRatioToEtcd() {
            return sales.perSecond() / etcd.perSecond();
        }
    }

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        clients.forEach(count -> requireBetween("--clients", count, 1, 1000));
        requireBetween("--batch", batch, 1, 1000);
        requireBetween("--importers", importers, 1, 1000);
        requireBetween("--rounds", rounds, 1, 1000);
        Optional<Path> program = noEtcd ? Optional.empty() : EtcdCluster.findProgram();
        report.begin(
                "Sales per second",
                "Clients, three sales servers and three etcd servers share the processors. Sales and etcd are measured"
                        + " alternately; the figures are medians. A sale or a put counts once a majority has it on disk."
                        + " The *disk limit* is the number of writes per second if one fsync serves all clients."
                        + (program.isPresent() || noEtcd ? "" : " There is no etcd on the PATH."));
        Path directory = createTemporaryDirectory();
        // These are the JVM options with which the regente script starts a server. Other JVM options are inherited from
        // this process.
        List<String> options = CommandLineArguments.of("-Xmx" + heap, "-Xmn80m", "-XX:TieredStopAtLevel=4", jvm);
        try (SalesCluster cluster = new SalesCluster(directory.resolve("sales"), 3).withJvmOptions(id -> options)) {
            cluster.processes().startAll();
            cluster.awaitPreferredLeader();
            LoadGenerator.runAndMeasure(maxClients(), SalesLoadClients.createSellers(cluster, "warm-up"), warmUp, 1);
            if (program.isPresent()) {
                try (EtcdCluster etcd = new EtcdCluster(program.get(), directory.resolve("etcd"))) {
                    LoadGenerator.runAndMeasure(maxClients(), etcd.createClientFactory(), warmUp, 1);
                    measureRounds(report, directory, cluster, etcd.createClientFactory());
                }
            } else {
                measureRounds(report, directory, cluster, null);
            }
            if (importSeconds > 0) {
                measureImports(report, cluster);
            }
        }
        if (!noReplica) {
            measureReplicatedLog(report, directory.resolve("replica"));
        }
        return true;
    }

    private int maxClients() {
        return clients.stream().mapToInt(Integer::intValue).max().orElse(1);
    }

    private void measureRounds(MarkdownReport report, Path disk, SalesCluster cluster, LoadGenerator.ClientFactory etcd)
            throws IOException, InterruptedException {
        report.beginTable(
                "clients | disk limit (writes/s) | sales/s over HTTP | median ms | p99 ms | etcd puts/s over HTTP |"
                        + " median ms"
                        + " | p99 ms | sales relative to etcd | lowest and highest ratio to etcd | sales relative to"
                        + " the disk limit");
        for (int count : clients) {
            List<Round> turns = new ArrayList<>();
            for (int i = 0; i < rounds; i++) {
                LoadGenerator.ClientFactory sellers = SalesLoadClients.createSellers(cluster, "run-" + count + "-" + i);
                turns.add(new Round(
                        FsyncBaseline.measureRecordsPerSecond(disk, count, 1),
                        LoadGenerator.runAndMeasure(count, sellers, warm, seconds),
                        etcd == null ? null : LoadGenerator.runAndMeasure(count, etcd, warm, seconds)));
            }
            double fsyncRate = selectMedian(turns, Round::fsyncRate).fsyncRate();
            LoadGenerator.Result sales =
                    selectMedian(turns, turn -> turn.sales().perSecond()).sales();
            String beside = etcd == null ? "- | - | - | - | -" : formatEtcdCells(turns);
            report.addRow(
                    "%d | %,.0f | %s | %s | %.3f",
                    count, fsyncRate, sales.formatCells(), beside, sales.perSecond() / fsyncRate);
        }
    }

    private static String formatEtcdCells(List<Round> turns) {
        double[] ratios =
                turns.stream().mapToDouble(Round::computeRatioToEtcd).sorted().toArray();
        String puts =
                selectMedian(turns, turn -> turn.etcd().perSecond()).etcd().formatCells();
        double median = selectMedian(turns, Round::computeRatioToEtcd).computeRatioToEtcd();
        return String.format(
                Locale.ROOT, "%s | %.2f | %.2f to %.2f", puts, median, ratios[0], ratios[ratios.length - 1]);
    }

    private void measureImports(MarkdownReport report, SalesCluster cluster) throws IOException, InterruptedException {
        LoadGenerator.ClientFactory clients = SalesLoadClients.createImporters(cluster, "import", batch);
        LoadGenerator.Result result = LoadGenerator.runAndMeasure(importers, clients, warmUp, importSeconds);
        long behind = fetchReplicationLag(cluster);
        long began = System.nanoTime();
        while (fetchReplicationLag(cluster) > 0 && System.nanoTime() - began < 60_000_000_000L) {
            Sleeper.sleepMillis(10);
        }
        double caughtUp = (System.nanoTime() - began) / 1e6;
        report.beginTable("sales per batch | clients | sales imported per second | median ms per batch | p99 ms"
                + " | lag of the slowest node at the end (log entries) | time for it to catch up (ms)");
        report.addRow(
                "%d | %d | %,.0f | %.1f | %.1f | %d | %.0f",
                batch,
                importers,
                result.perSecond() * batch,
                result.times().quantile(0.5),
                result.times().quantile(0.99),
                behind,
                caughtUp);
    }

    /** Returns by how many log entries the slowest follower lags behind the leader. */
    private static long fetchReplicationLag(SalesCluster cluster) throws IOException {
        try (HttpConnection connection = cluster.connect()) {
            return LAG.matcher(connection.get("/api/cluster", null).body())
                    .results()
                    .mapToLong(lag -> Long.parseLong(lag.group(1)))
                    .max()
                    .orElse(0);
        }
    }

    private void measureReplicatedLog(MarkdownReport report, Path directory) throws IOException, InterruptedException {
        report.beginTable(
                "clients | entries/s of the replicated log, without HTTP or database | median ms | p99 ms | relative to"
                        + " the disk limit");
        try (ReplicatedLogCluster replica = new ReplicatedLogCluster(directory)) {
            LoadGenerator.runAndMeasure(maxClients(), number -> replica.createClient(), warmUp, 1);
            for (int count : clients) {
                double fsyncRate = FsyncBaseline.measureRecordsPerSecond(directory, count, 1);
                LoadGenerator.Result result =
                        LoadGenerator.runAndMeasure(count, number -> replica.createClient(), warm, 2 * seconds);
                report.addRow("%d | %s | %.3f", count, result.formatCells(), result.perSecond() / fsyncRate);
            }
        }
    }
}
