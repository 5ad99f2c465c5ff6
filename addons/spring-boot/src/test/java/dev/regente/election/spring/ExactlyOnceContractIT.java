package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.testing.FakeElection;
import dev.regente.support.FaultyDataSource;
import dev.regente.support.FaultyDataSource.Fault;
import dev.regente.support.MariaDb;
import dev.regente.support.Postgres;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** An exactly-once job of two instances on real databases, with both transaction managers. The test polls the job in place of a scheduler. */
class ExactlyOnceContractIT {
    private static final Duration PERIOD = Duration.ofDays(3650);
    private final Instant due = Schedule.every(PERIOD).next(Instant.now().minus(PERIOD));

    private static Postgres postgres;
    private static MariaDb mariaDb;
    /** What the job does after its write. */
    private static volatile Consumer<JdbcTemplate> afterWrite;

    /** How often the job's advice calls it. */
    private static volatile int attempts;

    private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();
    private String url;
    private HikariDataSource own;
    private JdbcTemplate jdbc;
    private long token = 10;

    @Entity
    @Table(name = "invoice")
    static class Invoice {
        @Id
        String id = UUID.randomUUID().toString();

        long slot;
    }

    static class Billing {
        private final JdbcTemplate jdbc;
        private final EntityManagerFactory entities;

        Billing(DataSource database, EntityManagerFactory entities) {
            this.jdbc = new JdbcTemplate(database);
            this.entities = entities;
        }

        @Scheduled(fixedRateString = "P3650D")
        @LeaderOnly(name = "billing", exactlyOnce = true, silenceLimit = "${silence:30ms}")
        @Transactional(isolation = Isolation.REPEATABLE_READ)
        public void bill() {
            Invoice invoice = new Invoice();
            invoice.slot = CurrentSlot.get().orElseThrow().toEpochMilli();
            if (entities == null) {
                jdbc.update("INSERT INTO invoice (id, slot) VALUES (?, ?)", invoice.id, invoice.slot);
            } else {
                SharedEntityManagerCreator.createSharedEntityManager(entities).persist(invoice);
            }
            afterWrite.accept(jdbc);
        }
    }

    @EnableTransactionManagement
    static class WithJdbc {
        @Bean
        AutoCloseable pool(Environment environment) {
            return newPool(environment.getRequiredProperty("url"));
        }

        @Bean
        FaultyDataSource calls(@Qualifier("pool") AutoCloseable pool) {
            return new FaultyDataSource((DataSource) pool);
        }

        @Bean
        SlotStore slots(FaultyDataSource calls) {
            return SlotStore.inDatabase(calls.dataSource());
        }

        @Bean
        PlatformTransactionManager manager(FaultyDataSource calls, ObjectProvider<EntityManagerFactory> entities) {
            return entities.getIfAvailable() == null
                    ? new DataSourceTransactionManager(calls.dataSource())
                    : new JpaTransactionManager(entities.getObject());
        }

        @Bean
        Billing billing(FaultyDataSource calls, ObjectProvider<EntityManagerFactory> entities) {
            return new Billing(calls.dataSource(), entities.getIfAvailable());
        }
    }

    /** Retries as {@code @Retryable} does, and ignores the last failure if that asks for it, as a {@code @Recover} method does. */
    private static Object retry(MethodInvocation call) throws Throwable {
        for (int attempt = 1; ; attempt++) {
            try {
                return ((ProxyMethodInvocation) call).invocableClone().proceed();
            } catch (RuntimeException e) {
                if (attempt == attempts && e instanceof CancellationException) {
                    return null;
                } else if (attempt == attempts) {
                    throw e;
                }
            }
        }
    }

    /** The advice of the job is that of {@link LeaderOnly} at 0, and that of {@code @Transactional} at 1. */
    private void addRetryAt(int position, int times) {
        attempts = times;
        ((Advised) contexts.get(0).getBean(Billing.class))
                .addAdvice(position, (MethodInterceptor) ExactlyOnceContractIT::retry);
    }

    static class WithJpa extends WithJdbc {
        @Bean
        LocalContainerEntityManagerFactoryBean entities(FaultyDataSource calls) {
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(calls.dataSource());
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setManagedTypes(PersistenceManagedTypes.of(Invoice.class.getName()));
            return factory;
        }
    }

    private record Instance(FakeElection election, ScheduledJob job, FaultyDataSource calls) {
        /** Each poll has a new token, which also ends the pause after a failure. */
        void poll(long token) {
            job.runDue(election.lead(token));
        }
    }

