package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Lead;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.support.JdbcCall;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

public class SlotStoreTest {
    @TempDir
    Path directory;

    /** Checks what every store must do. Public for tests that start other databases. */
    public static void keepsTheLastSlotOfEachJob(SlotStore store) throws Exception {
        Slot first = new Slot(Instant.parse("2027-01-02T03:04:05.678Z"), 7, false);
        Slot second = new Slot(first.time(), 7, true);
        assertThat(store.read("report")).isEmpty();
        assertThat(store.replace("report", null, first)).isTrue();
        assertThat(store.replace("report", null, second)).isFalse();
        assertThat(store.read("report")).contains(first);
        assertThat(store.replace("report", second, first)).isFalse();
        assertThat(store.replace("report", first, second)).isTrue();
        assertThat(store.read("report")).contains(second);
        assertThat(store.read("Report ação '; --")).isEmpty();
        assertThat(store.replace("Report ação '; --", null, first)).isTrue();
        assertThat(store.read("Report ação '; --")).contains(first);
        assertThat(store.read("report")).contains(second);
        assertThat(winners(store, second)).isEqualTo(1);
        if (store instanceof JdbcSlots database) {
            assertThat(database.findNamesWithToken(7)).containsExactly("Report ação '; --");
        }
    }

    /** Returns how many of several threads take the next slot. */
    private static long winners(SlotStore store, Slot last) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Callable<Boolean>> takers = new ArrayList<>();
            for (int token = 11; token <= 14; token++) {
                Slot next = new Slot(last.time().plusSeconds(1), token, false);
                takers.add(() -> store.replace("report", last, next));
            }
            long winners = 0;
            for (Future<Boolean> taker : threads.invokeAll(takers)) {
                winners += taker.get() ? 1 : 0;
            }
            return winners;
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void storeWorksInFiles() throws Exception {
        SlotStore store = SlotStore.inFiles(directory.resolve("new/slots"));
        keepsTheLastSlotOfEachJob(store);
        Files.writeString(directory.resolve("new/slots/report.slot"), "torn");
        assertThatThrownBy(() -> store.read("report"))
                .hasMessageContaining(
                        "report.slot is damaged: expected a time, a token and true or false, but found 'torn'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"REGULAR", "MySQL", "Oracle", "MSSQLServer", "PostgreSQL"})
    void storeWorksInDatabases(String mode) throws Exception {
        keepsTheLastSlotOfEachJob(SlotStore.inDatabase(h2(mode)).inTable("night_slots"));
    }

    @Test
    void clustersKeepTheirSlotsApart() throws Exception {
        JdbcSlots shared = SlotStore.inDatabase(h2("REGULAR")).inTable("shared");
        Slot old = new Slot(Instant.EPOCH, 900, true);
        assertThat(shared.read("report")).isEmpty();
        assertThat(shared.replace("report", null, old)).isTrue();
        keepsTheLastSlotOfEachJob(shared.inCluster("orders"));
        keepsTheLastSlotOfEachJob(shared.inCluster("invoices"));
        assertThat(shared.read("report")).contains(old);

        String longest = "r".repeat(SlotStore.LONGEST_NAME);
        for (String cluster : List.of("c".repeat(64), "c".repeat(63) + "d")) {
            assertThat(shared.inCluster(cluster).read(longest)).isEmpty();
            assertThat(shared.inCluster(cluster).replace(longest, null, old)).isTrue();
            assertThat(shared.inCluster(cluster).read(longest)).contains(old);
        }
    }

    private static DataSource h2(String mode) {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:slots" + mode + ";MODE=" + mode + ";DB_CLOSE_DELAY=-1");
        return database;
    }

    /** The slot of interrupted work is taken again by the same leader: the row keeps its values. */
    @Test
    void slotIsReplacedByItselfAlthoughDriverCountsOnlyChangedRows() throws Exception {
        DataSource database = h2("MySQL");
        SlotStore store = SlotStore.inDatabase(countsChangedRows(database)).inTable("changed");
        Slot slot = new Slot(Instant.EPOCH, 7, false);
        assertThat(store.read("report")).isEmpty();
        assertThat(store.replace("report", null, slot)).isTrue();
        assertThat(store.replace("report", slot, slot)).isTrue();
        Slot other = new Slot(Instant.EPOCH, 8, false);
        assertThat(store.replace("report", other, other)).isFalse();
    }

    /** Two nodes take the first slot of a job at the same time, and the pool's connections do not commit by themselves. */
    @Test
    void firstSlotIsTakenOnceWithoutAutoCommit() throws Exception {
        DataSource database = JdbcCall.intercept(h2("REGULAR"), call -> {
            Object result = call.proceed();
            if (result instanceof Connection connection) {
                connection.setAutoCommit(false);
            }
            return result;
        });
        keepsTheLastSlotOfEachJob(SlotStore.inDatabase(database).inTable("by_hand"));
    }

    /** MySQL's driver with {@code useAffectedRows=true}: an update that changes nothing returns 0. */
    private static DataSource countsChangedRows(DataSource database) {
        return JdbcCall.intercept(database, call -> {
            Object result = call.proceed();
            return call.hasName("executeUpdate") && call.sql().contains("UPDATE") ? 0 : result;
        });
    }

    private SQLiteDataSource sqlite() {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("slots.db"));
        database.getConfig().setBusyTimeout(60_000);
        return database;
    }

    @Test
    void storeWorksInSqlite() throws Exception {
        keepsTheLastSlotOfEachJob(SlotStore.inDatabase(sqlite()));
    }

    /** The work fails after its first write: that write is rolled back, and the slot is tried again. */
    @Test
    void workInTransactionOfSlotIsDoneExactlyOnce() throws Exception {
        DataSource database = h2("REGULAR");
        execute(database, "CREATE TABLE invoices (slot VARCHAR(40))");
        List<Instant> tries = new ArrayList<>();
        ScheduledJob job = ScheduledJob.inTransaction(
                "invoices",
                Schedule.every(Duration.ofMillis(1)),
                SlotStore.inDatabase(database),
                (slot, connection) -> {
                    tries.add(slot);
                    try (Statement insert = connection.createStatement()) {
                        insert.execute("INSERT INTO invoices VALUES ('" + slot + "')");
                    }
                    if (tries.size() % 2 == 1) {
                        throw new IllegalStateException("out of paper");
                    }
                });
        int ran = 0;
        while (ran < 5) {
            ran += job.runDue(
                    new LeadOnly(() -> tries.size() < 10 ? Optional.of(Lead.of(3, () -> true)) : Optional.empty()));
        }
        assertThat(count(database)).isEqualTo(ran);
    }

    private static void execute(DataSource database, String sql) throws Exception {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int count(DataSource database) throws Exception {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(DISTINCT slot) FROM invoices")) {
            row.next();
            return row.getInt(1);
        }
    }
}
