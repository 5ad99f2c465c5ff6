package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Lead;
import dev.regente.election.schedule.SlotStore.Slot;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests which of three nodes runs which slot of a job that is due every ten seconds. */
class ScheduledJobTest {
    private final JobCluster nodes = new JobCluster(Duration.ofSeconds(10));

    @Test
    void leaderRunsEachSlotOnce() {
        nodes.lead(1, 1);
        nodes.at(9).poll(1);
        assertThat(nodes.ran).isEmpty();
        nodes.at(10).poll(1, 2, 3, 1);
        nodes.at(19).poll(1, 2, 3);
        nodes.at(20).poll(3, 2, 1);
        assertThat(nodes.ran).containsExactly("n1 10", "n1 20");
    }

    @Test
    void nextLeaderRunsSlotMissedWithoutLeader() {
        nodes.lead(1, 1);
        nodes.at(9).poll(1);
        nodes.lead(0, 0);
        nodes.at(10).poll(1, 2, 3);
        nodes.lead(2, 2);
        nodes.at(12).poll(2);
        assertThat(nodes.ran).containsExactly("n2 10");
    }

    @Test
    void leaderWithSlowClockDoesNotRepeatSlot() {
        nodes.lead(1, 1);
        nodes.at(10).poll(1);
        nodes.lead(2, 2);
        nodes.at(9).poll(2);
        nodes.at(10).poll(2);
        assertThat(nodes.ran).containsExactly("n1 10");
    }

    @Test
    void replacedLeaderRunsNoSlot() {
        nodes.lead(2, 2);
        nodes.at(10).poll(2);
        nodes.lead(1, 1);
        nodes.at(20).poll(1);
        assertThat(nodes.ran).containsExactly("n2 10");
    }

    @Test
    void interruptedSlotIsSkippedByDefault() {
        nodes.lead(1, 1);
        nodes.interruptWork(1).at(10).poll(1);
        nodes.lead(2, 2);
        nodes.at(11).poll(2);
        assertThat(nodes.ran).containsExactly("n1 10 cut off");
        assertThat(nodes.store.rows.get("job")).isEqualTo(new Slot(Instant.ofEpochSecond(10), 2, true));
        nodes.at(20).poll(2);
        assertThat(nodes.ran).containsExactly("n1 10 cut off", "n2 20");
    }

    @Test
    void interruptedSlotIsRepeatedIfConfigured() {
        nodes.jobs.values().forEach(ScheduledJob::repeatsInterrupted);
        nodes.lead(1, 1);
        nodes.interruptWork(1).at(10).poll(1);
        nodes.lead(2, 2);
        nodes.at(25).poll(2, 2);
        assertThat(nodes.ran).containsExactly("n1 10 cut off", "n2 10", "n2 20");
    }

    @Test
    void slotThatAGuardRefusesIsRepeatedOnlyIfConfigured() {
        nodes.lead(1, 1);
        nodes.refuses = true;
        nodes.at(10).poll(1);
        nodes.jobs.values().forEach(ScheduledJob::repeatsInterrupted);
        nodes.at(20).poll(1);
        nodes.refuses = false;
        nodes.lead(2, 2);
        nodes.poll(2);
        assertThat(nodes.ran).containsExactly("n1 10 refused", "n1 20 refused", "n2 20");
    }

    @Test
    void pauseBeforeTheNextAttemptDoublesUpToAMinute() {
        nodes.jobs.get(1).repeatsInterrupted();
        nodes.lead(1, 1);
        nodes.refuses = true;
        List<Integer> attempts = new ArrayList<>();
        for (int second = 10; second < 220; second++) {
            nodes.at(second).poll(1);
            if (nodes.ran.size() > attempts.size()) {
                attempts.add(second);
            }
            assertThat(nodes.jobs.get(1).whyNotRunning().orElseThrow()).contains("00:00:10Z has failed");
        }
        // each pause also has the real time of the work, and so ends just after a poll
        assertThat(attempts).containsExactly(10, 12, 15, 20, 29, 46, 79, 140, 201);
    }

    /** The first leader wanted to skip to 50, and its take failed. */
    @Test
    void gapOfAFailedTakeLetsNoSlotRunAgain() {
        nodes.lead(1, 1);
        nodes.at(10).poll(1);
        nodes.store.writeErrors = after(0, new IOException("disk full"));
        nodes.at(50).poll(1);
        nodes.lead(2, 2);
        nodes.at(40).poll(2);
        nodes.at(50).poll(2);
        nodes.lead(3, 3);
        nodes.at(45).poll(3);
        assertThat(nodes.ran).containsExactly("n1 10", "n2 40", "n2 50");
    }

    @Test
    void onlyNewestMissedSlotsRun() {
        nodes.lead(1, 1);
        nodes.at(10).poll(1, 1);
        nodes.at(1_000_000).poll(1);
        assertThat(nodes.ran).containsExactly("n1 10", "n1 1000000");
        nodes.jobs.get(1).catchesUp(3);
        nodes.at(2_000_005).poll(1);
        assertThat(nodes.ran).endsWith("n1 1999980", "n1 1999990", "n1 2000000").hasSize(5);
    }

