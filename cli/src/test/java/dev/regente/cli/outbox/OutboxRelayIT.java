package dev.regente.cli.outbox;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.SharedClasses;
import dev.regente.kit.ProcessCluster;
import dev.regente.support.Postgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The relay that {@code database.md} links to, in three processes, under a backlog in a PostgreSQL with default settings. */
@DisabledOnOs(OS.WINDOWS)
class OutboxRelayIT {
    private static final int BACKLOG = 100_000;
    /** The time within which the manual says that the work resumes. */
    private static final Duration RESUMES_WITHIN = RelayInstance.LEASE.plusSeconds(5);
    /** The fifth failure in a row has passed by then, after which a node's full back-off is 16 s. */
    private static final Duration RECEIVER_OUTAGE = Duration.ofSeconds(17);

    private static final Duration TICK = Duration.ofMillis(10);

    private interface Fault {
        /** Applies the fault. Returns when it is over, or when the other instances must do without the leader. */
        void apply(int leader) throws Exception;
    }

    private final Map<Long, Integer> holders = new ConcurrentHashMap<>();
    private final Set<Integer> started = ConcurrentHashMap.newKeySet();
    private Receiver receiver;
    private ProcessCluster cluster;

    @Test
    void noRowIsLostOrReorderedAndOnlyAFaultDoublesOne(@TempDir Path directory) throws Exception {
        try (Postgres postgres = Postgres.start();
                Receiver opened = new Receiver()) {
            receiver = opened;
            String url = postgres.url().replaceFirst("(:\\d+)/postgres", "$1/relay");
            execute(postgres.url(), "CREATE DATABASE relay");
            execute(url, "CREATE TABLE outbox (id BIGINT PRIMARY KEY, payload TEXT)");
            execute(url, "INSERT INTO outbox SELECT n, 'order ' || n FROM generate_series(1, " + BACKLOG + ") n");
            List<String> command = SharedClasses.java(List.of(), RelayInstance.class, List.of(url, receiver.url()));
            try (ProcessCluster processes = new ProcessCluster(directory, 3, id -> command)) {
                cluster = processes.listener(this::read);
                startAll();
                awaitRows(5);
                changeLeaderAsPlanned();
                killAndPause();
                cutOffReceiverAndDatabase(postgres.url());
                cluster.ids().forEach(cluster::stop);
                cluster.ids().forEach(cluster::awaitEnd);
            }
            long last = receiver.rows.get(receiver.rows.size() - 1);
            assertThat(receiver.rows).isSorted();
            assertThat(receiver.rows.stream().distinct())
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, last).boxed().toList());
            assertThat(countRows(url)).as("the rows that were not sent").isEqualTo(BACKLOG - last);
        }
    }

    private void changeLeaderAsPlanned() throws Exception {
        for (int round = 0; round < 2; round++) {
            for (int transfer = 0; transfer < 5; transfer++) {
                check("a transfer", 0, leader -> cluster.tell(leader, "transfer"));
            }
            check("a step-down", 0, leader -> cluster.tell(leader, "step-down"));
            cluster.awaitEnd(check("a shutdown", 0, cluster::stop));
            startAll();
        }
    }

    private void killAndPause() throws Exception {
        check("a kill", 1, cluster::kill);
        startAll();
        for (int round = 0; round < 2; round++) {
            int paused = check("a pause", 1, cluster::pause);
            int doubled = countDoubled();
            cluster.resume(paused);
            awaitRows(20);
            assertThat(countDoubled())
                    .as("doubled rows after the end of a pause")
                    .isEqualTo(doubled);
        }
    }

    private void cutOffReceiverAndDatabase(String adminUrl) throws Exception {
        check("an outage of the receiver", 0, leader -> {
            receiver.isDown = true;
            Thread.sleep(RECEIVER_OUTAGE.toMillis());
            receiver.isDown = false;
        });
        check("an outage of the database", 1, leader -> {
            execute(adminUrl, "ALTER DATABASE relay ALLOW_CONNECTIONS false");
            execute(adminUrl, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'relay'");
            Thread.sleep(RelayInstance.LEASE.plusSeconds(2).toMillis());
            execute(adminUrl, "ALTER DATABASE relay ALLOW_CONNECTIONS true");
        });
    }

    /** Applies a fault to the leader, checks how the next leader goes on, and returns the first one's process. */
    private int check(String name, int mayDouble, Fault fault) throws Exception {
        long token = receiver.guard.highest();
        await(() -> holders.containsKey(token));
        int doubled = countDoubled();
        fault.apply(holders.get(token));

        // Count ticks and not the clock, so that a stall of the machine is not held against the relay.
        Duration waited = Duration.ZERO;
        while (receiver.guard.highest() == token) {
            waited = tick(waited, name);
        }
        // A second row shows that the new leader could also delete the first.
        for (int first = receiver.rows.size(); receiver.rows.size() < first + 2; ) {
            waited = tick(waited, name);
        }
        awaitRows(3);
        System.out.println(
                name + ": resumed after " + waited.toMillis() + " ms, doubled " + (countDoubled() - doubled));
        assertThat(countDoubled() - doubled)
                .as("rows that %s has doubled", name)
                .isLessThanOrEqualTo(mayDouble);
        return holders.get(token);
    }

    private Duration tick(Duration waited, String name) throws InterruptedException {
        assertThat(waited)
                .as(() -> "the time without work after " + name + ": "
                        + cluster.ids().stream().map(cluster::lastLines).toList())
                .isLessThan(RESUMES_WITHIN);
        Thread.sleep(TICK.toMillis());
        return waited.plus(TICK);
    }

    private void read(int id, String line) {
        if (line.equals("started")) {
            started.add(id);
        } else if (line.startsWith("token ")) {
            holders.put(Long.parseLong(line.substring("token ".length())), id);
        }
    }

    private void startAll() throws Exception {
        started.removeIf(id -> !cluster.runs(id));
        cluster.startAll();
        await(
                () -> started.size() == 3,
                () -> cluster.ids().stream().map(cluster::lastLines).toList());
    }

    private void awaitRows(int more) {
        int wanted = receiver.rows.size() + more;
        await(() -> receiver.rows.size() >= wanted);
    }

    private int countDoubled() {
        List<Long> rows = List.copyOf(receiver.rows);
        return rows.size() - Set.copyOf(rows).size();
    }

    private static void execute(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long countRows(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM outbox")) {
            count.next();
            return count.getLong(1);
        }
    }
}
