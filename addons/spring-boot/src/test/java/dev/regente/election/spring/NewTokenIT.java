package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionMetrics;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Eligibility.Verdict;
import dev.regente.election.LeaderElection;
import dev.regente.election.RevokeReason;
import dev.regente.election.platform.LogQueue;
import dev.regente.election.spring.internal.components.LeaderOnlyComponents;
import dev.regente.election.testing.FakeElection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/** Tests that components do not take a new token for a lost leadership. {@link LeadershipEndIT} covers the other ends of a leadership. */
class NewTokenIT {
    private static final String WARNING = "leadership was lost while the components";

    private static volatile NewTokenIT current;

    private final CapturedLog log = new CapturedLog();
    private final Instances instances = new Instances();
    private final CompletableFuture<Void> stopBegun = new CompletableFuture<>();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private volatile long runningToken;

    @LeaderOnly
    static class Feed implements SmartLifecycle {
        private final NewTokenIT test = current;
        private final LeaderElection election;

        Feed(LeaderElection election) {
            this.election = election;
        }

        @Override
        public void start() {
            test.runningToken = election.lead().orElseThrow().token();
        }

        @Override
        public void stop() {
            test.stopBegun.complete(null);
            test.mayEnd.join();
            test.runningToken = 0;
        }

        @Override
        public boolean isRunning() {
            return test.runningToken > 0;
        }
    }

    @LeaderOnly
    static class Healthy implements SmartLifecycle {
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

    static class NoDelay {}

    /** Holds the event loop between the old token and the new one, until the component begins to stop. */
    static class SlowEventLoop {
        @Bean
        ElectionMetrics metrics() {
            NewTokenIT test = current;
            return new ElectionMetrics() {
                @Override
                public void revoked(RevokeReason reason, long tenureNanos) {
                    test.stopBegun.join();
                }
            };
        }
    }

    /** Holds up the callback that gives the reason. */
    static class SlowListener {
        private final NewTokenIT test = current;

        @EventListener
        void on(LeadershipEvent.Elected event) {
            test.mayEnd.join();
        }
    }

    static class Fake {
        @Bean
        FakeElection election() {
            return FakeElection.leading();
        }
    }

    @AfterEach
    void closeAll() {
        stopBegun.complete(null);
        mayEnd.complete(null);
        instances.close();
        log.close();
    }

    private ConfigurableApplicationContext startLeader(Class<?> beans, String stopTimeout) {
        current = this;
        var context = instances.start(
                "a",
                List.of(Instances.Database.class, Instances.ReadyAtOnce.class, Feed.class, beans),
                Instances.ENDLESS_LEASE,
                "regente.stop-timeout=" + stopTimeout);
        await("the component runs", () -> runningToken > 0);
        return context;
    }

    private void assertNoWarning() {
        LogQueue.SHARED.flush();
        assertThat(log.text()).doesNotContain(WARNING);
    }

    @ParameterizedTest
    @ValueSource(classes = {NoDelay.class, SlowEventLoop.class, SlowListener.class})
    void newTokenRestartsComponentWithoutWarning(Class<?> delay) {
        startLeader(delay, "5m").getBean(Election.class).control().request(new ElectionRequest.TermFloor(50));
        await("the component stops", stopBegun::isDone);
        mayEnd.complete(null);
        await("the component has the new token", () -> runningToken > 50);
        instances.close();
        assertNoWarning();
    }

    /** Otherwise another node would start the component that still runs here. */
    @Test
    void stopThatHangsAfterNewTokenKeepsTheLeadership() {
        var context = startLeader(NoDelay.class, "3s");
        Election election = context.getBean(Election.class);
        LeaderOnlyComponents components = context.getBean(LeaderOnlyComponents.class);
        await("the start is complete", () -> new DirectFieldAccessor(components).getPropertyValue("startedIn") != null);
        election.control().request(new ElectionRequest.TermFloor(50));
        await("the stop times out", () -> components.whyStuck().isPresent());
        assertThat(components.eligibility().verdict()).isEqualTo(Verdict.NOT_ELIGIBLE);
        assertThat(election.lead().orElseThrow().token()).isGreaterThan(50);

        election.stop();
        await("a later leadership is refused", () -> components.eligibility().verdict() == Verdict.MUST_NOT_LEAD);
    }

    @Test
    void stopThatHangsKeepsOtherComponentsStoppedAndSaysSo() {
        var context = startLeader(Healthy.class, "3s");
        Healthy healthy = context.getBean(Healthy.class);
        LeaderOnlyComponents components = context.getBean(LeaderOnlyComponents.class);
        await("the start is complete", () -> new DirectFieldAccessor(components).getPropertyValue("startedIn") != null);
        context.getBean(Election.class).control().request(new ElectionRequest.TermFloor(50));
        await(() -> log.text().contains("did not stop within"), log::text);
        assertThat(log.text()).contains("its other components stay stopped", "no other node starts them");
        await("the healthy component stops", () -> !healthy.isRunning());

        mayEnd.complete(null);
        await("both run again", () -> healthy.isRunning() && runningToken > 50);
    }

    /** An election of the application's own gives no reasons. */
    @Test
    void lossDuringStopForNewTokenIsReported() {
        FakeElection election =
                startLeader(Fake.class, "5m").getBean(FakeElection.class).lead(50);
        await("the component stops", stopBegun::isDone);
        assertNoWarning();
        election.loseLeader();
        await(() -> log.text().contains(WARNING), log::text);
    }
}
