package dev.regente.bench.election;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.regente.bench.tool.Pause;
import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Lead;
import dev.regente.election.Safety;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.loop.Waits;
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
 * An instance that shares only a database with the others. It looks again and again whether it leads, and prints {@code lead TOKEN FROM
 * UNTIL}, with the first and the last time at which it did. As the leader it writes its token to a guarded table.
 *
 * <p>Arguments: the URL of the database, level, lease in milliseconds.
 */
public final class DatabaseNode {
    /** The table with the tokens of all writes, in their order. */
    static final String WORK = "bench_work";

    /** The command that cuts the connections with the other instances. */
    static final String CUT = "cut";

    /** The command that restores them. */
    static final String JOIN = "join";

    /** The command that leaves no free connection with the database for a while. */
    static final String BUSY = "busy";

    private static final JdbcGuard GUARD = JdbcGuard.of("bench");
    private static final int CONNECTIONS = 3;
    private static final long BUSY_MILLIS = 3_000;
    private static final long PAUSE_NANOS = 500_000;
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
        prepare(database);
        Election election = Election.builder("bench")
                .register(JdbcRegister.of(database))
                .bind("127.0.0.1:0")
                .safety(Safety.valueOf(args[1].toUpperCase(Locale.ROOT)))
                .lease(Duration.ofMillis(Long.parseLong(args[2])))
                .onElected(lead -> System.out.println("elected " + lead.token()))
                .build();
        start(election);
        Waits.inBackground("commands", () -> obey(election, database));
        Waits.inBackground("work", () -> work(election, database));
        Runtime.getRuntime().addShutdownHook(new Thread(election::close));
        watch(election);
    }

    private static void prepare(HikariDataSource database) throws SQLException {
        GUARD.prepare(database);
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS " + WORK + " (id BIGSERIAL PRIMARY KEY, token BIGINT)");
        } catch (SQLException e) {
            System.out.println("another instance creates the table: " + e.getMessage());
        }
    }

    /** Prints the times of each lead: it is certain that this instance led from the first to the last one. */
    private static void watch(Election election) {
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
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static void work(Election election, HikariDataSource database) {
        while (true) {
            try {
                Lead lead = election.lead().orElse(null);
                if (lead != null) {
                    GUARD.inTransaction(database, lead.token(), connection -> write(connection, lead.token()));
                }
            } catch (SQLException | StaleTokenException | IllegalStateException e) {
                // the database has a fault, or another instance leads
                LockSupport.parkNanos(10 * PAUSE_NANOS);
            }
            LockSupport.parkNanos(10 * PAUSE_NANOS);
        }
    }

    private static void write(Connection connection, long token) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO " + WORK + " (token) VALUES (?)")) {
            insert.setLong(1, token);
            insert.executeUpdate();
        }
    }

    private static void start(Election election) throws InterruptedException {
        while (true) {
            try {
                election.start();
                return;
            } catch (ElectionStartException e) {
                System.out.println("starts again: " + e.getMessage());
                Pause.millis(200);
            }
        }
    }

    /** Reads commands until the process that has started this one ends. */
    private static void obey(Election election, HikariDataSource database) {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                switch (line) {
                    case CUT -> election.control().isolate(true);
                    case JOIN -> election.control().isolate(false);
                    case BUSY -> useAllConnections(database);
                    default -> throw new IOException("an unknown command: " + line);
                }
            }
        } catch (IOException | SQLException | InterruptedException e) {
            System.out.println("ends: " + e.getMessage());
        }
        Runtime.getRuntime().halt(1);
    }

    private static void useAllConnections(HikariDataSource database) throws InterruptedException, SQLException {
        List<Connection> taken = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                taken.add(database.getConnection());
            }
            Pause.millis(BUSY_MILLIS);
        } catch (SQLException e) {
            System.out.println("took only " + taken.size() + " connections: " + e.getMessage());
        } finally {
            for (Connection connection : taken) {
                connection.close();
            }
        }
    }
}
