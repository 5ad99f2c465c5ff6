package dev.regente.election.spring.internal.fence;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.spring.CurrentToken;
import dev.regente.election.spring.TransactionFence;
import dev.regente.election.spring.internal.database.DatabaseSettings;
import dev.regente.election.spring.internal.database.DedicatedConnections;
import dev.regente.election.spring.internal.database.HikariCopy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The {@link TransactionFence} of the starter, which uses a {@link JdbcGuard}. The first use of a token <em>seals</em>
 * the resource: it stores the token on a separate connection, which shuts out older leaders. Each transaction then
 * checks its token at its commit.
 */
public final class GuardedTransactions implements TransactionFence, SmartInitializingSingleton {
    private static final int MYSQL_READ_ONLY_SERVER = 1290;
    private static final int ORACLE_READ_ONLY_TRANSACTION = 1456;

    private final DatabaseSettings settings;
    private final ObjectProvider<LeaderElection> election;
    private final ObjectProvider<PlatformTransactionManager> managers;
    private final FenceWaits waits;
    private final Duration limit;
    private final DataSource database;
    private final JdbcTemplate jdbc;
    /**
     * The dedicated connection for seals. Null if the {@code DataSource} may route by tenant; a seal then borrows a
     * second connection from it.
     */
    private final @Nullable DedicatedConnections dedicated;
    /** Where seals get their connections. */
    private final DataSource sealing;
    /** The last sealed token, by URL, user and resource. */
    private final Map<List<String>, Long> sealed = new ConcurrentHashMap<>();

    public GuardedTransactions(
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
        dedicated = DedicatedConnections.HAS_HIKARI && HikariCopy.isPool(database) ? settings.sealConnections() : null;
        sealing = dedicated == null ? database : dedicated.dataSource();
    }

    /**
     * Opens the dedicated connection. Migrations have run by now, and the pool still has a free connection for the
     * check, which it may lack at the first seal.
     */
    @Override
    public void afterSingletonsInstantiated() {
        if (dedicated != null) {
            dedicated.openOnce();
        }
    }

    @Override
    public void atCommit(String resource) {
        OptionalLong current = CurrentToken.get();
        Optional<Lead> lead =
                current.isPresent() ? Optional.empty() : election.getObject().lead();
        if (current.isEmpty() && lead.isEmpty()) {
            NotLeaderException refusal =
                    new NotLeaderException("this instance is not the leader, so it may not write '" + resource + "'");
            currentTransaction().ifPresent(holder -> FencedTransaction.register(holder, this::markRollbackOnly)
                    .refuse(refusal));
            throw refusal;
        }
        atCommit(resource, current.orElseGet(() -> lead.get().token()));
    }

