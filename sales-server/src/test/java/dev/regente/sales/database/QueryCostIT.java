package dev.regente.sales.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesView.Scope;
import dev.regente.sales.database.ScannedRankings.GroupBy;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.SalesMachine;
import dev.regente.sales.http.PostgresFixture;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.ProgressHandler;

/** Counts the work of queries, in SQLite's instructions or in the rows that PostgreSQL reads. */
class QueryCostIT {
    private static final int SALES = 12_000;
    private static final LocalDate FIRST = LocalDate.of(2024, 1, 1);
    private static final Cpf ANA = new Cpf("45678901234");
    private static final Sale.Voiding VOIDING = new Sale.Voiding(new Cpf("56789012345"), "wrong", 1);

    @TempDir
    private Path directory;

    private StatementRunner statements;
    private SalesView view;
    private SqlState state;
    private long index;
    private long instructions;

    private void open(boolean isShared) throws SQLException {
        Connection connection;
        if (isShared) {
            PostgresFixture.start();
            String url = PostgresFixture.url();
            SharedDatabase.open(url, "test").close();
            connection = DriverManager.getConnection(url);
            connection.setAutoCommit(false);
        } else {
            SalesDatabase.open(directory.resolve("sales.db"), "n1").close();
            connection = DatabaseFile.connect(directory.resolve("sales.db"), false);
            ProgressHandler.setHandler(connection, 20, new ProgressHandler() {
                @Override
                protected int progress() {
                    instructions++;
                    return 0;
                }
            });
        }
        statements = new StatementRunner(connection);
        view = new SalesView(statements);
        state = new SqlState(statements);
        apply(DemoData.createLoadCommandWithFixedDates("hash"));
    }

    @AfterEach
    void close() {
        if (statements != null) {
            statements.close();
        }
    }

    private void apply(Command command) {
        assertThat(new SalesMachine(state).apply(++index, command)).isNotInstanceOf(Decision.Declined.class);
        state.flushTotals();
        statements.executeUpdate("UPDATE meta SET value = ? WHERE name = 'applied'", Long.toString(index));
    }

    private long measure(Runnable query) {
        LongSupplier work = () -> statements.isSqlite()
                ? instructions
                : statements.queryNumber("SELECT SUM(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class"
                        + " WHERE relname LIKE 'sales%' AND relnamespace = current_schema()::regnamespace");
        long before = work.getAsLong();
        query.run();
        return work.getAsLong() - before;
    }

