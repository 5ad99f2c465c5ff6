package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The time limits that the library sets for a plain job do not apply to the starter's jobs. */
class JobLimitsIT {
    private static final Semaphore MAY_END = new Semaphore(0);

    @EnableScheduling
    static class Billing {
        @Bean
        ElectionCustomizer longLimit() {
            return builder -> builder.whileLeader(lead -> {}, Duration.ofHours(1));
        }

        @Scheduled(fixedRate = 200)
        @LeaderOnly
        public void bill() {
            MAY_END.acquireUninterruptibly();
        }
    }

    @Test
    void electionDoesNotWaitAgainAfterTheStopTimeout() {
        try (Instances instances = new Instances()) {
            var context = instances.start(
                    "a",
                    List.of(Instances.Database.class, Instances.ReadyAtOnce.class, Billing.class),
                    Instances.ENDLESS_LEASE,
                    "regente.stop-timeout=100ms");
            Election election = context.getBean(Election.class);
            assertThat(election)
                    .extracting("local.state.callbacks.jobStopTimeout")
                    .isEqualTo(Duration.ofMillis(100));
            try {
                await(MAY_END::hasQueuedThreads);
                await(CompletableFuture.runAsync(context::stop, Thread.ofPlatform()::start)::isDone);
                assertThat(election.isLeader()).isFalse();
            } finally {
                MAY_END.release(1000);
            }
        }
    }

    /** Scheduling is not enabled, so nothing polls the job but the test. */
    static class Report {
        @Scheduled(cron = "0 0 * * * *", zone = "UTC")
        @LeaderOnly(catchUp = 10)
        public void write() {}
    }

    @Test
    void newJobStartsFromItsDeploymentIfTheSchedulerIsLate() {
        try (Instances instances = new Instances()) {
            var context =
                    instances.start("a", List.of(Instances.Database.class, Instances.ReadyAtOnce.class, Report.class));
            ScheduledJob job =
                    context.getBean(LeaderOnlyJobs.class).jobs().get(0).job();
            LeaderElection hoursLater = mock(LeaderElection.class);
            when(hoursLater.lead()).thenReturn(Optional.of(Lead.of(1, () -> true)));
            when(hoursLater.clockOffset()).thenReturn(Optional.of(Duration.ofHours(-3)));
            assertThat(job.runDue(hoursLater)).isGreaterThanOrEqualTo(3);
        }
    }
}
