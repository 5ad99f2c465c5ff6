package dev.regente.election.jdbc;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import dev.regente.election.JdbcRegister;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Embedded databases behind HikariCP, which closes a connection whose driver refuses a network timeout. */
class EmbeddedDatabasesIT {
    private static final List<String> TABLES =
            List.of("regente_elections", "regente_candidates", "regente_slots", "regente_fencing");

    @TempDir
    Path directory;

    @BeforeAll
    static void discardDerbysLog() {
        System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:derby:memory:automatic;create=true, true",
        "jdbc:derby:memory:manual;create=true, false",
        // A user's schema does not exist before its first table.
        "jdbc:derby:memory:user;create=true;user=sa, true",
        "jdbc:h2:mem:postgres;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE, true",
        "jdbc:h2:DIRECTORY/automatic;WRITE_DELAY=0, true",
        "jdbc:h2:DIRECTORY/manual;WRITE_DELAY=0;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE, false"
    })
    void leaderIsElectedAndWritesThroughGuard(String url, boolean autoCommit) throws Exception {
        try (HikariDataSource pool = createPool(url)) {
            pool.setAutoCommit(autoCommit);
            long token = electLeader(pool);
            JdbcGuard guard = JdbcGuard.of("orders");
            guard.prepare(pool);
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(true);
                execute(connection, "CREATE TABLE written (token BIGINT)");
            }
            guard.inTransaction(pool, token, it -> execute(it, "INSERT INTO written VALUES (1)"));

            guard.seal(pool, token + 1);
            assertThatThrownBy(() -> guard.inTransaction(pool, token, it -> execute(it, "DELETE FROM written")))
                    .isInstanceOf(StaleTokenException.class);
            try (Connection connection = pool.getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT token FROM written")) {
                assertThat(rows.next()).isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:h2:DIRECTORY/default, Add ;WRITE_DELAY=0",
        "jdbc:h2:file:DIRECTORY/short;WRITE_DELAY=1, Add ;WRITE_DELAY=0",
        "jdbc:h2:DIRECTORY/lower;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE, Add ;WRITE_DELAY=0",
        "jdbc:hsqldb:mem:refused, HSQLDB is not supported",
        "jdbc:hsqldb:file:DIRECTORY/refused;shutdown=true, HSQLDB is not supported"
    })
    void unsafeDatabaseIsRefusedByElectionsGuardsAndJobs(String url, String message) {
        try (HikariDataSource pool = createPool(url)) {
            assertThatThrownBy(() -> electLeader(pool))
                    .isInstanceOf(ElectionStartException.class)
                    .hasMessageContaining(message);
            assertThatThrownBy(() -> JdbcGuard.of("orders").prepare(pool)).hasMessageContaining(message);
            assertThatThrownBy(() -> SlotStore.inDatabase(pool).read("report")).hasMessageContaining(message);
        }
    }

    @Test
    void tokensGoOnAfterCrashesOfH2WithTheAdvisedSetting() throws Exception {
        try (HikariDataSource pool = createPool("jdbc:h2:DIRECTORY/crash")) {
            assertThatThrownBy(() -> electLeader(pool)).hasMessageContaining(";WRITE_DELAY=0");
        }
        List<Long> tokens = new ArrayList<>();
        for (int crash = 0; crash < 3; crash++) {
            try (HikariDataSource pool = createPool("jdbc:h2:DIRECTORY/crash;WRITE_DELAY=0")) {
                tokens.add(electLeader(pool));
                // Closes the file without writing what is pending.
                execute(pool.getConnection(), "SHUTDOWN IMMEDIATELY");
            }
        }
        assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void tokensAndRunsGoOnAfterTheTablesHaveMovedFromHsqldb() throws Exception {
        try (HikariDataSource origin = createPool("jdbc:h2:mem:origin");
                HikariDataSource hsqldb = createPool("jdbc:hsqldb:mem:moved");
                HikariDataSource target = createPool("jdbc:h2:DIRECTORY/target;WRITE_DELAY=0")) {
            // This release cannot write to HSQLDB, so the rows get there from another database.
            long token = electLeader(origin);
            JdbcGuard guard = JdbcGuard.of("orders");
            guard.prepare(origin);
            guard.seal(origin, token);
            Slot run = new Slot(Instant.EPOCH, token, true);
            SlotStore.inDatabase(origin).replace("report", null, run);
            moveTables(origin, hsqldb);

            moveTables(hsqldb, target);
            assertThat(electLeader(target)).isGreaterThan(token);
            assertThat(SlotStore.inDatabase(target).read("report")).contains(run);
            try (Connection connection = target.getConnection()) {
                assertThat(guard.highest(connection)).isEqualTo(token);
            }
        }
    }

    private static void moveTables(DataSource from, DataSource to) throws SQLException {
        try (Connection source = from.getConnection();
                Connection target = to.getConnection()) {
            for (String definition : JdbcRegister.of(to).tableDefinitions()) {
                execute(target, definition);
            }
            execute(target, JdbcGuard.of("orders").tableDefinition());
            for (String table : TABLES) {
                try (Statement select = source.createStatement();
                        ResultSet rows = select.executeQuery("SELECT * FROM " + table)) {
                    int columns = rows.getMetaData().getColumnCount();
                    try (PreparedStatement insert = target.prepareStatement(
                            "INSERT INTO " + table + " VALUES (?" + ", ?".repeat(columns - 1) + ")")) {
                        while (rows.next()) {
                            for (int i = 1; i <= columns; i++) {
                                insert.setObject(i, rows.getObject(i));
                            }
                            insert.executeUpdate();
                        }
                    }
                }
            }
        }
    }

    private HikariDataSource createPool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url.replace("DIRECTORY", directory.toString()));
        pool.setMaximumPoolSize(3);
        return pool;
    }

    private static long electLeader(HikariDataSource pool) throws Exception {
        try (Election election = Election.builder("orders")
                .register(JdbcRegister.of(pool).withoutPort())
                .lease(Duration.ofMinutes(2))
                .build()
                .start()) {
            await("a leader", election::isLeader);
            return election.lead().orElseThrow().token();
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
