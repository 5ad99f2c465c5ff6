package dev.regente.election.contract;

import static dev.regente.election.contract.Database.execute;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.jdbc.Dialect;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.support.JdbcCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The transaction at the commit is the one that began, for guards and for jobs. */
abstract class TransactionContract {
    /** No stall of the machine is that long. */
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Supplier<Database> databases;
    private Database database;

    /** What work does between two writes. */
    enum Between {
        NOTHING,
        CAUGHT_ERROR,
        ERROR_BEHIND_SAVEPOINT,
        ROLLBACK,
        COMMIT,
        AUTO_COMMIT,
        DDL
    }

    TransactionContract(Supplier<Database> databases) {
        this.databases = databases;
    }

    @BeforeEach
    void createTables() throws SQLException {
        database = databases.get();
        database.execute("CREATE TABLE written (token BIGINT PRIMARY KEY)");
    }

    private void work(Connection connection, Between between) throws SQLException {
        execute(connection, "INSERT INTO written VALUES (1)");
        switch (between) {
            case NOTHING -> {}
            case CAUGHT_ERROR -> ignoreError(connection, "INSERT INTO written VALUES (1)");
            case ERROR_BEHIND_SAVEPOINT -> {
                var savepoint = connection.setSavepoint();
                ignoreError(connection, "INSERT INTO written VALUES (1)");
                connection.rollback(savepoint);
            }
            case ROLLBACK -> connection.rollback();
            case COMMIT -> connection.commit();
            case AUTO_COMMIT -> {
                connection.setAutoCommit(true);
                return;
            }
            case DDL -> execute(connection, "CREATE TABLE extra (id INT PRIMARY KEY)");
        }
        ignoreError(connection, "INSERT INTO written VALUES (2)");
    }

    private static boolean ignoreError(Connection connection, String sql) {
        return catchThrowable(() -> execute(connection, sql)) != null;
    }

    private boolean endsTransaction(Between between) {
        return switch (between) {
            case NOTHING, ERROR_BEHIND_SAVEPOINT -> false;
            case CAUGHT_ERROR -> database.dialect == Dialect.POSTGRESQL;
            case DDL -> database.dialect != Dialect.POSTGRESQL && database.dialect != Dialect.SQLITE;
            case ROLLBACK, COMMIT, AUTO_COMMIT -> true;
        };
    }

