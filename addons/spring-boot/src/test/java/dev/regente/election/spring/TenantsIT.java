package dev.regente.election.spring;

import static dev.regente.election.spring.DedicatedConnectionsIT.jdbc;
import static dev.regente.election.spring.DedicatedConnectionsIT.newDatabase;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.JdbcRegister;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.spring.internal.CurrentJobContext;
import dev.regente.election.spring.internal.database.ApplicationDatabase;
import dev.regente.election.testing.FakeElection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

/** With a {@code DataSource} that routes by tenant, fences follow the tenant, and slots and leases do not. */
class TenantsIT {
    /** Inherited by the threads that a job starts, such as that of its heartbeats. */
    private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    private final String first = newDatabase();
    private final String second = newDatabase();

    @Import(FenceAutoConfiguration.class)
    static class Routing {
        @Bean
        DataSource database(Environment environment) {
            AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return TENANT.get();
                }
            };
            routing.setTargetDataSources(
                    Map.of("second", new DriverManagerDataSource(environment.getProperty("second"))));
            if (environment.containsProperty("first")) {
                routing.setDefaultTargetDataSource(new DriverManagerDataSource(environment.getProperty("first")));
            }
            routing.afterPropertiesSet();
            return switch (environment.getProperty("wrapper", "none")) {
                case "lazy" -> new LazyConnectionDataSourceProxy(routing);
                case "aware" -> new TransactionAwareDataSourceProxy(routing);
                default -> routing;
            };
        }
    }

    @EnableScheduling
    static class LeavesTenant {
        final List<Instant> slots = new CopyOnWriteArrayList<>();

        @Scheduled(fixedRate = 100)
        @LeaderOnly
        public void run() {
            slots.add(CurrentSlot.get().orElseThrow());
            TENANT.set("second");
        }

        List<Instant> slots() {
            return slots;
        }
    }

    @AfterEach
    void forgetTenant() {
        TENANT.remove();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "lazy", "aware"})
    void slotsAndLeasesStayInTheDefaultDatabase(String wrapper) {
        JdbcRegister.of(new DriverManagerDataSource(second)).tableDefinitions().forEach(jdbc(second)::execute);
        TENANT.set("second");
        try (Instances instances = new Instances()) {
            var context = instances.start(
                    "a",
                    List.of(Routing.class, LeavesTenant.class, Instances.ReadyAtOnce.class),
                    "first=" + first,
                    "second=" + second,
                    "wrapper=" + wrapper);
            List<Instant> slots = context.getBean(LeavesTenant.class).slots();
            await(() -> slots.size() >= 3);
            assertThat(slots).doesNotHaveDuplicates();
            assertThat(ApplicationDatabase.isRouting(context.getBean(DataSource.class)))
                    .isTrue();
        }
        for (String table : List.of("regente_slots", "regente_elections")) {
            assertThat(jdbc(first).queryForList("SELECT * FROM " + table)).isNotEmpty();
            assertThat(jdbc(second).queryForList("SELECT * FROM " + table)).isEmpty();
        }
    }

    /** The library's tests have no logger to read. */
    @Test
    void guardWarnsOnceOfRoutingThatOnlySwitchesTheSchema() throws SQLException {
        jdbc(first).execute("CREATE SCHEMA tenant");
        DriverManagerDataSource database = new DriverManagerDataSource(first);
        JdbcGuard guard = JdbcGuard.of("orders");
        try (CapturedLog log = new CapturedLog()) {
            guard.prepare(database);
            guard.seal(database, 1);
            database.setSchema("TENANT");
            guard.inSchema("public").prepare(database);
            guard.schemaPerTenant().inTable("other").prepare(database);
            guard.schemaPerTenant().inTable("other").seal(database, 1);
            assertThat(log.text()).isEmpty();
            guard.seal(database, 2);
            guard.seal(database, 3);
            assertThat(log.text()).containsOnlyOnce("JdbcGuard.schemaPerTenant()");
        }
    }

    @Test
    void startWithoutDefaultDatabaseSaysWhatToDo() {
        try (Instances instances = new Instances()) {
            assertThatThrownBy(() -> instances.start("a", List.of(Routing.class), "second=" + second))
                    .hasStackTraceContaining("give it a default target, or mark another DataSource as @Primary");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "lazy", "aware"})
    void fenceUsesTheTenantsDatabaseAndTheTokenOfItsThread(String wrapper) {
        FakeElection election = FakeElection.leading().lead(9);
        try (var context =
                TestContext.start(election, Routing.class, "first", first, "second", second, "wrapper", wrapper)) {
            TransactionFence fence = context.getBean(TransactionFence.class);
            TransactionTemplate transactions =
                    new TransactionTemplate(new DataSourceTransactionManager(context.getBean(DataSource.class)));
            Runnable write = () -> transactions.executeWithoutResult(status -> fence.atCommit("orders"));
            assertThatThrownBy(() -> fence.atCommit("orders")).hasMessageContaining("there is no transaction");
            write.run();
            CurrentJobContext.swapToken(5);
            try {
                assertThatThrownBy(write::run).isInstanceOf(StaleTokenException.class);
                // code that catches the refusal does not commit either
                assertThatThrownBy(() -> transactions.executeWithoutResult(
                                status -> assertThatThrownBy(() -> fence.atCommit("orders"))))
                        .isInstanceOf(StaleTokenException.class);
                TENANT.set("second");
                write.run();
            } finally {
                CurrentJobContext.swapToken(0);
            }
            election.follow(2);
            assertThatThrownBy(write::run).isInstanceOf(NotLeaderException.class);
        }
        assertThat(jdbc(first).queryForList("SELECT token FROM regente_fencing", Long.class))
                .containsExactly(9L);
        assertThat(jdbc(second).queryForList("SELECT token FROM regente_fencing", Long.class))
                .containsExactly(5L);
    }
}
