package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.testing.FakeElection;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.TaskExecutionOutcome;

/** Spring reports a leader-only job as it reports the same job without the annotation. */
class SpringReportsIT {
    private static final int RUNS = 3;

    /** What the application has seen. Only the second run succeeds. */
    static class Reports implements ObservationHandler<Observation.Context> {
        final ObservationRegistry registry = ObservationRegistry.create();
        final List<String> lines = new CopyOnWriteArrayList<>();
        final List<String> handled = new CopyOnWriteArrayList<>();
        final Semaphore end = new Semaphore(0);
        volatile int runs;

        void run() {
            int number = runs + 1;
            lines.add("run " + number + " is observed: " + (registry.getCurrentObservation() != null));
            runs = number;
            if (number > RUNS) {
                end.acquireUninterruptibly();
            } else if (number != 2) {
                throw new IllegalStateException("failure " + number);
            }
        }

        @Override
        public void onStop(Observation.Context context) {
            lines.add(context.getName() + " " + context.getError() + " "
                    + context.getLowCardinalityKeyValues().stream()
                            .filter(tag -> !tag.getKey().equals("code.namespace"))
                            .toList());
        }

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }
    }

    @EnableScheduling
    abstract static class Application {
        static Reports reports;
        static DataSource database;

        @Bean
        static ThreadPoolTaskScheduler taskScheduler() {
            ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
            scheduler.setErrorHandler(failure -> reports.handled.add(failure.toString()));
            return scheduler;
        }

        @Bean
        static ObservationRegistry registry() {
            reports.registry.observationConfig().observationHandler(reports);
            return reports.registry;
        }

        @Bean
        static SchedulingConfigurer observed(ObservationRegistry registry) {
            return registrar -> registrar.setObservationRegistry(registry);
        }

        @Bean
        static DataSource database() {
            return database;
        }

        @Bean
        static DataSourceTransactionManager manager() {
            return new DataSourceTransactionManager(database);
        }
    }

    static class Plain extends Application {
        @Scheduled(fixedRate = 50)
        public void job() {
            reports.run();
        }
    }

    static class Cron extends Application {
        @Scheduled(cron = "* * * * * *")
        @LeaderOnly
        public void job() {
            reports.run();
        }
    }

    /** Some of the scheduler's calls find that the check for missed slots has been faster. */
    static class FixedRate extends Application {
        @Scheduled(fixedRate = 700)
        @LeaderOnly
        public void job() {
            reports.run();
        }
    }

    static class FixedDelay extends Application {
        @Scheduled(fixedDelay = 50)
        @LeaderOnly
        public void job() {
            reports.run();
        }
    }

    /** The scheduler never calls it during the test. */
    static class CaughtUp extends Application {
        @Scheduled(cron = "0 0 0 29 2 *", zone = "UTC")
        @LeaderOnly(name = "job", catchUp = RUNS + 1)
        public void job() {
            reports.run();
        }
    }

    /** Its second attempt follows a pause. */
    static class ExactlyOnce extends Application {
        @Scheduled(fixedRate = 700)
        @LeaderOnly(exactlyOnce = true)
        public void job() {
            reports.run();
        }
    }

    private static AnnotationConfigApplicationContext start(Class<?> job) throws Exception {
        Application.reports = new Reports();
        Application.database = new DriverManagerDataSource(DedicatedConnectionsIT.newDatabase());
        SlotStore.inDatabase(Application.database).replace("job", null, new SlotStore.Slot(Instant.EPOCH, 1, true));
        return TestContext.start(FakeElection.leading(), job);
    }

    private static Map<String, List<String>> reportsOf(Class<?> job) throws Exception {
        try (var context = start(job)) {
            Reports reports = Application.reports;
            await(() -> reports.runs > RUNS);
            List<String> lines = new ArrayList<>(reports.lines);
            List<String> during = List.of(outcome(context).status().name());
            reports.end.release(1000);
            await(() -> reports.handled.size() >= 2);
            return Map.of("observations", lines, "handled", reports.handled, "status during a run", during);
        }
    }

    private static TaskExecutionOutcome outcome(AnnotationConfigApplicationContext context) {
        return context.getBean(ScheduledAnnotationBeanPostProcessor.class).getScheduledTasks().stream()
                .filter(task ->
                        task.toString().endsWith(".job") && !task.toString().startsWith("missed"))
                .findFirst()
                .orElseThrow()
                .getTask()
                .getLastExecutionOutcome();
    }

    @ParameterizedTest
    @ValueSource(classes = {Cron.class, FixedRate.class, FixedDelay.class, CaughtUp.class, ExactlyOnce.class})
    void jobIsReportedAsWithoutTheAnnotation(Class<?> job) throws Exception {
        assertThat(reportsOf(job)).isEqualTo(reportsOf(Plain.class));
    }

    static class Failing extends Application {
        @Scheduled(fixedRateString = "P3650D")
        @LeaderOnly(name = "job")
        public void job() {
            reports.run();
        }
    }

    @Test
    void callThatFindsNoSlotLeavesTheLastFailureVisible() throws Exception {
        try (var context = start(Failing.class)) {
            await(() -> Application.reports.handled.size() == 1);
            context.getBean(ScheduledAnnotationBeanPostProcessor.class).getScheduledTasks().stream()
                    .filter(task -> task.toString().endsWith(".job"))
                    .forEach(task -> task.getTask().getRunnable().run());
            await(() -> outcome(context).status() == TaskExecutionOutcome.Status.ERROR);
            assertThat(outcome(context).throwable()).hasMessage("failure 1");
            assertThat(Application.reports.lines).hasSize(2);
            assertThat(Application.reports.handled).hasSize(1);
        }
    }

    @Test
    void droppedRunsGetOneLineInTheLog() throws Exception {
        Duration period = Duration.ofDays(3650);
        try (CapturedLog log = new CapturedLog();
                var context = start(Failing.class)) {
            await(() -> context.isActive() && Application.reports.runs == 1);
            Instant newest = Schedule.every(period).next(Instant.now().minus(period));
            long dropped = newest.toEpochMilli() / period.toMillis() - 1;
            assertThat(log.text().lines().filter(line -> line.contains("dropped")))
                    .singleElement()
                    .asString()
                    .contains(
                            "job: " + dropped + " scheduled",
                            Instant.EPOCH.plus(period).toString(),
                            newest.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Cron.class, ExactlyOnce.class})
    void failureThatTheErrorHandlerGetsIsNotLoggedAgain(Class<?> job) throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            try (var context = start(job)) {
                await(() -> context.isActive() && !Application.reports.handled.isEmpty());
                Application.reports.end.release(1000);
            }
            assertThat(log.text()).doesNotContain("failure 1");
        }
    }
}
