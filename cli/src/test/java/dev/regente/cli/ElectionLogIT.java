package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Safety;
import dev.regente.election.kubernetes.KubernetesLeases;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import dev.regente.election.platform.LogQueue;
import dev.regente.support.KubeApiServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/**
 * Compares what three real nodes log with the files in the resource folder {@code logs}, which show it as a user reads it.
 * Also checks that a first start with a lease store logs no warning.
 *
 * <p>The order of the lines and the numbers of tokens and terms depend on timing, and are ignored. A busy machine may cause an
 * extra election, so further lines about leaders are allowed at INFO. Any other line, and so any warning, fails the test.
 */
class ElectionLogIT {
    private static final String WAITS_FOR_FOUNDERS = "INFO Node \\d does not vote yet: it founds a cluster only when.*";

    private static final String LEADER_LOG_LEVEL = "org.slf4j.simpleLogger.log.dev.regente.election.leader";
    private static final Pattern LINE = Pattern.compile("\\b(INFO|WARN|ERROR)\\b.*? - (.*)");
    private static final String CAUSED_BY_LOAD =
            "INFO Node \\d( \\[\\S+])? (is now the leader|is no longer the leader|follows node|has had no leader) .*";

    @TempDir
    Path directory;

    private final PrintStream standardError = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final List<Election> nodes = new ArrayList<>();

    /** Fails at once if a command has silenced the logger, because each test would otherwise wait for minutes. */
    @BeforeAll
    static void requireFixedLogLevel() {
        assertThat(System.getProperties().putIfAbsent(LEADER_LOG_LEVEL, "info"))
                .as("%s, which cli/pom.xml sets", LEADER_LOG_LEVEL)
                .isIn("info", null);
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(Election::close);
        System.setErr(standardError);
    }

    @Test
    void startFailoverTransferAndShutdownAreLoggedPlainlyWithoutWarning() throws Exception {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        String peers = LoopbackPorts.peers(3);

        Election three = start(3, peers);
        String alone = "No leader: 1 of 3 voters is reachable, and 2 are needed.";
        await(() -> three.explain().toSentence().startsWith(alone), three::explain);
        await(() -> loggedLines().toString().contains("It is waiting for nodes 1 and 2 to start"), this::loggedLines);
        Election one = start(1, peers);
        await(() -> three.explain().toSentence().contains("It is waiting for node 2 to start"), three::explain);
        Election two = start(2, peers);
        awaitLeader(three, one, two);
        assertLogged("1-start.txt");

        three.control().isolate(true);
        awaitLeader(two, one);
        await(() -> !three.isLeader());
        three.control().isolate(false);
        awaitLeader(two, one, three);
        assertLogged("2-failover.txt");

        await(() -> three.isLeader() || two.handOff(3).join().done());
        awaitLeader(three, one, two);
        assertLogged("3-transfer.txt");

        three.close();
        awaitLeader(two, one);
        two.close();
        one.close();
        assertLogged("4-shutdown.txt");
    }

    @Test
    void nodesJoinAndShutDownWithoutAWarningAboutTheirVoters() throws Exception {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        String peers = LoopbackPorts.peers(3);
        for (int id = 1; id <= 3; id++) {
            Election node = Election.builder("joined")
                    .node(id)
                    .peers(id == 1 ? peers.split(",")[0] : peers)
                    .data(directory.resolve("joined" + id))
                    .withoutWarmUp()
                    .joinIfRunning()
                    .build();
            nodes.add(node.start());
            await(() -> node.leadership().leader().isPresent() && node.whyMute().isEmpty());
        }
        nodes.forEach(Election::close);
        assertThat(log.toString(StandardCharsets.UTF_8)).doesNotContain("refused", "regente node add");
    }

    @Test
    void taskThatOutlastsItsLeadershipIsLoggedWithItsStack() throws Exception {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        String peers = LoopbackPorts.peers(2);
        Semaphore mayReturn = new Semaphore(0);
        Set<Integer> working = ConcurrentHashMap.newKeySet();
        try {
            for (int id = 1; id <= 2; id++) {
                int own = id;
                nodes.add(Election.builder("stopped")
                        .node(id)
                        .peers(peers)
                        .data(directory.resolve("stopped" + id))
                        .withoutWarmUp()
                        .whileLeader(lead -> {
                            working.add(own);
                            mayReturn.acquireUninterruptibly();
                        })
                        .build()
                        .start());
            }
            await(() -> !working.isEmpty());
            Election leader = nodes.get(working.iterator().next() - 1);
            leader.control().isolate(true);
            await(() -> log.toString(StandardCharsets.UTF_8)
                    .matches("(?s).*WARN[^\n]*no candidate until it has.*acquireUninterruptibly.*"));
        } finally {
            mayReturn.release(1000);
        }
    }

