package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionMetrics;
import dev.regente.election.spring.internal.node.ApplicationEligibility;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An instance that cannot do all of the leader's work: its listener fails, it schedules nothing, or it is closing. */
class UnfitLeaderIT {
    private final Instances instances = new Instances();

    @AfterEach
    void close() {
        instances.close();
    }

    private ConfigurableApplicationContext start(Class<?>... beans) {
        return instances.start(
                "a",
                Stream.concat(Stream.of(Instances.Database.class, Instances.ReadyAtOnce.class), Stream.of(beans))
                        .toList(),
                Instances.ENDLESS_LEASE);
    }

    @EnableScheduling
    static class Scheduling {}

    static class FailingListener implements ElectionMetrics {
        final AtomicInteger failures = new AtomicInteger();

        @EventListener(LeadershipEvent.Elected.class)
        void announce() {
            throw new IllegalStateException("the chat service is down");
        }

        @Override
        public void callbackFailed(String callback) {
            failures.incrementAndGet();
        }
    }

    static class Outbox {
        private final AtomicInteger runs = new AtomicInteger();

        @Scheduled(fixedDelay = 50)
        @LeaderOnly
        public void send() {
            runs.incrementAndGet();
        }

        public int runs() {
            return runs.get();
        }
    }

    @Test
    void jobsRunBesideAListenerThatKeepsFailing() {
        try (CapturedLog log = new CapturedLog()) {
            var context = start(FailingListener.class, Outbox.class, Scheduling.class, HealthForBoot3.class);
            await(() -> context.getBean(FailingListener.class).failures.get() >= 2);
            await(() -> log.text().contains("steps down in 2 s"));
            Outbox outbox = context.getBean(Outbox.class);
            int before = outbox.runs();
            await(() -> outbox.runs() > before + 2);

            Health health = context.getBean("electionJobsHealthIndicator", HealthIndicator.class)
                    .health();
            assertThat(health.getStatus()).isEqualTo(Status.UP);
            assertThat(health.getDetails())
                    .containsEntry(
                            "electedListenerFailed", "java.lang.IllegalStateException: the chat service is down");
            assertThat(log.text()).contains("the chat service is down").doesNotContain("run nowhere");
        }
    }

    @LeaderOnly
    static class Feed implements Lifecycle {
        private volatile boolean isRunning;

        @Override
        public void start() {
            isRunning = true;
        }

        @Override
        public void stop() {
            isRunning = false;
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }
    }

    @Test
    void instanceWithAComponentWaitsAMinuteBeforeItStepsDown() {
        try (CapturedLog log = new CapturedLog()) {
            start(FailingListener.class, Feed.class);
            await(() -> log.text().contains("steps down in"));
            assertThat(log.text()).contains("steps down in 1 min");
        }
    }

    static class FailingAudit extends FailingListener {
        volatile boolean isElected;

        @Override
        void announce() {
            isElected = true;
        }

        @EventListener(LeadershipEvent.Revoked.class)
        void record() {
            throw new IllegalStateException("the audit table is down");
        }
    }

    @Test
    void failedListenerOfRevokedIsLoggedWithItsConsequence() {
        try (CapturedLog log = new CapturedLog()) {
            var context = start(FailingAudit.class);
            await(() -> context.getBean(FailingAudit.class).isElected);
            context.getBean(Election.class).stepDown(Duration.ofMinutes(10));
            await(() -> log.text().contains("later listeners may not have been called"));
            await(() -> context.getBean(FailingAudit.class).failures.get() == 1);
        }
    }

    static class SwitchedOff {
        @Scheduled(cron = "-")
        @LeaderOnly
        public void report() {}

        @Scheduled(cron = "-")
        @LeaderOnly(group = "mail")
        public void mail() {}
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaderNamesTheJobsThatItDoesNotScheduleAtEachElection(boolean isScheduling) {
        try (CapturedLog log = new CapturedLog()) {
            var context = isScheduling ? start(SwitchedOff.class, Outbox.class, Scheduling.class) : start(Outbox.class);
            String warning = (isScheduling ? "[SwitchedOff.report]" : "[Outbox.send]") + " now run nowhere";
            await(() -> log.text().contains(warning));
            context.getBean(Election.class).stepDown(Duration.ZERO);
            await(() -> log.text().indexOf(warning) < log.text().lastIndexOf(warning));
        }
    }

    static class Newsletter {
        @Scheduled(fixedDelayString = "P1D")
        @LeaderOnly(group = "mail")
        public void send() {}
    }

    @Test
    void leaderOfAGroupNamesTheJobsThatItDoesNotSchedule() {
        try (CapturedLog log = new CapturedLog()) {
            start(SwitchedOff.class, Newsletter.class, Scheduling.class);
            await(() -> log.text().contains("[SwitchedOff.mail] now run nowhere"));
        }
    }

    static class SlowClose {
        final CompletableFuture<Void> begun = new CompletableFuture<>();
        final Semaphore mayEnd = new Semaphore(0);

        @EventListener(ContextClosedEvent.class)
        void block() {
            begun.complete(null);
            mayEnd.acquireUninterruptibly();
        }
    }

    @Test
    void closingInstanceKeepsItsLeadershipButIsNotElectedAgain() throws Exception {
        var context = start(SlowClose.class);
        Election election = context.getBean(Election.class);
        SlowClose slow = context.getBean(SlowClose.class);
        ApplicationEligibility forGroups = context.getBean(ApplicationEligibility.class);
        await(election::isLeader);
        Thread closing = new Thread(context::close);
        closing.start();
        try {
            slow.begun.join();
            assertThat(forGroups.check().reason()).isEqualTo("the application is closing");
            assertThat(election.isLeader()).isTrue();
            election.stepDown(Duration.ZERO);
            await(() -> election.explain().toString().contains("the application is closing"), election::explain);
            assertThat(election.isLeader()).isFalse();
        } finally {
            slow.mayEnd.release();
            closing.join();
        }
    }
}
