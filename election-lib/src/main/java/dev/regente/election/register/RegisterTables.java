package dev.regente.election.register;

import dev.regente.election.jdbc.Sql;
import dev.regente.election.jdbc.Table;
import dev.regente.election.jdbc.TablePlace;
import dev.regente.election.jdbc.Tables;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.RegisterRow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The statements on the two tables of a register: a row for each election, and one for each candidate. All are plain SQL, and no name is a
 * reserved word of a common database. Used by one thread at a time.
 */
final class RegisterTables {
    private static final String ELECTIONS = "regente_elections";
    private static final String CANDIDATES = "regente_candidates";
    private static final String IS_ELECTION = " WHERE cluster_name = ? AND election_name = ?";
    private static final String IS_CANDIDATE = " WHERE cluster_name = ? AND candidate = ? AND candidate_identity = ?";
    private static final int MAX_ADDRESS = 300;

    private final String cluster;
    private final Table elections;
    private final Table candidates;
    /**
     * The elections with a write that was not acknowledged, and the row that it expected. A read that shows its result must not confirm
     * a leader before it is replicated.
     */
    private final Map<String, RegisterRow> inDoubt = new HashMap<>();

    private record NamedRow(String election, RegisterRow row) {}

    /** Finds the tables, and creates them at the first use of the database. */
    RegisterTables(DataSource database, TablePlace place, String cluster) throws SQLException {
        this.cluster = cluster;
        elections = Tables.find(database, place, ELECTIONS, (name, dialect) -> electionsDefinition(name));
        candidates = Tables.find(database, place, CANDIDATES, (name, dialect) -> candidatesDefinition(name));
    }

    /** Returns the statements that create the tables. */
    static List<String> definitions(TablePlace place) {
        return List.of(electionsDefinition(place.qualify(ELECTIONS)), candidatesDefinition(place.qualify(CANDIDATES)));
    }

    private static String electionsDefinition(String name) {
        return "CREATE TABLE " + name + " (cluster_name VARCHAR(64) NOT NULL, election_name VARCHAR(64) NOT NULL,"
                + " term NUMERIC(19) NOT NULL, holder NUMERIC(10) NOT NULL, holder_identity NUMERIC(19) NOT NULL,"
                + " row_version NUMERIC(19) NOT NULL, PRIMARY KEY (cluster_name, election_name))";
    }

    private static String candidatesDefinition(String name) {
        return "CREATE TABLE " + name + " (cluster_name VARCHAR(64) NOT NULL, candidate NUMERIC(10) NOT NULL,"
                + " candidate_identity NUMERIC(19) NOT NULL, address VARCHAR(" + MAX_ADDRESS + "),"
                + " signs NUMERIC(19) NOT NULL, settings VARCHAR(300) NOT NULL, secret VARCHAR(64) NOT NULL,"
                + " PRIMARY KEY (cluster_name, candidate))";
    }

    // --- elections

    /**
     * Changes the row of an election, if it is still the expected one, in one statement.
     *
     * @param next null to read only
     * @return the row after that
     * @throws RegisterException if another election has the row
     */
    RegisterRow change(Connection connection, String election, RegisterRow expected, @Nullable RegisterRow next)
            throws SQLException, RegisterException {
        if (next != null && replace(connection, election, expected, next)) {
            return next;
        }
        RegisterRow row = read(connection, election);
        if (row == null) {
            insert(connection, election);
            row = read(connection, election);
        }
        return row == null ? RegisterRow.FIRST : row;
    }

    private boolean replace(Connection connection, String election, RegisterRow expected, RegisterRow next)
            throws SQLException {
        RegisterRow earlier = inDoubt.put(election, expected);
        int changed = elections.update(
                connection,
                "UPDATE %s SET term = ?, holder = ?, holder_identity = ?, row_version = ?" + IS_ELECTION
                        + " AND term = ? AND holder_identity = ? AND row_version = ?",
                next.term(),
                next.holder() == null ? 0 : next.holder().number(),
                next.identity(),
                next.version(),
                cluster,
                election,
                expected.term(),
                expected.identity(),
                expected.version());
        if (earlier == null || changed == 1) {
            inDoubt.remove(election);
        }
        return changed == 1;
    }

