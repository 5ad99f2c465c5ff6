package dev.regente.election.spring.internal.fence;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.spring.CurrentToken;
import dev.regente.election.spring.TransactionFence;
import dev.regente.election.spring.internal.database.DatabaseStoreFactory;
import dev.regente.election.spring.internal.database.DedicatedConnections;
import dev.regente.election.spring.internal.database.HikariPoolCopy;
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
 * The {@link TransactionFence} of the starter, which uses a {@link JdbcGuard}. The first use of a fencing token
 * registers it: the token is stored in the resource's row on a separate connection, so that older leaders can no longer
 * commit. Each transaction then checks its token at its commit.
 */
public final class GuardedTransactions implements TransactionFence, SmartInitializingSingleton {
    private static final int MYSQL_READ_ONLY_SERVER = 1290;
    private static final int ORACLE_READ_ONLY_TRANSACTION = 1456;

    private final DatabaseStoreFactory settings;
    private final ObjectProvider<LeaderElection> election;
    private final ObjectProvider<PlatformTransactionManager> managers;
    private final FenceWaits waits;
    private final Duration limit;
    private final DataSource database;
    private final JdbcTemplate jdbc;
    /**
     * The dedicated connection for registering tokens. It is null if the {@code DataSource} may route by tenant; a
     * second connection is then borrowed from that {@code DataSource}.
     */
    private final @Nullable DedicatedConnections dedicated;
    /** The source of the connections on which tokens are registered. */
    private final DataSource registrationSource;
    /** The last registered token, by URL, user and resource. */
    private final Map<List<String>, Long> registeredTokens = new ConcurrentHashMap<>();

    public GuardedTransactions(
            DataSource bean,
            DatabaseStoreFactory settings,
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
        dedicated = DedicatedConnections.HAS_HIKARI && HikariPoolCopy.isPool(database)
                ? settings.tokenRegistrationConnections()
                : null;
        registrationSource = dedicated == null ? database : dedicated.dataSource();
    }

    /**
     * Opens the dedicated connection. Migrations have run by now, and the application's pool still has a free
     * connection, which is needed to check that the dedicated connection reaches the same tables. The pool may have
     * none left when the first token is registered.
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
            findCurrentTransaction().ifPresent(holder -> FencedTransaction.register(holder, this::markRollbackOnly)
                    .refuse(refusal));
            throw refusal;
        }
        atCommit(resource, current.orElseGet(() -> lead.get().token()));
    }

    @Override
    public void atCommit(String resource, long token) {
        ConnectionHolder holder = findCurrentTransaction()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "there is no transaction of the application's DataSource to fence for '" + resource
                                        + "': call this in a @Transactional method that another bean calls, or in a TransactionTemplate."
                                        + " After a commit, as in a @TransactionalEventListener, use the propagation REQUIRES_NEW"));
        JdbcGuard guard = settings.createGuard(resource);
        Connection connection = holder.getConnection();
        FencedTransaction.register(holder, this::markRollbackOnly)
                .fence(
                        () -> translateExceptions(() -> registerToken(guard, resource, connection, token)),
                        isDuringCommit -> {
                            boolean isReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
                            // A call during the commit may itself come from a flush.
                            if (!isDuringCommit && !isReadOnly) {
                                flushEntities();
                            }
                            return trackLockWait(resource, () -> checkToken(guard, connection, token, isReadOnly));
                        });
    }

    /**
     * Returns the connection of the current transaction, or empty if there is no transaction or its connection is in
     * auto-commit mode.
     */
    private Optional<ConnectionHolder> findCurrentTransaction() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()
                || !(TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder)) {
            return Optional.empty();
        }
        return translateExceptions(() -> holder.getConnection().getAutoCommit())
                ? Optional.empty()
                : Optional.of(holder);
    }

    /** A call that may throw {@link SQLException}. */
    private interface SqlCall<T> {
        T run() throws SQLException;
    }

    private <T> T trackLockWait(String resource, SqlCall<T> step) {
        return waits.track(resource, () -> translateExceptions(step));
    }

    private <T> T translateExceptions(SqlCall<T> step) {
        return jdbc.execute((Connection unused) -> step.run());
    }

    /** Stores the token for the resource on another connection, unless {@code token} is already registered. */
    private long registerToken(JdbcGuard guard, String resource, Connection connection, long token)
            throws SQLException {
        List<String> row = Arrays.asList(
                connection.getMetaData().getURL(), connection.getMetaData().getUserName(), resource);
        if (registeredTokens.getOrDefault(row, -1L) == token) {
            return token;
        }
        return trackLockWait(resource, () -> {
            if (!tryRegisterWithTemporaryPool(guard, connection, token)) {
                guard.prepare(registrationSource);
                guard.seal(registrationSource, token, limit);
            }
            return registeredTokens.merge(row, token, Math::max);
        });
    }

    /**
     * Registers the token through a temporary pool if the application's pool is exhausted and the dedicated connection
     * has not been checked yet. That happens when the fence is first created inside a transaction; the check would then
     * wait for a second pooled connection. In place of that check, the caller's connection must see the new token.
     * Returns false if the caller must register the token in the usual way.
     */
    private boolean tryRegisterWithTemporaryPool(JdbcGuard guard, Connection connection, long token)
            throws SQLException {
        if (dedicated == null || !dedicated.awaitsFirstCheck() || !HikariPoolCopy.isExhausted(database)) {
            return false;
        }
        try (HikariPoolCopy spare = HikariPoolCopy.of(database, "fences", 1)) {
            guard.prepare(spare);
            guard.seal(spare, token, limit);
        }
        return guard.highest(connection) >= token;
    }

    /**
     * Checks the token, unless the database itself enforces that the transaction is read-only. Spring's flag is not
     * enough, because many drivers treat it as a hint.
     */
    private Runnable checkToken(JdbcGuard guard, Connection connection, long token, boolean isReadOnly)
            throws SQLException {
        // On PostgreSQL, ask first: trying to lock a row in a read-only transaction would abort the transaction.
        if (isReadOnly
                && connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")
                && "on".equals(jdbc.queryForObject("SHOW transaction_read_only", String.class))) {
            return () -> {};
        }
        try {
            return guard.admitAtCommit(
                    registrationSource, DataSourceUtils.getTargetConnection(connection), token, limit);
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
