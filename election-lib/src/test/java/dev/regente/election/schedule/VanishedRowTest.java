package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.runtime.CapturedLog;
import dev.regente.election.schedule.SlotStore.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a job whose row is deleted or restored after node 1 has run two slots. */
class VanishedRowTest {
    private final JobCluster nodes = new JobCluster(Duration.ofMinutes(1));

    @BeforeEach
    void runTwoSlots() {
        nodes.jobs.values().forEach(job -> job.catchesUp(100).repeatsInterrupted());
        nodes.lead(1, 1);
        nodes.at(120).poll(1);
        assertThat(nodes.ran).containsExactly("n1 60", "n1 120");
        nodes.ran.clear();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "2, false", "2, true"})
    void nodeThatHasSeenTheRowContinuesAfterIt(int leader, boolean deletesAllRows) {
        nodes.at(130).poll(2);
        nodes.store.rows.keySet().removeIf(row -> deletesAllRows || row.equals("job"));
        nodes.at(200).poll(2);
        nodes.lead(leader, leader);
        nodes.at(240).poll(leader);
        assertThat(nodes.ran).containsExactly("n" + leader + " 180", "n" + leader + " 240");
    }

    @Test
    void followerLearnsThatALongRunHasEnded() {
        Slot done = nodes.store.rows.put("job", new Slot(Instant.ofEpochSecond(120), 1, false));
        nodes.at(130).poll(2);
        nodes.store.rows.put("job", done);
        nodes.at(135).poll(2);
        nodes.store.rows.clear();
        nodes.lead(2, 2);
        nodes.at(180).poll(2);
        assertThat(nodes.ran).containsExactly("n2 180");
    }

    @Test
    void processThatNeverSawTheRowStartsFromItsDeployment() {
        nodes.store.rows.clear();
        nodes.at(190).deploy(2, Schedule.every(Duration.ofMinutes(1)));
        nodes.lead(2, 2);
        nodes.at(195).poll(2);
        nodes.at(240).poll(2);
        assertThat(nodes.ran).containsExactly("n2 240");
    }

    @ParameterizedTest
    @CsvSource({"194, n2 180", "195, ''"})
    void nodeThatPollsOnlyAsLeaderRepeatsAtMost15Seconds(int firstPoll, String repeated) {
        nodes.at(0).deployWithoutPoll(2, Schedule.every(Duration.ofMinutes(1)));
        nodes.jobs.get(2).catchesUp(100);
        nodes.store.rows.clear();
        nodes.lead(2, 2);
        nodes.at(firstPoll).poll(2);
        assertThat(String.join(",", nodes.ran)).isEqualTo(repeated);
    }

    @Test
    void formerLeaderThatHasNotPolledSinceRepeatsAtMost15Seconds() {
        nodes.lead(2, 2);
        nodes.at(300).poll(2);
        nodes.ran.clear();
        nodes.store.rows.clear();
        nodes.lead(1, 3);
        nodes.at(310).poll(1);
        nodes.at(311).poll(1);
        assertThat(nodes.ran).containsExactly("n1 300");
    }

    @Test
    void followerThatHasNotPolledSinceItsStartRepeatsAtMost15Seconds() {
        nodes.at(130).poll(2);
        nodes.at(300).poll(1);
        nodes.ran.clear();
        nodes.store.rows.clear();
        nodes.lead(2, 2);
        nodes.at(310).poll(2);
        assertThat(nodes.ran).containsExactly("n2 300");
    }

    @Test
    void lateFirstPollCatchesUpEverythingIfTheRowExists() {
        nodes.at(130).deployWithoutPoll(2, Schedule.every(Duration.ofMinutes(1)));
        nodes.jobs.get(2).catchesUp(100);
        nodes.lead(2, 2);
        nodes.at(290).poll(2);
        assertThat(nodes.ran).containsExactly("n2 180", "n2 240");
    }

    @Test
    void restoredOlderRowRepeatsTheRunsThatItLost() {
        nodes.store.rows.put("job", new Slot(Instant.ofEpochSecond(60), 1, true));
        nodes.at(180).poll(1);
        assertThat(nodes.ran).containsExactly("n1 120", "n1 180");
    }

    @ParameterizedTest
    @CsvSource({"2, 74, 0", "2, 75, 1", "2, 195, 3", "1, 194, 0", "1, 255, 2"})
    void slotsThatTheRuleOf15SecondsDropsAreLoggedOnceButNotCountedAsMissed(int node, int poll, int dropped)
            throws Exception {
        nodes.at(0).deployWithoutPoll(2, Schedule.every(Duration.ofMinutes(1)));
        AtomicInteger missed = new AtomicInteger();
        nodes.jobs.get(node).listener(new JobListener() {
            @Override
            public void missed(String job, int count) {
                missed.addAndGet(count);
            }
        });
        nodes.store.rows.clear();
        nodes.lead(node, 2);
        try (CapturedLog log = new CapturedLog(JobReporter.class, "LOG")) {
            nodes.at(poll).poll(node);
            nodes.at(poll + 1).poll(node);
            assertThat(log.lines)
                    .filteredOn(line -> line.contains("dropped"))
                    .hasSize(Math.min(1, dropped))
                    .allMatch(line -> line.startsWith("warn: job: " + dropped + " scheduled run"));
        }
        assertThat(missed).hasValue(0);
    }
}
