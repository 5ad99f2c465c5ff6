package dev.regente.election.spring;

import dev.regente.election.LeaderElection;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.JdbcGuard;
import java.sql.Connection;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Fences Spring's transactions with a {@link JdbcGuard}. */
final class GuardedTransactions implements TransactionFence, SmartInitializingSingleton {
    private final DatabaseSettings settings;
    private final ObjectProvider<LeaderElection> election;
    private final ObjectProvider<PlatformTransactionManager> managers;
    private final FenceWaits waits;
    private final Duration limit;
    private final DataSource database;
    private final JdbcTemplate jdbc;
    /** Null if a seal must follow the tenant of its thread, and so takes a second connection of the application. */
    private final @Nullable OwnConnections own;
    /** The last sealed token, by URL, user and resource. */
    private final Map<List<String>, Long> sealed = new ConcurrentHashMap<>();

    GuardedTransactions(
            DataSource bean,
            DatabaseSettings settings,
            ObjectProvider<LeaderElection> election,
            ObjectProvider<PlatformTransactionManager> managers,
            FenceWaits waits) {
        this.settings = settings;
        this.election = election;
        this.managers = managers;
        this.waits = waits;
        limit = settings.fenceTimeout();
        database = bean instanceof TransactionAwareDataSourceProxy proxy ? proxy.getTargetDataSource() : bean;
        jdbc = new JdbcTemplate(database);
        own = OwnConnections.HAS_HIKARI && HikariCopy.isPool(database) ? settings.sealConnections() : null;
    }

    /** Migrations have run by now, and the pool has a free connection, which it may lack at the first seal. */
    @Override
    public void afterSingletonsInstantiated() {
        if (own != null) {
            own.begin();
        }
    }

    @Override
    public void atCommit(String resource) {
        atCommit(resource, CurrentToken.get().orElseGet(() -> election.getObject()
                .lead()
                .orElseThrow(() ->
                        new NotLeaderException("this instance does not lead, and may not write '" + resource + "'"))
                .token()));
    }

    @Override
    public void atCommit(String resource, long token) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.hasResource(database)) {
            throw new IllegalStateException(
                    "there is no transaction of the application's DataSource to fence for '" + resource
                            + "': call this in a @Transactional method that another bean calls, or in a TransactionTemplate");
        }
        JdbcGuard guard = settings.guard(resource);
        DataSource sealing = own == null ? database : own.dataSource();
        // before the seal, whose refusal the caller might catch
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            private Runnable endLimit = () -> {};

            @Override
            public void beforeCommit(boolean readOnly) {
                if (!readOnly) {
                    flushEntities();
                    endLimit = waits.during(
                            resource,
                            () -> jdbc.execute((Connection it) -> guard.admitAtCommit(sealing, it, token, limit)));
                }
            }

            @Override
            public void afterCompletion(int status) {
                endLimit.run();
            }
        });
        List<String> row = jdbc.execute((Connection it) ->
                Arrays.asList(it.getMetaData().getURL(), it.getMetaData().getUserName(), resource));
        if (sealed.getOrDefault(row, -1L) != token) {
            // the template only translates errors here: the seal commits on another connection
            waits.during(
                    resource,
                    () -> jdbc.execute((Connection unused) -> {
                        guard.prepare(sealing);
                        guard.seal(sealing, token, limit);
                        return sealed.merge(row, token, Math::max);
                    }));
        }
    }

    /** Writes what JPA has kept back. If the guard's row is always the last one that transactions lock, it causes no deadlock. */
    private void flushEntities() {
        managers.ifUnique(manager -> {
            TransactionTemplate current = new TransactionTemplate(manager);
            current.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
            current.executeWithoutResult(TransactionStatus::flush);
        });
    }
}
