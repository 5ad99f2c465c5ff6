package dev.regente.election.kubernetes;

import static dev.regente.election.kubernetes.TestCluster.store;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The slots of jobs on a real API server. */
class KubernetesSlotStoreIT {
    private static final String JOB = "Reports.nightly";

    private final String cluster = TestCluster.newName();

    private static Slot slot(long number) {
        return new Slot(Instant.ofEpochMilli(number), Long.MAX_VALUE - number, number % 2 == 0);
    }

    private void deleteCopy(int copy) throws Exception {
        TestCluster.deleteLease(new LeaseNames(cluster).slotsLeaseName(JOB, copy));
    }

    @Test
    void slotsSurviveTheDeletionOfEitherLease() throws Exception {
        SlotStore slots = store().slots(cluster);
        assertThat(slots.read(JOB)).isEmpty();
        assertThat(slots.replace(JOB, slot(1), slot(2))).isFalse();
        assertThat(slots.replace(JOB, null, slot(1))).isTrue();
        assertThat(slots.replace(JOB + "/schedule", null, slot(8))).isTrue();
        for (int copy : List.of(1, 2, 1)) {
            deleteCopy(copy);
            assertThat(store().slots(cluster).replace(JOB, null, slot(1))).isFalse();
        }
        assertThat(slots.read(JOB)).contains(slot(1));
        assertThat(slots.read(JOB + "/schedule")).contains(slot(8));
        assertThat(store().slots(cluster + "2").read(JOB)).isEmpty();
    }

    @Test
    void rivalsTakeNoSlotTwiceWhileLeasesAreDeleted() throws Exception {
        List<Long> taken = new CopyOnWriteArrayList<>();
        AtomicBoolean isOver = new AtomicBoolean();
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> rivals = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                SlotStore slots = store().slots(cluster);
                rivals.add(threads.submit(() -> {
                    while (!isOver.get()) {
                        takeNext(slots, taken);
                    }
                }));
            }
            for (int round = 0; round < 6; round++) {
                // a slot that began after the last deletion shows that both copies are back
                int before = taken.size();
                await(() -> taken.size() > before + 3);
                deleteCopy(1 + round % 2);
            }
            int before = taken.size();
            await(() -> taken.size() > before + 3);
        } finally {
            isOver.set(true);
            threads.shutdown();
        }
        for (Future<?> rival : rivals) {
            rival.get();
        }
        assertThat(taken).doesNotHaveDuplicates();
    }

    private static void takeNext(SlotStore slots, List<Long> taken) {
        try {
            Slot last = slots.read(JOB).orElse(null);
            long next = last == null ? 1 : last.time().toEpochMilli() + 1;
            if (slots.replace(JOB, last, slot(next))) {
                taken.add(next);
            }
        } catch (IOException | SQLException e) {
            assertThat(e).hasMessageContaining("409 Conflict");
        }
    }

    @Test
    void runOnAnotherNodeIsAwaited() throws Exception {
        JobLock here = JobLock.of(JOB, store().slots(cluster));
        JobLock there = JobLock.of(JOB, store().slots(cluster));
        List<Boolean> ranThere = new ArrayList<>();
        AtomicInteger looks = new AtomicInteger();
        here.run(() -> true, () -> {
            try {
                ranThere.add(there.run(() -> looks.incrementAndGet() < 3, () -> {}));
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        ranThere.add(there.run(() -> true, () -> {}));
        assertThat(ranThere).containsExactly(false, true);
    }
}
