package dev.regente.sales.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.kernel.Value;
import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.SalesMachine;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The sales data in one PostgreSQL database that all nodes share. Only the
 * {@linkplain dev.regente.sales.log.SalesLog coordinator} writes. Each transaction first checks the fencing token of
 * the writer, so a former coordinator cannot write once its successor has {@linkplain #registerToken registered} a
 * higher token. A command is acknowledged when its transaction commits, and is as durable as the database makes it.
 */
public final class SharedDatabase implements SalesDataReader {
    private static final QueuedLog LOG = QueuedLog.of(SharedDatabase.class);
    private static final int SCHEMA = 2;
    /** The advisory lock under which one node at a time creates the tables. */
    private static final long MIGRATION_LOCK = 0x52454745L;

    private final SharedDatabasePools connections;
    private final HikariDataSource readPool;
    /** The connections for writes: a separate pool, so that slow readers delay neither writes nor health checks. */
    private volatile HikariDataSource writePool;

    private final HikariDataSource probePool;
    private final JdbcGuard guard;
    private volatile long applied;

    /** Thrown when a transaction fails. */
    public static final class WriteFailedException extends Exception {
        private final boolean surelyNotDone;
        private final long newerToken;

        private WriteFailedException(String message, boolean surelyNotDone, Exception cause) {
            super(message, cause);
            this.surelyNotDone = surelyNotDone;
            this.newerToken = 0;
        }

        private WriteFailedException(StaleTokenException cause) {
            super("a newer coordinator has taken over", cause);
            this.surelyNotDone = true;
            this.newerToken = cause.highest();
        }

        /** Returns true if it is certain that nothing was committed. If the result is false, the outcome is unknown. */
        public boolean isCertainlyNotCommitted() {
            return surelyNotDone;
        }

        /** Returns whether a newer coordinator has registered its token. */
        public boolean isStaleToken() {
            return newerToken > 0;
        }

        /** Returns the token of the newer coordinator; 0 if there is none. */
        public long newerToken() {
            return newerToken;
        }
    }

    private SharedDatabase(SharedDatabasePools connections, String cluster) {
        this.connections = connections;
        this.readPool = connections.newReadPool();
        this.writePool = connections.newWritePool();
        this.probePool = connections.newProbePool();
        this.guard = JdbcGuard.of("sales-" + cluster);
    }

    /**
     * Connects, and creates missing tables.
     *
     * @param url {@code jdbc:postgresql://HOST/DATABASE?user=...&password=...}
     * @throws DatabaseException if the database cannot be reached or prepared; the message gives the reason, but never
     *     the password
     */
    public static SharedDatabase open(String url, String cluster) {
        try {
            return prepare(SharedDatabasePools.connect(url), cluster);
        } catch (SQLException | HikariPool.PoolInitializationException e) {
            throw createFailure("connect to", e);
        }
    }

    private static DatabaseException createFailure(String action, Exception e) {
        return new DatabaseException(
                "cannot " + action + " the database of --store: " + PostgresErrorClassifier.describeWithAdvice(e),
                PostgresErrorClassifier.isRetryable(e));
    }

    private static SharedDatabase prepare(SharedDatabasePools connections, String cluster) {
        SharedDatabase database = new SharedDatabase(connections, cluster);
        try {
            database.guard.prepare(database.readPool);
            database.createOrUpgradeSchema();
            database.applied = database.read(SalesView::appliedIndex);
            return database;
        } catch (SQLException e) {
            database.close();
            throw createFailure("prepare", e);
        } catch (DatabaseException e) {
            database.close();
            throw e.getCause() instanceof SQLException cause ? createFailure("prepare", cause) : e;
        }
    }

    private void createOrUpgradeSchema() throws SQLException {
        try (Connection connection = readPool.getConnection()) {
            connection.setAutoCommit(false);
            // The StatementRunner is not closed, because closing it would close the connection, which the try block
            // already does.
            StatementRunner statements = new StatementRunner(connection);
            statements.executeUpdate(connections.statementTimeoutSql());
            statements.hasRows("SELECT pg_advisory_xact_lock(" + MIGRATION_LOCK + ")");
            if (!statements.hasRows("SELECT 1 WHERE to_regclass('meta') IS NOT NULL")) {
                statements.executeSqlResource("postgresql-V" + SCHEMA + ".sql");
            }
            if (!statements.hasRows("SELECT 1 WHERE to_regclass('import_parts') IS NOT NULL")) {
                // Run this only if the newest table is missing, because a read-only standby server rejects even
                // statements that would change nothing.
                addMissingTables(statements);
            }
            int version = statements.readMeta("schema").map(Integer::parseInt).orElse(0);
            connection.commit();
            if (version != SCHEMA) {
                throw new DatabaseException(
                        "the database of --store has schema version " + version + ", but this release needs version "
                                + SCHEMA + "; run the release that created it, or use another database");
            }
            addIndexOfVoidedSales(connection, statements);
        }
    }

    /** Adds an index that releases up to 0.7 lack. The node works without it, so its user need not own the table. */
    private void addIndexOfVoidedSales(Connection connection, StatementRunner statements) throws SQLException {
        try {
            statements.executeUpdate(connections.statementTimeoutSql());
            statements.hasRows("SELECT pg_advisory_xact_lock(" + MIGRATION_LOCK + ")");
            if (!statements.hasRows("SELECT 1 WHERE to_regclass('sales_voided') IS NOT NULL")) {
                statements.executeUpdate("CREATE " + SchemaAdditions.VOIDED_INDEX);
            }
            connection.commit();
        } catch (DatabaseException e) {
            connection.rollback();
            LOG.warn(
                    "Lists of voided sales are slow until the owner of the tables runs: CREATE {} ({})",
                    SchemaAdditions.VOIDED_INDEX,
                    e.getMessage());
        }
    }

    private static void addMissingTables(StatementRunner statements) {
        List<String> columns = statements.queryAll(
                "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass('sales') AND NOT attisdropped",
                row -> row.getString(1));
        SchemaAdditions.addMissingColumnsAndTables(statements, columns, "TEXT COLLATE \"C\"", "BIGINT");
    }

    /**
     * Registers the fencing token of a new coordinator. This must be the coordinator's first write. Once this method
     * returns, earlier coordinators can no longer write, and everything that they committed can be read.
     */
    public void registerToken(long token) throws WriteFailedException {
        try {
            guard.seal(writePool, token);
            applied = read(SalesView::appliedIndex);
        } catch (StaleTokenException e) {
            throw new WriteFailedException(e);
        } catch (SQLException | RuntimeException e) {
            // Catch every exception, because the writer thread must survive. Its next attempt may succeed.
            throw new WriteFailedException(
                    "cannot register the coordinator's token in the database: "
                            + PostgresErrorClassifier.describeReason(e),
                    true,
                    e);
        }
    }

    /**
     * Applies the commands in order, in one transaction that is guarded by the fencing token. Only one thread may call
     * this method at a time.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes the field
    public List<Decision> apply(long token, List<Value.Bytes> payloads) throws WriteFailedException {
        boolean[] decided = new boolean[1];
        try {
            List<Decision> decisions = guard.callInTransaction(writePool, token, connection -> {
                List<Decision> made = applyCommands(connection, payloads);
                decided[0] = true;
                return made;
            });
            applied += payloads.size();
            return decisions;
        } catch (StaleTokenException e) {
            throw new WriteFailedException(e);
        } catch (SQLException | RuntimeException e) {
            throw new WriteFailedException(
                    "the database transaction failed: " + PostgresErrorClassifier.describeReason(e), !decided[0], e);
        }
    }

    private static List<Decision> applyCommands(Connection connection, List<Value.Bytes> payloads) {
        // The StatementRunner is not closed, because closing it would close the connection, which JdbcGuard owns.
        StatementRunner statements = new StatementRunner(connection);
        long index = Long.parseLong(statements
                .queryFirst("SELECT value FROM meta WHERE name = 'applied' FOR UPDATE", row -> row.getString(1))
                .orElseThrow(() -> new DatabaseException(
                        "the database is damaged: the row 'applied' is missing from the table meta")));
        SqlState state = new SqlState(statements);
        SalesMachine machine = new SalesMachine(state);
        List<Decision> decisions = new ArrayList<>();
        for (Value.Bytes payload : payloads) {
            index++;
            decisions.add(machine.apply(index, CommandCodec.decode(payload)));
        }
        state.flushTotals();
        statements.executeUpdate("UPDATE meta SET value = ? WHERE name = 'applied'", Long.toString(index));
        return decisions;
    }

    /**
     * Checks whether the database accepts writes from this node. Returns the reason if it does not, and empty if it
     * does. If the database is read-only, this method also replaces the pooled connections. It blocks for a few seconds
     * at most.
     */
    public Optional<String> probeForWriteProblem() {
        try (Connection connection = probePool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW transaction_read_only")) {
            if (!row.next() || !row.getString(1).equals("on")) {
                return Optional.empty();
            }
            // After a database failover, the open connections still lead to the old server, which is now read-only. New
            // connections will reach the new primary server.
            for (HikariDataSource pool : List.of(probePool, writePool, readPool)) {
                pool.getHikariPoolMXBean().softEvictConnections();
            }
            return Optional.of("the database of --store is read-only; it may be a standby");
        } catch (SQLException | RuntimeException e) {
            return Optional.of("the database of --store does not answer: "
                    + (e.getCause() == null && e instanceof SQLTransientConnectionException
                            ? "no response within " + SharedDatabasePools.PROBE_SECONDS + " s"
                            : PostgresErrorClassifier.describeReason(e)));
        }
    }

    /** Aborts a write that waits for the database, by closing its connection. The next write opens a new one. */
    public void abortWrite() {
        HikariDataSource broken = writePool;
        writePool = connections.newWritePool();
        broken.close();
    }

    @Override
    public <T> T read(Function<SalesView, T> query) {
        try (Connection connection = readPool.getConnection()) {
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement()) {
                // These settings are made for each transaction, because a connection pooler such as PgBouncer shares
                // the database session with other clients.
                statement.execute(
                        "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; " + connections.statementTimeoutSql());
                return query.apply(new SalesView(new StatementRunner(connection)));
            } finally {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        } catch (SQLException e) {
            throw new DatabaseException("cannot read from the shared database", e);
        }
    }

    /** Stores the id of the shop's time zone. It is a setting of the nodes, so it needs no fencing token. */
    public void storeZone(String zone) {
        try (Connection connection = readPool.getConnection()) {
            // The StatementRunner is not closed, because closing it would close the connection.
            StatementRunner statements = new StatementRunner(connection);
            if (statements.hasRows("SELECT 1 WHERE current_setting('transaction_read_only') = 'on'")) {
                LOG.warn("The database of --store is read-only, so the time zone {} is stored at a later start", zone);
            } else {
                statements.writeMeta("zone", zone);
            }
        } catch (SQLException e) {
            throw createFailure("store the time zone in", e);
        } catch (DatabaseException e) {
            throw e.getCause() instanceof SQLException cause ? createFailure("store the time zone in", cause) : e;
        }
    }

    @Override
    public long appliedIndex() {
        return applied;
    }

    @Override
    public void close() {
        probePool.close();
        writePool.close();
        readPool.close();
    }
}
