package dev.regente.election.contract;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.support.Postgres;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The contract on a PostgreSQL that is started for it, and what only PostgreSQL has. */
class PostgresContractIT extends DatabaseContract {
    private static final String WAITS_FOR_STANDBY = " FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    private static Postgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = Postgres.start("synchronous_commit=on");
    }

    @AfterAll
    static void stop() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    String url() {
        return postgres.url();
    }

    /** Otherwise a busy server would run one transaction after the other. */
    @Test
    void transactionsOfSameTokenRunConcurrently() throws Exception {
        JdbcGuard guard = database().sealedGuard(5);
        CountDownLatch both = new CountDownLatch(2);
        Database.Step transaction = () -> guard.inTransaction(database().pool, 5, connection -> {
            both.countDown();
            both.await();
        });
        Future<?> first = database().inBackground(transaction);
        database().inBackground(transaction).get();
        first.get();
        assertThat(both.getCount()).isZero();
    }

    /** A killed backend rolls back its transaction and releases its locks. */
    @Test
    void lostConnectionDoesNotBlockNewerToken() throws Exception {
        JdbcGuard guard = database().sealedGuard(1);
        try (var old = database().connect()) {
            old.setAutoCommit(false);
            guard.admit(old, 1);
            database().execute("SELECT pg_terminate_backend(" + Database.number(old, "SELECT pg_backend_pid()") + ")");
            guard.seal(database().pool, 2);
        }
        assertThat(database().number("SELECT token FROM regente_fencing")).isEqualTo(2);
    }

    /** A new table would be created in the first schema of the path, and hide the one with the tokens. */
    @Test
    void tableLaterInTheSearchPathIsUsed() throws Exception {
        JdbcGuard guard = database().sealedGuard(50);
        database().execute("CREATE SCHEMA " + Database.TENANT);
        DataSource restarted =
                database().newPool(it -> it.setConnectionInitSql("SET search_path = " + Database.TENANT + ", public"));
        guard.prepare(restarted);
        assertThatThrownBy(() -> guard.seal(restarted, 7)).isInstanceOf(StaleTokenException.class);
        assertThat(database().tenantTables()).isZero();
    }

    /** The time limit cancels the wait for the standby, so that the commit succeeds and is visible; here even without a warning. */
    @Test
    void writeThatNoStandbyHasConfirmsNoLeader() throws Exception {
        DataSource quiet = database().newPool(it -> it.setConnectionInitSql("SET client_min_messages = error"));
        Candidate candidate = new Candidate(quiet);
        LeaseRow free = candidate.read();
        LeaseRow taken = candidate.row(1, 1);
        withDeadStandby(() -> {
            assertThatThrownBy(() -> candidate.change(free, taken)).isInstanceOf(SQLException.class);
            await(() -> database().number("SELECT term FROM regente_elections") == 1);
            assertThatThrownBy(candidate::read).isInstanceOf(SQLException.class);
            await(() -> database().number("SELECT COUNT(*)" + WAITS_FOR_STANDBY) == 0);
        });
        assertThat(candidate.read()).isEqualTo(taken);
    }

    @Test
    void writeThatAnAdministratorCancelsTakesNoSlot() throws Exception {
        SlotStore slots = SlotStore.inDatabase(database().pool);
        Slot done = new Slot(Instant.EPOCH, 1, true);
        slots.replace("job", null, done);
        withDeadStandby(() -> {
            Future<?> take =
                    database().inBackground(() -> slots.replace("job", done, new Slot(Instant.EPOCH, 2, false)));
            await(() ->
                    database().number("SELECT COUNT(pg_cancel_backend(pid))" + WAITS_FOR_STANDBY) > 0 || take.isDone());
            assertThatThrownBy(take::get).hasCauseInstanceOf(SQLException.class);
        });
    }

    private void withDeadStandby(Database.Step step) throws Exception {
        database().execute("CREATE TABLE written (token BIGINT)");
        try {
            setStandby("nobody");
            // commits wait only once the checkpointer has read the setting too
            await(() -> {
                Future<?> write = database().inBackground(() -> {
                    try (var connection = database().pool.getConnection()) {
                        Database.execute(connection, "INSERT INTO written VALUES (1)");
                    }
                });
                await(() -> write.isDone() || database().number("SELECT COUNT(*)" + WAITS_FOR_STANDBY) > 0);
                boolean waits = database().number("SELECT COUNT(pg_cancel_backend(pid))" + WAITS_FOR_STANDBY) > 0;
                write.get();
                return waits;
            });
            step.run();
        } finally {
            setStandby("");
            database().execute("INSERT INTO written VALUES (1)");
        }
    }

    private void setStandby(String name) throws SQLException {
        database().execute("ALTER SYSTEM SET synchronous_standby_names = '" + name + "'");
        database().execute("SELECT pg_reload_conf()");
    }
}