    @Override
    public void atCommit(String resource, long token) {
        ConnectionHolder holder = currentTransaction()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "there is no transaction of the application's DataSource to fence for '" + resource
                                        + "': call this in a @Transactional method that another bean calls, or in a TransactionTemplate."
                                        + " After a commit, as in a @TransactionalEventListener, use the propagation REQUIRES_NEW"));
        JdbcGuard guard = settings.guard(resource);
        Connection connection = holder.getConnection();
        FencedTransaction.register(holder, this::markRollbackOnly)
                .fence(() -> translateExceptions(() -> seal(guard, resource, connection, token)), isDuringCommit -> {
                    boolean isReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
                    // A call during the commit may itself come from a flush.
                    if (!isDuringCommit && !isReadOnly) {
                        flushEntities();
                    }
                    return trackLockWait(resource, () -> admit(guard, connection, token, isReadOnly));
                });
    }

    /**
     * Returns the connection of the current transaction; empty if there is none, or each of its statements commits by
     * itself.
     */
    private Optional<ConnectionHolder> currentTransaction() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()
                || !(TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder)) {
            return Optional.empty();
        }
        return translateExceptions(() -> holder.getConnection().getAutoCommit())
                ? Optional.empty()
                : Optional.of(holder);
    }

    /** A step that may throw JDBC's exception. */
    private interface Step<T> {
        T run() throws SQLException;
    }

    private <T> T trackLockWait(String resource, Step<T> step) {
        return waits.track(resource, () -> translateExceptions(step));
    }

    private <T> T translateExceptions(Step<T> step) {
        return jdbc.execute((Connection unused) -> step.run());
    }

    /** Seals the resource on another connection, unless that has been done under this token. */
    private long seal(JdbcGuard guard, String resource, Connection connection, long token) throws SQLException {
        List<String> row = Arrays.asList(
                connection.getMetaData().getURL(), connection.getMetaData().getUserName(), resource);
        if (sealed.getOrDefault(row, -1L) == token) {
            return token;
        }
        return trackLockWait(resource, () -> {
            if (!trySealWithTemporaryPool(guard, connection, token)) {
                guard.prepare(sealing);
                guard.seal(sealing, token, limit);
            }
            return sealed.merge(row, token, Math::max);
        });
    }

    /**
     * Seals through a temporary pool if the application's pool is exhausted and the dedicated connection has not been
     * checked yet. That happens when the fence is first created inside a transaction; the check would then wait for a
     * second pooled connection. Instead, the caller's connection must see the seal. Returns false if the caller must
     * seal in the usual way.
     */
    private boolean trySealWithTemporaryPool(JdbcGuard guard, Connection connection, long token) throws SQLException {
        if (dedicated == null || !dedicated.awaitsFirstCheck() || !HikariCopy.isExhausted(database)) {
            return false;
        }
        try (HikariCopy spare = HikariCopy.of(database, "fences", 1)) {
            guard.prepare(spare);
            guard.seal(spare, token, limit);
        }
        return guard.highest(connection) >= token;
    }

    /**
     * Checks the token, unless the database itself enforces that the transaction is read-only. Spring's flag is not
     * enough, because many drivers treat it as a hint.
     */
    private Runnable admit(JdbcGuard guard, Connection connection, long token, boolean isReadOnly) throws SQLException {
        // on PostgreSQL the refused lock would abort the transaction
        if (isReadOnly
                && connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")
                && "on".equals(jdbc.queryForObject("SHOW transaction_read_only", String.class))) {
            return () -> {};
        }
        try {
            return guard.admitAtCommit(sealing, DataSourceUtils.getTargetConnection(connection), token, limit);
        } catch (SQLException e) {
            if (isReadOnly && refusesWrites(connection, e)) {
                return () -> {};
            }
            throw e;
        }
    }

    private static boolean refusesWrites(Connection connection, SQLException e) throws SQLException {
        return switch (String.valueOf(e.getSQLState())) {
            case "25006" -> true; // the standard's "read-only SQL transaction"
            case "S1009" -> connection.isReadOnly(); // MySQL's driver refuses by itself
            case "HY000" -> e.getErrorCode() == MYSQL_READ_ONLY_SERVER;
            case "72000" -> e.getErrorCode() == ORACLE_READ_ONLY_TRANSACTION;
            default -> false;
        };
    }

    /**
     * Marks the current transaction as rollback-only, which keeps JPA from writing its pending entities at the commit.
     * Returns false if no transaction manager has a transaction.
     */
    private boolean markRollbackOnly() {
        boolean isMarked = false;
        for (PlatformTransactionManager manager : managers) {
            try {
                manager.rollback(manager.getTransaction(
                        new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_MANDATORY)));
                isMarked = true;
            } catch (IllegalTransactionStateException e) {
                // This manager has no current transaction.
            }
        }
        return isMarked;
    }

    /**
     * Flushes JPA's pending writes. The guard's row is then the last row that each transaction locks, so it cannot
     * cause a deadlock.
     */
    private void flushEntities() {
        managers.ifUnique(manager -> {
            TransactionTemplate current = new TransactionTemplate(manager);
            current.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
            current.executeWithoutResult(TransactionStatus::flush);
        });
    }
}
