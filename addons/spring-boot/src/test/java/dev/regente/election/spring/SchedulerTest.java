package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/** Tests jobs with Spring's scheduler: the one that is used with virtual threads, which has one thread for all fixed delays. */
@Tag("slow")
class SchedulerTest {
    private static final BlockingQueue<String> RUNS = new LinkedBlockingQueue<>();

    @TempDir
    Path directory;

    @EnableScheduling
    static class Scheduler {
        @Bean
        TaskScheduler taskScheduler() {
            return new SimpleAsyncTaskScheduler();
        }
    }

    /** Calls another job, and itself. */
    static class Caller extends Scheduler {
        @Bean
        Jobs jobs() {
            return new Jobs();
        }

        @Bean
        @Lazy
        Late late() {
            return new Late();
        }
    }

    static class Jobs {
        @Scheduled(cron = "* * * * * *")
        @Scheduled(cron = "0 0 2 * * *")
        @LeaderOnly
        public void each() {
            RUNS.add("each " + CurrentSlot.get().isPresent());
        }
    }

    static class Late {
        @Scheduled(fixedRate = 100)
        @LeaderOnly
        public void run() {
            RUNS.add("late " + CurrentSlot.get().isPresent());
        }
    }

    /** A job that runs for as long as others need to run meanwhile. */
    static class Slow extends Scheduler {
        static final CountDownLatch BEATS = new CountDownLatch(3);

        @Bean
        Slow.Job job() {
            return new Job();
        }

        static class Job {
            /** Ten years apart: only the check for missed slots runs it. */
            @Scheduled(fixedRateString = "P3650D")
            @LeaderOnly
            public void slow() throws InterruptedException {
                BEATS.await();
                RUNS.add("slow");
            }

            @Scheduled(fixedDelay = 1)
            public void beat() {
                BEATS.countDown();
            }
        }
    }

    /** Sees itself running. */
    static class Observer extends Scheduler {
        @Bean
        Watch job(ObjectProvider<LeaderOnlyJobs> jobs) {
            return new Watch(jobs);
        }

        static class Watch {
            private final ObjectProvider<LeaderOnlyJobs> jobs;

            Watch(ObjectProvider<LeaderOnlyJobs> jobs) {
                this.jobs = jobs;
            }

            @Scheduled(fixedRate = 100)
            @LeaderOnly
            public void observe() {
                RUNS.add("runs: " + jobs.getObject().runningMethodNames());
            }
        }
    }

    @AfterEach
    void clear() {
        RUNS.clear();
    }

    private static String next() throws InterruptedException {
        return Optional.ofNullable(RUNS.poll(5, TimeUnit.MINUTES)).orElse("nothing");
    }

    @Test
    void runningJobIsKnownByName() throws Exception {
        try (var context =
                TestContext.start(FakeElection.leading(), Observer.class, "regente.slots", directory.toString())) {
            assertThat(next()).isEqualTo("runs: [Watch.observe]");
            context.stop();
            assertThat(context.getBean(LeaderOnlyJobs.class).runningMethodNames())
                    .isEmpty();
        }
    }

    @Test
    void methodWithTwoSchedulesRunsForSlots() throws Exception {
        try (var context =
                TestContext.start(FakeElection.leading(), Caller.class, "regente.slots", directory.toString())) {
            assertThat(next()).isEqualTo("each true");
            context.getBean(Jobs.class).each();
            String run = next();
            while (run.equals("each true")) {
                run = next();
            }
            assertThat(run).isEqualTo("each false");
        }
    }

    @Test
    void beanThatIsCreatedLaterHasSlotsToo() throws Exception {
        try (var context =
                TestContext.start(FakeElection.leading(), Caller.class, "regente.slots", directory.toString())) {
            assertThat(context.getBean(Late.class)).isNotNull();
            String run = next();
            while (run.startsWith("each")) {
                run = next();
            }
            assertThat(run).isEqualTo("late true");
        }
    }

    @Test
    void slotThatIsCaughtUpDoesNotStopOtherMethods() throws Exception {
        var store = SlotStore.inFiles(directory);
        store.replace("Job.slow", null, new SlotStore.Slot(Instant.EPOCH, 1, true));
        try (var context =
                TestContext.start(FakeElection.leading(), Slow.class, "regente.slots", directory.toString())) {
            assertThat(next()).isEqualTo("slow");
            assertThat(context.isActive()).isTrue();
        }
    }

    /** An ordinary scheduled method that calls a job of its own bean through the proxy. */
    static class Indirect extends Scheduler {
        @Autowired
        ObjectProvider<Indirect> self;

        @Scheduled(fixedDelay = 3_600_000)
        public void trigger() {
            self.getObject().rare();
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @LeaderOnly
        public void rare() {
            RUNS.add("rare " + CurrentSlot.get().isPresent());
        }
    }

    @Test
    void callFromAnotherScheduledMethodRunsAtOnceWithoutSlot() throws Exception {
        try (var context =
                TestContext.start(FakeElection.leading(), Indirect.class, "regente.slots", directory.toString())) {
            assertThat(next()).isEqualTo("rare false");
            assertThat(context.isActive()).isTrue();
        }
    }

    static class OwnProcessor {
        @Bean
        static ScheduledAnnotationBeanPostProcessor processor() {
            return new Subclass();
        }

        @Bean
        Jobs jobs() {
            return new Jobs();
        }

        static class Subclass extends ScheduledAnnotationBeanPostProcessor {}
    }

    @Test
    void applicationMayHaveItsOwnProcessorAndCancelTasksThroughIt() throws Exception {
        try (var context =
                TestContext.start(FakeElection.leading(), OwnProcessor.class, "regente.slots", directory.toString())) {
            assertThat(List.of(next(), next())).containsOnly("each true");
            var processor = context.getBean(OwnProcessor.Subclass.class);
            int tasks = processor.getScheduledTasks().size();
            processor.postProcessBeforeDestruction(context.getBean(Jobs.class), "jobs");
            assertThat(processor.getScheduledTasks()).hasSize(tasks - 2);
        }
    }

    static class FinalProcessor {
        @Bean
        static ScheduledAnnotationBeanPostProcessor processor() {
            return new FinalSubclass();
        }

        @Bean
        Jobs jobs() {
            return new Jobs();
        }

        static final class FinalSubclass extends ScheduledAnnotationBeanPostProcessor {}
    }

    /** A factory post-processor depends on the processor, so Spring creates it before any bean post-processor can see it. */
    static class EarlyProcessor {
        @Bean
        static ScheduledAnnotationBeanPostProcessor processor() {
            return new ScheduledAnnotationBeanPostProcessor();
        }

        @Bean
        static BeanFactoryPostProcessor early(ScheduledAnnotationBeanPostProcessor processor) {
            return beans -> {};
        }

        @Bean
        Jobs jobs() {
            return new Jobs();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {FinalProcessor.class, EarlyProcessor.class})
    void jobsRunInTheirSlotsWithProcessorThatCannotBeSubclassed(Class<?> application) throws Exception {
        try (var context =
                TestContext.start(FakeElection.leading(), application, "regente.slots", directory.toString())) {
            assertThat(List.of(next(), next())).containsOnly("each true");
            assertThat(context.isActive()).isTrue();
        }
    }
}