    @Test
    void slotsDueDuringWorkRunAtNextCall() {
        nodes.lead(1, 1);
        nodes.secondsOfWork = 60;
        nodes.at(10).poll(1);
        assertThat(nodes.ran).containsExactly("n1 10");
        nodes.poll(1);
        assertThat(nodes.ran).containsExactly("n1 10", "n1 70");
    }

    @Test
    void failedSlotIsNotRepeated() {
        nodes.lead(1, 1);
        nodes.fail = true;
        nodes.at(10).poll(1, 1);
        nodes.fail = false;
        nodes.at(20).poll(1);
        assertThat(nodes.ran).containsExactly("n1 10 failed", "n1 20");
    }

    @Test
    void completionIsWrittenLaterAfterFailedWrite() {
        nodes.lead(1, 1);
        nodes.at(10);
        nodes.store.writeErrors = after(2, new IOException("disk full"));
        nodes.poll(1);
        assertThat(nodes.store.rows.get("job").done()).isFalse();
        nodes.at(11).poll(1);
        nodes.at(20).poll(1);
        assertThat(nodes.ran).containsExactly("n1 10", "n1 20");
    }

    @Test
    void slotWhoseAnswerWasLostRunsAfterNewWriteUnderValidLead() {
        nodes.lead(1, 1);
        nodes.at(9).poll(1);
        nodes.store.answersToLose = 2;
        nodes.at(10).poll(1, 1);
        assertThat(nodes.ran).isEmpty();
        nodes.at(25).poll(1);
        assertThat(nodes.ran).containsExactly("n1 10", "n1 20");
    }

    @Test
    void slotWhoseAnswerWasLostIsGivenBackByFormerLeader() {
        nodes.lead(1, 1);
        nodes.at(9).poll(1);
        nodes.store.answersToLose = 1;
        nodes.at(10).poll(1);
        nodes.lead(2, 2);
        nodes.at(11).poll(1, 2);
        assertThat(nodes.ran).containsExactly("n2 10");
    }

    @Test
    void storeOfTheApplicationGetsNoRowForRuns() {
        nodes.lead(1, 1);
        nodes.at(10).poll(1);
        assertThat(nodes.store.rows).containsOnlyKeys("job", "job/schedule");
    }

    /** Node 2 has the job, and a node without it leads. */
    @Test
    void followerCountsSlotsThatNobodyRuns() {
        List<Integer> heard = new ArrayList<>();
        ScheduledJob job = nodes.jobs.get(2).listener(new JobListener() {
            @Override
            public void overdue(String name, int count) {
                heard.add(count);
            }
        });
        nodes.at(19).poll(2);
        assertThat(job.overdueSlots()).isZero();
        nodes.at(25).poll(2);
        nodes.at(45).poll(2);
        assertThat(job.overdueSlots()).isEqualTo(3);
        assertThat(job.whyNotRunning()).isEmpty();
        nodes.lead(1, 1);
        nodes.at(50).poll(1, 2);
        assertThat(heard).containsExactly(1, 3, 0);
    }

    @Test
    void followerOfWorkingLeaderSeesNothingOverdueAndReadsSeldom() {
        nodes.lead(1, 1);
        int reads = 0;
        for (int second = 0; second < 100; second++) {
            nodes.at(second).poll(1);
            int before = nodes.store.reads;
            nodes.poll(2);
            reads += nodes.store.reads - before;
            assertThat(nodes.jobs.get(2).overdueSlots()).isZero();
        }
        assertThat(reads).isBetween(1, 10);
    }

    /** Fails one write after this number of successful ones. */
    private static List<IOException> after(int writes, IOException error) {
        List<IOException> results = new ArrayList<>();
        for (int i = 0; i < writes; i++) {
            results.add(null);
        }
        results.add(error);
        return results;
    }

    /** Else an executor would end the periodic task of the job. */
    @Test
    void errorsOfWorkAndStoreReachNoCaller() {
        ScheduledJob broken =
                ScheduledJob.of("job", Schedule.every(Duration.ofMillis(1)), nodes.store, (slot, token) -> {
                    throw new AssertionError("no paper");
                });
        LeadOnly leader = new LeadOnly(() -> Optional.of(Lead.of(1, () -> true)));
        int ran = 0;
        while (ran == 0) {
            ran = broken.runDue(leader);
        }
        ScheduledJob never = ScheduledJob.of(
                "other",
                after -> {
                    throw new IllegalStateException("no calendar");
                },
                nodes.store,
                (slot, token) -> {});
        assertThat(never.runDue(leader)).isZero();
        assertThat(never.whyNotRunning())
                .hasValueSatisfying(why -> assertThat(why).contains("no calendar"));
    }

