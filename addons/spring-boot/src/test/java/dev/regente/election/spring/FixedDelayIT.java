package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.spring.internal.groups.JobGroup;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;

/** Daily methods on Spring's scheduler, which has one thread. */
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

    /** Watches the starter's polling tasks. It makes no call for a cron expression, so only a poll can run such a job. */
    @SuppressWarnings("serial")
    static class Scheduler extends ThreadPoolTaskScheduler {
        final List<ScheduledFuture<?>> polls = new CopyOnWriteArrayList<>();
        final Semaphore endedPolls = new Semaphore(0);

        @Override
        public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
            if (!task.toString().startsWith("catch-up")) {
                return super.schedule(() -> {}, trigger);
            }
            ScheduledFuture<?> future = super.schedule(
                    () -> {
                        task.run();
                        endedPolls.release();
                    },
                    trigger);
            polls.add(future);
            return future;
        }

        /** Waits until the calls that are due have ended, and returns whether nothing polls any more. */
        boolean hasStoppedPolling() throws Exception {
            submit(() -> {}).get();
            return !polls.isEmpty() && polls.stream().allMatch(Future::isCancelled);
        }
    }

    @EnableScheduling
    @Import(Scheduler.class)
    static class Poller {
        private final List<Instant> ends = new CopyOnWriteArrayList<>();

        @Scheduled(fixedDelayString = "${delay:P1D}")
        @LeaderOnly
        public void poll() {
            ends.add(Instant.now());
        }

        public List<Instant> ends() {
            return ends;
        }
    }

    @EnableScheduling
    @Import(Scheduler.class)
    static class Report {
        private final AtomicInteger runs = new AtomicInteger();

        @Scheduled(cron = "* * * * * *", zone = "UTC")
        @LeaderOnly
        public void send() {
            runs.incrementAndGet();
        }

        public int runs() {
            return runs.get();
        }
    }

    private static ScheduledTask findTask(ApplicationContext context, String method) {
        return context.getBean(ScheduledAnnotationBeanPostProcessor.class).getScheduledTasks().stream()
                .filter(task -> task.toString().matches("dev\\..*\\." + method))
                .findAny()
                .orElseThrow();
    }

    /** Elects the instance after Spring's first call, and waits until nothing polls, a second after the first run. */
    private static void electLate(ApplicationContext context) throws Exception {
        Scheduler scheduler = context.getBean(Scheduler.class);
        assertThat(scheduler.hasStoppedPolling()).isFalse();
        context.getBean(FakeElection.class).lead(1);
        await(scheduler::hasStoppedPolling);
    }

    @Test
    void nextCallComesOneDelayAfterTheFirstRunAndTheTaskCanStillBeRunAndCancelled() throws Exception {
        try (var context = TestContext.start(FakeElection.withoutLeader(), Poller.class)) {
            electLate(context);
            List<Instant> ends = context.getBean(Poller.class).ends();
            assertThat(ends).hasSize(1);
            ScheduledTask task = findTask(context, "poll");
            Instant due = ends.get(0).plus(Duration.ofDays(1));
            assertThat(task.nextExecution()).isBetween(due, due.plus(Duration.ofHours(1)));

            task.getTask().getRunnable().run();
            assertThat(ends).hasSize(2);

            task.cancel();
            assertThat(findQueuedCalls(context)).allMatch(Future::isCancelled);
        }
    }

    private static List<Future<?>> findQueuedCalls(ApplicationContext context) {
        return context.getBean(Scheduler.class).getScheduledThreadPoolExecutor().getQueue().stream()
                .<Future<?>>map(call -> (Future<?>) call)
                .toList();
    }

    @Test
    void delayOfCenturiesIsNotScheduledAgain() throws Exception {
        try (var context = TestContext.start(FakeElection.withoutLeader(), Poller.class, "delay", "P73000D")) {
            electLate(context);
            assertThat(context.getBean(Poller.class).ends()).hasSize(1);
            assertThat(findQueuedCalls(context)).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cancelledMethodGetsNoFirstRun(boolean usesPostProcessor) throws Exception {
        FakeElection election = FakeElection.withoutLeader();
        try (var context = TestContext.start(election, Poller.class)) {
            Scheduler scheduler = context.getBean(Scheduler.class);
            Poller poller = context.getBean(Poller.class);
            scheduler
                    .submit(() -> {
                        if (usesPostProcessor) {
                            context.getBean(ScheduledAnnotationBeanPostProcessor.class)
                                    .postProcessBeforeDestruction(poller, "poller");
                        } else {
                            findTask(context, "poll").cancel();
                        }
                        election.lead(1);
                    })
                    .get();
            await(scheduler::hasStoppedPolling);
            assertThat(poller.ends()).isEmpty();
        }
    }

    @Test
    void cancelledJobIsNotCaughtUpUntilItIsScheduledAgain(@TempDir Path slots) throws Exception {
        try (var context = TestContext.start(FakeElection.leading(), Report.class, "regente.slots", slots.toString())) {
            var processor = context.getBean(ScheduledAnnotationBeanPostProcessor.class);
            Scheduler scheduler = context.getBean(Scheduler.class);
            Report report = context.getBean(Report.class);
            int before = scheduler
                    .submit(() -> {
                        processor.postProcessBeforeDestruction(report, "report");
                        scheduler.endedPolls.drainPermits();
                        return report.runs();
                    })
                    .get();
            await(() -> scheduler.endedPolls.availablePermits() >= 2 || scheduler.hasStoppedPolling());
            assertThat(scheduler.hasStoppedPolling()).isFalse();
            assertThat(report.runs()).isEqualTo(before);

            processor.postProcessAfterInitialization(report, "report");
            await(() -> report.runs() > before);
        }
    }
}
