package dev.regente.bench.tool;

import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Runs a PostgreSQL server on the loopback interface, using the programs that are installed on this machine, and
 * injects faults into that server. In this class, the "nodes" are the processes under test, which connect to the
 * database.
 */
public final class PostgresServer implements AutoCloseable {
    private static final int CONNECT_ATTEMPTS = 100;
    private static final String END_SESSIONS =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'sales'";

    /**
     * Matches a line of the server's log that records an SQL statement. It does not match BEGIN, COMMIT, ROLLBACK, SET
     * and SHOW, nor the empty statement with which a connection pool checks a connection.
     */
    private static final Pattern STATEMENT =
            Pattern.compile("LOG:  (execute [^:]+|statement): (?!BEGIN|COMMIT|ROLLBACK|SET |SHOW )\\w");

    private final int port = FreePorts.find(1).get(0);
    private final ProcessCluster server;
    private Connection administrator;
    private final List<String> repairs = new ArrayList<>();

    /**
     * Creates a database in {@code directory} and starts its server.
     *
     * @throws IOException if PostgreSQL fails to start, for example because it refuses to run as root
     */
    public PostgresServer(Path directory) throws IOException, InterruptedException {
        Path data = directory.resolve("data");
        Path log = Files.createDirectories(directory).resolve("initdb.log");
        Process initdb = new ProcessBuilder(
                        "initdb", "-D", data.toString(), "-U", "postgres", "-A", "trust", "-E", "UTF8")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (initdb.waitFor() != 0) {
            throw new IOException("PostgreSQL: " + Files.readString(log).strip());
        }
        List<String> command = CommandLineArguments.of(
                "postgres", "-D", data, "-p", port, "-h", "127.0.0.1", "-k", "", "-c", "lc_messages=C");
        server = new ProcessCluster(directory, 1, id -> command);
        server.start(1);
        try (Connection first = connect("postgres");
                Statement statement = first.createStatement()) {
            statement.execute("CREATE ROLE sales LOGIN");
            statement.execute("CREATE DATABASE sales OWNER sales");
            administrator = connect("sales");
            execute("CREATE FUNCTION disk_full() RETURNS trigger LANGUAGE plpgsql AS"
                    + " $$BEGIN RAISE EXCEPTION 'no space left on device' USING ERRCODE = '53100'; END$$");
        } catch (SQLException e) {
            server.close();
            throw new IOException("PostgreSQL: " + e.getMessage(), e);
        }
    }

    private Connection connect(String database) throws IOException, InterruptedException, SQLException {
        for (int i = 1; ; i++) {
            try {
                return DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres");
            } catch (SQLException e) {
                if (i == CONNECT_ATTEMPTS || !server.runs(1)) {
                    throw new SQLException(e.getMessage() + "; " + server.lastLines(1), e);
                }
                Sleeper.sleepMillis(100);
            }
        }
    }

    /** Returns the JDBC URL with which the nodes connect to the database. */
    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/sales?user=sales";
    }

    private void execute(String... statements) throws SQLException {
        try (Statement statement = administrator.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        }
    }

    /**
     * Starts counting the SQL statements in all sessions that the nodes open from now on. Returns a supplier of the
     * current count.
     */
    public LongSupplier startCountingStatements() throws SQLException {
        LongAdder statements = new LongAdder();
        server.listener((id, line) -> {
            if (isStatement(line)) {
                statements.increment();
            }
        });
        execute("ALTER ROLE sales SET log_statement = 'all'");
        return statements::sum;
    }

    /** Returns whether a line of the server's log records a statement that {@link #startCountingStatements} counts. */
    static boolean isStatement(String line) {
        return STATEMENT.matcher(line).find();
    }

    /** Ends the sessions of all nodes, and rejects new ones with SQLSTATE 53300 (too many connections). */
    public void refuseConnections() throws SQLException {
        execute("ALTER ROLE sales CONNECTION LIMIT 0", END_SESSIONS);
        repairs.add("ALTER ROLE sales CONNECTION LIMIT -1");
    }

    /** Makes every write fail with SQLSTATE 53100 (disk full). */
    public void simulateFullDisk() throws SQLException {
        List<String> tables = new ArrayList<>();
        try (Statement statement = administrator.createStatement();
                ResultSet names = statement.executeQuery(
                        "SELECT format('%I.%I', schemaname, tablename) FROM pg_tables WHERE tableowner = 'sales'")) {
            while (names.next()) {
                tables.add(names.getString(1));
            }
        }
        // Change one table at a time, because a single transaction for all tables could deadlock with a node's
        // transaction.
        for (String table : tables) {
            execute("CREATE TRIGGER disk_full BEFORE INSERT OR UPDATE OR DELETE ON " + table
                    + " FOR EACH STATEMENT EXECUTE FUNCTION disk_full()");
            repairs.add("DROP TRIGGER disk_full ON " + table);
        }
    }

    /** Makes the database read-only: every write fails with SQLSTATE 25006 (read-only transaction). */
    public void forbidWrites() throws SQLException {
        execute("ALTER ROLE sales SET default_transaction_read_only = on", END_SESSIONS);
        repairs.add("ALTER ROLE sales RESET default_transaction_read_only");
        repairs.add(END_SESSIONS);
    }

    /** Kills the server, and starts it again after {@code downMillis} milliseconds. */
    public void restart(long downMillis) throws IOException, InterruptedException, SQLException {
        server.kill(1);
        Sleeper.sleepMillis(downMillis);
        server.start(1);
        administrator = connect("sales");
    }

    /** Runs a query whose result is a single number, and returns that number. */
    public long queryNumber(String query) throws SQLException {
        try (Statement statement = administrator.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    /** Ends all faults. */
    public void undoFaults() throws SQLException {
        execute(repairs.toArray(String[]::new));
        repairs.clear();
    }

    @Override
    public void close() {
        try {
            administrator.close();
        } catch (SQLException e) {
            return; // it is closed already
        } finally {
            server.stop(1);
            server.awaitEnd(1);
            server.close();
        }
    }
}