    private void assertOutcome(Between between, Throwable failure) throws SQLException {
        if (endsTransaction(between)) {
            assertThat(failure).isInstanceOf(SQLException.class).hasMessageContaining("the transaction ended");
            assertThat(database.number("SELECT COUNT(*) FROM written WHERE token = 2"))
                    .isZero();
        } else {
            assertThat(failure).isNull();
            assertThat(database.number("SELECT COUNT(*) FROM written")).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource
    void guardCommitsOnlyTheTransactionThatBegan(Between between) throws Exception {
        JdbcGuard guard = database.sealedGuard(5);
        assertOutcome(between, catchThrowable(() -> guard.inTransaction(database.pool, 5, it -> work(it, between))));
    }

    @ParameterizedTest
    @EnumSource
    void guardAtCommitCommitsOnlyTheTransactionThatBegan(Between between) throws Exception {
        JdbcGuard guard = database.sealedGuard(5);
        assertOutcome(
                between,
                catchThrowable(() -> guard.runFencedAtCommit(database.pool, 5, LONG, it -> work(it, between))));
        assertThat(database.number("SELECT COUNT(*) FROM regente_fencing")).isEqualTo(1);
    }

    @Test
    void guardAtCommitSealsBeforeTheWorkAndChecksAtTheCommit() throws Exception {
        JdbcGuard guard = database.sealedGuard(5);
        assertThatThrownBy(() -> guard.runFencedAtCommit(database.pool, 6, LONG, connection -> {
                    assertThat(database.number("SELECT token FROM regente_fencing"))
                            .isEqualTo(6);
                    execute(connection, "INSERT INTO written VALUES (6)");
                    guard.seal(database.pool, 7);
                }))
                .isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(() -> guard.runFencedAtCommit(database.pool, 6, LONG, connection -> {
                    throw new AssertionError("the work has begun");
                }))
                .isInstanceOf(StaleTokenException.class);
        assertThat(database.number("SELECT COUNT(*) FROM written")).isZero();
    }

    @Test
    void oldTokenDoesNotRestoreARowThatVanishesAfterItsFirstRead() throws Exception {
        JdbcGuard guard = database.sealedGuard(5);
        AtomicInteger borrows = new AtomicInteger();
        DataSource deleting = JdbcCall.intercept(database.pool, call -> {
            if (call.hasName("getConnection") && borrows.incrementAndGet() == 2) {
                database.execute("DELETE FROM regente_fencing");
            }
            return call.proceed();
        });
        assertThatThrownBy(() -> guard.runFencedAtCommit(deleting, 4, LONG, it -> {}))
                .hasMessageContaining("has no row");
        assertThat(database.number("SELECT COUNT(*) FROM regente_fencing")).isZero();
    }

    @Test
    void onlySealWritesAVanishedRowAgain() throws Exception {
        JdbcGuard guard = database.sealedGuard(5);
        for (Database.Step seal :
                List.<Database.Step>of(() -> guard.seal(database.pool, 5), () -> guard.seal(database.pool, 5, LONG))) {
            database.execute("DELETE FROM regente_fencing");
            assertThatThrownBy(() -> guard.inTransaction(database.pool, 4, it -> {}))
                    .hasMessageContaining("has no row");
            assertThatThrownBy(() -> guard.runFencedAtCommit(database.pool, 4, LONG, it -> {}))
                    .hasMessageContaining("has no row");
            seal.run();
            assertThat(database.number("SELECT token FROM regente_fencing")).isEqualTo(5);
        }
    }

    @ParameterizedTest
    @EnumSource
    void jobCommitsOnlyTheTransactionThatBegan(Between between) throws Exception {
        JobNode.Slots slots = new JobNode.Slots();
        JobNode node = new JobNode(ScheduledJob.inTransaction(
                "pay", slots, SlotStore.inDatabase(database.pool), (slot, it) -> work(it, between)));
        slots.addDue();
        assertThat(node.lead(1)).isEqualTo(node.successes.size());
        assertThat(node.successes.size() + node.failures.size()).as("attempts").isEqualTo(1);
        assertOutcome(between, node.failures.isEmpty() ? null : node.failures.get(0));
        assertThat(node.job.whyNotRunning().isPresent()).isEqualTo(endsTransaction(between));
    }

    /** InnoDB rolls back the lighter of two transactions, and its connection goes on in a new one. */
    @Test
    void nothingIsWrittenAfterCaughtDeadlockAndNewerSeal() throws Exception {
        assumeTrue(database.dialect == Dialect.MYSQL, "only InnoDB goes on after a deadlock");
        JdbcGuard guard = database.sealedGuard(5);
        database.execute("CREATE TABLE stock (id INT PRIMARY KEY, n INT)");
        for (int id = 1; id <= 60; id++) {
            database.execute("INSERT INTO stock VALUES (" + id + ", 0)");
        }
        try (Connection other = database.connect()) {
            other.setAutoCommit(false);
            execute(other, "UPDATE stock SET n = 1 WHERE id > 1");
            assertThatThrownBy(() -> guard.inTransaction(database.pool, 5, connection -> {
                        execute(connection, "UPDATE stock SET n = 2 WHERE id = 1");
                        Future<?> waits =
                                database.inBackground(() -> execute(other, "UPDATE stock SET n = 1 WHERE id = 1"));
                        await(() -> database.waitingSessions() == 1);
                        assertThat(ignoreError(connection, "UPDATE stock SET n = 2 WHERE id = 2"))
                                .isTrue();
                        waits.get();
                        guard.seal(database.pool, 6);
                        execute(connection, "INSERT INTO written VALUES (5)");
                    }))
                    .hasMessageContaining("the transaction ended");
        }
        assertThat(database.number("SELECT COUNT(*) FROM written")).isZero();
    }

    /** The {@code DataSource} hands out the connection of its caller's transaction, as Spring's transaction-aware one does. */
    @Test
    void callersTransactionStaysWhole() throws Exception {
        try (Connection callers = database.connect()) {
            DataSource aware = Database.sharing(callers);
            JdbcGuard guard = JdbcGuard.of("orders");
            guard.prepare(aware);
            JobNode.Slots slots = new JobNode.Slots();
            JobNode node = new JobNode(
                    ScheduledJob.inTransaction("pay", slots, SlotStore.inDatabase(aware), (slot, it) -> {}));
            slots.addDue();

            callers.setAutoCommit(false);
            execute(callers, "INSERT INTO written VALUES (1)");
            String refusal = "in the middle of a transaction";
            assertThatThrownBy(() -> guard.seal(aware, 5)).hasMessageContaining(refusal);
            assertThatThrownBy(() -> guard.prepare(aware)).hasMessageContaining(refusal);
            assertThatThrownBy(() -> new Candidate(aware)).hasMessageContaining(refusal);
            assertThat(node.lead(1)).isZero();
            assertThat(node.failures).singleElement().asString().contains(refusal);

            assertThat(Database.number(callers, "SELECT COUNT(*) FROM written")).isEqualTo(1);
            callers.rollback();
            assertThat(database.number("SELECT COUNT(*) FROM written")).isZero();
        }
    }

    /** On MySQL, the pool's own query of a table leaves a transaction open on a new connection. */
    @Test
    void transactionOfThePoolIsNotTakenForTheCallers() throws Exception {
        Supplier<HikariDataSource> pools = () -> database.newPool(config -> {
            config.setAutoCommit(false);
            config.setMaximumPoolSize(1);
            config.setConnectionInitSql("SELECT COUNT(*) FROM written");
        });
        JdbcGuard guard = JdbcGuard.of("orders");
        guard.prepare(pools.get());

        HikariDataSource pool = pools.get();
        guard.seal(pool, 5);
        pool.getHikariPoolMXBean().softEvictConnections();
        guard.inTransaction(pool, 5, connection -> execute(connection, "INSERT INTO written VALUES (5)"));
        assertThat(database.number("SELECT COUNT(*) FROM written")).isEqualTo(1);
    }

    @Test
    void sealWaitsOnlyForTransactionsThatAreOpen() throws Exception {
        JdbcGuard guard = database.sealedGuard(1);
        assertThat(database.waitingSessions()).isZero();
        try (Connection open = database.connect()) {
            open.setAutoCommit(false);
            guard.admit(open, 1);
            Future<?> seal = database.inBackground(() -> guard.seal(database.pool, 2));
            await(() -> database.waitingSessions() == 1);
            Future<?> later = database.inBackground(() -> guard.inTransaction(database.pool, 1, connection -> {}));
            await(() -> later.isDone() || database.waitingSessions() == 2);
            open.commit();
            seal.get();
            assertThatThrownBy(later::get).hasCauseInstanceOf(StaleTokenException.class);
        }
    }

    /** Galera certifies only rows that a transaction has changed. */
    @Test
    void transactionUnderKnownTokenChangesTheRow() throws Exception {
        assumeTrue(database.dialect == Dialect.MYSQL, "only MySQL skips an update that changes nothing");
        JdbcGuard guard = database.sealedGuard(5);
        try (Connection connection = database.connect()) {
            connection.setAutoCommit(false);
            String changes = "SHOW SESSION STATUS LIKE 'Handler_update'";
            long before = Database.number(connection, changes);
            guard.admit(connection, 5);
            assertThat(Database.number(connection, changes)).isGreaterThan(before);
            assertThat(guard.highest(connection)).isEqualTo(5);
        }
    }
}
