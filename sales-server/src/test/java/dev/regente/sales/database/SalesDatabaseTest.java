package dev.regente.sales.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.Session;
import dev.regente.sales.replica.Position;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalesDatabaseTest {
    private static final Cpf JOAO = new Cpf("12345678901");
    private static final Cpf MARIA = new Cpf("23456789012");
    private static final Cpf PEDRO = new Cpf("34567890123");
    private static final Cpf ANA = new Cpf("45678901234");
    private static final Cpf LUCAS = new Cpf("56789012345");
    private static final LocalDate TODAY = LocalDate.of(2026, 3, 1);

    @TempDir
    Path dir;

    private SalesDatabase database;

    @BeforeEach
    void open() {
        database = SalesDatabase.open(dir.resolve("sales.db"), "n1");
    }

    @AfterEach
    void close() {
        database.close();
    }

    private void reopen() {
        database.close();
        open();
    }

    private static SalesDatabase.CommittedEntry entry(long index, Command command) {
        return new SalesDatabase.CommittedEntry(index, CommandCodec.encode(command));
    }

    private static SalesDatabase.CommittedEntry openingEntry(long index) {
        return new SalesDatabase.CommittedEntry(index, Value.of(new byte[0]));
    }

    private static Command sale(String id, Cpf seller, String where, long cents, String date) {
        return new Command.RecordSale(
                new Sale(id, seller, where, new Cents(cents), LocalDate.parse(date), true), TODAY, 1);
    }

    private static Period period(String from, String to) {
        return new Period(LocalDate.parse(from), LocalDate.parse(to));
    }

    private void loadSamples() {
        database.apply(List.of(openingEntry(1), entry(2, DemoData.createLoadCommandWithFixedDates("hash"))));
    }

    private String totals(Period period) {
        return database.read(view -> {
            StringBuilder text = new StringBuilder();
            view.rankSellers(period)
                    .forEach(r -> text.append(r.name())
                            .append(' ')
                            .append(r.total().cents() / 100)
                            .append(", "));
            return text.toString();
        });
    }

    private static Command batch(String id, int content, List<Sale> sales) {
        return new Command.RecordBatch(id, Value.of(new byte[] {(byte) content}), sales, TODAY, LUCAS, 1);
    }

    private static List<Sale> sales(int from, int to) {
        List<Sale> sales = new ArrayList<>();
        for (int i = from; i < to; i++) {
            sales.add(new Sale("b-" + i, ANA, "martins-1", new Cents(100), LocalDate.of(2024, 5, 17), true));
        }
        return sales;
    }

    private Decision apply(long index, Command command) {
        return database.apply(List.of(entry(index, command))).get(0).decision().orElseThrow();
    }

    @Test
    void repeatedBatchIsRecordedAndCountedOnce() {
        loadSamples();
        Period may = period("2024-05-01", "2024-05-31");
        assertThat(apply(3, batch("first", 1, sales(0, 120))))
                .isEqualTo(new Decision.BatchRecorded("first", 120, 0, false));
        // the last three of the first, and ten more
        assertThat(apply(4, batch("second", 2, sales(117, 130))))
                .isEqualTo(new Decision.BatchRecorded("second", 10, 3, false));
        assertThat(apply(5, batch("first", 1, sales(0, 120))))
                .isEqualTo(new Decision.BatchRecorded("first", 120, 0, true));
        List<Sale> other = new ArrayList<>(sales(130, 180));
        other.add(new Sale("b-7", ANA, "martins-1", new Cents(999), LocalDate.of(2024, 5, 17), true));
        assertThat(apply(6, batch("third", 3, other))).isInstanceOf(Decision.BatchDeclined.class);
        database.read(view -> {
            assertThat(view.sumAllSales(may)).isEqualTo(new SalesView.Total(130, 130_00));
            assertThat(view.findSale("b-129")).isPresent();
            assertThat(view.findSale("b-130")).isEmpty();
            return null;
        });
        assertThat(DatabaseCopier.findIntegrityProblems(dir.resolve("sales.db")))
                .isEmpty();
    }

    @Test
    void decisionsAreReportedAtOnceAndReadableAfterCommit() {
        loadSamples();
        List<Long> reports = new ArrayList<>();
        database.applyWithoutCommit(
                List.of(entry(3, sale("x-1", ANA, "martins-1", 1, "2024-01-01")), openingEntry(4)),
                outcome -> reports.add(outcome.index() * 100 + database.appliedIndex()));
        database.applyWithoutCommit(List.of(openingEntry(4), openingEntry(5)), outcome -> reports.add(outcome.index()));
        assertThat(reports).containsExactly(302L, 402L, 5L);
        assertThat(database.hasUncommitted()).isTrue();
        assertThat(database.<Boolean>read(view -> view.findSale("x-1").isPresent()))
                .isFalse();
        database.commit();
        assertThat(database.appliedIndex()).isEqualTo(5);
        assertThat(database.hasUncommitted()).isFalse();
        assertThat(database.<Boolean>read(view -> view.findSale("x-1").isPresent()))
                .isTrue();
    }

    @Test
    void failureRollsBackUncommittedDecisions() {
        loadSamples();
        database.applyWithoutCommit(List.of(entry(3, sale("x-1", ANA, "martins-1", 1, "2024-01-01"))), outcome -> {});
        assertThatThrownBy(() -> database.applyWithoutCommit(List.of(openingEntry(5)), outcome -> {}))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("gap");
        assertThat(database.hasUncommitted()).isFalse();
        assertThat(database.appliedIndex()).isEqualTo(2);
        assertThat(apply(3, sale("x-1", ANA, "martins-1", 1, "2024-01-01")))
                .isInstanceOfSatisfying(
                        Decision.SaleRecorded.class,
                        recorded -> assertThat(recorded.repeat()).isFalse());
    }

    @Test
    void sessionIsKnownUntilItIsClosedAndReflectsAccountChanges() {
        loadSamples();
        Value.Bytes token = Value.of(new byte[] {1, 2, 3});
        assertThat(database.findLogin(token)).isEmpty();
        apply(3, new Command.OpenSession(new Session(token, ANA, 5_000), 1));
        SalesDataReader.Login login = database.findLogin(token).orElseThrow();
        assertThat(login.expiresMillis()).isEqualTo(5_000);
        assertThat(database.findLogin(token).orElseThrow()).isSameAs(login);
        apply(4, new Command.ChangePassword(ANA, "other", ANA, Optional.of(token), 2));
        assertThat(database.findLogin(token).orElseThrow().user().passwordHash())
                .isEqualTo("other");
        apply(5, new Command.CloseSession(token));
        assertThat(database.findLogin(token)).isEmpty();
    }

    private static long cents(SalesView view, SalesView.Scope of, String id) {
        return view.sumSales(of, id, Period.ALWAYS).cents();
    }

    @Test
    void sampleDataGivesExpectedTotals() {
        loadSamples();
        assertThat(totals(Period.ALWAYS)).isEqualTo("Ana 560, Pedro 530, João 330, Maria 250, ");
        database.read(view -> {
            assertThat(view.rankStores(Period.ALWAYS))
                    .extracting(SalesView.RankingRow::name, r -> r.total().cents())
                    .containsExactly(
                            tuple("Atakadão Leste", 530_00L),
                            tuple("Lojas Martins 2", 340_00L),
                            tuple("Max Atacado Sul", 340_00L),
                            tuple("Lojas Martins 1", 210_00L),
                            tuple("Atakadão Norte", 150_00L),
                            tuple("Max Atacado Centro", 100_00L));
            assertThat(cents(view, SalesView.Scope.CHAIN, "atakadao")).isEqualTo(680_00);
            assertThat(cents(view, SalesView.Scope.CHAIN, "lojas-martins")).isEqualTo(550_00);
            assertThat(cents(view, SalesView.Scope.CHAIN, "max-atacado")).isEqualTo(440_00);
            assertThat(view.sumAllSales(Period.ALWAYS)).isEqualTo(new SalesView.Total(9, 1670_00));
            assertThat(view.sumAllSales(period("2023-01-17", "2023-05-15"))).isEqualTo(new SalesView.Total(9, 1670_00));
            assertThat(view.sumSales(SalesView.Scope.SELLER, ANA.digits(), Period.ALWAYS))
                    .isEqualTo(new SalesView.Total(3, 560_00));
            assertThat(view.sumSales(SalesView.Scope.SELLER, PEDRO.digits(), Period.ALWAYS))
                    .isEqualTo(new SalesView.Total(2, 530_00));
            assertThat(view.sumSales(SalesView.Scope.SELLER, JOAO.digits(), Period.ALWAYS))
                    .isEqualTo(new SalesView.Total(2, 330_00));
            assertThat(view.sumSales(SalesView.Scope.SELLER, MARIA.digits(), Period.ALWAYS))
                    .isEqualTo(new SalesView.Total(2, 250_00));
            assertThat(cents(view, SalesView.Scope.STORE, "martins-2")).isEqualTo(340_00);
            assertThat(view.listChains()).hasSize(3);
            assertThat(view.listStores()).hasSize(6);
            return null;
        });
    }

    @Test
    void periodIncludesBothEnds() {
        loadSamples();
        database.read(view -> {
            assertThat(view.sumAllSales(period("2023-01-17", "2023-01-17")).count())
                    .isEqualTo(1);
            assertThat(view.sumAllSales(period("2023-01-18", "2023-05-14")).count())
                    .isEqualTo(7);
            assertThat(view.sumAllSales(period("2023-01-20", "2023-02-10")).count())
                    .isEqualTo(2);
            assertThat(view.sumAllSales(period("2022-01-01", "2022-12-31"))).isEqualTo(new SalesView.Total(0, 0));
            assertThat(view.rankSellers(period("2022-01-01", "2022-12-31"))).isEmpty();
            return null;
        });
    }

    @Test
    void voidedSaleIsKeptButNotCounted() {
        loadSamples();
        database.apply(List.of(entry(3, new Command.VoidSale("demo-9", new Sale.Voiding(LUCAS, "test", 9)))));
        database.read(view -> {
            assertThat(view.sumAllSales(Period.ALWAYS)).isEqualTo(new SalesView.Total(8, 1610_00));
            assertThat(view.sumSales(SalesView.Scope.SELLER, ANA.digits(), Period.ALWAYS))
                    .isEqualTo(new SalesView.Total(2, 500_00));
            assertThat(view.findSale("demo-9").orElseThrow().voided()).contains(new Sale.Voiding(LUCAS, "test", 9));
            return null;
        });
    }

    @Test
    void repeatedEntryIsAppliedOnce() {
        loadSamples();
        List<SalesDatabase.CommittedEntry> batch = List.of(
                entry(3, sale("a", JOAO, "martins-1", 100, "2026-01-01")),
                entry(4, sale("b", JOAO, "martins-1", 200, "2026-01-01")));
        assertThat(database.apply(batch)).hasSize(2);
        assertThat(database.apply(batch)).as("a repeated batch").isEmpty();
        reopen();
        assertThat(database.appliedIndex()).isEqualTo(4);
        List<SalesDatabase.CommittedEntry> overlapping = new ArrayList<>(batch);
        overlapping.add(entry(5, sale("a", JOAO, "martins-1", 100, "2026-01-01")));
        List<SalesDatabase.Outcome> outcomes = database.apply(overlapping);
        assertThat(outcomes).singleElement().satisfies(outcome -> {
            assertThat(outcome.index()).isEqualTo(5);
            assertThat(((Decision.SaleRecorded) outcome.decision().orElseThrow()).repeat())
                    .isTrue();
        });
        long sum = database.read(view -> view.sumSales(SalesView.Scope.SELLER, JOAO.digits(), Period.ALWAYS)
                .cents());
        assertThat(sum).isEqualTo(333_00);
    }

    @Test
    void gapInEntriesIsRejectedAndRollsBackBatch() {
        loadSamples();
        assertThatThrownBy(() -> database.apply(List.of(
                        entry(3, sale("a", JOAO, "martins-1", 100, "2026-01-01")),
                        entry(5, sale("b", JOAO, "martins-1", 200, "2026-01-01")))))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("entry 5 cannot follow entry 3");
        assertThat(database.appliedIndex()).isEqualTo(2);
        assertThat((boolean) database.read(view -> view.findSale("a").isPresent()))
                .isFalse();
        assertThat(database.apply(List.of(entry(3, sale("a", JOAO, "martins-1", 100, "2026-01-01")))))
                .hasSize(1);
    }

    @Test
    void unknownEntryIsRejectedNotSkipped() {
        assertThatThrownBy(() -> database.apply(List.of(new SalesDatabase.CommittedEntry(1, Value.of(new byte[] {9})))))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("if a newer release wrote it");
        assertThat(database.appliedIndex()).isZero();
    }

    @Test
    void olderDatabaseFileCatchesUpFromLog() throws Exception {
        loadSamples();
        Path early = dir.resolve("early.db");
        database.copyTo(early);
        List<SalesDatabase.CommittedEntry> rest = List.of(
                entry(3, sale("a", JOAO, "martins-1", 100, "2026-01-01")),
                entry(4, new Command.VoidSale("a", new Sale.Voiding(LUCAS, "r", 1))));
        database.apply(rest);
        String expected = dump(database, dir.resolve("sales.db"));
        try (SalesDatabase old = SalesDatabase.open(early, "n1")) {
            assertThat(old.appliedIndex()).isEqualTo(2);
            old.apply(rest);
            assertThat(dump(old, early)).isEqualTo(expected);
        }
    }

    @Test
    void copyReplacesOnlyOlderState() {
        loadSamples();
        Path copy = dir.resolve("copy.db");
        assertThat(database.copyTo(copy)).isEqualTo(new Position(0, 2));
        assertThat(DatabaseCopier.assignToNode(copy, "n2")).isEqualTo(new Position(0, 2));
        String expected = dump(database, dir.resolve("sales.db"));
        Path file = dir.resolve("other.db");
        try (SalesDatabase other = SalesDatabase.open(file, "n2")) {
            other.apply(List.of(openingEntry(1)));
            assertThat(other.installSnapshot(copy)).isTrue();
            assertThat(other.appliedIndex()).isEqualTo(2);
            assertThat(other.installedSnapshotPosition()).isEqualTo(new Position(0, 2));
            assertThat(dump(other, file)
                            .replaceAll("meta\\|(node|installed)\\|.*", "")
                            .strip())
                    .isEqualTo(expected.replaceAll("meta\\|(node|installed)\\|.*", "")
                            .strip());
            other.apply(List.of(entry(3, sale("a", JOAO, "martins-1", 100, "2026-01-01"))));
            Path old = dir.resolve("old.db");
            database.copyTo(old);
            assertThat(other.installSnapshot(old)).as("no newer").isFalse();
            assertThat(other.<Boolean>read(view -> view.findSale("a").isPresent()))
                    .isTrue();
        }
    }

    @Test
    void invalidCopyIsReportedWithoutAdviceToStopNode() throws Exception {
        Path file = Files.writeString(dir.resolve("copy.db"), "no database");

        assertThat(DatabaseCopier.findIntegrityProblems(file))
                .singleElement()
                .asString()
                .startsWith("the file is damaged or is not a sales database")
                .doesNotContain("stop the node");
    }

    @Test
    void verificationFindsWrongTotals() throws Exception {
        loadSamples();
        Path copy = dir.resolve("copy.db");
        database.copyTo(copy);
        assertThat(DatabaseCopier.findIntegrityProblems(copy)).isEmpty();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + copy);
                var statement = connection.createStatement()) {
            statement.execute("UPDATE sales SET cents = cents + 1 WHERE id = 'demo-1'");
        }
        assertThat(DatabaseCopier.findIntegrityProblems(copy))
                .hasSize(6)
                .first()
                .asString()
                .contains("but there are 9 sales and 1670.01");
    }

    @Test
    void verificationFindsMissingTotals() throws Exception {
        loadSamples();
        Path copy = dir.resolve("copy.db");
        database.copyTo(copy);
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + copy);
                var statement = connection.createStatement()) {
            statement.execute("DELETE FROM totals WHERE kind = 'V'");
            assertThat(DatabaseCopier.findIntegrityProblems(copy))
                    .containsExactly(
                            "the monthly totals of the sellers add up to 0 sales and 0.00, but there are 9 sales and 1670.00");
            statement.execute("DELETE FROM totals");
            assertThat(DatabaseCopier.findIntegrityProblems(copy)).hasSize(6);
        }
    }

    @Test
    void verificationAcceptsDatabaseWithoutSales() {
        Path copy = dir.resolve("copy.db");
        database.copyTo(copy);
        assertThat(DatabaseCopier.findIntegrityProblems(copy)).isEmpty();
    }

    @Test
    void makeDurableReturnsAppliedIndex() {
        loadSamples();
        assertThat(database.makeDurable()).isEqualTo(2);
    }

    @Test
    void databaseOfOtherNodeIsRejected() {
        assertThatThrownBy(() -> SalesDatabase.open(dir.resolve("sales.db"), "n2"))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("belongs to n1, not to n2");
    }

    @Test
    void fileThatIsNotADatabaseIsRejectedWithOneLineMessage() throws Exception {
        Path file = dir.resolve("garbage.db");
        Files.writeString(file, "this is not a database, it is a text of some length\n".repeat(50));
        assertThatThrownBy(() -> SalesDatabase.open(file, "n1"))
                .isInstanceOf(DatabaseException.class)
                .satisfies(e -> assertThat(e.getMessage().lines().count()).isEqualTo(1))
                .hasMessageContaining("cannot open")
                .hasMessageContaining("move sales.db, sales.db-wal and sales.db-shm away");
    }

    @Test
    void fullDiskRollsBackBatchAndIsReported() throws Exception {
        loadSamples();
        database.limitFileSize();
        String reason = "x".repeat(60_000);
        assertThatThrownBy(() -> database.apply(List.of(
                        entry(3, sale("a", JOAO, "martins-1", 100, "2026-01-01")),
                        entry(4, new Command.VoidSale("a", new Sale.Voiding(LUCAS, reason, 1))))))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("SQLITE_FULL")
                .hasMessageContaining("free up disk space");
        assertThat(database.appliedIndex()).isEqualTo(2);
        assertThat((boolean) database.read(view -> view.findSale("a").isPresent()))
                .isFalse();
    }

    @Test
    void newerSchemaIsRejected() throws Exception {
        database.close();
        Path file = dir.resolve("sales.db");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.execute("PRAGMA user_version = 99");
        }
        assertThatThrownBy(() -> SalesDatabase.open(file, "n1"))
                .hasMessageContaining("newer release (schema version 99");
        Files.delete(file);
        open();
    }

    /** The content of every table, in a fixed order. */
    static String dump(SalesDatabase database, Path file) {
        assertThat(database.makeDurable()).isEqualTo(database.appliedIndex());
        StringBuilder text = new StringBuilder();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            for (String table : List.of(
                    "meta",
                    "users",
                    "sessions",
                    "chains",
                    "stores",
                    "sales",
                    "audit",
                    "totals",
                    "batches",
                    "login_failures")) {
                try (var rows = statement.executeQuery("SELECT * FROM " + table + " ORDER BY 1")) {
                    while (rows.next()) {
                        text.append(table);
                        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                            Object value = rows.getObject(i);
                            text.append('|')
                                    .append(
                                            value instanceof byte[] bytes
                                                    ? Value.of(bytes).toString()
                                                    : value);
                        }
                        text.append('\n');
                    }
                }
            }
        } catch (java.sql.SQLException e) {
            throw new AssertionError(e);
        }
        return text.toString();
    }

    @Test
    void copyIsAccessibleToOwnerOnly() throws Exception {
        assumeTrue(dir.getFileSystem().supportedFileAttributeViews().contains("posix"));
        Path copy = dir.resolve("copy.db");
        database.copyTo(copy);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
                .isEqualTo("rw-------");
    }
}
