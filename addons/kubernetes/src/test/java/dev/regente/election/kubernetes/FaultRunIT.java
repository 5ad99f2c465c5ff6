package dev.regente.election.kubernetes;

import static dev.regente.election.kubernetes.TestCluster.server;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.regente.election.net.SharedKeyFile;
import dev.regente.kit.FaultProxy;
import dev.regente.kit.ProcessCluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes on a real API server under faults: no token is given twice, and at {@code leased} two never lead at once. Each fault
 * happens once; with {@code -Dregente.long=true} they go on for five minutes.
 */
class FaultRunIT {
    private static final boolean IS_LONG = Boolean.getBoolean("regente.long");
    private static final Duration DURATION = IS_LONG ? Duration.ofMinutes(5) : Duration.ZERO;
    private static final int LEASE_MILLIS = 2_000;

    private enum Fault {
        KILL,
        PAUSE,
        CUT,
        SLOW_ANSWERS,
        DELETE,
        DELETE_UNDER_A_CUT_LEADER,
        DELETE_STATE,
        RESTART_API_SERVER
    }

    /** A lead was valid at least from one moment to another. */
    private record Span(int node, long fromNanos, long untilNanos) {}

    private final String prefix = TestCluster.newName();
    private final Random random = new Random(Long.getLong("regente.seed", 1));
    private final List<FaultProxy> proxies = new ArrayList<>();
    private final List<String> tokens = new ArrayList<>();
    private final Map<String, TreeMap<Long, Span>> spans = new TreeMap<>();

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void noTokenIsGivenTwiceAndLeasesNeverOverlap(@TempDir Path directory) throws Exception {
        assumeTrue(ProcessCluster.canPause(), "needs signals");
        Path key = directory.resolve("cluster.key");
        new SharedKeyFile(key).create();
        FaultRunNode.KINDS.forEach(kind -> spans.put(kind, new TreeMap<>()));
        List<List<String>> commands = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            FaultProxy proxy =
                    FaultProxy.to(new InetSocketAddress(InetAddress.getLoopbackAddress(), server().port()), id);
            proxies.add(proxy);
            commands.add(ProcessCluster.java(
                    List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m"),
                    FaultRunNode.class.getName(),
                    // the leases differ, as in a rolling update
                    List.of(
                            TestCluster.kubeconfig(proxy.port()).toString(),
                            key.toString(),
                            prefix,
                            "" + (LEASE_MILLIS + 300 * (id - 1)))));
        }
        Map<Fault, Integer> counts = new EnumMap<>(Fault.class);
        try (ProcessCluster nodes =
                new ProcessCluster(directory, 3, id -> commands.get(id - 1)).listener(this::heard)) {
            nodes.startAll();
            long end = System.nanoTime() + DURATION.toNanos();
            do {
                List<Fault> round = new ArrayList<>(List.of(Fault.values()));
                Collections.shuffle(round, random);
                for (Fault fault : round) {
                    awaitLeaders();
                    apply(fault, nodes, leader(FaultRunNode.KINDS.get(random.nextInt(IS_LONG ? 3 : 1))));
                    counts.merge(fault, 1, Integer::sum);
                }
            } while (System.nanoTime() - end < 0);
            awaitLeaders();
        } finally {
            proxies.forEach(FaultProxy::close);
        }
        System.out.println(counts + ", " + tokens.size() + " tokens");
        check();
    }

    private void apply(Fault fault, ProcessCluster nodes, int leader) throws Exception {
        long lasting = (long) LEASE_MILLIS + random.nextInt(LEASE_MILLIS);
        switch (fault) {
            case KILL -> {
                nodes.kill(leader);
                nodes.awaitEnd(leader);
                nodes.start(leader);
            }
            case PAUSE -> {
                nodes.pause(leader);
                Thread.sleep(lasting);
                nodes.resume(leader);
            }
            case CUT, DELETE_UNDER_A_CUT_LEADER -> {
                proxies.get(leader - 1).cut();
                nodes.tell(leader, "isolate");
                if (fault != Fault.CUT) {
                    delete("");
                }
                Thread.sleep(lasting);
                nodes.tell(leader, "heal");
                proxies.get(leader - 1).heal();
            }
            case SLOW_ANSWERS -> {
                // from well within a quarter of the lease to beyond the deadline of a request
                proxies.forEach(
                        proxy -> proxy.toCaller().delay(Duration.ofMillis(100 + random.nextInt(LEASE_MILLIS / 2))));
                Thread.sleep(2 * lasting);
                proxies.forEach(FaultProxy::heal);
            }
            case DELETE -> {
                Map<String, Long> before = lastTokens();
                delete("");
                await(() ->
                        lastTokens().entrySet().stream().allMatch(now -> now.getValue() > before.get(now.getKey())));
            }
            case DELETE_STATE -> {
                delete(".regente.state");
                // only one object may be lost at a time
                for (String kind : FaultRunNode.KINDS) {
                    while (highestStoredToken(kind) < lastTokens().get(kind)) {
                        Thread.sleep(1_000);
                    }
                }
            }
            case RESTART_API_SERVER -> {
                server().kill();
                server().startApiServer();
            }
        }
    }

    private void delete(String suffix) throws Exception {
        List<String> command = new ArrayList<>(List.of("delete", "lease", "--wait=false", "--ignore-not-found"));
        FaultRunNode.KINDS.forEach(kind -> command.add(prefix + "-" + kind + suffix));
        server().runKubectl(command.toArray(String[]::new));
    }

    private long highestStoredToken(String kind) throws Exception {
        LeaseApiClient leases = new LeaseApiClient(
                new ApiServerClient(Kubeconfig.read(List.of(server().directory().resolve("kubeconfig")), Map.of())),
                "default");
        return leases.get(prefix + "-" + kind + ".regente.state")
                .readAnnotation("state")
                .path("highestToken")
                .asLong();
    }

    private synchronized void heard(int node, String line) {
        String[] words = line.split(" ");
        if (words[0].equals("GOT")) {
            tokens.add(line);
        } else if (words[0].equals("LEADS") && words.length == 5) {
            Span seen = new Span(node, Long.parseLong(words[4]), Long.parseLong(words[3]));
            spans.get(words[1])
                    .merge(
                            Long.parseLong(words[2]),
                            seen,
                            (first, last) -> new Span(node, first.fromNanos(), last.untilNanos()));
        }
    }

    private synchronized int leader(String kind) {
        return spans.get(kind).lastEntry().getValue().node();
    }

    private synchronized Map<String, Long> lastTokens() {
        Map<String, Long> last = new TreeMap<>();
        spans.forEach((kind, all) -> last.put(kind, all.lastKey()));
        return last;
    }

    private void awaitLeaders() throws Exception {
        long now = System.nanoTime();
        await(() -> allLeadAfter(now));
    }

    private synchronized boolean allLeadAfter(long nanos) {
        return spans.values().stream()
                .allMatch(all -> !all.isEmpty() && all.lastEntry().getValue().untilNanos() - nanos > 0);
    }

    private synchronized void check() {
        assertThat(tokens).doesNotHaveDuplicates();
        spans.forEach((kind, all) -> {
            assertThat(all).as(kind).hasSizeGreaterThan(1);
            all.forEach((token, span) -> all.tailMap(token, false).forEach((later, next) -> {
                if (kind.startsWith("leased")) {
                    assertThat(next.fromNanos() - span.untilNanos())
                            .as("%s: from the end of %d to the start of %d", kind, token, later)
                            .isPositive();
                }
            }));
        });
    }
}
