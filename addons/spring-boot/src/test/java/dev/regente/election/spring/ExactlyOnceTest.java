package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.LeaderElection;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.jobs.LeaderOnlyMethod;
import dev.regente.election.testing.FakeElection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Tests how {@code exactlyOnce} handles failures, and which configurations it refuses. The test polls the job in place
 * of a scheduler.
 */
@Tag("slow")
class ExactlyOnceTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private final Instant newest = Schedule.every(YEAR).next(Instant.now().minus(YEAR));

    private static DataSource database;
    private static Instant failingSlot;

    private final FakeElection election = FakeElection.leading();

    @EnableTransactionManagement
    static class Application {
        @Bean
        DataSource database() {
            return database;
        }

        @Bean
        @Primary
        PlatformTransactionManager manager(DataSource database) {
            return new DataSourceTransactionManager(database);
        }

        @Bean
        PlatformTransactionManager other() {
            return new DataSourceTransactionManager(newDatabase());
        }
    }

    static class Billing extends Application {
        @Scheduled(fixedRateString = "P365D")
        @LeaderOnly(name = "billing", exactlyOnce = true)
        @Transactional("manager")
        public void bill() throws IOException {
            Instant slot = CurrentSlot.get().orElseThrow();
            new JdbcTemplate(database).update("INSERT INTO invoice VALUES (?)", slot.toEpochMilli());
            if (slot.equals(failingSlot)) {
                throw new IOException("no paper");
            }
        }
    }

    static class WithoutAnnotation extends Application {
        @Scheduled(fixedRateString = "P365D")
        @LeaderOnly(name = "billing", exactlyOnce = true)
        public void bill() throws IOException {
            new Billing().bill();
        }
    }

    static class CatchesUpTwo extends Application {
        @Scheduled(fixedRateString = "P365D")
        @LeaderOnly(name = "billing", exactlyOnce = true, catchUp = 2)
        public void bill() throws IOException {
            new Billing().bill();
        }
    }

    private static DataSource newDatabase() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @BeforeEach
    void createTable() {
        database = newDatabase();
        new JdbcTemplate(database).execute("CREATE TABLE invoice (slot BIGINT)");
    }

    private Instant yearsAgo(int years) {
        return newest.minus(YEAR.multipliedBy(years));
    }

    private static List<Instant> invoices() {
        return new JdbcTemplate(database)
                .query("SELECT slot FROM invoice", (row, number) -> Instant.ofEpochMilli(row.getLong(1)));
    }

    @ParameterizedTest
    @CsvSource({"Billing", "WithoutAnnotation"})
    void checkedExceptionRollsBackAndHoldsUpLaterSlots(String beans) throws Exception {
        SlotStore.inDatabase(database).replace("billing", null, new Slot(yearsAgo(4), 1, true));
        failingSlot = yearsAgo(2);
        try (var context = TestContext.start(election, nested(beans))) {
            LeaderOnlyJobs jobs = context.getBean(LeaderOnlyJobs.class);
            assertThat(jobs.jobs().get(0).job().runDue(election)).isEqualTo(1);
            assertThat(invoices()).containsExactly(yearsAgo(3));
            assertThat(jobs.jobs().get(0).job().whyNotRunning().orElseThrow())
                    .contains(failingSlot.toString(), "no paper");

            failingSlot = null;
            assertThat(jobs.jobs().get(0).job().runDue(election.lead(9))).isEqualTo(3);
            assertThat(invoices()).containsExactly(yearsAgo(3), yearsAgo(2), yearsAgo(1), newest);
            assertThat(jobs.jobs().get(0).job().whyNotRunning()).isEmpty();

            ElectionEndpoint endpoint = new ElectionEndpoint(context.getBeanProvider(LeaderElection.class), jobs, true);
            assertThat(endpoint.run("billing").get("reason")).asString().contains("cannot be run outside its schedule");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1"})
    void openSlotIsGivenUpOnlyBeyondCatchUp(int openYearsAgo, int oldestInvoice) throws Exception {
        SlotStore.inDatabase(database).replace("billing", null, new Slot(yearsAgo(openYearsAgo), 1, false));
        failingSlot = null;
        try (var context = TestContext.start(election, CatchesUpTwo.class)) {
            context.getBean(LeaderOnlyJobs.class).jobs().get(0).job().runDue(election);
            assertThat(invoices()).containsExactly(yearsAgo(oldestInvoice), newest);
        }
    }

    @Test
    void operatorSkipsOnlyTheSlotThatFails() throws Exception {
        SlotStore store = SlotStore.inDatabase(database);
        store.replace("billing", null, new Slot(yearsAgo(4), 1, true));
        failingSlot = yearsAgo(2);
        try (CapturedLog log = new CapturedLog();
                var context = TestContext.start(election, Billing.class)) {
            LeaderOnlyJobs jobs = context.getBean(LeaderOnlyJobs.class);
            var job = jobs.jobs().get(0).job();
            job.runDue(election);
            ElectionEndpoint endpoint = new ElectionEndpoint(context.getBeanProvider(LeaderElection.class), jobs, true);
            String slot = failingSlot.toString();
            assertThat(endpoint.skip("other", "skip", slot).toString()).contains("no job 'other'");
            assertThat(endpoint.skip("billing", "run", slot).toString()).contains("no action 'run'");
            assertThat(endpoint.skip("billing", "skip", "noon").toString()).contains("'noon' is not a time");
            assertThat(endpoint.skip("billing", "skip", newest.toString()).toString())
                    .contains("no unfinished run");

            assertThat(endpoint.skip("billing", "skip", slot)).containsEntry("done", true);
            assertThat(endpoint.skip("billing", "skip", slot)).containsEntry("done", false);
            job.runDue(election.lead(9)); // a new token ends the pause before the retry
            assertThat(invoices()).containsExactly(yearsAgo(3), yearsAgo(1), newest);
            assertThat(job.whyNotRunning()).isEmpty();
            assertThat(store.read("billing/skipped-" + failingSlot.toEpochMilli()))
                    .isPresent();
            assertThat(log.text()).contains(slot + " was skipped on request");
        }
    }

    @Test
    void callOfATestHasTheSlotThatItGives() throws Exception {
        failingSlot = null;
        try (var context = TestContext.start(election, Billing.class)) {
            CurrentSlot.runAs(yearsAgo(7), context.getBean(Billing.class)::bill);
            assertThat(invoices()).containsExactly(yearsAgo(7));
            assertThat(CurrentSlot.get()).isEmpty();
        }
    }

    static class Renamed extends Application {
        @Scheduled(fixedRateString = "P365D")
        @LeaderOnly(exactlyOnce = true)
        public void bill() {}
    }

    static class Monthly extends Application {
        @Scheduled(fixedRateString = "P30D")
        @LeaderOnly(exactlyOnce = true)
        public void bill() {}
    }

    @ParameterizedTest
    @CsvSource({
        // the second release, and its cluster
        "Renamed, orders, true",
        "Renamed, stock, false",
        "Monthly, orders, false",
        "Billing, orders, false"
    })
    void newNameWithTheScheduleOfAnotherJobIsLoggedOnce(String beans, String cluster, boolean warns) throws Exception {
        SlotStore.inDatabase(database).inCluster("orders").replace("billing", null, new Slot(yearsAgo(1), 1, true));
        failingSlot = null;
        try (CapturedLog log = new CapturedLog()) {
            pollOnce(Billing.class, "orders");
            pollOnce(nested(beans), cluster);
            pollOnce(nested(beans), cluster);
            assertThat(log.text().lines().filter(line -> line.contains("is a new job")))
                    .hasSize(warns ? 1 : 0)
                    .allMatch(line -> line.contains("Renamed.bill") && line.contains("{billing=" + newest + "}"));
        }
    }

    static class TwoJobs extends Application {
        @Scheduled(fixedRate = 1)
        @LeaderOnly(exactlyOnce = true)
        public void first() {}

        @Scheduled(fixedRate = 1)
        @LeaderOnly(exactlyOnce = true)
        public void second() {}
    }

    @Test
    void twoJobsWithOneScheduleAreNotTakenForARename() {
        try (CapturedLog log = new CapturedLog();
                var context = TestContext.start(election, TwoJobs.class)) {
            for (LeaderOnlyMethod method : context.getBean(LeaderOnlyJobs.class).jobs()) {
                // the first poll creates the job, whose first run is due within a millisecond
                while (method.job().runDue(election) == 0) {
                    assertThat(Thread.interrupted()).as("timed out").isFalse();
                    Thread.onSpinWait();
                }
            }
            assertThat(log.text()).doesNotContain("is a new job");
        }
    }

    private void pollOnce(Class<?> beans, String cluster) {
        try (var context = TestContext.start(election, beans, "regente.database", "true", "regente.cluster", cluster)) {
            context.getBean(LeaderOnlyJobs.class).jobs().get(0).job().runDue(election);
        }
    }

    static class Unscheduled extends Application {
        @LeaderOnly(exactlyOnce = true)
        public void bill() {}
    }

    static class WithDelay extends Application {
        @Scheduled(fixedDelay = 1000)
        @LeaderOnly(exactlyOnce = true)
        public void bill() {}
    }

    static class ReadOnly extends Billing {
        @Transactional(readOnly = true)
        @Scheduled(fixedRate = 1000)
        @Override
        public void bill() {}
    }

    static class RequiresNew extends Billing {
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @Scheduled(fixedRate = 1000)
        @Override
        public void bill() {}
    }

    static class OtherManager extends Billing {
        @Transactional("other")
        @Scheduled(fixedRate = 1000)
        @Override
        public void bill() {}
    }

    static class SlotsElsewhere extends Billing {
        @Bean
        SlotStore slots() {
            return SlotStore.inDatabase(newDatabase());
        }
    }

    static class Routing extends Billing {
        @Bean
        @Override
        DataSource database() {
            AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return null;
                }
            };
            routing.setTargetDataSources(Map.of());
            routing.setDefaultTargetDataSource(database);
            return routing;
        }
    }

    static class WithoutDatabase {
        @Scheduled(fixedRate = 1000)
        @LeaderOnly(exactlyOnce = true)
        public void bill() {}
    }

    static class WithoutManager extends WithoutDatabase {
        @Bean
        DataSource database() {
            return database;
        }
    }

    @LeaderOnly(exactlyOnce = true)
    static class Component extends ComponentsIT.Part {
        Component() {
            super("component");
        }
    }

    private static Class<?> nested(String name) throws ClassNotFoundException {
        return Class.forName(ExactlyOnceTest.class.getName() + "$" + name);
    }

    @ParameterizedTest
    @CsvSource({
        "Unscheduled, does not run only at fixed times",
        "WithDelay, does not run only at fixed times",
        "ReadOnly, read-only",
        "RequiresNew, propagation",
        "OtherManager, a transaction manager other than",
        "SlotsElsewhere, does not manage the DataSource in which runs are recorded",
        "Routing, routing",
        "WithoutDatabase, not recorded in a database",
        "WithoutManager, no transaction manager"
    })
    void startFailsWhereThePromiseCannotHold(String beans, String why) {
        assertThatThrownBy(() -> TestContext.start(election, nested(beans)))
                .hasStackTraceContaining("@LeaderOnly(exactlyOnce = true) cannot be guaranteed")
                .hasStackTraceContaining(why);
    }

    @Test
    void componentIsRefused() {
        try (Instances instances = new Instances()) {
            assertThatThrownBy(() -> instances.start("a", List.of(Component.class, Instances.Database.class)))
                    .hasStackTraceContaining("@LeaderOnly(exactlyOnce = true) cannot be guaranteed");
        }
    }
}