    private static HikariDataSource newPool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(new DriverManagerDataSource(url));
        pool.setMinimumIdle(0);
        return pool;
    }

    @BeforeAll
    static void startServers(@TempDir Path directory) throws Exception {
        postgres = Postgres.start();
        mariaDb = MariaDb.start(directory);
    }

    @AfterAll
    static void stopServers() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
        if (mariaDb != null) {
            mariaDb.close();
        }
    }

    private void useDatabase(String name) {
        url = switch (name) {
            case "PostgreSQL" -> postgres.url();
            case "MariaDB" -> mariaDb.url("test");
            default -> DedicatedConnectionsIT.newDatabase();
        };
        own = newPool(url);
        jdbc = new JdbcTemplate(own);
        jdbc.execute("DROP TABLE IF EXISTS invoice, regente_slots");
        jdbc.execute("CREATE TABLE invoice (id VARCHAR(40) PRIMARY KEY, slot BIGINT)");
        afterWrite = any -> {};
    }

    @AfterEach
    void close() {
        contexts.forEach(context -> context.getBean(FaultyDataSource.class).reset());
        contexts.forEach(AnnotationConfigApplicationContext::close);
        if (own != null) {
            own.close();
        }
    }

    private Instance start(String manager, String silence) {
        FakeElection election = FakeElection.leading();
        var context = TestContext.start(
                election, manager.equals("JPA") ? WithJpa.class : WithJdbc.class, "url", url, "silence", silence);
        contexts.add(context);
        ScheduledJob job = context.getBean(LeaderOnlyJobs.class).jobs().get(0).job();
        job.runDue(election);
        return new Instance(election, job, context.getBean(FaultyDataSource.class));
    }

    private void makeSlotDue() throws Exception {
        jdbc.update("DELETE FROM invoice");
        SlotStore store = SlotStore.inDatabase(own);
        store.replace("billing", store.read("billing").orElseThrow(), new Slot(due.minus(PERIOD), token++, true));
    }

    private List<Long> invoices() {
        return jdbc.queryForList("SELECT slot FROM invoice", Long.class);
    }

    private void pollUntilDone(Instance instance) {
        await(() -> {
            instance.poll(token++);
            return SlotStore.inDatabase(own)
                    .read("billing")
                    .filter(last -> last.done() && last.time().equals(due))
                    .isPresent();
        });
    }

    @ParameterizedTest
    @CsvSource({"PostgreSQL, JDBC", "PostgreSQL, JPA", "MariaDB, JDBC", "MariaDB, JPA"})
    void slotHasOneEffectWhicheverCallFailsOrPauses(String database, String manager) throws Exception {
        useDatabase(database);
        Instance old = start(manager, "30ms");
        Instance next = start(manager, "30ms");
        for (Fault fault : List.of(Fault.ERROR_BEFORE, Fault.ERROR_AFTER, Fault.PAUSE)) {
            List<String> hits = new ArrayList<>();
            for (String hit; (hit = runWith(fault, hits.size(), old, next)) != null; ) {
                assertThat(invoices())
                        .as("%s at call %d, %s", fault, hits.size(), hit)
                        .containsExactly(due.toEpochMilli());
                hits.add(hit);
            }
            assertThat(hits).contains("commit", "executeUpdate", "getConnection");
        }
    }

    /** Returns the name of the call with this number; null if a poll has fewer. */
    private String runWith(Fault fault, int number, Instance old, Instance next) throws Exception {
        makeSlotDue();
        long oldToken = token++;
        CompletableFuture<Void> poll = CompletableFuture.runAsync(
                () -> {
                    old.calls().injectFaultOnThisThread(fault, number);
                    old.poll(oldToken);
                },
                work -> new Thread(work).start());
        await(() -> poll.isDone()
                || (fault == Fault.PAUSE && !old.calls().failedCalls().isEmpty()));
        pollUntilDone(next);
        String hit = old.calls().failedCalls().stream().findFirst().orElse(null);
        old.calls().reset();
        poll.get();
        old.job().runDue(old.election());
        return hit;
    }

    @ParameterizedTest
    @CsvSource({"PostgreSQL, JDBC", "PostgreSQL, JPA", "MariaDB, JDBC", "MariaDB, JPA"})
    void transactionHasTheDeclaredIsolationAndMayBeIdle(String database, String manager) throws Exception {
        useDatabase(database);
        Instance instance = start(manager, "1s");
        String idleLimit = database.equals("PostgreSQL")
                ? "SHOW idle_in_transaction_session_timeout"
                : "SELECT @@SESSION.wait_timeout";
        List<Object> seen = new ArrayList<>();
        afterWrite = inJob -> {
            seen.add(inJob.execute((ConnectionCallback<Integer>) Connection::getTransactionIsolation));
            seen.add(inJob.queryForObject(idleLimit, String.class));
        };
        // the second run has a connection that the first has used
        for (int run = 0; run < 2; run++) {
            makeSlotDue();
            pollUntilDone(instance);
        }
        assertThat(seen)
                .containsOnly(Connection.TRANSACTION_REPEATABLE_READ, jdbc.queryForObject(idleLimit, String.class));
    }

    @ParameterizedTest
    @CsvSource({
        "PostgreSQL, JDBC, 0",
        "PostgreSQL, JDBC, 1",
        "PostgreSQL, JDBC, 2",
        "MariaDB, JDBC, 1",
        "H2, JPA, 0",
        "H2, JPA, 1",
        "H2, JPA, 2"
    })
    void onlyTheSuccessfulAttemptOfARetriedJobIsCommitted(String database, String manager, int position)
            throws Exception {
        useDatabase(database);
        Instance instance = start(manager, "1m");
        addRetryAt(position, 3);
        makeSlotDue();
        AtomicInteger calls = new AtomicInteger();
        afterWrite = inJob -> {
            if (calls.incrementAndGet() < 3) {
                throw new IllegalStateException("the tax service does not answer");
            }
        };
        instance.poll(token++);
        assertThat(invoices()).containsExactly(due.toEpochMilli());
        assertThat(instance.job().whyNotRunning()).isEmpty();
        assertThat(jdbc.queryForList("SELECT job FROM regente_slots", String.class))
                .noneMatch(row -> row.contains("attempt"));
    }

    /** The advice stands for a pause that outlasts the timeout, by letting the deadlines of the waiting transaction pass. */
    @ParameterizedTest
    @CsvSource({"JDBC", "JPA"})
    void pauseBeforeARetryDoesNotCountTowardsItsTimeout(String manager) throws Exception {
        int timeoutSeconds = 300;
        useDatabase("H2");
        Instance instance = start(manager, "1m");
        contexts.get(0).getBean(AbstractPlatformTransactionManager.class).setDefaultTimeout(timeoutSeconds);
        List<Integer> secondsLeft = new ArrayList<>();
        ((Advised) contexts.get(0).getBean(Billing.class)).addAdvice(1, (MethodInterceptor) call -> {
            if (!secondsLeft.isEmpty()) {
                transactionResources().forEach(resource -> resource.setTimeoutInSeconds(-1));
            }
            return call.proceed();
        });
        addRetryAt(1, 2);
        makeSlotDue();
        afterWrite = inJob -> {
            boolean isFirst = secondsLeft.isEmpty();
            transactionResources().forEach(resource -> secondsLeft.add(resource.getTimeToLiveInSeconds()));
            if (isFirst) {
                throw new IllegalStateException("the tax service does not answer");
            }
        };
        instance.poll(token++);
        assertThat(invoices()).containsExactly(due.toEpochMilli());
        assertThat(secondsLeft).isNotEmpty().allMatch(seconds -> seconds <= timeoutSeconds);
    }

    private static List<ResourceHolderSupport> transactionResources() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .map(ResourceHolderSupport.class::cast)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"JDBC, 0", "JDBC, 2", "JPA, 1"})
    void slotIsDoneWithoutWritesIfAdviceIgnoresTheFailure(String manager, int position) throws Exception {
        useDatabase("H2");
        Instance instance = start(manager, "1m");
        addRetryAt(position, 2);
        makeSlotDue();
        afterWrite = inJob -> {
            throw new CancellationException();
        };
        pollUntilDone(instance);
        assertThat(invoices()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MariaDB, false", "MariaDB, true", "H2, false"})
    void jobStopsAfterAnImplicitCommitUntilARestart(String database, boolean thenThrows) throws Exception {
        useDatabase(database);
        jdbc.execute("CREATE TABLE IF NOT EXISTS staging (n INT)");
        Instance instance = start("JDBC", "30ms");
        addRetryAt(1, 3);
        makeSlotDue();
        afterWrite = inJob -> {
            inJob.execute("TRUNCATE TABLE staging");
            if (thenThrows) {
                throw new IllegalStateException("a failure after the commit");
            }
        };
        for (int poll = 0; poll < 3; poll++) {
            instance.poll(token++);
        }
        assertThat(invoices()).hasSize(1);
        assertThat(instance.job().whyNotRunning().orElseThrow()).contains("TRUNCATE", due.toString());
        assertThat(SlotStore.inDatabase(own).read("billing").orElseThrow().done())
                .isFalse();

        jdbc.update("DELETE FROM invoice");
        afterWrite = any -> {};
        pollUntilDone(start("JDBC", "30ms"));
        assertThat(invoices()).containsExactly(due.toEpochMilli());
    }

    /** After a deadlock MariaDB and H2 roll back and go on in a new transaction. PostgreSQL refuses all statements after an error. */
    @ParameterizedTest
    @CsvSource({"PostgreSQL, SELECT 1 / 0", "PostgreSQL, ROLLBACK", "MariaDB, ROLLBACK", "H2, ROLLBACK"})
    void slotStaysOpenIfTheJobHasSwallowedTheEndOfItsTransaction(String database, String statement) throws Exception {
        useDatabase(database);
        Instance instance = start("JDBC", "1m");
        makeSlotDue();
        afterWrite = inJob -> {
            try {
                inJob.execute(statement);
            } catch (RuntimeException e) {
                assertThat(e).hasMessageContaining("zero");
            }
        };
        instance.poll(token++);
        assertThat(instance.job().whyNotRunning()).isPresent();
        afterWrite = any -> {};
        pollUntilDone(instance);
        assertThat(invoices()).containsExactly(due.toEpochMilli());
    }
}
