package dev.regente.election.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.runtime.RegistrationException;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.support.FaultyDataSource;
import dev.regente.support.FaultyDataSource.Fault;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fails each JDBC call of a scenario in turn, in each way, and checks the promises. A seed ({@code -Dregente.seed}) chooses a second call
 * that fails soon after, and who leads then.
 */
abstract class FaultContract {
    private static final long SEED = Long.getLong("regente.seed", 1);
    private static final int FEWEST_CALLS = 5;

    private final Supplier<Database> databases;
    private Database database;

    /** Runs once with the faults of this source, and checks the result. */
    @FunctionalInterface
    private interface Scenario {
        void run(FaultyDataSource faulty, Random random) throws Exception;
    }

    FaultContract(Supplier<Database> databases) {
        this.databases = databases;
    }

    static List<Fault> faults() {
        return List.of(Fault.ERROR_BEFORE, Fault.LOST_ANSWER, Fault.ABORTED);
    }

    @BeforeEach
    void createTables() throws Exception {
        database = databases.get();
        database.execute("CREATE TABLE written (token BIGINT PRIMARY KEY)");
        database.sealedGuard(1);
        SlotStore.inDatabase(database.pool).read("job");
        new Candidate(database.pool).read();
    }

    private void failEachCall(Fault fault, Scenario scenario) throws Exception {
        Random random = new Random(SEED + fault.name().hashCode());
        for (int call = 0; ; call++) {
            for (String table : List.of("written", "regente_slots", "regente_elections", "regente_candidates")) {
                database.execute("DELETE FROM " + table);
            }
            Set<Integer> calls = random.nextBoolean() ? Set.of(call) : Set.of(call, call + 1 + random.nextInt(12));
            FaultyDataSource faulty = new FaultyDataSource(database.pool);
            faulty.injectFault(fault, calls);
            try {
                scenario.run(faulty, random);
                assertThat(faulty.openConnectionCount())
                        .as("connections that were not given back")
                        .isZero();
            } catch (AssertionError | Exception e) {
                throw new AssertionError(
                        "seed " + SEED + ", " + fault + " at the calls " + calls + faulty.failedCalls(), e);
            }
            if (faulty.failedCalls().isEmpty()) {
                assertThat(call).isGreaterThan(FEWEST_CALLS);
                return;
            }
        }
    }

    /** Work that catches every error, and goes on. Returns the number of rows of which it was told that they are written. */
    private static int writeTwoRows(Connection connection, long first) {
        int written = 0;
        for (long row = first; row < first + 2; row++) {
            String insert = "INSERT INTO written VALUES (" + row + ")";
            written += catchThrowable(() -> Database.execute(connection, insert)) == null ? 1 : 0;
        }
        return written;
    }

    @ParameterizedTest
    @MethodSource("faults")
    void guardCommitsAllOrNothingAndNoStaleToken(Fault fault) throws Exception {
        JdbcGuard guard = JdbcGuard.of("orders");
        failEachCall(fault, (faulty, random) -> {
            database.execute("UPDATE regente_fencing SET token = 5");
            long token = 5L + random.nextInt(2);
            AtomicInteger told = new AtomicInteger();
            Throwable failure = catchThrowable(() -> {
                guard.prepare(faulty.dataSource());
                guard.inTransaction(faulty.dataSource(), token, connection -> told.set(writeTwoRows(connection, 10)));
            });
            long rows = database.number("SELECT COUNT(*) FROM written");
            long stored = database.number("SELECT token FROM regente_fencing");
            if (failure == null) {
                assertThat(List.of(rows, stored)).containsExactly((long) told.get(), token);
            } else {
                assertThat(failure).isInstanceOf(SQLException.class);
                boolean isCommitted = fault == Fault.LOST_ANSWER
                        && faulty.failedCalls().get(0).equals("commit");
                assertThat(List.of(rows, stored)).containsExactly(isCommitted ? 2L : 0L, isCommitted ? token : 5L);
            }
            assertThat(catchThrowable(() -> guard.inTransaction(faulty.dataSource(), 4, it -> writeTwoRows(it, 20))))
                    .isInstanceOfAny(StaleTokenException.class, SQLException.class);
            assertThat(database.number("SELECT COUNT(*) FROM written")).isEqualTo(rows);
        });
    }

    @ParameterizedTest
    @MethodSource("faults")
    void guardAtCommitCommitsAllOrNothing(Fault fault) throws Exception {
        JdbcGuard guard = JdbcGuard.of("orders");
        failEachCall(fault, (faulty, random) -> {
            database.execute("UPDATE regente_fencing SET token = 5");
            AtomicInteger told = new AtomicInteger();
            Throwable failure = catchThrowable(() -> guard.runFencedAtCommit(
                    faulty.dataSource(),
                    5,
                    Duration.ofMinutes(5),
                    connection -> told.set(writeTwoRows(connection, 10))));
            long rows = database.number("SELECT COUNT(*) FROM written");
            if (failure == null) {
                assertThat(rows).isEqualTo(told.get());
            } else {
                assertThat(failure).isInstanceOf(SQLException.class);
                boolean isCommitted = fault == Fault.LOST_ANSWER
                        && faulty.failedCalls().get(0).equals("commit");
                assertThat(rows).isEqualTo(isCommitted ? 2 : 0);
            }
        });
    }

