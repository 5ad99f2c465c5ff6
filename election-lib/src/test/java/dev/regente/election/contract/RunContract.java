package dev.regente.election.contract;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.OpenSlot;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStoreTest;
import dev.regente.support.FaultyDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job does not run twice at the same time. The old leader's run lasts until the test ends it. */
abstract class RunContract {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(300);

    private final Supplier<Database> databases;
    private final JobNode.Slots slots = new JobNode.Slots();
    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private Database database;
    private FaultyDataSource ofOld;
    private FaultyDataSource ofNext;
    private JobNode old;
    private JobNode next;
    private Future<?> run;

    RunContract(Supplier<Database> databases) {
        this.databases = databases;
    }

    @BeforeEach
    void createNodes() {
        database = databases.get();
        ofOld = new FaultyDataSource(database.pool);
        ofNext = new FaultyDataSource(database.pool);
        old = new JobNode(
                ScheduledJob.of("job", slots, SlotStore.inDatabase(ofOld.dataSource()), (slot, token) -> oldWork()));
        next = new JobNode(ScheduledJob.of(
                "job", slots, SlotStore.inDatabase(ofNext.dataSource()), (slot, token) -> begun.add("next")));
    }

    private void oldWork() throws InterruptedException {
        begun.add("old");
        mayEnd.await();
    }

    private void beginOldRun(Duration limit) throws Exception {
        old.job.silenceLimit(limit);
        slots.addDue();
        run = database.inBackground(() -> old.lead(1));
        await(() -> !begun.isEmpty());
        slots.addDue();
    }

    private long heartbeat() throws SQLException {
        return database.number("SELECT token FROM regente_slots WHERE job = 'job/running'");
    }

    @Test
    void storeKeepsTheLastSlotOfEachJob() throws Exception {
        SlotStoreTest.keepsTheLastSlotOfEachJob(SlotStore.inDatabase(database.pool));
    }

