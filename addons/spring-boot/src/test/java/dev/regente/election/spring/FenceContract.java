package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.spring.internal.fence.FenceWaits;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Lazy;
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
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.annotation.Propagation;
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
        JPA,
        /** Hibernate returns the connection to the pool as part of the commit. */
        JPA_RELEASING
    }

    /** Where in a transaction the fenced method is called. */
    enum Phase {
        BODY,
        BEFORE_COMMIT,
        BEFORE_COMPLETION,
        AFTER_COMMIT,
        AFTER_COMPLETION;

        void call(Runnable method) {
            if (this == BODY) {
                method.run();
                return;
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    callIn(BEFORE_COMMIT, method);
                }

                @Override
                public void beforeCompletion() {
                    callIn(BEFORE_COMPLETION, method);
                }

                @Override
                public void afterCommit() {
                    callIn(AFTER_COMMIT, method);
                }

                @Override
                public void afterCompletion(int status) {
                    callIn(AFTER_COMPLETION, method);
                }
            });
        }

        private void callIn(Phase present, Runnable method) {
            if (this == present) {
                method.run();
            }
        }
    }

    /** What happens to the token 1 that the fenced method uses. */
    enum Token {
        CURRENT,
        /** It was sealed here, and has been replaced since. */
        REPLACED,
        /** As before, and the method catches the refusal and writes. */
        REPLACED_AND_CAUGHT,
        /** As before, and the method throws after its write. */
        REPLACED_AND_FAILING
    }

    @Entity
    @Table(name = "shipment")
    static class Shipment {
        @Id
        long token;
    }

    record UsesFence(TransactionFence get) implements Supplier<TransactionFence> {}

    record UsesLazyFence(@Lazy TransactionFence get) implements Supplier<TransactionFence> {}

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
            this(kind, timeout, 1, UsesFence.class);
        }

        Instance(Manager kind, String timeout, int connections, Class<? extends Supplier<TransactionFence>> user) {
            HikariDataSource pool = new HikariDataSource();
            pool.setDataSource(driver);
            pool.setMaximumPoolSize(connections);
            pool.setConnectionTimeout(300_000);
            resources.add(pool);
            entities = kind == Manager.JDBC ? null : entities(pool, kind);
            PlatformTransactionManager manager =
                    entities == null ? new DataSourceTransactionManager(pool) : new JpaTransactionManager(entities);
            AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("regente.fence-timeout", timeout)));
            context.registerBean(DataSource.class, () -> pool);
            context.registerBean(PlatformTransactionManager.class, () -> manager);
            context.register(FenceAutoConfiguration.class, user);
            context.refresh();
            resources.add(context);
            jdbc = new JdbcTemplate(pool);
            transactions = new TransactionTemplate(manager);
            fence = context.getBean(user).get();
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

    private EntityManagerFactory entities(DataSource pool, Manager kind) {
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(pool);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Shipment.class.getName()));
        if (kind == Manager.JPA_RELEASING) {
            factory.setJpaPropertyMap(
                    Map.of("hibernate.connection.handling_mode", "DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION"));
        }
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
                    CompletableFuture.runAsync(() -> next.fenced(2, () -> next.ship(2)), Thread.ofPlatform()::start)
                            .join();
                }))
                .isInstanceOf(StaleTokenException.class);
        assertThat(shipped(outside)).containsExactly(2L);
    }

    /** What the successor reads after its call is final, wherever the old leader was paused: in its seal, its work or its commit. */
    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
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
                    CompletableFuture.runAsync(
                                    () -> next.fenced(token + 1, () -> read.add(shipped(next.jdbc))),
                                    Thread.ofPlatform()::start)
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
                    .isInstanceOf(DataAccessException.class)
                    .as("the fence's own limit ends the wait, not that of the server")
                    .hasMessageNotContaining("Lock wait timeout");
            assertThat(well.withBlockedFences(instance.waits).downReason())
                    .get()
                    .asString()
                    .contains("[orders]", "paused");
        }
        await(() -> commits(() -> instance.fenced(2, () -> instance.ship(2))));
        assertThat(well.withBlockedFences(instance.waits).downReason()).isEmpty();
        assertThat(shipped(outside)).containsExactly(2L);
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void staleLeaderCommitsInNoPhaseAndWithNoPropagation(Manager manager) {
        Instance instance = new Instance(manager, LONG, 2, UsesFence.class);
        instance.fenced(1, () -> {});
        SoftAssertions table = new SoftAssertions();
        for (Token token : Token.values()) {
            for (Phase phase : Phase.values()) {
                for (Propagation propagation : Propagation.values()) {
                    for (boolean isReadOnly : List.of(false, true)) {
                        String row = "%s, %s, %s, read-only %s".formatted(token, phase, propagation, isReadOnly);
                        boolean isFenced = callFencedMethod(instance, token, phase, propagation, isReadOnly);
                        boolean hasWritten = instance.jdbc.update("DELETE FROM shipment") > 0;
                        if (token != Token.CURRENT || !isFenced) {
                            table.assertThat(hasWritten).as(row).isFalse();
                        } else if (canBeFenced(manager, phase, propagation, isReadOnly)) {
                            table.assertThat(hasWritten).as(row).isTrue();
                        }
                        if (token == Token.CURRENT && canBeFenced(manager, phase, propagation, isReadOnly)) {
                            table.assertThat(isFenced).as(row).isTrue();
                        }
                    }
                }
            }
            outside.update("UPDATE regente_fencing SET token = 2 WHERE resource = 'orders'");
        }
        table.assertAll();
    }

    /** After its commit JPA has no transaction to join, and Hibernate has no savepoints. */
    private static boolean canBeFenced(Manager manager, Phase phase, Propagation propagation, boolean isReadOnly) {
        boolean canJoin = !isReadOnly && (manager == Manager.JDBC || phase.compareTo(Phase.AFTER_COMMIT) < 0);
        return switch (propagation) {
            case REQUIRES_NEW -> true;
            case REQUIRED, SUPPORTS, MANDATORY -> canJoin;
            case NESTED -> canJoin && manager == Manager.JDBC && phase != Phase.AFTER_COMPLETION;
            case NOT_SUPPORTED, NEVER -> false;
        };
    }

    /** Returns whether the call of the fence has returned. */
    private boolean callFencedMethod(
            Instance instance, Token token, Phase phase, Propagation propagation, boolean isReadOnly) {
        TransactionTemplate caller = new TransactionTemplate(instance.transactions.getTransactionManager());
        caller.setReadOnly(isReadOnly);
        TransactionTemplate method = new TransactionTemplate(instance.transactions.getTransactionManager());
        method.setPropagationBehavior(propagation.value());
        AtomicBoolean isFenced = new AtomicBoolean();
        Runnable body = () -> {
            try {
                instance.fence.atCommit("orders", 1);
                isFenced.set(true);
            } catch (StaleTokenException e) {
                if (token != Token.REPLACED_AND_CAUGHT) {
                    throw e;
                }
            }
            instance.jdbc.update("INSERT INTO shipment VALUES (1)");
            if (token == Token.REPLACED_AND_FAILING) {
                throw new IllegalStateException("a failure of the application");
            }
        };
        commits(() -> caller.executeWithoutResult(status ->
                phase.call(() -> commits(() -> method.executeWithoutResult(inner -> body.run())))));
        return isFenced.get();
    }

    @ParameterizedTest
    @EnumSource(names = {"BEFORE_COMMIT", "AFTER_COMMIT", "AFTER_COMPLETION"})
    void newTransactionOfACallbackLocksNothingBeforeItsOwnCommit(Phase phase) {
        Instance instance = new Instance(Manager.JDBC, LONG, 2, UsesFence.class);
        TransactionTemplate own = new TransactionTemplate(instance.transactions.getTransactionManager());
        own.setPropagationBehavior(Propagation.REQUIRES_NEW.value());
        List<Throwable> refusals = new ArrayList<>();
        instance.transactions.executeWithoutResult(status ->
                phase.call(() -> refusals.add(catchThrowable(() -> own.executeWithoutResult(inner -> {
                    instance.fence.atCommit("orders", 1);
                    outside.update("UPDATE regente_fencing SET token = 2");
                })))));
        assertThat(refusals).singleElement().isInstanceOf(StaleTokenException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JPA"})
    void refusalInBeforeCommitReachesTheCallerOrRollsBack(Manager manager) {
        Instance instance = new Instance(manager, LONG);
        instance.fenced(2, () -> {});
        assertThatThrownBy(() -> instance.transactions.executeWithoutResult(status -> {
                    instance.ship(1);
                    Phase.BEFORE_COMMIT.call(() -> instance.fence.atCommit("orders", 1));
                }))
                .isInstanceOf(StaleTokenException.class);
        for (Phase write : List.of(Phase.BODY, Phase.BEFORE_COMPLETION)) {
            assertThatThrownBy(() ->
                            instance.transactions.executeWithoutResult(status -> Phase.BEFORE_COMMIT.call(() -> {
                                assertThatThrownBy(() -> instance.fence.atCommit("orders", 1))
                                        .isInstanceOf(StaleTokenException.class);
                                write.call(() -> instance.ship(1));
                            })))
                    .isInstanceOfAny(TransactionException.class, DataAccessException.class);
        }
        assertThat(shipped(outside)).isEmpty();
    }

    @Test
    void caughtRefusalOfTheSealRollsBack() {
        Instance instance = new Instance(Manager.JDBC, LONG);
        instance.fenced(2, () -> {});
        assertThatThrownBy(() -> instance.transactions.executeWithoutResult(status -> {
                    assertThatThrownBy(() -> instance.fence.atCommit("orders", 1))
                            .isInstanceOf(StaleTokenException.class);
                    instance.ship(1);
                }))
                .isInstanceOf(StaleTokenException.class);
        assertThat(shipped(outside)).isEmpty();
    }

    @Test
    void refusedTokenDoesNotBringAVanishedRowBack() {
        new Instance(Manager.JDBC, LONG).fenced(3, () -> {});
        Instance old = new Instance(Manager.JDBC, LONG);
        assertThatThrownBy(() -> old.fenced(1, () -> old.ship(1))).isInstanceOf(StaleTokenException.class);
        outside.update("DELETE FROM regente_fencing WHERE resource = 'orders'");
        assertThatThrownBy(() -> old.fenced(2, () -> old.ship(2))).hasMessageContaining("has no row");
        old.fenced(4, () -> old.ship(4));
        assertThat(shipped(outside)).containsExactly(4L);
    }

    @Test
    void lazyFenceIsCreatedInsideTheOnlyConnectionOfThePool() {
        Instance instance = new Instance(Manager.JDBC, LONG, 1, UsesLazyFence.class);
        instance.fenced(2, () -> instance.ship(2));
        assertThatThrownBy(() -> instance.fenced(1, () -> instance.ship(1))).isInstanceOf(StaleTokenException.class);
        assertThat(shipped(outside)).containsExactly(2L);
    }

    @Test
    void transactionsOfOneLeaderThatOverlapAllCommit() {
        Instance instance = new Instance(Manager.JDBC, LONG, 2, UsesFence.class);
        instance.fenced(1, () -> {
            shipped(instance.jdbc);
            CompletableFuture.runAsync(() -> instance.fenced(1, () -> instance.ship(2)), Thread.ofPlatform()::start)
                    .join();
            instance.ship(1);
        });
        assertThat(shipped(outside)).containsExactly(1L, 2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readOnlyTransactionSeals(boolean isEnforced) {
        Instance instance = new Instance(Manager.JDBC, LONG);
        instance.transactions.setReadOnly(true);
        ((DataSourceTransactionManager) instance.transactions.getTransactionManager()).setEnforceReadOnly(isEnforced);
        instance.fenced(3, () -> shipped(instance.jdbc));
        assertThatThrownBy(() -> JdbcGuard.of("orders").seal(outside.getDataSource(), 2))
                .hasMessageContaining("has seen 3");
    }

    @Test
    void electionsAndJobsOutlastAnEmptyPool() throws Exception {
        DedicatedConnectionsIT.assertOutlastsEmptyPool(url());
    }
}
