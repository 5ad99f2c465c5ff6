package dev.regente.bench.sales;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Sleeper;
import dev.regente.bench.tool.Timings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente bench age}: compares a sales server with one that holds a tenth of its sales. */
@Command(
        name = "age",
        header = "Compares an old sales server with a young one.",
        description =
                "Measures heap, restart, a sale, a page and an export on two servers, of which one holds ten times"
                        + " the sales, and records sales beside four reports. Fails if age costs too much.",
        sortOptions = false)
public final class AgeBench extends AbstractBenchmark {
    private static final int FACTOR = 10;
    private static final double MAX_RATIO = 1.5;
    private static final double MAX_EXPORT_RATIO = 12;
    private static final int REPORTS = 4;

    @Option(
            names = "--sales",
            defaultValue = "1000000",
            description = "Number of sales on the old server (default: ${DEFAULT-VALUE}).")
    private int sales;

    private interface Action {
        void run(AgedServer server) throws IOException, InterruptedException;
    }

    private record Costs(double young, double old) {}

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        requireBetween("--sales", sales, 10_000, 10_000_000);
        report.begin(
                "The cost of age",
                "Two single servers, just after a compaction. They take turns, so that the load of the machine"
                        + " affects both alike. Each row shows the round with the median ratio.");
        try (AgedServer young = new AgedServer(createTemporaryDirectory(), sales / FACTOR);
                AgedServer old = new AgedServer(createTemporaryDirectory(), sales)) {
            young.fill();
            old.fill();
            report.beginTable(
                    String.format(Locale.ROOT, "cost | %,d sales | %,d sales | ratio | limit", sales / FACTOR, sales));
            boolean passed = addRow(report, "heap, MB", new Costs(young.measureHeap(), old.measureHeap()), MAX_RATIO);
            // After the restarts both JVMs are equally warm.
            passed &= addRow(report, "restart, ms", time(young, old, 3, 1, AgedServer::restart), MAX_RATIO);
            passed &= addRow(report, "a sale, ms", time(young, old, 500, 1, AgedServer::sell), MAX_RATIO);
            passed &= addRow(report, "a late page, ms", time(young, old, 500, 1, AgedServer::readLatePage), MAX_RATIO);
            passed &= addRow(report, "export, ms", time(young, old, 3, FACTOR, AgedServer::export), MAX_EXPORT_RATIO);
            return sellBesideReports(report, old) && passed;
        }
    }

    private static boolean addRow(MarkdownReport report, String name, Costs costs, double limit) {
        double ratio = costs.old() / costs.young();
        report.addRow(
                "%s | %,.1f | %,.1f | %.2f | %.1f%s",
                name, costs.young(), costs.old(), ratio, limit, ratio > limit ? ", exceeded" : "");
        return ratio <= limit;
    }

    /**
     * Times an action on both servers in turns, and returns the round with the median ratio.
     *
     * @param repeats how often the young server runs the action in a round, so that both turns take about as long
     */
    private static Costs time(AgedServer young, AgedServer old, int rounds, int repeats, Action action)
            throws IOException, InterruptedException {
        List<Costs> all = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            int before = (repeats + round % 2) / 2;
            double youngMillis = time(young, before, action);
            double oldMillis = time(old, 1, action);
            youngMillis += time(young, repeats - before, action);
            all.add(new Costs(youngMillis / repeats, oldMillis));
        }
        return selectMedian(all, costs -> costs.old() / costs.young());
    }

    private static double time(AgedServer server, int repeats, Action action) throws IOException, InterruptedException {
        long began = System.nanoTime();
        for (int i = 0; i < repeats; i++) {
            action.run(server);
        }
        return (System.nanoTime() - began) / 1e6;
    }

    private boolean sellBesideReports(MarkdownReport report, AgedServer server)
            throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(REPORTS);
        try {
            List<Future<Double>> reports = IntStream.range(0, REPORTS)
                    .mapToObj(i -> threads.submit(() -> time(server, 2, AgedServer::report) / 2))
                    .toList();
            Timings taken = new Timings();
            int failed = 0;
            do {
                try {
                    taken.add(time(server, 1, AgedServer::sell));
                } catch (IOException e) {
                    failed++;
                    warn("a sale failed: " + e.getMessage());
                }
                Sleeper.sleepMillis(20);
            } while (reports.stream().noneMatch(Future::isDone));
            double reportMillis = 0;
            for (Future<Double> each : reports) {
                reportMillis += each.get() / REPORTS;
            }
            report.beginTable("sales beside four reports | failed | median ms | p99 ms | slowest ms | a report, ms");
            report.addRow("%d | %d | %s | %,.0f", taken.size() + failed, failed, taken.formatCells(), reportMillis);
            return failed == 0;
        } catch (ExecutionException e) {
            throw new IOException("a report failed: " + e.getCause().getMessage(), e);
        } finally {
            threads.shutdownNow();
        }
    }
}