    @Test
    void failingTransactionShowsInHealthAndIsSlowedDown() throws Exception {
        next = new JobNode(
                ScheduledJob.inTransaction("job", slots, SlotStore.inDatabase(database.pool), (slot, connection) -> {
                    begun.add("attempt");
                    throw new IllegalStateException("no paper");
                }));
        slots.addDue();
        await(() -> next.lead(2) == 0 && begun.size() == 2);
        assertThat(next.job.whyNotRunning().orElseThrow()).contains("no paper");
        long beforeThirdAttempt = System.nanoTime();
        await(() -> next.lead(2) == 0 && begun.size() == 4);
        assertThat(Duration.ofNanos(System.nanoTime() - beforeThirdAttempt)).isGreaterThan(Duration.ofMillis(990));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nextRunWaitsForRunOfOldLeader(boolean inTransaction) throws Exception {
        if (inTransaction) {
            old = new JobNode(ScheduledJob.inTransaction(
                    "job", slots, SlotStore.inDatabase(ofOld.dataSource()), (slot, connection) -> {
                        // a closed connection releases the row of the slot, and is no proof that the work has ended
                        connection.close();
                        oldWork();
                    }));
        }
        next.job.repeatsInterrupted().silenceLimit(Duration.ofMillis(1));
        beginOldRun(NEVER);
        for (int i = 0; i < 10; i++) {
            assertThat(next.lead(2)).isZero();
        }
        assertThat(next.job.whyNotRunning()).isEmpty();
        mayEnd.countDown();
        run.get();
        assertThat(next.lead(2)).isEqualTo(1);
        assertThat(begun).containsExactly("old", "next");
    }

    /** The next leader looks after each heartbeat, so that a slow machine does not look silent. */
    @Test
    void runMayTakeLongerThanTheLimit() throws Exception {
        beginOldRun(SHORT);
        for (int i = 0; i < 15; i++) {
            assertThat(next.lead(2)).isZero();
            long seen = heartbeat();
            await(() -> heartbeat() != seen);
        }
        mayEnd.countDown();
        run.get();
    }

    @Test
    void silentInstanceCountsAsDeadAfterItsLimit() throws Exception {
        beginOldRun(SHORT);
        ofOld.setDown(true);
        long began = System.nanoTime();
        await(() -> next.lead(2) == 1);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(SHORT);
        assertThat(begun).containsExactly("old", "next");
    }

    /** The old leader wakes, and is refused, while the next one repeats its slot. */
    private void replaceExactlyOnceRun() throws Exception {
        old = new JobNode(ScheduledJob.exactlyOnce("job", slots, SlotStore.inDatabase(ofOld.dataSource()), slot -> {
            oldWork();
            commit(slot);
        }));
        next = new JobNode(ScheduledJob.exactlyOnce("job", slots, SlotStore.inDatabase(ofNext.dataSource()), slot -> {
            ofOld.setDown(false);
            mayEnd.countDown();
            run.get();
            commit(slot);
        }));
        beginOldRun(SHORT);
        ofOld.setDown(true);
        await(() -> next.lead(2) == 2);
    }

    private void commit(OpenSlot slot) throws SQLException {
        try (Connection connection = database.pool.getConnection()) {
            connection.setAutoCommit(false);
            try {
                slot.begin(connection);
                slot.markDone(connection);
                connection.commit();
            } catch (SQLException e) {
                connection.rollback();
                throw new IllegalStateException("a framework wraps it", e);
            } finally {
                slot.end();
                connection.setAutoCommit(true);
            }
        }
    }

    @Test
    void runWhoseSlotWasTakenOverHoldsUpNothing() throws Exception {
        replaceExactlyOnceRun();
        assertThat(old.successes).isEmpty();
        assertThat(old.job.whyNotRunning()).isEmpty();
    }

    @Test
    void replacedInstanceDoesNotWaitForRunThatHasEndedSince() throws Exception {
        replaceExactlyOnceRun();
        slots.addDue();
        assertThat(old.lead(3)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void silenceDoesNotCountWhileTheDatabaseIsAway(boolean isNoticed) throws Exception {
        beginOldRun(SHORT);
        ofOld.setDown(true);
        assertThat(next.lead(2)).isZero();
        ofNext.setDown(true);
        Thread.sleep(SHORT.toMillis() * 2);
        if (isNoticed) {
            assertThat(next.lead(2)).isZero();
        }
        ofNext.setDown(false);
        assertThat(next.lead(3)).isZero();
    }

    @Test
    void endOfRunIsStoredByFormerLeaderWhenTheDatabaseIsBack() throws Exception {
        next.job.repeatsInterrupted();
        beginOldRun(NEVER);
        ofOld.setDown(true);
        mayEnd.countDown();
        run.get();
        assertThat(next.lead(2)).isZero();
        ofOld.setDown(false);
        old.follow();
        assertThat(next.lead(2)).isEqualTo(1);
        assertThat(next.successes).doesNotContainAnyElementsOf(old.successes);
    }

    @Test
    void workWithoutSlotsWaitsForRunOfOldLeader() throws Exception {
        JobLock ofOldLeader =
                JobLock.of("job", SlotStore.inDatabase(ofOld.dataSource())).silenceLimit(NEVER);
        JobLock ofNextLeader = JobLock.of("job", SlotStore.inDatabase(ofNext.dataSource()));
        ofNextLeader.run(() -> true, () -> {});
        AtomicInteger looks = new AtomicInteger();
        ofOldLeader.run(
                () -> true,
                () -> assertThatCode(() -> ofNextLeader.run(() -> looks.incrementAndGet() < 3, () -> begun.add("next")))
                        .doesNotThrowAnyException());
        assertThat(begun).isEmpty();
        assertThat(ofNextLeader.run(() -> true, () -> begun.add("next"))).isTrue();
        assertThat(begun).containsExactly("next");
    }

    /** Such a leader has no row for its run. */
    @Test
    void openSlotOfRelease03IsSkippedAtOnce() throws Exception {
        SlotStore.inDatabase(database.pool)
                .replace("job", null, new SlotStore.Slot(Instant.now().minusSeconds(1), 1, false));
        slots.addDue();
        assertThat(next.lead(2)).isEqualTo(1);
    }
}
