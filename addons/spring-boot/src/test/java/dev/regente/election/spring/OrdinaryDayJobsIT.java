package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.internal.jobs.ExclusiveCallRunner;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.jobs.LeaderOnlyMethod;
import dev.regente.election.testing.FakeElection;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests jobs under common conditions: one scheduler thread, refreshed beans, default time zones and similar names. */
class OrdinaryDayJobsIT {
    private static final List<String> RUNS = new CopyOnWriteArrayList<>();
    private static DataSource database;

    private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();
    private final CapturedLog log = new CapturedLog();
    private final TimeZone zone = TimeZone.getDefault();

    @EnableScheduling
    static class Application {
        @Bean
        DataSource database() {
            return database;
        }
    }

    @BeforeEach
    void begin() {
        RUNS.clear();
        useDatabase("");
    }

    private static void useDatabase(String options) {
        database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1" + options);
    }

    @AfterEach
    void end() {
        contexts.forEach(AnnotationConfigApplicationContext::close);
        log.close();
        TimeZone.setDefault(zone);
    }

    private AnnotationConfigApplicationContext start(FakeElection election, Class<?> beans, String cron) {
        contexts.add(TestContext.start(
                election, beans, "regente.database", "true", "regente.cluster", "orders", "cron", cron));
        return contexts.get(contexts.size() - 1);
    }

    private static long runs(String name) {
        return RUNS.stream().filter(name::equals).count();
    }

    static class Outbox extends Application {
        @Scheduled(fixedDelayString = "P1D")
        @LeaderOnly(name = "outbox")
        public void send() {
            RUNS.add("outbox");
        }

        @Scheduled(fixedRate = 100)
        @LeaderOnly
        public void other() {
            RUNS.add("other");
        }
    }

    @Test
    void callThatFindsTheLockHeldLetsOthersRunAndIsMadeAgain() throws Exception {
        JobLock ofOldLeader =
                JobLock.of("outbox", SlotStore.inDatabase(database).inCluster("orders"));
        ofOldLeader.run(() -> true, () -> {
            start(FakeElection.leading(), Outbox.class, "-");
            await(() -> runs("other") >= 15);
            assertThat(runs("outbox")).isZero();
        });
        await(() -> runs("outbox") > 0);
        long before = runs("other");
        await(() -> runs("other") >= before + 15);
        assertThat(runs("outbox")).isEqualTo(1);
    }

    @Test
    void callDuringALateRunIsNotMadeAgain() throws Exception {
        SlotStore store = SlotStore.inDatabase(database);
        ExclusiveCallRunner calls = new ExclusiveCallRunner("outbox", JobLock.of("outbox", store));
        Runnable call = () -> calls.runUnderLock(() -> true, () -> RUNS.add("second"));
        JobLock.of("outbox", store).run(() -> true, call);
        assertThat(calls.needsRetry()).isTrue();
        calls.runUnderLock(
                () -> true,
                () -> CompletableFuture.runAsync(call, Thread.ofPlatform()::start)
                        .join());
        assertThat(calls.needsRetry()).isFalse();
        assertThat(RUNS).isEmpty();
    }

    static class Refreshed extends Application {
        private static final AtomicInteger CREATED = new AtomicInteger();

        static class Job {
            private final int number = CREATED.incrementAndGet();

            @Scheduled(fixedRate = 100)
            @LeaderOnly
            public void run() {
                RUNS.add(number + (CurrentSlot.get().isPresent() ? "" : " without a slot"));
            }
        }

        @Bean
        static org.springframework.cloud.context.scope.refresh.RefreshScope scope() {
            return new org.springframework.cloud.context.scope.refresh.RefreshScope();
        }

        @Bean
        @RefreshScope
        Job job() {
            if (RUNS.remove("a property is wrong")) {
                throw new IllegalArgumentException("for the test");
            }
            return new Job();
        }
    }

