package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import dev.regente.election.LeaderElection;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.testing.FakeElection;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests the jobs and tables of instances that share a database. */
class DatabaseJobsIT {
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static volatile CountDownLatch mayEnd;
    private static volatile String url;

    private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

    private static DataSource newSource() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL(url);
        return database;
    }

    @EnableScheduling
    static class Application {
        @Bean
        DataSource database() {
            return newSource();
        }

        static void work() throws InterruptedException {
            RUNS.incrementAndGet();
            mayEnd.await();
        }
    }

    static class WithSlots extends Application {
        @Scheduled(fixedRate = 100)
        @LeaderOnly(name = "job", silenceLimit = "${limit:1h}")
        public void run() throws InterruptedException {
            work();
        }
    }

    static class WithDelay extends Application {
        @Scheduled(fixedDelay = 100)
        @LeaderOnly(name = "job", silenceLimit = "${limit:1h}")
        public void run() throws InterruptedException {
            work();
        }
    }

    @Import({ElectionAutoConfiguration.class, ApplicationAvailabilityBean.class, WithSlots.class})
    static class WithElection {}

    @BeforeEach
    void reset() {
        RUNS.set(0);
        mayEnd = new CountDownLatch(1);
        url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    }

    @AfterEach
    void close() {
        mayEnd.countDown();
        instances.forEach(AnnotationConfigApplicationContext::close);
    }

    private AnnotationConfigApplicationContext start(LeaderElection election, Class<?> beans, String... properties) {
        List<String> all = new ArrayList<>(
                List.of("regente.database", "true", "regente.cluster", "orders", "regente.bind", "127.0.0.1:0"));
        all.addAll(List.of(properties));
        AnnotationConfigApplicationContext context = TestContext.start(election, beans, all.toArray(String[]::new));
        instances.add(context);
        return context;
    }

    private static List<String> sql(String sql) throws SQLException {
        try (Connection connection = newSource().getConnection();
                Statement statement = connection.createStatement()) {
            List<String> values = new ArrayList<>();
            if (statement.execute(sql)) {
                for (ResultSet row = statement.getResultSet(); row.next(); ) {
                    values.add(row.getString(1));
                }
            }
            return values;
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {WithSlots.class, WithDelay.class})
    void newLeaderWaitsForRunOfOldOne(Class<?> beans) throws Exception {
        FakeElection old = FakeElection.leading();
        start(old, beans);
        await(() -> RUNS.get() == 1);
        old.follow(2);
        start(FakeElection.leading().lead(9), beans);
        Thread.sleep(1_500);
        assertThat(RUNS).hasValue(1);
        assertThat(sql("SELECT slot_millis FROM regente_slots WHERE job = 'orders:job/running'"))
                .containsExactly(Long.toString(Duration.ofHours(1).toMillis()));
        mayEnd.countDown();
        await(() -> RUNS.get() > 1);
    }

    @Import({ElectionAutoConfiguration.class, ApplicationAvailabilityBean.class, WithDelay.class})
    static class WithElectionAndDelay {}

    @Test
    void startRefusesMethodWithoutTheTableOfItsLock() throws Exception {
        List<String> tables = JdbcRegister.of(newSource()).tableDefinitions();
        sql(tables.get(0));
        sql(tables.get(1));
        assertThatThrownBy(() -> start(null, WithElectionAndDelay.class, "regente.create-tables", "false"))
                .hasStackTraceContaining("could run on two instances at once")
                .hasStackTraceContaining("create the table regente_slots");
        assertThat(RUNS).hasValue(0);

        sql(tables.get(2));
        var context = start(null, WithElectionAndDelay.class, "regente.create-tables", "false");
        AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        await(() -> RUNS.get() == 1);
    }

    @Test
    void methodOfAFakeElectionRunsWithoutTheTableOfItsLock() throws Exception {
        mayEnd.countDown();
        start(FakeElection.leading(), WithDelay.class, "regente.create-tables", "false");
        await(() -> RUNS.get() > 1);
        assertThat(sql("SHOW TABLES")).isEmpty();
    }

    @Test
    void wrongSilenceLimitIsNamed() {
        assertThatThrownBy(() -> start(FakeElection.leading(), WithSlots.class, "limit", "soon"))
                .hasMessageContaining("silenceLimit")
                .hasMessageContaining("'soon'");
    }

    /** Health stays up: a rollout must be able to replace the leader that lacks the job. */
    @Test
    void followerShowsOverdueSlotsInItsHealthDetails() throws Exception {
        LeaderOnlyJobs jobs =
                start(FakeElection.leading().follow(2), WithSlots.class).getBean(LeaderOnlyJobs.class);
        await(() -> !ElectionHealth.checkJobs(jobs).details().isEmpty());
        assertThat(ElectionHealth.checkJobs(jobs).downReason()).isEmpty();
        assertThat(ElectionHealth.checkJobs(jobs).details().get("overdueSlots"))
                .isInstanceOfSatisfying(
                        Map.class,
                        overdue -> assertThat(overdue.containsKey("job")).isTrue());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "regente.schema",
                "spring.flyway.schemas",
                "spring.flyway.default-schema",
                "spring.liquibase.default-schema",
                "spring.jpa.properties.hibernate.default_schema"
            })
    void tablesOfMigrationAreUsed(String property) throws Exception {
        sql("CREATE SCHEMA ORDERS");
        for (String definition : JdbcRegister.of(newSource()).inSchema("ORDERS").tableDefinitions()) {
            sql(definition);
        }
        var context = start(null, WithElection.class, property, "ORDERS", "regente.reachable-at", "127.0.0.1:7101");
        assertThat(context.getBean(LeaderOnlyJobs.class).jobs().get(0).job().lastSlot())
                .isEmpty();
        await(() -> sql("SELECT address FROM orders.regente_candidates").contains("127.0.0.1:7101"));
        assertThat(sql("SHOW TABLES FROM PUBLIC")).isEmpty();
    }

    @Test
    void startNamesMissingTableThatMustNotBeCreated() {
        assertThatThrownBy(() -> start(null, WithElection.class, "regente.create-tables", "false"))
                .hasStackTraceContaining("regente_elections does not exist");
    }

    @Test
    void portCanBeSwitchedOff() throws Exception {
        start(null, WithElection.class, "regente.open-port", "false").getBean(Election.class);
        await(() -> sql("SELECT signs FROM regente_candidates WHERE signs > 0").size() == 1);
        assertThat(sql("SELECT address FROM regente_candidates WHERE cluster_name = 'orders'"))
                .containsOnlyNulls();
    }
}
