package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.schedule.SlotStore.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a daily job whose nodes have different default time zones. */
class SharedZoneTest {
    private static final int HOUR = 3600;
    private static final int DAY = 24 * HOUR;

    private final JobCluster nodes = new JobCluster(Duration.ofDays(1));

    private record Daily(int hour, ZoneId zone) implements Schedule {
        @Override
        public Instant next(Instant after) {
            ZonedDateTime today = after.atZone(zone).with(LocalTime.of(hour, 0));
            return (today.toInstant().isAfter(after) ? today : today.plusDays(1)).toInstant();
        }

        @Override
        public Schedule inDefaultZone(ZoneId other) {
            return new Daily(hour, other);
        }
    }

    private ScheduledJob deploy(int node, int hour, String zone) {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try {
            nodes.deploy(node, new Daily(hour, ZoneId.systemDefault()));
            return nodes.jobs.get(node);
        } finally {
            TimeZone.setDefault(before);
        }
    }

    private void leadAndPollHourly(int node, int from, int until) {
        nodes.lead(node, node);
        for (int second = from; second < until; second += HOUR) {
            nodes.at(second).poll(node);
        }
    }

    @ParameterizedTest
    @CsvSource({
        // the zones of the first and the second leader; the second of the day in UTC at which the job runs
        "UTC, UTC, 43200",
        "UTC, America/Sao_Paulo, 43200",
        "America/Sao_Paulo, UTC, 54000",
        "Asia/Kolkata, Europe/Berlin, 23400",
        "GMT-00:01, Asia/Tokyo, 43260",
        "GMT+05:00, GMT-05:00, 25200"
    })
    void laterLeaderKeepsTheFirstZone(String first, String second, int due) {
        deploy(1, 12, first);
        leadAndPollHourly(1, 0, due + HOUR);
        deploy(2, 12, second);
        leadAndPollHourly(2, due + HOUR, 2 * DAY);
        assertThat(nodes.ran).containsExactly("n1 " + due, "n2 " + (DAY + due));
    }

    @Test
    void changedHourIsNotTakenForAnotherZone() {
        deploy(1, 12, "UTC");
        leadAndPollHourly(1, 0, DAY);
        deploy(2, 13, "UTC");
        leadAndPollHourly(2, DAY, 2 * DAY);
        assertThat(nodes.ran).containsExactly("n1 " + 12 * HOUR, "n2 " + (DAY + 13 * HOUR));
    }

    @Test
    void followerStoresItsZoneOnlyIfItAgreesWithALeaderThatStoresNone() {
        Schedule withoutZone = Schedule.every(Duration.ofDays(1), Duration.ofHours(12));
        nodes.deploy(1, withoutZone);
        leadAndPollHourly(1, 0, 13 * HOUR);
        deploy(2, 12, "America/Sao_Paulo");
        deploy(3, 12, "UTC");
        nodes.poll(2, 3);
        leadAndPollHourly(2, 13 * HOUR, 2 * DAY);
        assertThat(nodes.ran).containsExactly("n1 " + 12 * HOUR, "n2 " + (DAY + 12 * HOUR));
    }

    @Test
    void nodeThatMayNotRunTheJobStoresNoZone() {
        deploy(1, 12, "America/Sao_Paulo").runsWhile(() -> false);
        leadAndPollHourly(1, 0, HOUR);
        deploy(2, 12, "UTC");
        leadAndPollHourly(2, HOUR, DAY);
        assertThat(nodes.ran).containsExactly("n2 " + 12 * HOUR);
    }

    @Test
    void unknownZoneStopsTheJobAndSaysSo() {
        nodes.store.rows.put("job/zone", new Slot(Instant.EPOCH, JobRows.hash("Mars/Olympus"), true));
        ScheduledJob job = deploy(1, 12, "UTC");
        leadAndPollHourly(1, 0, DAY);
        assertThat(nodes.ran).isEmpty();
        assertThat(job.whyNotRunning().orElseThrow()).contains("name the zone in the schedule");
    }
}
