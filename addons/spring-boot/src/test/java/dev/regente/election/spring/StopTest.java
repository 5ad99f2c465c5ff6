package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.HandOffResult;
import dev.regente.election.Lead;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.node.ElectionLifecycle;
import dev.regente.election.testing.FakeElection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;

/** Tests that a shutdown and a leadership transfer wait until the leader's work has ended. */
class StopTest {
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
        while (!jobs.mainGroup().runningWork().isPaused()) {
            Thread.onSpinWait();
        }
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

    @Test
    void handOverWaitsForWorkAndLetsNoneBegin() throws Exception {
        FakeElection election = FakeElection.leading();
        try (var context = TestContext.start(election, Beans.class)) {
            Payroll payroll = context.getBean(Payroll.class);
            Future<?> work = threads.submit(() -> {
                payroll.pay();
                return null;
            });
            payroll.begun().await();
            LeaderOnlyJobs jobs = context.getBean(LeaderOnlyJobs.class);
            CompletableFuture<HandOffResult> answer = new CompletableFuture<>();
            CountDownLatch asked = new CountDownLatch(1);
            Future<HandOffResult> drainAndTransfer = threads.submit(() -> jobs.mainGroup()
                    .drainAndTransfer(() -> {
                        EVENTS.add("handed over");
                        asked.countDown();
                        return answer;
                    })
                    .get());
            while (!jobs.mainGroup().runningWork().isPaused()) {
                Thread.onSpinWait();
            }
            payroll.report();
            payroll.mayEnd().countDown();
            work.get();
            asked.await();
            payroll.report();
            answer.complete(new HandOffResult(true, null, ""));
            assertThat(drainAndTransfer.get().done()).isTrue();
            payroll.report();
            assertThat(EVENTS).containsExactly("paid", "handed over", "reported");
        }
    }

    @Test
    void handOverIsRefusedWhileWorkDoesNotEnd() throws Exception {
        try (var context = TestContext.start(FakeElection.leading(), Beans.class, "regente.stop-timeout", "10ms")) {
            Payroll payroll = context.getBean(Payroll.class);
            Future<?> work = threads.submit(() -> {
                payroll.pay();
                return null;
            });
            payroll.begun().await();
            HandOffResult result = context.getBean(LeaderOnlyJobs.class)
                    .mainGroup()
                    .drainAndTransfer(() -> {
                        throw new AssertionError("handed over");
                    })
                    .get();
            assertThat(result.done()).isFalse();
            assertThat(result.reason()).contains("[Payroll.pay]");
            payroll.report();
            payroll.mayEnd().countDown();
            work.get();
            assertThat(EVENTS).containsExactly("reported", "paid");
        }
    }

    /** As after a listener of {@link LeadershipEvent.Elected} that failed. */
    @Test
    void nothingBeginsInLeadThatIsGivenUp() {
        AtomicBoolean valid = new AtomicBoolean(true);
        try (var context = TestContext.start(FakeElection.leading(), Beans.class)) {
            context.getBean(LeaderOnlyJobs.class).mainGroup().drainBeforeStepDown(Lead.of(1, valid::get));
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
}
