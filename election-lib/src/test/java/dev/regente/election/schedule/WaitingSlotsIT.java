package dev.regente.election.schedule;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Lead;
import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.SlotKernel.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Whatever keeps the slots of an exactly-once job from running is reported, and only while it lasts. */
@ExtendWith(HeartbeatThreads.class)
class WaitingSlotsIT implements JobListener {
    private final JobCluster time = new JobCluster(Duration.ofSeconds(10));
    private final List<String> heard = new ArrayList<>();

    @TempDir
    Path directory;

    private ScheduledJob leader;

    private interface Work {
        void run(Instant slot) throws Exception;
    }

    private ScheduledJob job(int period, Work work) {
        SlotStore store = SlotStore.inFiles(directory);
        SlotWorkRunner committing = new SlotWorkRunner(Mode.EXACTLY_ONCE, (row, slot, limit) -> {
            work.run(slot.run().slot());
            store.replace(
                    row, JobRows.encode(slot.run()), JobRows.encode(slot.run().asDone()));
            return Outcome.COMMITTED;
        });
        return new ScheduledJob("job", Schedule.every(Duration.ofSeconds(period)), store, committing, time.clock())
                .listener(this);
    }

    private void poll(int second, long token) {
        time.at(second);
        leader.runDue(new LeadOnly(() -> Optional.of(Lead.of(token, () -> true))));
    }

    @Override
    public void missed(String job, int count) {
        heard.add("missed " + count);
    }

    @Test
    void changeOfTheScheduleReportsWhatItGivesUp() {
        leader = job(10, slot -> {});
        poll(10, 1);
        time.at(42);
        leader = job(5, slot -> heard.add("ran " + slot.getEpochSecond()));
        poll(45, 2);
        poll(46, 3);
        assertThat(heard).containsExactly("missed 6", "ran 45");
    }

    @Test
    void runThatHangsShowsOnLeaderAndFollower() {
        ScheduledJob follower = job(10, slot -> {});
        leader = job(10, slot -> {
            time.at(45);
            await(() -> leader.whyNotRunning().isPresent());
            follower.runDue(new LeadOnly(Optional::empty));
            heard.add(leader.whyNotRunning().orElseThrow() + "; overdue " + follower.overdueSlots());
        });
        leader.silenceLimit(Duration.ofMillis(30));
        poll(10, 1);
        assertThat(heard).singleElement().asString().contains("00:00:10Z has been running", "overdue 2");
        assertThat(leader.whyNotRunning()).isEmpty();
    }

    @Test
    void failureIsNoLongerReportedWhileLaterSlotsCatchUp() {
        leader = job(10, slot -> {
            heard.add(slot.getEpochSecond() + (leader.whyNotRunning().isPresent() ? " held up" : ""));
            if (heard.size() == 1) {
                throw new IOException("no paper");
            }
        });
        poll(10, 1);
        await(() -> {
            poll(30, 1);
            return heard.size() == 4;
        });
        assertThat(heard).containsExactly("10", "10 held up", "20", "30");
    }
}