    @Test
    void fullHeapReachesNoCaller() {
        ScheduledJob job = ScheduledJob.of(
                "job",
                after -> {
                    throw new OutOfMemoryError("for the test");
                },
                nodes.store,
                (slot, token) -> {});
        assertThat(job.runDue(new LeadOnly(() -> Optional.of(Lead.of(1, () -> true)))))
                .isZero();
        assertThat(job.whyNotRunning())
                .hasValueSatisfying(why -> assertThat(why).contains("for the test"));
    }

    @Test
    void noSlotIsTakenWhileConditionIsFalse() {
        AtomicBoolean open = new AtomicBoolean();
        nodes.jobs.get(1).runsWhile(open::get);
        nodes.lead(1, 1);
        nodes.at(10).poll(1);
        assertThat(nodes.store.rows).isEmpty();
        open.set(true);
        nodes.at(12).poll(1);
        assertThat(nodes.ran).containsExactly("n1 10");
    }

    /** All nodes were restarted without their data directories, and the store remembers the old tokens. */
    @Test
    void smallerTokenIsReportedOnceItIsNoPassingState() {
        nodes.lead(1, 5);
        nodes.at(10).poll(1);
        nodes.lead(2, 1);
        nodes.at(20).poll(2, 2);
        assertThat(nodes.jobs.get(2).whyNotRunning()).isEmpty();
        nodes.poll(2);
        assertThat(nodes.jobs.get(2).whyNotRunning())
                .hasValueSatisfying(why -> assertThat(why).contains("token 5", "smaller token 1"));
        nodes.lead(2, 6);
        nodes.poll(2);
        assertThat(nodes.jobs.get(2).whyNotRunning()).isEmpty();
        assertThat(nodes.ran).containsExactly("n1 10", "n2 20");
    }

    /** While a job leaves its group, the leader of another election still writes to its row. */
    @Test
    void smallerTokenIsHandledAgainIfTheRowHasOvertakenTheNewOne() {
        nodes.lead(1, 5);
        nodes.at(10).poll(1);
        nodes.lead(2, 1);
        nodes.poll(2, 2, 2);
        nodes.lead(1, 9);
        nodes.at(20).poll(1);
        nodes.lead(2, 6);
        nodes.poll(2, 2, 2);
        assertThat(nodes.jobs.get(2).whyNotRunning())
                .hasValueSatisfying(why -> assertThat(why).contains("token 9", "smaller token 6"));
    }

    @Test
    void renamedJobGoesOnAfterLastSlotOfOldName() {
        nodes.lead(1, 1);
        nodes.at(20).poll(1);
        assertThat(runAt("new", "job", 25, 30)).containsExactly(Instant.ofEpochSecond(30));
    }

    /** The last slot under the name it gets back is an old one. */
    @Test
    void jobThatGetsItsOldNameBackRepeatsNoSlot() {
        nodes.lead(1, 1);
        nodes.at(10).poll(1);
        assertThat(runAt("new", "job", 15, 20, 30)).hasSize(2);
        assertThat(runAt("job", "new", 35, 40)).containsExactly(Instant.ofEpochSecond(40));
    }

    /** Runs a job that had another name, and returns the slots that it took. */
    private List<Instant> runAt(String name, String formerName, int... seconds) {
        List<Instant> ran = new ArrayList<>();
        Schedule schedule = Schedule.every(Duration.ofSeconds(10));
        ScheduledJob job = new ScheduledJob(
                        name,
                        schedule,
                        nodes.store,
                        SlotWorkRunner.createPlain((slot, token) -> ran.add(slot)),
                        nodes.clock())
                .renamedFrom(formerName);
        for (int second : seconds) {
            nodes.at(second);
            job.runDue(new LeadOnly(() -> Optional.of(Lead.of(2, () -> true))));
        }
        return ran;
    }

    @Test
    void listenerHearsOfRunsAndMissedSlots() {
        List<String> heard = new ArrayList<>();
        nodes.jobs.get(1).listener(new JobListener() {
            @Override
            public void ran(String job, Instant slot, Duration time, Throwable failure) {
                heard.add(job + " " + slot.getEpochSecond() + (failure == null ? "" : " " + failure.getMessage()));
            }

            @Override
            public void missed(String job, int count) {
                heard.add(job + " missed " + count);
            }
        });
        nodes.lead(1, 1);
        nodes.at(10).poll(1);
        nodes.fail = true;
        nodes.at(50).poll(1);
        assertThat(heard).containsExactly("job 10", "job missed 3", "job 50 no paper");
    }

    @Test
    void scheduleComputesNextSlot() {
        Schedule nightly = Schedule.every(Duration.ofDays(1), Duration.ofHours(2));
        assertThat(nightly.next(Instant.parse("2027-03-01T01:59:59.999Z"))).isEqualTo("2027-03-01T02:00:00Z");
        assertThat(nightly.next(Instant.parse("2027-03-01T02:00:00Z"))).isEqualTo("2027-03-02T02:00:00Z");
        assertThat(nightly.next(Instant.parse("1969-12-31T23:00:00Z"))).isEqualTo("1970-01-01T02:00:00Z");
        assertThatThrownBy(() -> Schedule.every(Duration.ofNanos(1))).hasMessageContaining("PT0.000000001S");
    }
}
