package dev.regente.election.contract;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.util.DriverDataSource;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.jdbc.Dialect;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.support.FaultyDataSource;
import dev.regente.support.JdbcCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The library leaves nothing behind: no waiting session, no useless connection, no setting. */
abstract class SessionContract {
    private static final Slot DONE = new Slot(Instant.EPOCH, 1, true);
    private static final Slot OPEN = new Slot(Instant.EPOCH, 2, false);

    private final Supplier<Database> databases;
    private Database database;

    SessionContract(Supplier<Database> databases) {
        this.databases = databases;
    }

    @BeforeEach
    void open() {
        database = databases.get();
    }

    /** The silent connection either loses the request, or only the answer. It stays silent until the end of the test. */
    @ParameterizedTest
    @CsvSource({"getConnection, false", "executeUpdate, false", "executeUpdate, true"})
    void renewalSucceedsBesideOneSilentConnection(String silentCall, boolean isCarriedOut) throws Exception {
        AtomicBoolean isArmed = new AtomicBoolean();
        CountDownLatch end = new CountDownLatch(1);
        Candidate leader = new Candidate(JdbcCall.intercept(database.pool, call -> {
            if (!call.hasName(silentCall) || !isArmed.getAndSet(false)) {
                return call.proceed();
            }
            if (isCarriedOut) {
                call.proceed();
            }
            end.await();
            throw new SQLException("the socket has timed out, for the test", "08006");
        }));
        LeaseRow held = leader.change(leader.read(), leader.row(1, 1));
        try {
            isArmed.set(true);
            assertThat(leader.change(held, leader.row(1, 2))).isEqualTo(leader.row(1, 2));
            assertThat(isArmed).isFalse();
            assertThat(leader.change(leader.row(1, 2), leader.row(1, 3))).isEqualTo(leader.row(1, 3));
        } finally {
            end.countDown();
        }
    }

    /** Watches below the pool, because HikariCP adds a rollback if a connection without auto-commit was used in any way. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void renewalSendsOnlyItsUpdateAndHasNetworkTimeout(boolean autoCommit) throws Exception {
        Set<String> sent = ConcurrentHashMap.newKeySet();
        DataSource driver = new DriverDataSource(database.url, null, new Properties(), null, null);
        DataSource watched = JdbcCall.intercept(driver, call -> {
            if (call.name().matches("execute.*|commit|rollback")) {
                sent.add(call.name() + " " + call.sql());
            }
            if (call.hasName("executeUpdate") && database.dialect != Dialect.H2) {
                assertThat(call.connection().getNetworkTimeout()).isPositive();
            }
            return call.proceed();
        });
        Candidate leader = new Candidate(database.newPool(config -> {
            config.setDataSource(watched);
            config.setAutoCommit(autoCommit);
        }));
        LeaseRow held = leader.change(leader.read(), leader.row(1, 1));
        sent.clear();
        leader.change(leader.change(held, leader.row(1, 2)), leader.row(1, 3));
        // On a busy machine a renewal is sent again, and the slower attempt then reads the row.
        assertThat(sent)
                .isNotEmpty()
                .allMatch(call -> call.matches("execute\\w+ (UPDATE|SELECT) .*regente_elections.*"));
    }

    @Test
    void statementsThatWaitForLockEndOnTheServer() throws Exception {
        assertThat(database.waitingSessions()).isZero();
        Candidate candidate = new Candidate(database.pool);
        LeaseRow free = candidate.read();
        SlotStore slots = SlotStore.inDatabase(database.pool);
        slots.replace("job", null, DONE);
        try (Connection forgotten = database.connect()) {
            forgotten.setAutoCommit(false);
            Database.execute(forgotten, "SELECT term FROM regente_elections FOR UPDATE");
            Database.execute(forgotten, "SELECT token FROM regente_slots FOR UPDATE");
            for (Future<?> write : List.of(
                    database.inBackground(() -> candidate.change(free, candidate.row(1, 1))),
                    database.inBackground(() -> slots.replace("job", DONE, OPEN)))) {
                assertThatThrownBy(write::get).hasCauseInstanceOf(SQLException.class);
            }
            await(() -> database.waitingSessions() == 0);
        }
        assertThat(candidate.read()).isEqualTo(free);
        assertThat(slots.read("job")).contains(DONE);
    }

    /** The target of a transfer hears of the release before it is written. A refusal that shows the expected row would cost it a timeout. */
    @Test
    void rowThatArrivesJustAfterARefusedWriteIsReplaced() throws Exception {
        FaultyDataSource ofTarget = new FaultyDataSource(database.pool);
        Candidate leader = new Candidate(database.pool);
        Candidate target = new Candidate(ofTarget.dataSource());
        LeaseRow held = leader.change(leader.read(), leader.row(1, 1));
        LeaseRow released = new LeaseRow(1, null, 0, 2);
        ofTarget.runBeforeNextQuery(() -> leader.change(held, released));
        assertThat(target.change(released, target.row(2, 3))).isEqualTo(target.row(2, 3));
    }

    /** After a failover the pool's open connections only read, and new ones write. */
    @Test
    void connectionThatHasBecomeReadOnlyIsDiscarded() throws Exception {
        DataSource pool = database.newPool(config -> config.setMaximumPoolSize(1));
        JdbcGuard guard = database.sealedGuard(1);
        Candidate candidate = new Candidate(pool);
        LeaseRow free = candidate.read();
        SlotStore slots = SlotStore.inDatabase(pool);
        slots.replace("job", null, DONE);
        for (Database.Step write : List.<Database.Step>of(
                () -> candidate.change(free, candidate.row(1, 1)),
                () -> slots.replace("job", DONE, OPEN),
                () -> guard.seal(pool, 2))) {
            try (Connection connection = pool.getConnection()) {
                database.demote(connection);
            }
            assertThatThrownBy(write::run).isInstanceOf(SQLException.class);
            write.run();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void settingsOfBorrowedConnectionAreRestored(boolean autoCommit) throws Exception {
        try (Connection only = database.connect()) {
            only.setAutoCommit(autoCommit);
            only.setNetworkTimeout(Runnable::run, 250_000);
            List<Object> before = settings(only);
            DataSource pool = Database.sharing(only);
            JdbcGuard guard = JdbcGuard.of("orders");
            JobNode.Slots slots = new JobNode.Slots();
            JobNode node =
                    new JobNode(ScheduledJob.inTransaction("job", slots, SlotStore.inDatabase(pool), (slot, it) -> {}));
            slots.addDue();
            for (Database.Step use : List.<Database.Step>of(
                    () -> guard.prepare(pool),
                    () -> guard.seal(pool, 2),
                    () -> assertThatThrownBy(() -> guard.seal(pool, 1)).hasMessageContaining("stale"),
                    () -> assertThat(node.lead(1)).isEqualTo(1),
                    () -> new Candidate(pool).read())) {
                use.run();
                assertThat(settings(only)).isEqualTo(before);
            }
        }
    }

    private static List<Object> settings(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return List.of(connection.getAutoCommit(), connection.getNetworkTimeout(), statement.getQueryTimeout());
        }
    }
}
