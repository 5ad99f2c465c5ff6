package dev.regente.bench.election;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.regente.bench.tool.Sleeper;
import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Lead;
import dev.regente.election.Safety;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.platform.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * An application instance that {@link DatabaseChaosBench} starts as a process, to test an election with a database as its
 * lease store. The instances share only that database. Each instance polls whether it is the leader. For each interval
 * in which it was the leader, it prints a line {@code lead TOKEN FROM UNTIL} with its fencing token. While it leads, it
 * keeps writing its token to a table that rejects stale fencing tokens.
 *
 * <p>Arguments: the JDBC URL of the database, the safety level (which guarantees the election gives), and the lease in
 * milliseconds.
 */
public final class DatabaseNode {
    /** The table that stores the fencing token of each write, in the order of the writes. */
    static final String WORK_TABLE = "bench_work";

    /** The command on standard input that cuts the connections with the other instances. */
    static final String CUT = "cut";

    /** The command on standard input that restores the connections with the other instances. */
    static final String JOIN = "join";

    /** The command on standard input that exhausts the connection pool for a while. */
    static final String BUSY = "busy";

    private static final JdbcGuard GUARD = JdbcGuard.of("bench");
    private static final int CONNECTIONS = 3;
    private static final long BUSY_MILLIS = 3_000;
    private static final long POLL_NANOS = 500_000;
    private static final long PRINT_NANOS = 20_000_000;

    private DatabaseNode() {}

    /** Runs until it is killed. */
    public static void main(String[] args) throws Exception {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(args[0]);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setConnectionTimeout(1_000);
        config.setInitializationFailTimeout(60_000);
        HikariDataSource database = new HikariDataSource(config);
        createTables(database);
        Election election = Election.builder("bench")
                .register(JdbcRegister.of(database))
                .bind("127.0.0.1:0")
                .safety(Safety.valueOf(args[1].toUpperCase(Locale.ROOT)))
                .lease(Duration.ofMillis(Long.parseLong(args[2])))
                .onElected(lead -> System.out.println("elected " + lead.token()))
                .build();
        startWithRetries(election);
        Threads.runInBackground("commands", () -> executeCommands(election, database));
        Threads.runInBackground("work", () -> writeWhileLeader(election, database));
        Runtime.getRuntime().addShutdownHook(new Thread(election::close));
        printLeadershipIntervals(election);
    }

    private static void createTables(HikariDataSource database) throws SQLException {
        GUARD.prepare(database);
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS " + WORK_TABLE + " (id BIGSERIAL PRIMARY KEY, token BIGINT)");
        } catch (SQLException e) {
            System.out.println(
                    "could not create the table, probably because another instance is creating it: " + e.getMessage());
        }
    }

    /** Prints the intervals during which this instance was certainly the leader. Never returns. */
    private static void printLeadershipIntervals(Election election) {
        long token = 0;
        long from = 0;
        long until = 0;
        long printed = 0;
        while (true) {
            long before = System.nanoTime();
            long now = election.lead().map(Lead::token).orElse(0L);
            long after = System.nanoTime();
            boolean continues = now != 0 && now == token;
            if (token != 0 && (!continues || before - printed > PRINT_NANOS)) {
                System.out.println("lead " + token + " " + from + " " + until);
                printed = before;
                from = continues ? until : from;
            }
            if (!continues) {
                token = now;
                from = after;
            }
            until = before;
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static void writeWhileLeader(Election election, HikariDataSource database) {
        while (true) {
            try {
                Lead lead = election.lead().orElse(null);
                if (lead != null) {
                    GUARD.inTransaction(database, lead.token(), connection -> insertToken(connection, lead.token()));
                }
            } catch (SQLException | StaleTokenException | IllegalStateException e) {
                // The database has a fault or another instance is the leader, so wait and try again.
                LockSupport.parkNanos(10 * POLL_NANOS);
            }
            LockSupport.parkNanos(10 * POLL_NANOS);
        }
    }

    private static void insertToken(Connection connection, long token) throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + WORK_TABLE + " (token) VALUES (?)")) {
            insert.setLong(1, token);
            insert.executeUpdate();
        }
    }

    private static void startWithRetries(Election election) throws InterruptedException {
        while (true) {
            try {
                election.start();
                return;
            } catch (ElectionStartException e) {
                System.out.println("the election did not start; retrying: " + e.getMessage());
                Sleeper.sleepMillis(200);
            }
        }
    }

    /** Executes commands from standard input, and halts this process when its parent exits. */
    private static void executeCommands(Election election, HikariDataSource database) {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                switch (line) {
                    case CUT -> election.control().isolate(true);
                    case JOIN -> election.control().isolate(false);
                    case BUSY -> exhaustConnectionPool(database);
                    default -> throw new IOException("unknown command: " + line);
                }
            }
        } catch (IOException | SQLException | InterruptedException e) {
            System.out.println("exiting after an error: " + e.getMessage());
        }
        Runtime.getRuntime().halt(1);
    }

    private static void exhaustConnectionPool(HikariDataSource database) throws InterruptedException, SQLException {
        List<Connection> taken = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                taken.add(database.getConnection());
            }
            Sleeper.sleepMillis(BUSY_MILLIS);
        } catch (SQLException e) {
            System.out.println("could borrow only " + taken.size() + " of the pool's connections: " + e.getMessage());
        } finally {
            for (Connection connection : taken) {
                connection.close();
            }
        }
    }
}
