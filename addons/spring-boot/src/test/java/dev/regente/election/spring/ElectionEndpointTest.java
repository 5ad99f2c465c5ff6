package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.scheduling.annotation.Scheduled;

@Tag("slow")
class ElectionEndpointTest {
    private final FakeElection election = FakeElection.leading();

    @TempDir
    Path directory;

    static class Report {
        static final List<String> RUNS = new ArrayList<>();

        @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
        @LeaderOnly
        public void run() {
            RUNS.add("slot " + CurrentSlot.get());
        }
    }

    /** A job that tries to run itself once more. */
    static class Again {
        ElectionEndpoint endpoint;
        final List<Object> answers = new ArrayList<>();

        @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
        @LeaderOnly
        public void run() {
            answers.add(endpoint().run("Again.run").get("reason"));
        }

        ElectionEndpoint endpoint() {
            return endpoint;
        }

        void setEndpoint(ElectionEndpoint to) {
            endpoint = to;
        }

        List<Object> answers() {
            return answers;
        }
    }

    @Test
    void jobThatRunsIsNotRunAgain() throws Exception {
        try (var context = TestContext.start(election, Again.class, "regente.slots", directory.toString())) {
            LeaderOnlyJobs jobs = context.getBean(LeaderOnlyJobs.class);
            ElectionEndpoint endpoint = new ElectionEndpoint(context.getBeanProvider(LeaderElection.class), jobs, true);
            Again again = context.getBean(Again.class);
            again.setEndpoint(endpoint);
            assertThat(endpoint.run("Again.run")).isEqualTo(Map.of("done", true));
            again.run();
            jobs.jobs()
                    .get(0)
                    .runSlot(
                            Instant.EPOCH,
                            FakeElection.TOKEN,
                            () -> jobs.jobs().get(0).invokeFromJob(call -> call.proceed()));
            assertThat(endpoint.run("Again.run")).isEqualTo(Map.of("done", true));
            assertThat(again.answers())
                    .hasSize(4)
                    .containsOnly("Again.run is already running on this node: wait until it has ended");
        }
    }

    @ImportAutoConfiguration(ElectionEndpointAutoConfiguration.class)
    static class Exposed {}

    @ParameterizedTest
    @CsvSource({
        "management.endpoint.election.access, unrestricted, true",
        "management.endpoint.election.access, UNRESTRICTED, true",
        "management.endpoint.election.access, read-only, false",
        "management.endpoint.election.enabled, true, false",
        "management.endpoints.access.default, unrestricted, false"
    })
    void commandsNeedTheEndpointsOwnProperty(String property, String value, boolean isAllowed) throws Exception {
        try (Instances instances = new Instances()) {
            ElectionEndpoint endpoint = instances
                    .start(
                            "a",
                            List.of(Instances.Database.class, Exposed.class),
                            "management.endpoints.web.exposure.include=*",
                            property + "=" + value)
                    .getBean(ElectionEndpoint.class);
            assertThat(List.of(endpoint.handOff(null), endpoint.run("a"), endpoint.skip("a", "skip", "")))
                    .map(answer -> answer.toString().contains("management.endpoint.election.access=unrestricted"))
                    .containsOnly(!isAllowed);
            assertThat(endpoint.state()).containsKey("isLeader");
        }
    }

    @Test
    void storeThatDoesNotAnswerIsNotAwaited() {
        CountDownLatch never = new CountDownLatch(1);
        assertThat(ElectionEndpoint.callWithTimeout(Duration.ofMillis(1), () -> {
                    try {
                        never.await();
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                    return "late";
                }))
                .isEmpty();
        never.countDown();
        assertThat(ElectionEndpoint.callWithTimeout(Duration.ofMinutes(5), () -> "in time"))
                .contains("in time");
    }

    @Test
    void endpointShowsAndRunsJobs() throws Exception {
        try (var context = TestContext.start(election, Report.class, "regente.slots", directory.toString())) {
            ElectionEndpoint endpoint = new ElectionEndpoint(
                    context.getBeanProvider(LeaderElection.class), context.getBean(LeaderOnlyJobs.class), true);
            assertThat(endpoint.state()).containsEntry("isLeader", true).containsEntry("leader", 1);
            assertThat(endpoint.state().get("jobs").toString()).matches("\\{Report.run=\\{nextSlot=.*T02:00:00Z}}");
            assertThat(endpoint.run("Report.run")).isEqualTo(Map.of("done", true));
            assertThat(Report.RUNS).containsExactly("slot Optional.empty");
            assertThat(endpoint.run("report"))
                    .containsEntry("reason", "there is no job 'report'; the jobs are [Report.run]");
            election.follow(2);
            assertThat(endpoint.run("Report.run")).containsEntry("reason", "this node is not the leader: ask node 2");
            assertThat(endpoint.handOff(null)).containsEntry("done", false);
            assertThat(Report.RUNS).hasSize(1);
        }
    }
}
