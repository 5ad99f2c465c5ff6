package com.example.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.testing.FakeElection;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;

/** A component follows a fake election. */
class ComponentTest {
    @EnableAutoConfiguration
    static class Application {}

    @LeaderOnly
    static final class Feed implements SmartLifecycle {
        private volatile boolean running;

        @Override
        public void start() {
            running = true;
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    @Test
    void componentRunsOnlyOnTheLeader() {
        FakeElection election = FakeElection.following();
        new ApplicationContextRunner()
                .withUserConfiguration(Application.class)
                .withBean(FakeElection.class, () -> election)
                .withBean(Feed.class)
                .run(context -> {
                    Feed feed = context.getBean(Feed.class);
                    assertThat(feed.isRunning()).isFalse();
                    election.lead(9);
                    await().atMost(Duration.ofMinutes(5)).until(feed::isRunning);
                    election.follow(2);
                    await().atMost(Duration.ofMinutes(5)).until(() -> !feed.isRunning());
                });
    }
}
