package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import dev.regente.election.Election;
import dev.regente.election.HandOffResult;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Lead;
import dev.regente.election.PausableWork;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.node.ElectionLifecycle;
import dev.regente.election.testing.FakeElection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.h2.jdbcx.JdbcDataSource;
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

    /** An election of the application's own, which runs before the starter sees it. The first of a cluster leads. */
    private static Election startNode(String cluster) throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + cluster + ";DB_CLOSE_DELAY=-1");
        Election election = Election.builder(cluster)
                .register(JdbcRegister.of(database))
                .bind("127.0.0.1:0")
                .lease(Duration.ofMinutes(2))
                .withoutWarmUp()
                .build()
                .start();
        await(() -> election.leadership().leader().isPresent());
        return election;
    }

    /** Repeats a transfer until the leader knows its follower. */
    private static HandOffResult transferOnceConnected(Callable<HandOffResult> transfer) {
        AtomicReference<HandOffResult> result = new AtomicReference<>();
        await(() -> {
            result.set(transfer.call());
            return !result.get().reason().equals("nobody-to-hand-over-to");
        });
        return result.get();
    }

    @Test
    void handOverWaitsForWorkAndLetsNoneBegin() throws Exception {
        try (Election election = startNode("waits");
                Election follower = startNode("waits");
                var context = TestContext.start(election, Beans.class, "regente.stop-timeout", "5m")) {
            Payroll payroll = context.getBean(Payroll.class);
            Future<?> work = threads.submit(() -> {
                payroll.pay();
                return null;
            });
            payroll.begun().await();
            PausableWork later = mock(PausableWork.class);
            election.control().waitFor(later);
            Future<?> transfer = threads.submit(() -> await(() -> {
                String reason = election.handOff().join().reason();
                return EVENTS.contains("paid") && EVENTS.add(reason);
            }));
            verify(later, timeout(300_000)).pause();
            payroll.report();
            follower.stop();
            await(() -> !election.explain().detail("n2").orElse("").equals("connected"), election::explain);
            payroll.mayEnd().countDown();
            work.get();
            transfer.get();
            payroll.report();
            assertThat(EVENTS).containsExactly("paid", "nobody-to-hand-over-to", "reported");

            follower.start();
            payroll.end(() -> transferOnceConnected(() -> election.handOff().join()));
            assertThat(EVENTS).as("a job does not wait for itself").endsWith("ended");
            await(follower::isLeader);
        }
    }

    @Test
    void handOverIsRefusedWhileWorkDoesNotEnd() throws Exception {
        try (Election election = startNode("refused");
                Election follower = startNode("refused");
                var context = TestContext.start(election, Beans.class, "regente.stop-timeout", "10ms")) {
            Payroll payroll = context.getBean(Payroll.class);
            Future<?> work = threads.submit(() -> {
                payroll.pay();
                return null;
            });
            payroll.begun().await();
            HandOffResult result = transferOnceConnected(
                    () -> context.getBean(LeadershipTransfer.class).handOff(0).get());
            assertThat(result.done() || follower.isLeader()).isFalse();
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
