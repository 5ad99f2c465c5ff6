package dev.regente.election.jdbc;

import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.lease.LeaseStore.RefusedException;
import dev.regente.election.platform.InstanceNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A lease store session on two database tables: one with a row for each election, and one with a row for each
 * candidate. All statements are plain SQL, and no column name is a reserved word of a common database.
 */
public final class LeaseTables implements LeaseStore.Session {
    private static final String ELECTIONS = "regente_elections";
    private static final String CANDIDATES = "regente_candidates";
    private static final String IS_ELECTION = " WHERE cluster_name = ? AND election_name = ?";
    private static final String IS_CANDIDATE = " WHERE cluster_name = ? AND candidate = ? AND candidate_identity = ?";
    private static final int MAX_ADDRESS = 300;

    private final DataSource database;
    private final String cluster;
    /**
     * The cluster name of further rows in the table of candidates, which have the instance names in the column {@code
     * address}. So names need no change of the tables.
     */
    private final String namesKey;

    private final Table elections;
    private final Table candidates;
    /**
     * The elections that have an unacknowledged write, each with the row that the write expected to replace. A plain
     * read may show the result of such a write before it is replicated, which must not make a node the leader. So reads
     * of these elections wait for the replication.
     */
    private final Map<String, LeaseRecord> inDoubt = new HashMap<>();

    /** The connection of the batch that runs on this thread. */
    @SuppressWarnings("ThreadLocalUsage") // removed after each batch
    private final ThreadLocal<HedgedCalls> batch = new ThreadLocal<>();

    private record NamedRow(String election, LeaseRecord row) {}

    @FunctionalInterface
    private interface Statements<T extends @Nullable Object> {
        T run(HedgedCalls calls) throws SQLException;
    }

