package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.runtime.CapturedLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which slots of a job that is due every ten seconds are reported as missed or overdue. */
class JobWarningsTest {
    private static final int WITHOUT_THE_JOB = 9;

    private final JobCluster nodes = new JobCluster(Duration.ofSeconds(10));
    private int missed;

    /** The condition that the Spring starter gives a job. */
    private record InitialDelay(JobCluster nodes, Instant end) implements BooleanSupplier, Delayed {
        @Override
        public boolean getAsBoolean() {
            return getDelay(TimeUnit.SECONDS) <= 0;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(Duration.between(nodes.clock().instant(), end));
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.SECONDS), other.getDelay(TimeUnit.SECONDS));
        }
    }

    private ScheduledJob deploy(int node, int second, int delay) {
        nodes.at(second).deploy(node, Schedule.every(Duration.ofSeconds(10)));
        return nodes.jobs
                .get(node)
                .runsWhile(new InitialDelay(nodes, Instant.ofEpochSecond(second + delay)))
                .listener(new JobListener() {
                    @Override
                    public void missed(String job, int count) {
                        missed += count;
                    }
                });
    }

    @ParameterizedTest
    @CsvSource({
        // the delay, the catch-up limit, the leader's first poll after the delay; what runs, how many are missed
        "45, 1, 45, n1 40, 0",
        "45, 2, 45, n1 30;n1 40, 0",
        "45, 9, 45, n1 10;n1 20;n1 30;n1 40, 0",
        "45, 1, 50, n1 50, 0",
        "45, 1, 75, n1 70, 2",
        "5, 1, 35, n1 30, 2",
        "0, 1, 45, n1 40, 3"
    })
    void newJobMissesOnlySlotsAfterItsInitialDelay(int delay, int catchUp, int poll, String runs, int expected)
            throws Exception {
        deploy(1, 0, delay).catchesUp(catchUp);
        nodes.lead(1, 1);
        try (CapturedLog log = new CapturedLog(JobReporter.class, "LOG")) {
            nodes.at(poll).poll(1);
            assertThat(log.has("are dropped")).isEqualTo(expected > 0);
        }
        assertThat(nodes.ran).containsExactly(runs.split(";"));
        assertThat(missed).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        // the last poll before the restart; how many slots are missed
        "10, 8", // the job has run, so no delay excuses a slot
        "5, 5" // the job has only its row, so the delay counts from its first deployment
    })
    void restartDoesNotMakeAJobNew(int lastPoll, int expected) {
        nodes.lead(1, 1);
        nodes.at(lastPoll).poll(1);
        deploy(1, 60, 45);
        nodes.lead(1, 2);
        nodes.at(105).poll(1);
        assertThat(missed).isEqualTo(expected);
    }

    @Test
    void slotsOfAPlainConditionAreMissed() {
        deploy(1, 0, 0).runsWhile(() -> nodes.clock().instant().getEpochSecond() >= 45);
        nodes.lead(1, 1);
        nodes.at(44).poll(1);
        nodes.at(45).poll(1);
        assertThat(missed).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 1", "true, 2, 4"})
    void newJobIsOverdueOnlyAfterItsInitialDelay(boolean hasRun, int afterDelay, int later) {
        nodes.lead(1, 1);
        if (hasRun) {
            nodes.at(10).poll(1);
        }
        ScheduledJob follower = deploy(2, 0, 45);
        nodes.at(45).poll(2);
        assertThat(follower.overdueSlots()).isEqualTo(afterDelay);
        nodes.at(65).poll(2);
        assertThat(follower.overdueSlots()).isEqualTo(later);
    }

    @ParameterizedTest
    @CsvSource({"1, ''", WITHOUT_THE_JOB + ", 55"})
    void followerBlamesOnlyALeaderThatHasHadTime(int leader, String warnedAt) throws Exception {
        List<String> seconds = new ArrayList<>();
        try (CapturedLog log = new CapturedLog(OverdueSlotCounter.class, "LOG")) {
            for (int second = 0; second < 100; second++) {
                nodes.lead(second <= 40 ? 0 : leader, 1);
                nodes.at(second).poll(2);
                if (second > 45 && leader != WITHOUT_THE_JOB) {
                    nodes.poll(leader);
                } else if (second == 40) {
                    assertThat(nodes.jobs.get(2).overdueSlots()).isEqualTo(2);
                }
                if (log.has("scheduler may be busy")) {
                    seconds.add(Integer.toString(second));
                    log.lines.clear();
                }
            }
        }
        assertThat(String.join(" ", seconds)).isEqualTo(warnedAt);
    }

    /** The election does not warn of this, because no time without a leader lasts ten seconds. */
    @Test
    void followerWarnsOfLeadersThatComeAndGoWithoutRunningTheJob() throws Exception {
        try (CapturedLog log = new CapturedLog(OverdueSlotCounter.class, "LOG")) {
            for (int second = 0; second < 100; second++) {
                nodes.lead(second % 8 < 2 ? 0 : WITHOUT_THE_JOB, 1);
                nodes.at(second).poll(2);
            }
            assertThat(log.lines).singleElement().asString().contains("no node has started the run");
        }
    }
}