    private @Nullable RegisterRow read(Connection connection, String election) throws SQLException, RegisterException {
        String select = "SELECT term, holder, holder_identity, row_version, election_name FROM %s" + IS_ELECTION;
        Sql.Row<NamedRow> reader = row -> {
            int holder = row.getInt(2);
            return new NamedRow(
                    row.getString(5),
                    new RegisterRow(
                            row.getLong(1), holder == 0 ? null : NodeId.of(holder), row.getLong(3), row.getLong(4)));
        };
        List<NamedRow> rows = inDoubt.containsKey(election)
                ? elections.queryReplicated(connection, select, reader, cluster, election)
                : elections.query(connection, select, reader, cluster, election);
        if (rows.isEmpty()) {
            return null;
        }
        // a write that is still under way could yet replace the row that it expected, and no other
        inDoubt.computeIfPresent(
                election, (name, expected) -> expected.equals(rows.get(0).row()) ? expected : null);
        checkName("election", election, rows.get(0).election());
        return rows.get(0).row();
    }

    /** MySQL, for one, finds the row of {@code orders} when it is asked for {@code Orders}. */
    private static void checkName(String what, String name, String found) throws RegisterException {
        if (!found.equals(name)) {
            throw new RegisterException(
                    "this database does not distinguish the " + what + " '" + name + "' from '" + found
                            + "', which it has already: choose a name that differs in more than upper and lower case"
                            + " or accents, or delete the rows of the other if it is no longer used",
                    null);
        }
    }

    /** Adds the first row of an election, unless another node does so at this moment. */
    private void insert(Connection connection, String election) throws SQLException, RegisterException {
        try {
            elections.update(
                    connection,
                    "INSERT INTO %s (cluster_name, election_name, term, holder, holder_identity, row_version)"
                            + " VALUES (?, ?, 0, 0, 0, 0)",
                    cluster,
                    election);
        } catch (SQLException e) {
            if (read(connection, election) == null) {
                throw e;
            }
        }
    }

    // --- candidates

    /** Returns the names of clusters whose candidates the database finds by the name of this one. */
    List<String> clusters(Connection connection) throws SQLException {
        return candidates.query(
                connection, "SELECT cluster_name FROM %s WHERE cluster_name = ?", row -> row.getString(1), cluster);
    }

    /** Refuses the name of this cluster if the database finds the candidates of another one by it. */
    void checkCluster(List<String> found) throws RegisterException {
        for (String other : found) {
            checkName("cluster", cluster, other);
        }
    }

    /** Returns all candidates, in the order of their numbers. */
    List<ListedCandidate> candidates(Connection connection) throws SQLException {
        return candidates.query(
                connection,
                "SELECT candidate, candidate_identity, address, signs, settings, secret FROM %s"
                        + " WHERE cluster_name = ? ORDER BY candidate",
                row -> new ListedCandidate(
                        NodeId.of(row.getInt(1)),
                        row.getLong(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getString(5),
                        row.getString(6)),
                cluster);
    }

    /** Adds a candidate. Returns false if another one has its number. */
    boolean add(Connection connection, ListedCandidate candidate) throws SQLException {
        try {
            candidates.update(
                    connection,
                    "INSERT INTO %s (cluster_name, candidate, candidate_identity, address, signs, settings, secret)"
                            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
                    cluster,
                    candidate.id().number(),
                    candidate.identity(),
                    candidate.address(),
                    candidate.signs(),
                    candidate.settings(),
                    candidate.secret());
            return true;
        } catch (SQLException e) {
            for (ListedCandidate other : candidates(connection)) {
                if (other.id().equals(candidate.id())) {
                    return other.isSame(candidate); // only the answer may have been lost
                }
            }
            // some databases quote the row
            String message = String.valueOf(e.getMessage()).replace(candidate.secret(), "...");
            throw new SQLException(message, e.getSQLState(), e.getErrorCode());
        }
    }

    /** Writes a sign of life, and the address. Returns false if the candidate is not there any more. */
    boolean sign(Connection connection, ListedCandidate candidate) throws SQLException {
        return 1
                == candidates.update(
                        connection,
                        "UPDATE %s SET signs = ?, address = ?" + IS_CANDIDATE,
                        candidate.signs(),
                        candidate.address(),
                        cluster,
                        candidate.id().number(),
                        candidate.identity());
    }

    /** Removes a candidate, if it has given no sign of life meanwhile. */
    void remove(Connection connection, ListedCandidate candidate) throws SQLException {
        candidates.update(
                connection,
                "DELETE FROM %s" + IS_CANDIDATE + " AND signs = ?",
                cluster,
                candidate.id().number(),
                candidate.identity(),
                candidate.signs());
    }
}
