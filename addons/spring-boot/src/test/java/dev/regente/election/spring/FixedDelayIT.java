package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.spring.internal.groups.JobGroup;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.testing.FakeElection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A daily method on Spring's scheduler, which has one thread. */
class FixedDelayIT {
    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();
    private static final Semaphore TICKS = new Semaphore(0);
    private static final Semaphore MAY_END = new Semaphore(0);

    @EnableScheduling
    static class Daily {
        @Scheduled(fixedDelayString = "P1D")
        @LeaderOnly
        public void cleanUp() throws InterruptedException {
            EVENTS.add("runs");
            MAY_END.acquire();
        }

        @Scheduled(fixedDelayString = "P1D", initialDelayString = "PT1H")
        @LeaderOnly
        public void later() {
            EVENTS.add("runs before its initial delay");
        }

        @Scheduled(fixedDelay = 200)
        public void tick() {
            TICKS.release();
        }
    }

    @Test
    void skippedMethodRunsOnceWhenElectedAndIsOverdueAfterOneWait() throws Exception {
        FakeElection election = FakeElection.withoutLeader();
        try (var context = TestContext.start(election, Daily.class, "regente.stop-timeout", "10ms")) {
            TICKS.drainPermits();
            TICKS.acquire(2);
            assertThat(EVENTS).isEmpty();
            election.lead(1);
            await(() -> !EVENTS.isEmpty());

            JobGroup group = context.getBean(LeaderOnlyJobs.class).mainGroup();
            Runnable onEnd = () -> EVENTS.add("overdue work ends");
            assertThat(group.watchOverdueWork(onEnd)).isFalse();
            assertThat(group.awaitEnd(Thread.currentThread(), () -> true)).isPresent();
            assertThat(group.watchOverdueWork(onEnd)).isTrue();

            TICKS.drainPermits();
            MAY_END.release(10);
            TICKS.acquire(8);
            assertThat(group.watchOverdueWork(onEnd)).isFalse();
            assertThat(EVENTS).containsExactly("runs", "overdue work ends");
        }
    }
}
