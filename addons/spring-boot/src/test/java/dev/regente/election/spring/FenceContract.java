package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The promises of the {@link TransactionFence} on a real database. Each instance has a pool of one connection, which its transaction holds. */
abstract class FenceContract {
    /** No stall of the machine is that long. */
    private static final String LONG = "5m";

    private final List<AutoCloseable> resources = new ArrayList<>();
    private JdbcTemplate outside;

    enum Manager {
        JDBC,
        JPA
    }

    @Entity
    @Table(name = "shipment")
    static class Shipment {
        @Id
        long token;
    }

    record UsesFence(TransactionFence fence) {}

    abstract String url();

    /** Returns a query for the seconds that the session may be idle in a transaction. */
    abstract String idleLimitQuery();

    private final class Instance {
        final WatchedDatabase driver = new WatchedDatabase(url());
        final JdbcTemplate jdbc;
        final TransactionTemplate transactions;
        final TransactionFence fence;
        final FenceWaits waits;
        final EntityManagerFactory entities;

        Instance(Manager kind, String timeout) {
            HikariDataSource pool = new HikariDataSource();
            pool.setDataSource(driver);
            pool.setMaximumPoolSize(1);
            pool.setConnectionTimeout(300_000);
            resources.add(pool);
            entities = kind == Manager.JPA ? entities(pool) : null;
            PlatformTransactionManager manager =
                    entities == null ? new DataSourceTransactionManager(pool) : new JpaTransactionManager(entities);
            AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("regente.fence-timeout", timeout)));
            context.registerBean(DataSource.class, () -> pool);
            context.registerBean(PlatformTransactionManager.class, () -> manager);
            context.register(FenceAutoConfiguration.class, UsesFence.class);
            context.refresh();
            resources.add(context);
            jdbc = new JdbcTemplate(pool);
            transactions = new TransactionTemplate(manager);
            fence = context.getBean(UsesFence.class).fence();
            waits = context.getBean(FenceWaits.class);
        }

        void fenced(long token, Runnable work) {
            transactions.executeWithoutResult(status -> {
                fence.atCommit("orders", token);
                work.run();
            });
        }

        void ship(long token) {
            if (entities == null) {
                jdbc.update("INSERT INTO shipment VALUES (?)", token);
            } else {
                Shipment shipment = new Shipment();
                shipment.token = token;
                SharedEntityManagerCreator.createSharedEntityManager(entities).persist(shipment);
            }
        }
    }

    private EntityManagerFactory entities(DataSource pool) {
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(pool);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Shipment.class.getName()));
        factory.afterPropertiesSet();
        resources.add(factory::destroy);
        return factory.getObject();
    }

    @BeforeEach
    void createTables() {
        outside = new JdbcTemplate(new DriverManagerDataSource(url()));
        outside.execute(
                "DROP TABLE IF EXISTS shipment, regente_fencing, regente_slots, regente_elections, regente_candidates");
        outside.execute("CREATE TABLE shipment (token BIGINT PRIMARY KEY)");
    }

    @AfterEach
    void close() throws Exception {
        for (int i = resources.size() - 1; i >= 0; i--) {
            resources.get(i).close();
        }
    }

    private static List<Long> shipped(JdbcTemplate jdbc) {
        return jdbc.queryForList("SELECT token FROM shipment ORDER BY token", Long.class);
    }

    /** With the long limit the successor would wait for any lock of the old leader. */
    @ParameterizedTest
    @EnumSource
    void leaderThatPausesBeforeItsCommitBlocksNobodyAndIsRefused(Manager manager) {
        Instance old = new Instance(manager, LONG);
        Instance next = new Instance(Manager.JDBC, LONG);
        assertThatThrownBy(() -> old.fenced(1, () -> {
                    old.ship(1);
                    CompletableFuture.runAsync(() -> next.fenced(2, () -> next.ship(2)))
                            .join();
                }))
                .isInstanceOf(StaleTokenException.class);
        assertThat(shipped(outside)).containsExactly(2L);
    }

    /** What the successor reads after its call is final, wherever the old leader was paused: in its seal, its work or its commit. */
    @ParameterizedTest
    @EnumSource
    void successorGoesOnAfterPauseBeforeEachStatement(Manager manager) {
        Instance old = new Instance(manager, "1s");
        Instance next = new Instance(Manager.JDBC, LONG);
        Thread leader = Thread.currentThread();
        AtomicLong tokens = new AtomicLong();
        Set<String> pausedBefore = ConcurrentHashMap.newKeySet();
        AtomicInteger position = new AtomicInteger();
        await(() -> {
            long token = tokens.addAndGet(2);
            old.driver.listener = (connection, sql) -> {};
            // a seal does not depend on the manager, so its pauses are tried with one
            if (manager == Manager.JPA && !commits(() -> old.fenced(token, () -> {}))) {
                return false;
            }
            AtomicInteger calls = new AtomicInteger();
            List<List<Long>> read = new CopyOnWriteArrayList<>();
            old.driver.listener = (connection, sql) -> {
                if (Thread.currentThread() == leader && calls.getAndIncrement() == position.get()) {
                    pausedBefore.add(sql);
                    CompletableFuture.runAsync(() -> next.fenced(token + 1, () -> read.add(shipped(next.jdbc))))
                            .join();
                }
            };
            boolean hasCommitted = commits(() -> old.fenced(token, () -> old.ship(token)));
            List<Long> all = shipped(outside);
            assertThat(all.contains(token)).isEqualTo(hasCommitted);
            if (calls.get() > position.get()) {
                assertThat(read).containsExactly(all);
                position.incrementAndGet();
            }
            // a stall of the machine may have ended the transaction before its pause
            return hasCommitted && read.isEmpty();
        });
        assertThat(pausedBefore).contains("commit").anyMatch(sql -> sql.contains("shipment"));
    }

    private static boolean commits(Runnable transaction) {
        try {
            transaction.run();
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    @ParameterizedTest
    @EnumSource
    void idleTimeIsLimitedOnlyDuringTheCommit(Manager manager) {
        Instance instance = new Instance(manager, LONG);
        List<Integer> limits = new ArrayList<>();
        Runnable note = () -> limits.add(instance.jdbc.queryForObject(idleLimitQuery(), Integer.class));
        List<String> statements = new CopyOnWriteArrayList<>();
        note.run();
        instance.fenced(1, () -> {
            instance.fence.atCommit("invoices", 1);
            note.run();
            instance.driver.listener = (connection, sql) -> statements.add(sql);
            instance.ship(1);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    note.run();
                }
            });
        });
        note.run();
        assertThatThrownBy(() -> instance.fenced(1, () -> outside.update("UPDATE regente_fencing SET token = 2")))
                .isInstanceOf(StaleTokenException.class);
        note.run();
        int usual = limits.get(0);
        assertThat(limits).containsExactly(usual, usual, 300, usual, usual);
        assertThat(statements.get(0))
                .as("JPA writes before the guard's row is locked")
                .contains("shipment");
    }

    @Test
    void waitForLockWithoutLimitEndsAndShowsInHealth() throws Exception {
        Instance instance = new Instance(Manager.JDBC, "1s");
        ElectionHealth well = new ElectionHealth(Optional.empty(), Map.of());
        JdbcGuard guard = JdbcGuard.of("orders");
        guard.prepare(outside.getDataSource());
        try (Connection paused = outside.getDataSource().getConnection()) {
            paused.setAutoCommit(false);
            guard.admit(paused, 1);
            assertThatThrownBy(() -> instance.fenced(2, () -> instance.ship(2)))
                    .isInstanceOf(DataAccessException.class);
            assertThat(well.andFencesPass(instance.waits).trouble())
                    .get()
                    .asString()
                    .contains("[orders]", "paused");
        }
        await(() -> commits(() -> instance.fenced(2, () -> instance.ship(2))));
        assertThat(well.andFencesPass(instance.waits).trouble()).isEmpty();
        assertThat(shipped(outside)).containsExactly(2L);
    }

    @Test
    void readOnlyTransactionSeals() {
        Instance instance = new Instance(Manager.JDBC, LONG);
        instance.transactions.setReadOnly(true);
        instance.fenced(3, () -> shipped(instance.jdbc));
        assertThatThrownBy(() -> JdbcGuard.of("orders").seal(outside.getDataSource(), 2))
                .hasMessageContaining("has seen 3");
    }

    @Test
    void electionsAndJobsOutlastAnEmptyPool() throws Exception {
        OwnConnectionsIT.assertOutlastsEmptyPool(url());
    }
}
