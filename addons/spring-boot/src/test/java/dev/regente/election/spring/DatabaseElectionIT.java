package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests that {@code regente.database=true} alone lets two instances elect a leader. */
class DatabaseElectionIT {
    private static final List<String> DONE = new CopyOnWriteArrayList<>();

    @Import({ElectionAutoConfiguration.class, ApplicationAvailabilityBean.class})
    static class WithoutDatabase {}

    private static DataSource h2(String url) {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL(url);
        return database;
    }

    /** The application's own pool has no connection for the election. */
    static class OwnConnection extends WithoutDatabase {
        @Bean
        DataSource database() {
            return h2("jdbc:h2:mem:missing;IFEXISTS=TRUE");
        }

        @Bean
        ElectionCustomizer ownConnection() {
            return election -> election.register(JdbcRegister.of(h2("jdbc:h2:mem:own;DB_CLOSE_DELAY=-1")));
        }
    }

    static class Application extends WithoutDatabase {
        @Bean
        DataSource database() {
            return h2("jdbc:h2:mem:spring;DB_CLOSE_DELAY=-1");
        }

        @Bean
        Reports reports(Environment environment) {
            return new Reports(environment.getProperty("instance", ""));
        }
    }

    static class Reports {
        private final String instance;

        Reports(String instance) {
            this.instance = instance;
        }

        @LeaderOnly
        public void write() {
            DONE.add(instance);
        }

        @Scheduled(fixedRate = 100)
        @LeaderOnly
        public void count() {}
    }

    /** No pause of the machine outlasts this lease. */
    private static AnnotationConfigApplicationContext start(String application, String instance) {
        return start(Application.class, application, "instance", instance, "regente.lease", "2m");
    }

    private static AnnotationConfigApplicationContext start(Class<?> beans, String application, String... properties) {
        List<String> all = new ArrayList<>(List.of(
                "regente.database", "true", "spring.application.name", application, "regente.bind", "127.0.0.1:0"));
        all.addAll(List.of(properties));
        AnnotationConfigApplicationContext context = TestContext.start(null, beans, all.toArray(String[]::new));
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        return context;
    }

    @Test
    void oneInstanceDoesTheWork() throws Exception {
        try (var second = startSecondAfterFirst()) {
            assertThat(DONE).containsExactly("first");
            while (!second.getBean(Election.class).isLeader()) {
                Thread.sleep(5);
            }
            second.getBean(Reports.class).write();
            assertThat(DONE).containsExactly("first", "second");
        }
    }

    private static AnnotationConfigApplicationContext startSecondAfterFirst() throws InterruptedException {
        try (var first = start("orders", "first")) {
            assertThat(first.getBean(Election.class)
                            .awaitLeader(Duration.ofMinutes(5))
                            .self())
                    .isTrue();
            var second = start("orders", "second");
            assertThat(second.getBean(Election.class)
                            .awaitLeader(Duration.ofMinutes(5))
                            .leader())
                    .contains(first.getBean(Election.class).config().self());
            first.getBean(Reports.class).write();
            second.getBean(Reports.class).write();
            return second;
        }
    }

    @Test
    void electionMayHaveConnectionOfItsOwn() throws Exception {
        try (var only = start(OwnConnection.class, "orders")) {
            assertThat(only.getBean(Election.class).config().lease()).isEqualTo(Duration.ofMillis(3600));
            assertThat(only.getBean(Election.class)
                            .awaitLeader(Duration.ofMinutes(5))
                            .self())
                    .isTrue();
        }
    }

    /** Each has its own leader, and its own slots for the job that both have. */
    @Test
    void applicationsShareDatabase() throws Exception {
        try (var shop = start("shop", "one");
                var invoices = start("invoices", "two")) {
            for (var application : List.of(shop, invoices)) {
                Election election = application.getBean(Election.class);
                assertThat(election.awaitLeader(Duration.ofMinutes(5)).self()).isTrue();
                ScheduledJob job =
                        application.getBean(LeaderOnlyJobs.class).jobs().get(0).job();
                while (job.runDue(election) == 0) {
                    Thread.sleep(5);
                }
            }
            for (String cluster : List.of("shop", "invoices")) {
                assertThat(SlotStore.inDatabase(shop.getBean(DataSource.class))
                                .inCluster(cluster)
                                .read("Reports.count"))
                        .isPresent();
            }
            assertThat(SlotStore.inDatabase(shop.getBean(DataSource.class)).read("Reports.count"))
                    .isEmpty();
        }
    }

    @Test
    void startSaysThatTheDatabaseIsMissing() {
        assertThatThrownBy(() -> TestContext.start(
                        null, WithoutDatabase.class, "regente.database", "true", "spring.application.name", "orders"))
                .hasRootCauseMessage(
                        "regente.database=true needs a DataSource bean, and there is none: set spring.datasource.url, and"
                                + " add spring-boot-starter-jdbc and the database's driver");
    }
}
