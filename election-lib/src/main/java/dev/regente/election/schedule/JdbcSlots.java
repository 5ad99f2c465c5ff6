package dev.regente.election.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.regente.election.jdbc.BorrowedConnection;
import dev.regente.election.jdbc.Table;
import dev.regente.election.jdbc.TableCache;
import dev.regente.election.jdbc.TableLocation;
import dev.regente.election.jdbc.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Stores the last {@linkplain Schedule slot} of each job in a database table. A job also keeps a few auxiliary rows
 * there, such as its lock. The table is looked up, and created if it is missing, at the first use of the
 * {@code DataSource}. The store is thread-safe, and its settings are immutable: methods such as {@link #inTable} return
 * a copy.
 */
public final class JdbcSlots implements SlotStore {
    /** The name of the table unless another is given. */
    public static final String TABLE = TableCache.SLOTS;

    private final DataSource database;
    private final String table;
    private final TableLocation place;
    /** The prefix of each row's key: the cluster's name and a colon, or empty. */
    private final String prefix;

    private final Set<String> localJobs = ConcurrentHashMap.newKeySet();

    /** Aborts a transaction before its work starts, because another node has claimed the slot. */
    private static final class ClaimLostException extends SQLException {
        private static final long serialVersionUID = 1L;
    }

    JdbcSlots(DataSource database, String table) {
        this(database, table, TableLocation.DEFAULT, "");
    }

    private JdbcSlots(DataSource database, String table, TableLocation place, String prefix) {
        this.database = database;
        this.table = TableLocation.checkName(table);
        this.place = place;
        this.prefix = prefix;
    }

    /** Returns a copy of this store that uses the table with the given name. */
    public JdbcSlots inTable(String name) {
        return new JdbcSlots(database, name, place, prefix);
    }

    /**
     * Returns a copy of this store whose table is in the given schema, regardless of the default schema of the
     * connections. On MySQL, the schema is the database.
     */
    public JdbcSlots inSchema(String schema) {
        return new JdbcSlots(database, table, place.inSchema(schema), prefix);
    }

    /**
     * Returns a store that falls back to the table in the given schema if the connection's own schema has no such
     * table. The name of the schema must be spelled exactly as the database stores it.
     */
    public JdbcSlots orInSchema(String schema) {
        return new JdbcSlots(database, table, place.withFallbackSchema(schema), prefix);
    }

    /** Returns a copy of this store that fails if its table is missing, instead of creating the table. */
    public JdbcSlots neverCreateTables() {
        return new JdbcSlots(database, table, place.withoutTableCreation(), prefix);
    }

    /**
     * Returns a copy of this store that keeps the jobs of one cluster separate from all other jobs in the table, whichever
     * election runs them. A store for which no cluster was set does not see these jobs.
     *
     * @param cluster the name that was passed to {@link dev.regente.election.Election#builder}
     */
    public JdbcSlots inCluster(String cluster) {
        return new JdbcSlots(database, table, place, cluster + ":");
    }

    boolean hasCluster() {
        return !prefix.isEmpty();
    }

    /** Returns the key of a job's row. A key that is too long for the column is replaced by its hash. */
    String toRowKey(String job) {
        String key = prefix + job;
        return prefix.isEmpty() || key.length() <= LONGEST_NAME
                ? key
                : UUID.nameUUIDFromBytes(key.getBytes(UTF_8)).toString();
    }

    /** Returns the database of this store. */
    public DataSource database() {
        return database;
    }

    /** Returns the statement that creates the table, for applications that create their tables themselves. */
    public String tableDefinition() {
        return TableCache.formatSlotsDefinition(place.qualify(table));
    }

    /** Returns the mutable set of the names of the jobs that this process has created with this store object. */
    Set<String> localJobs() {
        return localJobs;
    }

    private Table findOrCreateTable() throws SQLException {
        return TableCache.findOrCreate(
                database, place, table, (name, dialect) -> TableCache.formatSlotsDefinition(name));
    }

    @Override
    public Optional<Slot> read(String job) throws SQLException {
        Table slotsTable = findOrCreateTable();
        return BorrowedConnection.borrowAndRun(database, connection -> read(connection, slotsTable, job));
    }

    private Optional<Slot> read(Connection connection, Table slotsTable, String job) throws SQLException {
        return slotsTable
                .query(
                        connection,
                        "SELECT slot_millis, token, done FROM %s WHERE job = ?",
                        row -> new Slot(Instant.ofEpochMilli(row.getLong(1)), row.getLong(2), row.getInt(3) == 1),
                        toRowKey(job))
                .stream()
                .findFirst();
    }

    /** Returns the names of this store's rows that have the given fencing token. Reads the whole table. */
    List<String> findNamesWithToken(long token) throws SQLException {
        Table slotsTable = findOrCreateTable();
        List<String> keys = BorrowedConnection.borrowAndRun(
                database,
                connection -> slotsTable.query(
                        connection, "SELECT job FROM %s WHERE token = ? ORDER BY job", row -> row.getString(1), token));
        return keys.stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    @Override
    public boolean replace(String job, @Nullable Slot expected, Slot slot) throws SQLException {
        Table slotsTable = findOrCreateTable();
        return BorrowedConnection.borrowAndRun(
                database,
                connection -> expected == null
                        ? insert(connection, slotsTable, job, slot)
                        : update(connection, slotsTable, job, expected, slot));
    }

    /**
     * Replaces the job's last slot if it is still {@code expected}, and runs {@code work} in the same transaction.
     *
     * @return false if another node has changed the row first, in which case the work was not started
     */
    <X extends Exception> boolean replaceAndRunInTransaction(
            String job, Slot expected, Slot slot, Transaction.Work<Boolean, X> work) throws SQLException, X {
        Table slotsTable = findOrCreateTable();
        Transaction.Claim claim = new Transaction.Claim() {
            @Override
            public void acquire(Connection connection) throws SQLException {
                if (!update(connection, slotsTable, job, expected, slot)) {
                    throw new ClaimLostException();
                }
            }

            @Override
            public boolean isStillHeld(Connection connection) throws SQLException {
                return read(connection, slotsTable, job).filter(slot::equals).isPresent();
            }
        };
        try {
            return Transaction.runAndCommit(database, claim, work);
        } catch (ClaimLostException e) {
            return false;
        }
    }

    /** Replaces the last slot in the caller's transaction. */
    boolean replaceInTransaction(Connection connection, String job, Slot expected, Slot slot) throws SQLException {
        return update(connection, findOrCreateTable(), job, expected, slot);
    }

    /** Adds a row in the caller's transaction. */
    void insertInTransaction(Connection connection, String job, Slot slot) throws SQLException {
        insert(connection, findOrCreateTable(), job, slot);
    }

    /** Reads a row in the caller's transaction. */
    Optional<Slot> readInTransaction(Connection connection, String job) throws SQLException {
        return read(connection, findOrCreateTable(), job);
    }

    /** Deletes a row in the caller's transaction. */
    void deleteInTransaction(Connection connection, String job) throws SQLException {
        findOrCreateTable().update(connection, "DELETE FROM %s WHERE job = ?", toRowKey(job));
    }

    void delete(String job) throws SQLException {
        BorrowedConnection.borrowAndRun(database, connection -> {
            deleteInTransaction(connection, job);
            return true;
        });
    }

    private boolean update(Connection connection, Table slotsTable, String job, Slot expected, Slot slot)
            throws SQLException {
        int changed = slotsTable.update(
                connection,
                "UPDATE %s SET slot_millis = ?, token = ?, done = ?"
                        + " WHERE job = ? AND slot_millis = ? AND token = ? AND done = ?",
                slot.time().toEpochMilli(),
                slot.token(),
                slot.done() ? 1 : 0,
                toRowKey(job),
                expected.time().toEpochMilli(),
                expected.token(),
                expected.done() ? 1 : 0);
        // With the option useAffectedRows, MySQL's driver reports 0 changed rows if the row already had the new values.
        // In that case, read the row to find out whether it matched.
        return changed == 1
                || (slot.equals(expected)
                        && read(connection, slotsTable, job)
                                .filter(slot::equals)
                                .isPresent());
    }

    private boolean insert(Connection connection, Table slotsTable, String job, Slot slot) throws SQLException {
        try {
            return 1
                    == slotsTable.update(
                            connection,
                            "INSERT INTO %s (slot_millis, token, done, job) VALUES (?, ?, ?, ?)",
                            slot.time().toEpochMilli(),
                            slot.token(),
                            slot.done() ? 1 : 0,
                            toRowKey(job));
        } catch (SQLException e) {
            // If a row exists now, another node usually inserted it first, so return false. But if the row equals ours
            // and the error is not a duplicate key, our own insert may have succeeded. The outcome is then unknown, so
            // throw.
            boolean isDuplicate = e.getSQLState() == null || e.getSQLState().startsWith("23");
            if (read(connection, slotsTable, job)
                    .filter(row -> isDuplicate || !row.equals(slot))
                    .isPresent()) {
                return false;
            }
            throw e;
        }
    }
}
