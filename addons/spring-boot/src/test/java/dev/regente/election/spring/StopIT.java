package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.HandOffResult;
import dev.regente.election.Lead;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.node.ElectionLifecycle;
import dev.regente.election.testing.FakeElection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests that a shutdown and a leadership transfer wait until the leader's work has ended. */
class StopIT {
    private static final List<String> EVENTS = Collections.synchronizedList(new ArrayList<>());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Work that ends when the test says so. */
    static class Payroll {
        final CountDownLatch begun = new CountDownLatch(1);
        final CountDownLatch mayEnd = new CountDownLatch(1);

        @LeaderOnly
        public void pay() throws InterruptedException {
            begun().countDown();
            mayEnd().await();
            EVENTS.add("paid");
        }

        @LeaderOnly
        public void report() {
            EVENTS.add("reported");
        }

        @LeaderOnly
        public void end(Runnable stop) {
            stop.run();
            EVENTS.add("ended");
        }

        CountDownLatch begun() {
            return begun;
        }

        CountDownLatch mayEnd() {
            return mayEnd;
        }
    }

    static class Beans {
        @Bean
        Payroll payroll() {
            return new Payroll();
        }

        /** Stands for the election: it stops in the same phase. */
        @Bean
        SmartLifecycle lead() {
            return new SmartLifecycle() {
                private boolean running;

                @Override
                public void start() {
                    running = true;
                }

                @Override
                public void stop() {
                    running = false;
                    EVENTS.add("gave up the lead");
                }

                @Override
                public boolean isRunning() {
                    return running;
                }

                @Override
                public int getPhase() {
                    return ElectionLifecycle.PHASE;
                }
            };
        }
    }

    @AfterEach
    void end() {
        EVENTS.clear();
        threads.shutdownNow();
    }

    @Test
    void leadLastsUntilWorkHasEnded() throws Exception {
        var context = TestContext.start(FakeElection.leading(), Beans.class);
        Payroll payroll = context.getBean(Payroll.class);
        Future<?> work = threads.submit(() -> {
            payroll.pay();
            return null;
        });
        payroll.begun().await();
        Future<?> stop = threads.submit(context::close);
        LeaderOnlyJobs jobs = context.getBean(LeaderOnlyJobs.class);
        await("new work is paused", () -> jobs.mainGroup().runningWork().isPaused());
        payroll.report();
        payroll.mayEnd().countDown();
        work.get();
        stop.get();
        assertThat(EVENTS).containsExactly("paid", "gave up the lead");
    }

    @Test
    void stopWaitsNoLongerThanSet() throws Exception {
        var context = TestContext.start(FakeElection.leading(), Beans.class, "regente.stop-timeout", "10ms");
        Payroll payroll = context.getBean(Payroll.class);
        Future<?> work = threads.submit(() -> {
            payroll.pay();
            return null;
        });
        payroll.begun().await();
        context.close();
        assertThat(EVENTS).containsExactly("gave up the lead");
        payroll.mayEnd().countDown();
        work.get();
    }

    /** An election of the application's own, which runs before the starter sees it. */
    private static Election startAlone() throws Exception {
        Election election = Election.builder("own")
                .node(1)
                .peers("1=127.0.0.1:0")
                .volatileData()
                .lease(Duration.ofMinutes(2))
                .withoutWarmUp()
                .build()
                .start();
        await(election::isLeader);
        return election;
    }

    @Test
    void handOverWaitsForWorkAndLetsNoneBegin() throws Exception {
        try (Election election = startAlone();
                var context = TestContext.start(election, Beans.class, "regente.stop-timeout", "5m")) {
            Payroll payroll = context.getBean(Payroll.class);
            Future<?> work = threads.submit(() -> {
                payroll.pay();
                return null;
            });
            payroll.begun().await();
            Future<?> transfer = election.handOff(0).thenAccept(result -> EVENTS.add(result.reason()));
            payroll.report();
            payroll.mayEnd().countDown();
            work.get();
            transfer.get();
            payroll.report();
            assertThat(EVENTS).containsExactly("paid", "nobody-to-hand-over-to", "reported");

            payroll.end(() -> assertThat(election.handOff(0).join().reason())
                    .as("a job does not wait for itself")
                    .isEqualTo("nobody-to-hand-over-to"));
        }
    }

    @Test
    void handOverIsRefusedWhileWorkDoesNotEnd() throws Exception {
        try (Election election = startAlone();
                var context = TestContext.start(election, Beans.class, "regente.stop-timeout", "10ms")) {
            Payroll payroll = context.getBean(Payroll.class);
            Future<?> work = threads.submit(() -> {
                payroll.pay();
                return null;
            });
            payroll.begun().await();
            HandOffResult result =
                    context.getBean(LeadershipTransfer.class).handOff(0).get();
            assertThat(result.done()).isFalse();
            assertThat(result.reason()).contains("[Payroll.pay]");
            payroll.report();
            payroll.mayEnd().countDown();
            work.get();
            assertThat(EVENTS).containsExactly("reported", "paid");
        }
    }

    /** As after a component that could not start. */
    @Test
    void nothingBeginsInLeadThatIsGivenUp() {
        AtomicBoolean valid = new AtomicBoolean(true);
        try (var context = TestContext.start(FakeElection.leading(), Beans.class)) {
            context.getBean(LeaderOnlyJobs.class).mainGroup().runningWork().pauseForRestOf(Lead.of(1, valid::get));
            context.getBean(Payroll.class).report();
            assertThat(EVENTS).isEmpty();
            valid.set(false);
            context.getBean(Payroll.class).report();
            assertThat(EVENTS).containsExactly("reported");
        }
    }

    @Test
    void workThatStopsApplicationDoesNotWaitForItself() {
        var context = TestContext.start(FakeElection.leading(), Beans.class);
        context.getBean(Payroll.class).end(context::close);
        assertThat(EVENTS).containsExactly("gave up the lead", "ended");
    }

    @Test
    void contextThatStartsAgainWorksAgain() {
        try (var context = TestContext.start(FakeElection.leading(), Beans.class)) {
            context.stop();
            context.getBean(Payroll.class).report();
            assertThat(EVENTS).containsExactly("gave up the lead");
            context.start();
            context.getBean(Payroll.class).report();
            assertThat(EVENTS).containsExactly("gave up the lead", "reported");
        }
    }

    static class Outbox {
        @Scheduled(fixedDelay = 1000)
        @LeaderOnly(silenceLimit = "1ms")
        public void send() {
            await(() -> EVENTS.contains("may end"));
        }
    }

    @Test
    void fixedDelayMethodThatHangsIsReportedUntilItEnds() throws Exception {
        FakeElection election = FakeElection.leading();
        try (CapturedLog log = new CapturedLog();
                var context = TestContext.start(election, Outbox.class)) {
            LeaderOnlyJobs jobs = context.getBean(LeaderOnlyJobs.class);
            Future<?> run = threads.submit(context.getBean(Outbox.class)::send);
            await(() -> log.text().matches("(?s).*Outbox.send has been running for.*the stack of.*"), log::text);
            election.follow(2);
            assertThat(ElectionHealth.checkJobs(jobs).details().get("longRuns"))
                    .asString()
                    .contains("Outbox.send");
            EVENTS.add("may end");
            run.get();
            assertThat(ElectionHealth.checkJobs(jobs).details()).isEmpty();
        }
    }
}
