package dev.regente.election.contract;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.jdbc.TransactionReplay;
import dev.regente.election.runtime.CapturedLog;
import dev.regente.support.JdbcCall;
import dev.regente.support.MariaDb;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract on the installed MariaDB, with the stricter way of its driver to count rows. */
class MariaDbContractIT extends DatabaseContract {
    private static MariaDb server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = MariaDb.start(directory, "--innodb-flush-log-at-trx-commit=0", "--innodb-lock-wait-timeout=300");
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    String url() {
        return server.url("test") + "&useAffectedRows=true";
    }

    /** The driver's option {@code transactionReplay}. */
    @Nested
    class Replays {
        private JdbcGuard guard;
        private DataSource replaying;
        private long session;

        @BeforeEach
        void createTables() throws SQLException {
            database().execute("CREATE TABLE written (token BIGINT)");
            guard = database().sealedGuard(1);
            replaying = database().newPool(config -> {
                config.setJdbcUrl(url().replace("mariadb:", "mariadb:sequential:"));
                config.addDataSourceProperty("transactionReplay", "1");
            });
        }

        private void write(Connection connection) throws SQLException {
            session = Database.number(connection, "SELECT CONNECTION_ID()");
            Database.execute(connection, "INSERT INTO written VALUES (1)");
        }

        private void replaceLeader() throws SQLException {
            database().execute("KILL " + session);
            await(() -> database().number("SELECT COUNT(*) FROM information_schema.processlist WHERE id = " + session)
                    == 0);
            guard.seal(database().pool, 2);
        }

        private void assertFenced() throws SQLException {
            assertThat(database().number("SELECT COUNT(*) FROM written")).isZero();
            assertThat(database().number("SELECT token FROM regente_fencing")).isEqualTo(2);
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void replayBeforeEitherUpdateOfTheGuardIsRefused(int update) throws Exception {
            AtomicInteger updates = new AtomicInteger();
            DataSource paused = JdbcCall.intercept(replaying, call -> {
                if (call.hasName("executeUpdate")
                        && call.sql().contains("SET token")
                        && updates.incrementAndGet() == update) {
                    replaceLeader();
                }
                return call.proceed();
            });
            assertThatThrownBy(() -> GuardMethod.ADMIT_AT_COMMIT.commit(guard, paused, 1, this::write))
                    .isInstanceOf(StaleTokenException.class);
            assertFenced();
        }

        @Test
        void replayDuringTheWorkIsRefused() throws Exception {
            assertThatThrownBy(() -> guard.inTransaction(replaying, 1, connection -> {
                        write(connection);
                        replaceLeader();
                    }))
                    .hasMessageContaining("transactionReplay");
            assertFenced();
        }

        @Test
        void healthyTransactionsCommitAndWarnOnce() throws Exception {
            Field hasWarned = TransactionReplay.class.getDeclaredField("HAS_WARNED");
            hasWarned.setAccessible(true);
            ((AtomicBoolean) hasWarned.get(null)).set(false);
            try (CapturedLog log = new CapturedLog(TransactionReplay.class, "LOG")) {
                guard.seal(database().pool, 1);
                assertThat(log.lines).isEmpty();
                for (GuardMethod method : GuardMethod.values()) {
                    method.commit(guard, replaying, 1, this::write);
                    assertThat(log.lines).singleElement().asString().contains("transactionReplay");
                }
            }
            assertThat(database().number("SELECT COUNT(*) FROM written")).isEqualTo(GuardMethod.values().length);
        }
    }
}