    /** Half of the sales have one date, as after the import of a file without dates. */
    private static Sale createSale(int number) {
        return new Sale(
                "s-" + number,
                number % 2 == 0 ? ANA : new Cpf("12345678901"),
                List.of("martins-1", "martins-2", "atakadao-norte").get(number % 3),
                new Cents(100 + number),
                FIRST.plusDays(Math.min(number, SALES / 2) / 100),
                true,
                "",
                "",
                Optional.empty(),
                number % 7 == 0
                        ? new Sale.Details(false, "", "method " + number % 5, "customer " + number % 11)
                        : Sale.Details.NOTHING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pagesAndRepeatedReportsDoNotReadAllSales(boolean isShared) throws SQLException {
        open(isShared);
        for (int from = 0; from < SALES; from += 1000) {
            List<Sale> sales = IntStream.range(from, from + 1000)
                    .mapToObj(QueryCostIT::createSale)
                    .toList();
            apply(new Command.RecordBatch(
                    "b-" + from,
                    Value.of(new byte[1]),
                    sales,
                    FIRST.plusYears(1),
                    VOIDING.by(),
                    1,
                    Optional.of(new Command.ImportSource("import-" + from / 5000, "file"))));
        }
        apply(new Command.VoidSale("s-0", VOIDING));
        checkPages();
        if (isShared) {
            statements.executeUpdate("ANALYZE sales");
            checkPages();
        }
        checkRankings();
    }

    private void checkPages() {
        checkPages(null, null, null, null, SALES);
        checkPages(ANA, null, null, null, SALES / 2);
        checkPages(null, "martins-1", null, null, SALES / 3);
        checkPages(null, null, "lojas-martins", null, SALES / 3 * 2);
        checkPages(ANA, "martins-2", null, false, SALES / 6);
        checkPages(null, null, null, true, 1);
    }

    private void checkPages(Cpf seller, String store, String chain, Boolean voided, int expected) {
        SaleFilter first = new SaleFilter(
                new Period(FIRST, FIRST.plusYears(1)),
                Optional.ofNullable(seller),
                Optional.ofNullable(store),
                Optional.ofNullable(chain),
                Optional.ofNullable(voided),
                Optional.empty());
        List<SalesView.ListedSale> all = new ArrayList<>();
        for (int page = 0; page <= expected / 100; page++) {
            SaleFilter filter = all.isEmpty() ? first : first.forPageAfter(all.get(all.size() - 1));
            assertThat(measure(() -> all.addAll(view.listSales(filter, 100))))
                    .as("%s", filter)
                    .isLessThan(statements.isSqlite() ? 700 : 1500);
        }
        assertThat(all.stream().map(listed -> -listed.seq()).distinct().toList())
                .hasSize(expected)
                .isSorted();
    }

    private void checkRankings() {
        ScannedRankings rankings = new ScannedRankings();
        List<ScannedRankings.Query> queries = List.of(
                new ScannedRankings.Query(GroupBy.PAYMENT, Scope.NETWORK, "", Period.ALWAYS),
                new ScannedRankings.Query(GroupBy.CUSTOMER, Scope.STORE, "martins-1", Period.ALWAYS),
                new ScannedRankings.Query(GroupBy.SELLER, Scope.CHAIN, "lojas-martins", Period.ALWAYS));
        List<Command> changes = new ArrayList<>(List.of(new Command.VoidSale("s-21", VOIDING)));
        Sale.Voiding later = new Sale.Voiding(VOIDING.by(), "wrong file", 2);
        changes.addAll(Collections.nCopies(3, new Command.VoidImport("import-0", later)));
        changes.addAll(Collections.nCopies(3, new Command.RestoreImport("import-0", later)));

        IntStream.range(0, 6)
                .forEach(i -> changes.add(new Command.RecordSale(
                        new Sale(
                                "new-" + i,
                                ANA,
                                "martins-" + (1 + i % 2),
                                new Cents(5_000_000),
                                FIRST,
                                true,
                                "",
                                "",
                                Optional.empty(),
                                new Sale.Details(i == 3, "", "method " + i, i == 2 ? "" : "customer " + i)),
                        FIRST,
                        1)));
        for (Command change : changes) {
            apply(change);
            for (ScannedRankings.Query query : queries) {
                List<SalesView.RankingRow> expected = new ArrayList<>();
                long whole = measure(() -> expected.addAll(new ScannedRankings().rank(view, query, 4)));
                long repeated = measure(() ->
                        assertThat(rankings.rank(view, query, 4)).isNotEmpty().isEqualTo(expected));
                if (change instanceof Command.RecordSale) {
                    assertThat(repeated).as("%s", query).isLessThan(whole / 10);
                }
            }
        }
    }

    /** Records sales of one real, each to a customer of its own. */
    private void sellToCustomers(int from, int to) {
        for (int i = from; i < to; i++) {
            Sale.Details details = new Sale.Details(false, "", "pix", "customer " + i);
            apply(new Command.RecordSale(
                    new Sale(
                            "c-" + i, ANA, "martins-1", new Cents(100), FIRST, true, "", "", Optional.empty(), details),
                    FIRST,
                    1));
        }
    }

    /** Checks a ranking against that of a restarted server, and returns whether it took less than half of the work. */
    private boolean isRemembered(ScannedRankings rankings, GroupBy field, int days) {
        var query = new ScannedRankings.Query(field, Scope.NETWORK, "", new Period(FIRST, FIRST.plusDays(days)));
        List<SalesView.RankingRow> expected = new ArrayList<>();
        long whole = measure(() -> expected.addAll(new ScannedRankings().rank(view, query, 100)));
        return measure(() ->
                        assertThat(rankings.rank(view, query, 100)).isNotEmpty().isEqualTo(expected))
                < whole / 2;
    }

    @Test
    void rankingsStayRightPastEachLimitOfTheirMemory() throws SQLException {
        open(false);
        ScannedRankings rankings = new ScannedRankings();
        sellToCustomers(0, 500);
        for (int days = 0; days <= 64; days++) {
            assertThat(isRemembered(rankings, GroupBy.PAYMENT, days)).isFalse();
        }
        assertThat(isRemembered(rankings, GroupBy.PAYMENT, 1))
                .as("the 64th latest")
                .isTrue();
        assertThat(isRemembered(rankings, GroupBy.PAYMENT, 0))
                .as("the 65th latest")
                .isFalse();

        assertThat(isRemembered(rankings, GroupBy.CUSTOMER, 0)).isFalse();
        sellToCustomers(500, 501);
        assertThat(isRemembered(rankings, GroupBy.CUSTOMER, 0)).as("500 rows").isTrue();
        for (int again = 0; again < 2; again++) {
            assertThat(isRemembered(rankings, GroupBy.CUSTOMER, 0))
                    .as("501 rows")
                    .isFalse();
        }

        for (int newSales : new int[] {1, 100_000, 100_001}) {
            // New sales are counted by their sequence numbers.
            long last = view.queryLastSequenceNumber();
            sellToCustomers(1000 + newSales, 1001 + newSales);
            statements.executeUpdate("UPDATE sales SET seq = ? WHERE seq > ?", last + newSales, last);
            assertThat(isRemembered(rankings, GroupBy.PAYMENT, 0))
                    .as("%d new sales", newSales)
                    .isEqualTo(newSales <= 100_000);
        }
    }
}
