package dev.regente.bench.sales;

import dev.regente.bench.sales.MisbehavingClients.Kind;
import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.ProcessUsage;
import dev.regente.bench.tool.Timings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente bench crowd}: measures a sales server while many misbehaving clients are connected. */
@Command(
        name = "crowd",
        header = "Measures a coordinator with slow, idle and busy clients.",
        description = "Measures the latency of health checks and sales while slow, idle and busy clients are"
                + " connected to the coordinator.",
        sortOptions = false)
public final class MisbehavingClientsBench extends AbstractBenchmark {
    private static final long PACE_NANOS = 20_000_000;
    private static final Kind READERS = Kind.slowReaders(12);
    private static final Kind WRITERS = Kind.slowWriters(200);
    private static final Kind PIPELINING = Kind.pipelining(20);
    private static final Kind IDLE = Kind.idle(1000);
    private static final int BUSY = 200;

    @Option(
            names = "--seconds",
            defaultValue = "20",
            description = "How long to measure with each kind of client, in seconds (default: 20).")
    private int seconds;

    @Option(
            names = "--heap",
            defaultValue = "256m",
            description = "The maximum heap size of each server (default: 256m).")
    private String heap;

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        requireBetween("--seconds", seconds, 1, 3600);
        Path directory = createTemporaryDirectory();
        List<String> options = List.of("-Xmx" + heap, "-XX:TieredStopAtLevel=4");
        try (SalesCluster cluster = new SalesCluster(directory, 3).withJvmOptions(id -> options)) {
            cluster.processes().startAll();
            cluster.awaitPreferredLeader();
            LoadGenerator.runAndMeasure(16, createRetryingSellers(cluster), 0, 5);
            report.begin(
                    "Latency while slow, idle or busy clients are connected",
                    "Three servers; all clients connect to the coordinator.");
            report.beginTable("other clients | health check, median ms | longest | sale, median ms | longest"
                    + " | sales per second | resident MiB | threads");
            measure(report, cluster, "none", List.of(), 0);
            measure(report, cluster, "12 that request 20 MB and read nothing", List.of(READERS), 0);
            measure(report, cluster, "200 that send ten bytes a second", List.of(WRITERS), 0);
            measure(report, cluster, "20 that send 100 requests a second, 10 at once", List.of(PIPELINING), 0);
            measure(report, cluster, "1,000 that send nothing", List.of(IDLE), 0);
            measure(report, cluster, "200 that record sales without a pause", List.of(), BUSY);
            measure(report, cluster, "all of these", List.of(READERS, WRITERS, PIPELINING, IDLE), BUSY);
            try (HttpConnection connection = cluster.connect()) {
                long before = System.nanoTime();
                int status = connection
                        .postHeadersOnly("/api/sales", 10_000_000_000L)
                        .status();
                double millis = (System.nanoTime() - before) / 1e6;
                report.addLine(String.format(
                        Locale.ROOT,
                        "%nA request that announces a body of 10 GB gets status %d after %.0f ms.",
                        status,
                        millis));
                return status == 413;
            }
        }
    }

    /**
     * Measures health checks and sales while the given misbehaving clients are connected, and adds one row to the
     * report.
     *
     * @param busy the number of additional clients that record sales without a pause
     */
    private void measure(MarkdownReport report, SalesCluster cluster, String name, List<Kind> kinds, int busy)
            throws IOException, InterruptedException {
        int port = cluster.httpPort(cluster.preferredLeaderId());
        List<MisbehavingClients> others = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            kinds.forEach(kind -> others.add(new MisbehavingClients(port, kind)));
            LoadGenerator.ClientFactory sellers = createRetryingSellers(cluster);
            Future<Double> recorded = threads.submit(() -> busy == 0
                    ? 0
                    : LoadGenerator.runAndMeasure(busy, sellers, 0, seconds).perSecond());
            LoadGenerator.ClientFactory seller = createRetryingSellers(cluster);
            Future<Timings> health = threads.submit(() -> measureLatency(() -> checkHealth(port)));
            Future<Timings> sale = threads.submit(() -> measureLatency(seller.create(0)));
            health.get();
            ProcessUsage cost = ProcessUsage.of(cluster.processes().process(cluster.preferredLeaderId()));
            report.addRow(
                    "%s | %.1f | %.0f | %.1f | %.0f | %,.0f | %d | %d",
                    name,
                    health.get().quantile(0.5),
                    health.get().quantile(1),
                    sale.get().quantile(0.5),
                    sale.get().quantile(1),
                    recorded.get(),
                    cost.residentKib() / 1024,
                    cost.threads());
        } catch (ExecutionException e) {
            throw new IOException(name + ": " + e.getCause().getMessage(), e);
        } finally {
            for (MisbehavingClients each : others) {
                each.disconnect();
            }
            threads.shutdownNow();
        }
    }

    /**
     * Returns a factory of clients that record sales, and that retry a sale while the cluster has no coordinator. The
     * measured time of a sale includes its retries.
     */
    private static LoadGenerator.ClientFactory createRetryingSellers(SalesCluster cluster)
            throws IOException, InterruptedException {
        cluster.awaitPreferredLeader();
        LoadGenerator.ClientFactory clients = SalesLoadClients.createSellers(cluster, "crowd-" + System.nanoTime());
        return number -> {
            LoadGenerator.Client client = clients.create(number);
            return new LoadGenerator.Client() {
                @Override
                public void runOperation() throws IOException {
                    while (true) {
                        try {
                            client.runOperation();
                            return;
                        } catch (IOException e) {
                            if (!String.valueOf(e.getMessage()).matches("(?s)answered (307|503) .*")) {
                                throw e;
                            }
                            LockSupport.parkNanos(PACE_NANOS);
                        }
                    }
                }

                @Override
                public void close() {
                    client.close();
                }
            };
        };
    }

    /** Calls the liveness endpoint on a new connection, as a process supervisor would. */
    private static void checkHealth(int port) throws IOException {
        try (HttpConnection connection = new HttpConnection(port)) {
            int status = connection.get("/health/live", null).status();
            if (status != 200) {
                throw new IOException("a health check returned status " + status);
            }
        }
    }

    /** Repeats an operation with a pause of 20 ms after each run, and returns the durations. */
    private Timings measureLatency(LoadGenerator.Client client) throws IOException {
        Timings taken = new Timings();
        long end = System.nanoTime() + seconds * 1_000_000_000L;
        while (System.nanoTime() < end) {
            long before = System.nanoTime();
            client.runOperation();
            taken.addNanos(System.nanoTime() - before);
            LockSupport.parkNanos(PACE_NANOS);
        }
        client.close();
        return taken;
    }
}