    @Test
    void refreshedJobDropsItsOldScheduleAndGoesOnAfterAFailure() {
        var context = start(FakeElection.leading(), Refreshed.class, "-");
        await(() -> runs("1") > 0);
        RUNS.add("a property is wrong");
        context.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class)
                .refreshAll();
        await(() -> runs("2") > 0);
        RUNS.clear();
        await(() -> runs("2") >= 5);
        assertThat(RUNS).containsOnly("2");
    }

    static class Daily extends Application {
        @Scheduled(cron = "${cron}")
        @LeaderOnly
        public void run() {}
    }

    @ParameterizedTest
    @CsvSource({
        // the schedules of two instances, the zone of the second, and whether it leads; its next slot; whether it warns
        "0 0 2 * * *, 0 0 2 * * *, America/Sao_Paulo, true, T02:00:00Z, true",
        "0 0 2 * * *, 0 0 2 * * *, GMT+05:00, false, T02:00:00Z, true",
        "0 0 2 * * *, 0 0 3 1 * *, UTC, true, -01T03:00:00Z, false",
        "0 0 * * * *, 0 0 * * * *, GMT+05:00, true, :00:00Z, false"
    })
    void cronWithoutZoneKeepsTheZoneOfTheFirstInstance(
            String first, String second, String secondZone, boolean leads, String next, boolean warns) {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        pollOnce(FakeElection.leading(), first);
        TimeZone.setDefault(TimeZone.getTimeZone(secondZone));
        FakeElection election = leads ? FakeElection.leading().lead(9) : FakeElection.following();
        assertThat(pollOnce(election, second).nextSlot().orElseThrow().toString())
                .endsWith(next);
        assertThat(log.text().contains("time zone")).as(log.text()).isEqualTo(warns);
    }

    private ScheduledJob pollOnce(FakeElection election, String cron) {
        var context = start(election, Daily.class, cron);
        context.stop();
        ScheduledJob job = context.getBean(LeaderOnlyJobs.class).jobs().get(0).job();
        job.runsWhile(() -> true).runDue(election);
        context.close();
        return job;
    }

    static class Hangs extends Application {
        static final CountDownLatch MAY_END = new CountDownLatch(1);

        @Scheduled(fixedRate = 100)
        @LeaderOnly(name = "export", silenceLimit = "60ms")
        public void run() throws InterruptedException {
            MAY_END.await();
        }
    }

    @Test
    void runThatHangsIsLoggedOnceByItsOwnInstance() {
        start(FakeElection.leading(), Hangs.class, "-");
        try {
            await(() -> log.text().contains("and the next one is due"));
            long reportedAt = heartbeats();
            await(() -> heartbeats() > reportedAt + 3);
            assertThat(log.text())
                    .contains("export: the run scheduled for")
                    .containsOnlyOnce("and the next one is due");
        } finally {
            Hangs.MAY_END.countDown();
        }
    }

    private static long heartbeats() {
        return new JdbcTemplate(database)
                .queryForObject("SELECT token FROM regente_slots WHERE job = 'orders:export/running'", Long.class);
    }

    static class Reports extends Application {
        @Scheduled(cron = "* * * * * *")
        @LeaderOnly(name = "Report")
        public void upper() {
            RUNS.add("upper " + CurrentSlot.get().orElseThrow());
        }

        @Scheduled(cron = "* * * * * *")
        @LeaderOnly(name = "report")
        public void lower() {
            RUNS.add("lower " + CurrentSlot.get().orElseThrow());
        }
    }

    static class ExactReports extends Reports {
        @Scheduled(cron = "* * * * * *")
        @LeaderOnly(name = "REPORT", exactlyOnce = true)
        public void exact() {}
    }

    @Test
    void exactlyOnceJobWithSuchANameIsRefused() {
        useDatabase(";IGNORECASE=TRUE");
        assertThatThrownBy(() -> start(FakeElection.leading(), ExactReports.class, "-"))
                .hasStackTraceContaining("cannot tell the job names 'REPORT' and 'Report' apart");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jobsWithSimilarNamesHaveSlotsOfTheirOwn(boolean ignoresCase) {
        useDatabase(";IGNORECASE=" + ignoresCase);
        var context = start(FakeElection.leading(), Reports.class, "-");
        await(() ->
                RUNS.stream().anyMatch(run -> run.startsWith("upper") && RUNS.contains(run.replace("upper", "lower"))));
        List<String> names = context.getBean(LeaderOnlyJobs.class).jobs().stream()
                .map(LeaderOnlyMethod::name)
                .toList();
        assertThat(names).contains("Report");
        assertThat(names.contains("report")).isEqualTo(!ignoresCase);
        assertThat(log.text().contains("cannot tell the job names")).isEqualTo(ignoresCase);
    }
}