    @Test
    void replacedCallbacksUnusedAddressAndReturnedTaskAreLogged() throws Exception {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("leases.db"));
        nodes.add(Election.builder("twice")
                .register(JdbcRegister.of(database).withoutPort())
                .advertise("https://orders.example.org")
                .onRevoked((lead, reason) -> {})
                .onElected(lead -> {})
                .onElected(lead -> {})
                .whileLeader(lead -> new Semaphore(0).acquire())
                .whileLeader(lead -> {})
                .build()
                .start());
        await(() -> log.toString(StandardCharsets.UTF_8).contains("task has returned by itself"));
        assertThat(log.toString(StandardCharsets.UTF_8))
                .contains("onElected was called again", "whileLeader was called again", "followers will not learn")
                .doesNotContain("onRevoked was called again");
    }

    @Test
    void taskThatOutlastsItsLimitIsReportedOnce() throws Exception {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        Semaphore mayReturn = new Semaphore(0);
        Election node = Election.builder("stuck")
                .node(1)
                .peers(LoopbackPorts.peers(1))
                .data(directory.resolve("stuck"))
                .lease(Duration.ofMinutes(1))
                .withoutWarmUp()
                .whileLeader(lead -> mayReturn.acquireUninterruptibly(), Duration.ofMillis(100))
                .build();
        nodes.add(node.start());
        try {
            await(mayReturn::hasQueuedThreads);
            node.stop();
            node.close();
        } finally {
            mayReturn.release();
        }
        assertThat(log.toString(StandardCharsets.UTF_8))
                .containsOnlyOnce("whileLeader task")
                .contains("has not returned within");
    }

    @Test
    void pauseThatEndsALeadershipIsNamedWithItsLength() throws Exception {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        AtomicBoolean pauses = new AtomicBoolean();
        Election node = Election.builder("paused")
                .node(1)
                .peers(LoopbackPorts.peers(1))
                .data(directory.resolve("paused"))
                .withoutWarmUp()
                // The receiver of the trace runs on the event loop.
                .trace(line -> {
                    long end = System.nanoTime() + (pauses.getAndSet(false) ? 1_500_000_000 : 0);
                    while (System.nanoTime() < end) {
                        LockSupport.parkNanos(end - System.nanoTime());
                    }
                })
                .build();
        nodes.add(node.start());
        await(() -> {
            pauses.set(node.isLeader());
            return log.toString(StandardCharsets.UTF_8)
                    .matches(
                            "(?s).*no longer the leader \\(token \\d+\\): its own process was paused for about \\d{4,} ms.*");
        });
    }

    @Test
    void firstStartWithADatabaseLogsNoWarning() throws Exception {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("leases.db"));
        startWith(JdbcRegister.of(database));
        awaitLine("INFO Node 1 [orders] is now the leader");
        startWith(JdbcRegister.of(database));
        awaitLine("INFO Node 2 follows node 1 [orders]");
        assertNoWarningUntilClosed();
    }

    @Test
    void firstStartOnKubernetesWaitsForOneLeaseWithoutWarning() throws Exception {
        try (KubeApiServer server = KubeApiServer.start(directory.resolve("server"))) {
            System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
            startWith(KubernetesLeases.fromKubeconfig(server.directory().resolve("kubeconfig")));
            assertThat(awaitLine("Node 1 has had no leader"))
                    .startsWith("INFO")
                    .contains("This is normal on a first start.");
            assertNoWarningUntilClosed();
        }
    }

    private void startWith(LeaseStore store) throws ElectionStartException {
        Election node = Election.builder("logs")
                .register(store)
                .instanceName("orders")
                .bind("127.0.0.1:0")
                .lease(Duration.ofMinutes(10))
                .withoutWarmUp()
                .build();
        nodes.add(node);
        node.start();
    }

    private String awaitLine(String part) {
        await(() -> loggedLines().stream().anyMatch(line -> line.contains(part)), this::loggedLines);
        return loggedLines().stream()
                .filter(line -> line.contains(part))
                .findFirst()
                .orElseThrow();
    }

    /** Closes all nodes. Only a store that is slow, because the machine is busy, may have caused a warning. */
    private void assertNoWarningUntilClosed() {
        nodes.forEach(Election::close);
        assertThat(loggedLines()).allMatch(line -> line.startsWith("INFO") || line.contains("has not answered for"));
    }

    /** Starts a node. Node 1 only votes, so that each step has only one possible winner. */
    private Election start(int id, String peers) throws ElectionStartException {
        Election node = Election.builder("logs")
                .node(id)
                .instanceName("host-" + id)
                .peers(peers.replaceFirst(",", "/witness,"))
                .data(directory.resolve("n" + id))
                .safety(Safety.LEASED)
                .timeout(Duration.ofSeconds(2))
                .lease(Duration.ofSeconds(2))
                .withoutWarmUp()
                .build();
        nodes.add(node);
        return node.start();
    }

    /** Waits until the followers follow this leader, and can vote. */
    private void awaitLeader(Election leader, Election... followers) {
        for (Election follower : followers) {
            await(() -> {
                // a follower may have won an extra election
                if (follower.isLeader()) {
                    follower.handOff(number(leader)).join();
                }
                return leader.isLeader()
                        && Health.whyNotReady(follower).isEmpty()
                        && follower.leadership().term() == leader.leadership().term();
            });
        }
    }

    private static int number(Election node) {
        return node.config().self().number();
    }

    /** Compares the lines that were logged since the last call with a file. */
    private void assertLogged(String file) throws IOException {
        List<String> expected;
        try (InputStream in = getClass().getResourceAsStream("logs/" + file)) {
            expected = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
        // a node logs a change of the leader a moment after the change
        await(
                () -> loggedLines().containsAll(expected)
                        || !unexpectedLines(expected).isEmpty(),
                this::loggedLines);
        assertThat(unexpectedLines(expected)).as("lines that %s lacks", file).isEmpty();
        log.reset();
    }

    private List<String> unexpectedLines(List<String> expected) {
        return loggedLines().stream()
                .filter(line -> !expected.contains(line) && !line.matches(CAUSED_BY_LOAD))
                .filter(line -> !line.matches(WAITS_FOR_FOUNDERS))
                .toList();
    }

    private List<String> loggedLines() {
        LogQueue.SHARED.flush();
        List<String> lines = new ArrayList<>();
        Matcher line = LINE.matcher(log.toString(StandardCharsets.UTF_8));
        while (line.find()) {
            lines.add(line.group(1) + " " + line.group(2).replaceAll("(token|term) \\d+", "$1 N"));
        }
        return lines;
    }
}
