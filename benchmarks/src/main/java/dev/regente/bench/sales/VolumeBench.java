package dev.regente.bench.sales;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Timings;
import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SaleFilter;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Sale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import picocli.CommandLine.Option;

/**
 * {@code regente bench volume}: fills the database of one sales server with millions of sales, and measures how long it
 * takes to open the database, to query it and to write a snapshot.
 */
@picocli.CommandLine.Command(
        name = "volume",
        header = "Measures a node that holds many sales.",
        description = "Fills one node's database with many sales, and measures opening it, the managers' queries"
                + " and a snapshot.",
        sortOptions = false)
public final class VolumeBench extends AbstractBenchmark {
    private static final int BATCH = 1000;
    private static final int BATCHES_PER_TRANSACTION = 10;
    private static final int REPEATS = 21;
    private static final long PACE_NANOS = 5_000_000L;
    private static final LocalDate FIRST = LocalDate.of(2015, 1, 1);
    private static final String[] STORES = {"max-atacado-sul", "atakadao-norte", "martins-1", "martins-2"};
    private static final Cpf ANA = new Cpf("45678901234");

    /**
     * The queried period. It begins and ends in the middle of a month, so that queries must add up both monthly and
     * daily totals.
     */
    private static final Period PERIOD = new Period(LocalDate.of(2016, 1, 20), LocalDate.of(2023, 2, 10));

    @Option(names = "--sales", defaultValue = "10000000", description = "Number of sales (default: ${DEFAULT-VALUE}).")
    private long sales;

    @Override
    protected boolean measure(MarkdownReport report) throws IOException {
        requireBetween("--sales", (double) sales, BATCH, 1_000_000_000);
        report.begin(
                "Large volumes",
                "Measures one node's sales database alone, without a cluster or HTTP, within the"
                        + " heap limit of this JVM.");
        report.beginTable("measurement | ");
        Path directory = createTemporaryDirectory();
        Path file = directory.resolve("sales.db");
        long began = System.nanoTime();
        try (SalesDatabase database = SalesDatabase.open(file, "n1")) {
            insertSales(database);
        }
        report.addRow("sales written per second | %,.0f", sales / ((System.nanoTime() - began) / 1e9));
        report.addRow("size of the file, MB | %,.0f", Files.size(file) / 1e6);
        began = System.nanoTime();
        try (SalesDatabase database = SalesDatabase.open(file, "n1")) {
            report.addRow("time to open the database (ms) | %.0f", (System.nanoTime() - began) / 1e6);
            measureQueries(report, database);
            measureSnapshot(report, database, directory.resolve("copy.db"));
        }
        report.addRow("largest heap allowed, MB | %d", Runtime.getRuntime().maxMemory() / 1_000_000);
        return true;
    }

    private void insertSales(SalesDatabase database) {
        long index = 1;
        database.apply(List.of(new SalesDatabase.CommittedEntry(
                index, CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("no login")))));
        List<SalesDatabase.CommittedEntry> entries = new ArrayList<>();
        for (long done = 0; done < sales; done += BATCH) {
            entries.add(new SalesDatabase.CommittedEntry(++index, encodeBatch(done)));
            if (entries.size() == BATCHES_PER_TRANSACTION) {
                database.apply(entries);
                entries.clear();
            }
        }
        database.apply(entries);
    }

    private Value.Bytes encodeBatch(long from) {
        LocalDate date = FIRST.plusDays(from * 3_650 / sales);
        List<Sale> batch = new ArrayList<>();
        for (long i = from; i < from + BATCH; i++) {
            batch.add(new Sale(
                    "volume-" + i, ANA, STORES[(int) (i % STORES.length)], new Cents(100 + i % 50_000), date, true));
        }
        return CommandCodec.encode(new Command.RecordBatch(
                "batch-" + from, Value.of(new byte[] {1}), batch, FIRST.plusDays(4_000), ANA, 1));
    }

    private static void measureQueries(MarkdownReport report, SalesDatabase database) {
        SaleFilter page = new SaleFilter(
                PERIOD,
                Optional.empty(),
                Optional.of("martins-1"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Map<String, Function<SalesView, Object>> queries = new LinkedHashMap<>();
        queries.put("total of one seller", view -> view.sumSales(SalesView.Scope.SELLER, ANA.digits(), PERIOD));
        queries.put("total of one store", view -> view.sumSales(SalesView.Scope.STORE, "martins-1", PERIOD));
        queries.put("total of one chain", view -> view.sumSales(SalesView.Scope.CHAIN, "lojas-martins", PERIOD));
        queries.put("total of the network", view -> view.sumAllSales(PERIOD));
        queries.put("best seller", view -> view.rankSellers(PERIOD));
        queries.put("best store", view -> view.rankStores(PERIOD));
        queries.put(
                "daily totals of one store",
                view -> view.sumByDayOrMonth(SalesView.Scope.STORE, "martins-1", PERIOD, false));
        queries.put("a page of one store's sales", view -> view.listSales(page, 50));
        queries.forEach((what, query) -> {
            Timings taken = new Timings();
            for (int i = 0; i < REPEATS; i++) {
                long began = System.nanoTime();
                database.read(query);
                taken.addNanos(System.nanoTime() - began);
            }
            report.addRow("%s, median ms | %.2f", what, taken.quantile(0.5));
        });
    }

    /**
     * Writes a snapshot of the database in the background, and meanwhile alternates between recording a sale and
     * running a query. Reports the duration of the snapshot, of the slowest sale and of the slowest query.
     */
    private static void measureSnapshot(MarkdownReport report, SalesDatabase database, Path copy) {
        long began = System.nanoTime();
        CompletableFuture<Long> copied = CompletableFuture.supplyAsync(
                () -> {
                    database.copyTo(copy);
                    return System.nanoTime() - began;
                },
                Thread.ofPlatform().daemon()::start);
        long index = database.appliedIndex();
        Timings applies = new Timings();
        Timings queries = new Timings();
        while (!copied.isDone()) {
            long before = System.nanoTime();
            index++;
            Sale sale = new Sale("meanwhile-" + index, ANA, STORES[0], new Cents(100), FIRST, true);
            Command command = new Command.RecordSale(sale, FIRST, 1);
            database.apply(List.of(new SalesDatabase.CommittedEntry(index, CommandCodec.encode(command))));
            applies.addNanos(System.nanoTime() - before);
            before = System.nanoTime();
            database.read(view -> view.sumSales(SalesView.Scope.STORE, "martins-1", PERIOD));
            queries.addNanos(System.nanoTime() - before);
            LockSupport.parkNanos(PACE_NANOS);
        }
        report.addRow("time to write a snapshot for another node (ms) | %.0f", copied.join() / 1e6);
        report.addRow("slowest sale during the snapshot (ms) | %.1f", applies.quantile(1));
        report.addRow("slowest query during the snapshot (ms) | %.1f", queries.quantile(1));
    }
}
