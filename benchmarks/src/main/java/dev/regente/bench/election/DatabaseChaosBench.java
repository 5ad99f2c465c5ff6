package dev.regente.bench.election;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.PostgresServer;
import dev.regente.bench.tool.Sleeper;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente bench database}: injects faults into an election that uses PostgreSQL, and checks its guarantees. */
@Command(
        name = "database",
        header = "Tests an election on PostgreSQL under faults.",
        description =
                "Injects faults into instances that use PostgreSQL as their lease store: they are killed, paused and cut off from"
                        + " each other, and the database refuses connections, is full, read-only or restarts. It checks that no token is issued twice,"
                        + " that a guarded table accepts no stale token, and that at the level leased two instances never lead at once. The programs of"
                        + " PostgreSQL must be on the PATH; they do not run as root.")
public final class DatabaseChaosBench extends AbstractBenchmark {
    private static final String COUNT_STALE_WRITES =
            "SELECT COUNT(*) FROM (SELECT token < LAG(token) OVER (ORDER BY id) AS back FROM " + DatabaseNode.WORK_TABLE
                    + ") AS steps WHERE back";

    private static final long START_TIMEOUT_NANOS = 180_000_000_000L;

    private enum Fault {
        KILL,
        PAUSE,
        CUT,
        NO_FREE_CONNECTION,
        REFUSED_CONNECTIONS,
        FULL_DISK,
        READ_ONLY,
        RESTART
    }

    @Option(
            names = "--instances",
            split = ",",
            defaultValue = "3",
            description =
                    "Number of instances, 1 to 64; give several comma-separated values for one run each (default: 3).")
    private List<Integer> sizes;

    @Option(names = "--minutes", defaultValue = "10", description = "Length of each run in minutes (default: 10).")
    private double minutes;

    @Option(
            names = "--safety",
            split = ",",
            defaultValue = "leased",
            description = "Safety levels to measure: tokens, leased or tokens,leased (default: leased).")
    private List<String> levels;

    @Option(
            names = "--lease",
            defaultValue = "1000",
            description = "The lease duration in milliseconds (default: 1000).")
    private long lease;

    @Option(names = "--seed", defaultValue = "1", description = "Random seed for choosing the faults (default: 1).")
    private long seed;

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        sizes.forEach(size -> requireBetween("--instances", size, 1, 64));
        requireBetween("--minutes", minutes, 0.01, 10_000);
        report.begin(
                "Chaos with a database",
                "Every few seconds, one fault begins and lasts 0.5 to 4 seconds. *Violations* counts"
                        + " tokens that were issued twice, writes with an outdated fencing token that the database"
                        + " accepted, and, at the safety"
                        + " level leased, intervals with two leaders at once.");
        report.beginTable("instances | level | faults | leaders elected | guarded writes | violations");
        boolean passed = true;
        for (int size : sizes) {
            for (String level : levels) {
                passed &= runWithFaultsAndReport(report, size, level);
            }
        }
        return passed;
    }

    /**
     * Injects random faults into one cluster for the configured time, and adds a row to the report. Returns true if no
     * guarantee was violated and the leaders wrote at least once.
     */
    private boolean runWithFaultsAndReport(MarkdownReport report, int size, String level)
            throws IOException, InterruptedException {
        Path directory = createTemporaryDirectory();
        LeadershipHistory history = new LeadershipHistory();
        Map<Integer, Integer> starts = new ConcurrentHashMap<>();
        Map<Fault, Integer> faults = new TreeMap<>();
        try (PostgresServer database = new PostgresServer(directory.resolve("postgres"));
                ProcessCluster instances = new ProcessCluster(directory, size, id -> {
                    starts.merge(id, 1, Integer::sum);
                    return ProcessCluster.java(
                            List.of("-Xmx128m"),
                            DatabaseNode.class.getName(),
                            List.of(database.url(), level, "" + lease));
                })) {
            instances.listener((id, line) -> recordOutputLine(history, id + "." + starts.get(id), line.split(" ")));
            instances.startAll();
            awaitLeader(history);
            Random random = new Random(seed);
            long end = System.nanoTime() + (long) (minutes * 60e9);
            while (System.nanoTime() < end) {
                Sleeper.sleepMillis(1_000 + random.nextInt(4_000));
                Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
                faults.merge(fault, 1, Integer::sum);
                // Most faults target the leader, because a fault of a follower has little effect.
                String leader = history.lastLeader();
                int victim = leader.isEmpty() || random.nextInt(4) == 0
                        ? 1 + random.nextInt(size)
                        : Integer.parseInt(leader.substring(0, leader.indexOf('.')));
                injectFault(fault, victim, 500 + random.nextInt(3_500), database, instances);
            }
            Sleeper.sleepMillis(3 * lease);
            long writes = database.queryNumber("SELECT COUNT(*) FROM " + DatabaseNode.WORK_TABLE);
            long staleWrites = database.queryNumber(COUNT_STALE_WRITES);
            List<String> violations = history.findViolations(level.equals("leased"));
            violations.forEach(this::warn);
            report.addRow(
                    "%d | %s | %s | %d | %d | %d",
                    size,
                    level,
                    faults.toString().replaceAll("[{}]", "").replace('=', ' ').toLowerCase(Locale.ROOT),
                    history.tokenCount(),
                    writes,
                    violations.size() + staleWrites);
            return violations.isEmpty() && staleWrites == 0 && writes > 0;
        } catch (SQLException e) {
            throw new IOException("PostgreSQL: " + e.getMessage(), e);
        }
    }

    /** Waits for the first leader, because faults would test nothing while the processes are still starting. */
    private static void awaitLeader(LeadershipHistory history) throws IOException, InterruptedException {
        long end = System.nanoTime() + START_TIMEOUT_NANOS;
        while (history.lastLeader().isEmpty()) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("no instance became the leader within three minutes");
            }
            Sleeper.sleepMillis(100);
        }
    }

    private static void recordOutputLine(LeadershipHistory history, String process, String[] words) {
        if (words[0].equals("elected")) {
            history.recordElection(process, Long.parseLong(words[1]));
        } else if (words[0].equals("lead")) {
            history.recordInterval(new LeadershipHistory.Lead(
                    process, Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3])));
        }
    }

    private static void injectFault(
            Fault fault, int victim, long millis, PostgresServer database, ProcessCluster instances)
            throws IOException, InterruptedException, SQLException {
        switch (fault) {
            case KILL -> {
                instances.kill(victim);
                Sleeper.sleepMillis(millis);
                instances.start(victim);
            }
            case PAUSE -> {
                instances.pause(victim);
                Sleeper.sleepMillis(millis);
                instances.resume(victim);
            }
            case CUT -> {
                instances.tell(victim, DatabaseNode.CUT);
                Sleeper.sleepMillis(millis);
                instances.tell(victim, DatabaseNode.JOIN);
            }
            case NO_FREE_CONNECTION -> instances.tell(victim, DatabaseNode.BUSY);
            case REFUSED_CONNECTIONS -> database.refuseConnections();
            case FULL_DISK -> database.simulateFullDisk();
            case READ_ONLY -> database.forbidWrites();
            case RESTART -> database.restart(millis);
        }
        if (fault == Fault.REFUSED_CONNECTIONS || fault == Fault.FULL_DISK || fault == Fault.READ_ONLY) {
            Sleeper.sleepMillis(millis);
            database.undoFaults();
        }
    }
}
