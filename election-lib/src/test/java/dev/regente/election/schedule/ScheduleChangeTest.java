package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests a release that changes the schedule of a job. */
class ScheduleChangeTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private final JobCluster nodes = new JobCluster(MINUTE);

    @Test
    void slotsOfNewScheduleBeginWithRelease() {
        nodes.lead(1, 1);
        nodes.at(120).poll(1);
        // every slot of the old schedule belongs to the new one too, and one of them has just passed
        nodes.at(155).deploy(1, Schedule.every(Duration.ofSeconds(10)));
        nodes.lead(1, 2);
        nodes.at(157).poll(1);
        assertThat(nodes.ran).containsExactly("n1 120");
        nodes.at(160).poll(1);
        assertThat(nodes.ran).containsExactly("n1 120", "n1 160");
    }

    @Test
    void newScheduleKeepsItsDateIfTheFirstPollIsLate() {
        nodes.lead(1, 1);
        nodes.at(120).poll(1);
        nodes.at(125).deployWithoutPoll(2, Schedule.every(MINUTE, Duration.ofSeconds(30)));
        nodes.lead(2, 2);
        nodes.at(200).poll(2);
        assertThat(nodes.ran).containsExactly("n1 120", "n2 150");
    }

    @Test
    void slotThatPassedDuringReleaseRunsIfScheduleIsSame() {
        nodes.lead(1, 1);
        nodes.at(120).poll(1);
        nodes.at(190).deploy(2, Schedule.every(Duration.ofSeconds(60)));
        nodes.lead(2, 2);
        nodes.at(195).poll(2);
        assertThat(nodes.ran).containsExactly("n1 120", "n2 180");
    }

    /** Old and new release take turns in leading during a rolling deployment. */
    @Test
    void releasesWithDifferentSchedulesRunNoSlotTwice() {
        nodes.lead(1, 1);
        nodes.at(120).poll(1);
        nodes.at(125).deploy(2, Schedule.every(MINUTE, Duration.ofSeconds(30)));
        nodes.lead(2, 2);
        nodes.at(151).poll(2);
        nodes.lead(1, 3);
        nodes.at(152).poll(1);
        nodes.at(180).poll(1);
        nodes.lead(2, 4);
        nodes.at(181).poll(2);
        nodes.at(210).poll(2);
        assertThat(nodes.ran).containsExactly("n1 120", "n2 150", "n1 180", "n2 210");
    }
}