    /**
     * Finds the tables, and creates them at the first use of the database. Throws if the {@code DataSource} returns a
     * connection that is inside a transaction of the caller.
     */
    public LeaseTables(DataSource database, TableLocation place, String cluster) throws IOException {
        this.database = database;
        this.cluster = cluster;
        this.namesKey = "regente-names-" + UUID.nameUUIDFromBytes(cluster.getBytes(StandardCharsets.UTF_8));
        try {
            elections = TableCache.findOrCreate(
                    database, place, ELECTIONS, (name, dialect) -> formatElectionsDefinition(name));
            candidates = TableCache.findOrCreate(
                    database, place, CANDIDATES, (name, dialect) -> formatCandidatesDefinition(name));
            String select = "SELECT cluster_name FROM %s WHERE cluster_name = ?";
            for (String found : BorrowedConnection.borrowAndRun(
                    database, it -> candidates.query(it, select, row -> row.getString(1), cluster))) {
                checkNoNameCollision("cluster", cluster, found);
            }
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the statements that create the tables. */
    public static List<String> formatDefinitions(TableLocation place) {
        return List.of(
                formatElectionsDefinition(place.qualify(ELECTIONS)),
                formatCandidatesDefinition(place.qualify(CANDIDATES)));
    }

    private static String formatElectionsDefinition(String name) {
        return "CREATE TABLE " + name + " (cluster_name VARCHAR(64) NOT NULL, election_name VARCHAR(64) NOT NULL,"
                + " term NUMERIC(19) NOT NULL, holder NUMERIC(10) NOT NULL, holder_identity NUMERIC(19) NOT NULL,"
                + " row_version NUMERIC(19) NOT NULL, PRIMARY KEY (cluster_name, election_name))";
    }

    private static String formatCandidatesDefinition(String name) {
        return "CREATE TABLE " + name + " (cluster_name VARCHAR(64) NOT NULL, candidate NUMERIC(10) NOT NULL,"
                + " candidate_identity NUMERIC(19) NOT NULL, address VARCHAR(" + MAX_ADDRESS + "),"
                + " signs NUMERIC(19) NOT NULL, settings VARCHAR(300) NOT NULL, secret VARCHAR(64) NOT NULL,"
                + " PRIMARY KEY (cluster_name, candidate))";
    }

    @Override
    public void batch(LeaseStore.Operations operations) throws IOException {
        try (HedgedCalls calls = new HedgedCalls(database)) {
            batch.set(calls);
            // Wait for a connection first, so that requests that are queued in the meantime can join this batch.
            runOnConnection(connection -> null);
            operations.run();
        } finally {
            batch.remove();
        }
    }

    private <T extends @Nullable Object> T runOnConnection(BorrowedConnection.Work<T> work) throws IOException {
        return runWithHedgedCalls(calls -> calls.runHedged(work));
    }

    private <T extends @Nullable Object> T runWithHedgedCalls(Statements<T> statements) throws IOException {
        HedgedCalls shared = batch.get();
        try (HedgedCalls own = shared == null ? new HedgedCalls(database) : null) {
            return statements.run(shared == null ? own : shared);
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    // --- elections

    @Override
    public LeaseRecord read(String election) throws IOException {
        NamedRow found = runWithHedgedCalls(calls -> {
            NamedRow row = read(calls, election);
            return row == null ? insertElectionRow(calls, election) : row;
        });
        checkNoNameCollision("election", election, found.election());
        return found.row();
    }

    @Override
    public LeaseRecord compareAndSet(String election, LeaseRecord expected, LeaseRecord next) throws IOException {
        LeaseRecord present = replaceOrRead(election, expected, next);
        // Try again if the row became the expected one between the update and the read. That happens when a resigning
        // leader's message reaches this node before that leader has freed the row.
        return present.equals(expected) ? replaceOrRead(election, expected, next) : present;
    }

    private LeaseRecord replaceOrRead(String election, LeaseRecord expected, LeaseRecord next) throws IOException {
        return runWithHedgedCalls(calls -> replaceElectionRow(calls, election, expected, next)) ? next : read(election);
    }

    private boolean replaceElectionRow(HedgedCalls calls, String election, LeaseRecord expected, LeaseRecord next)
            throws SQLException {
        LeaseRecord earlier = inDoubt.put(election, expected);
        int changed = calls.runHedged(connection -> elections.update(
                connection,
                "UPDATE %s SET term = ?, holder = ?, holder_identity = ?, row_version = ?" + IS_ELECTION
                        + " AND term = ? AND holder_identity = ? AND row_version = ?",
                next.token(),
                next.holder(),
                next.identity(),
                next.version(),
                cluster,
                election,
                expected.token(),
                expected.identity(),
                expected.version()));
        if (changed == 1 || (earlier == null && !calls.wasHedged())) {
            inDoubt.remove(election);
        }
        return changed == 1;
    }

    private @Nullable NamedRow read(HedgedCalls calls, String election) throws SQLException {
        String select = "SELECT term, holder, holder_identity, row_version, election_name FROM %s" + IS_ELECTION;
        TimeLimitedSql.RowReader<NamedRow> reader = row -> new NamedRow(
                row.getString(5), new LeaseRecord(row.getLong(1), row.getInt(2), row.getLong(3), row.getLong(4)));
        boolean isInDoubt = inDoubt.containsKey(election);
        List<NamedRow> rows = calls.runHedged(connection -> isInDoubt
                ? elections.queryReplicated(connection, select, reader, cluster, election)
                : elections.query(connection, select, reader, cluster, election));
        if (rows.isEmpty()) {
            return null;
        }
        // A write that is still in flight can only replace the row that it expected, so stop tracking the write once
        // any other row is read.
        inDoubt.computeIfPresent(
                election, (name, expected) -> expected.equals(rows.get(0).row()) ? expected : null);
        return rows.get(0);
    }

    /** Refuses a name that the database confuses with another. MySQL, for example, ignores case by default. */
    private static void checkNoNameCollision(String what, String name, String found) throws RefusedException {
        if (!found.equals(name)) {
            throw new RefusedException(
                    "this database does not distinguish the " + what + " '" + name + "' from '" + found
                            + "', which it has already: choose a name that differs in more than upper and lower case"
                            + " or accents, or delete the rows of the other if it is no longer used");
        }
    }

    /**
     * Adds the first row of an election, unless another node is adding it at this moment, and returns the stored row.
     */
    private NamedRow insertElectionRow(HedgedCalls calls, String election) throws SQLException {
        try {
            calls.runHedged(connection -> elections.update(
                    connection,
                    "INSERT INTO %s (cluster_name, election_name, term, holder, holder_identity, row_version)"
                            + " VALUES (?, ?, 0, 0, 0, 0)",
                    cluster,
                    election));
        } catch (SQLException e) {
            if (read(calls, election) == null) {
                throw e;
            }
        }
        NamedRow row = read(calls, election);
        return row == null ? new NamedRow(election, LeaseRecord.FIRST) : row;
    }

    // --- candidates

    @Override
    public List<Candidate> candidates() throws IOException {
        String select = "SELECT candidate, candidate_identity, address, signs, settings, secret FROM %s"
                + " WHERE cluster_name = ? ORDER BY candidate";
        TimeLimitedSql.RowReader<Candidate> reader = row -> new Candidate(
                row.getInt(1), row.getLong(2), row.getString(3), row.getLong(4), row.getString(5), row.getString(6));
        return runOnConnection(connection -> candidates.query(connection, select, reader, cluster));
    }

    @Override
    public boolean join(Candidate it) throws IOException {
        String insert = "INSERT INTO %s (cluster_name, candidate, candidate_identity, address, signs, settings, secret)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?)";
        try {
            updateCandidatesTable(
                    insert,
                    cluster,
                    it.number(),
                    it.identity(),
                    it.address(),
                    it.heartbeats(),
                    it.settings(),
                    it.secret());
            return true;
        } catch (IOException failure) {
            for (Candidate other : candidates()) {
                if (other.number() == it.number()) {
                    // The insert may have succeeded, with only its reply lost.
                    return other.isSame(it);
                }
            }
            // Some databases quote the row in their error message, so the secret is removed from it.
            SQLException e = (SQLException) failure.getCause();
            String message = String.valueOf(e.getMessage()).replace(it.secret(), "...");
            throw new IOException(message, new SQLException(message, e.getSQLState(), e.getErrorCode()));
        }
    }

    @Override
    public boolean renew(Candidate it) throws IOException {
        String update = "UPDATE %s SET signs = ?, address = ?" + IS_CANDIDATE;
        return updateCandidatesTable(update, it.heartbeats(), it.address(), cluster, it.number(), it.identity()) == 1;
    }

    @Override
    public void leave(Candidate it) throws IOException {
        updateCandidatesTable(
                "DELETE FROM %s" + IS_CANDIDATE + " AND signs = ?",
                cluster,
                it.number(),
                it.identity(),
                it.heartbeats());
    }

    // --- names

    @Override
    public Map<Long, String> names() throws IOException {
        String select = "SELECT candidate_identity, address FROM %s WHERE cluster_name = ?";
        TimeLimitedSql.RowReader<Map.Entry<Long, String>> reader =
                row -> Map.entry(row.getLong(1), InstanceNames.decode(Objects.toString(row.getString(2), "")));
        Map<Long, String> names = new HashMap<>();
        runOnConnection(connection -> candidates.query(connection, select, reader, namesKey))
                .forEach(each -> names.put(each.getKey(), each.getValue()));
        return names;
    }

    @Override
    public void storeName(Candidate it, String name) throws IOException {
        String update = "UPDATE %s SET candidate_identity = ?, address = ? WHERE cluster_name = ? AND candidate = ?";
        String insert = "INSERT INTO %s (candidate_identity, address, cluster_name, candidate, signs, settings, secret)"
                + " VALUES (?, ?, ?, ?, 0, ?, '-')";
        String word = InstanceNames.encode(name);
        if (updateCandidatesTable(update, it.identity(), word, namesKey, it.number()) == 0) {
            updateCandidatesTable(insert, it.identity(), word, namesKey, it.number(), "names of " + cluster);
        }
    }

    private int updateCandidatesTable(String statement, @Nullable Object... values) throws IOException {
        return runOnConnection(connection -> candidates.update(connection, statement, values));
    }
}