    /** On Galera, a seal loses against transactions of the old leader on other nodes. */
    @Test
    void sealIsRepeatedAfterConflict() throws Exception {
        failEachCall(Fault.ABORTED, (faulty, random) -> {
            database.execute("UPDATE regente_fencing SET token = 5");
            Throwable failure = catchThrowable(() -> JdbcGuard.of("orders").seal(faulty.dataSource(), 6));
            // only a conflict inside the transaction is repeated
            if (faulty.failedCalls().equals(List.of("commit"))
                    || faulty.failedCalls().equals(List.of("executeUpdate"))) {
                assertThat(failure).isNull();
            }
            assertThat(database.number("SELECT token FROM regente_fencing")).isEqualTo(failure == null ? 6 : 5);
        });
    }

    /** Nobody crashes, so that the slot must neither be lost nor run twice, whoever leads afterwards. */
    @ParameterizedTest
    @MethodSource("faults")
    void slotRunsOnce(Fault fault) throws Exception {
        failEachCall(fault, (faulty, random) -> {
            JobNode.Slots slots = new JobNode.Slots();
            AtomicInteger runs = new AtomicInteger();
            List<JobNode> nodes = List.of(faulty.dataSource(), database.pool).stream()
                    .map(source -> ScheduledJob.of(
                            "job", slots, SlotStore.inDatabase(source), (slot, token) -> runs.incrementAndGet()))
                    .map(job -> new JobNode(random.nextBoolean() ? job.repeatsInterrupted() : job))
                    .toList();
            runOneSlot(slots, nodes, random);
            assertThat(runs).hasValue(1);
        });
    }

    @ParameterizedTest
    @MethodSource("faults")
    void workInTransactionIsCommittedOnce(Fault fault) throws Exception {
        failEachCall(fault, (faulty, random) -> {
            JobNode.Slots slots = new JobNode.Slots();
            AtomicInteger attempts = new AtomicInteger();
            AtomicInteger told = new AtomicInteger();
            List<JobNode> nodes = List.of(faulty.dataSource(), database.pool).stream()
                    .map(source -> new JobNode(ScheduledJob.inTransaction(
                            "job",
                            slots,
                            SlotStore.inDatabase(source),
                            (slot, connection) ->
                                    told.set(writeTwoRows(connection, 10L * attempts.incrementAndGet())))))
                    .toList();
            runOneSlot(slots, nodes, random);
            // only the last attempt is committed
            assertThat(database.number("SELECT COUNT(*) FROM written")).isEqualTo(told.get());
            assertThat(database.number("SELECT COUNT(*) FROM written WHERE token < " + 10 * attempts.get()))
                    .isZero();
            int successes =
                    nodes.stream().mapToInt(node -> node.successes.size()).sum();
            int failures = nodes.get(0).failures.size();
            assertThat(successes).isBetween(faulty.failedCalls().contains("commit") ? 0 : 1, 1);
            assertThat(successes + failures)
                    .as("the listener hears of each attempt")
                    .isGreaterThanOrEqualTo(attempts.get());
        });
    }

    /** The first node leads and meets the faults. Then it leads on, under the same token or a new one, or the second node leads. */
    private void runOneSlot(JobNode.Slots slots, List<JobNode> nodes, Random random) throws Exception {
        nodes.forEach(node -> node.job.silenceLimit(Duration.ofHours(1)));
        slots.addDue();
        nodes.get(0).lead(1);
        int sequel = random.nextInt(3);
        for (int round = 0; round < 4; round++) {
            if (sequel < 2) {
                nodes.get(0).lead(1 + sequel);
            } else {
                nodes.get(1).lead(2);
                nodes.get(0).follow();
            }
        }
        assertThat(database.number("SELECT COUNT(*) FROM regente_slots WHERE done = 0"))
                .as("open rows")
                .isZero();
        assertThat(database.number("SELECT token FROM regente_slots WHERE job = 'job'"))
                .isPositive();
    }

    @ParameterizedTest
    @MethodSource("faults")
    void leaseTableAnswersWithWhatItHas(Fault fault) throws Exception {
        failEachCall(fault, (faulty, random) -> {
            Candidate candidate = join(faulty.dataSource());
            Candidate rival = new Candidate(database.pool);
            assertThat(rival.membership.id()).isNotEqualTo(candidate.membership.id());
            for (int term = 1; term <= 3; term++) {
                LeaseRow before = rival.read();
                boolean isFaster = random.nextBoolean();
                if (isFaster) {
                    rival.change(before, rival.row(term, term));
                }
                LeaseRow wanted = candidate.row(term, term);
                LeaseRow answer = null;
                for (int attempt = 0; answer == null; attempt++) {
                    try {
                        answer = candidate.change(before, attempt == 0 ? wanted : null);
                    } catch (SQLException e) {
                        assertThat(attempt).isLessThan(faulty.failedCalls().size());
                    }
                }
                assertThat(answer)
                        .isEqualTo(rival.read())
                        .isIn(isFaster ? List.of(rival.row(term, term)) : List.of(before, wanted));
                assertThat(catchThrowable(() -> candidate.membership.renew(() -> null, () -> {})))
                        .matches(failure -> failure == null || failure.getCause() instanceof SQLException);
            }
        });
    }

    private static Candidate join(DataSource source) throws RegistrationException {
        for (int attempt = 0; ; attempt++) {
            try {
                return new Candidate(source);
            } catch (RegistrationException e) {
                if (attempt == 2) {
                    throw e;
                }
            }
        }
    }
}
