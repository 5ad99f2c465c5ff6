package dev.regente.bench.sales;

import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Sleeper;
import dev.regente.kit.ProcessCluster;
import dev.regente.sim.sales.history.SaleCall;
import dev.regente.sim.sales.history.SaleCall.Answer;
import dev.regente.sim.sales.history.SaleCall.Request;
import dev.regente.sim.sales.history.SalesHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Runs one chaos test: it injects random faults into a cluster of sales servers while clients send requests. It then
 * checks that the history of requests and responses is linearizable, which means that a single server could have given
 * the same responses.
 */
final class ChaosTestRunner {
    private static final int MAX_PROBLEMS_SHOWN = 20;
    private static final long AFTER_NANOS = 2_000_000_000L;

    private final ChaosCluster cluster;
    private final int clients;
    private final Random random;
    private final long nanos;
    /** The file to which the history is written, or null. */
    private final Path file;

    private final SalesHistory history = new SalesHistory();
    private final List<ChaosClient> all = new ArrayList<>();
    /** The number of sales before the run. */
    private long initialCount;

    private final List<InjectedFault> injected = new ArrayList<>();
    private final List<CompletedChange> changed = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /**
     * A fault that was injected, with the times when it began and was undone.
     *
     * @param toCoordinator whether the fault hit the coordinator or the shared database
     * @param alone whether it was the only fault at that time
     */
    private record InjectedFault(ChaosFault fault, boolean toCoordinator, boolean alone, long began, long ended) {}

    /**
     * A finished membership change, with the times when it began and ended. {@code undisturbed} is true if no fault was
     * injected during the change.
     */
    private record CompletedChange(MembershipChange change, boolean undisturbed, long began, long ended) {}

    /**
     * Prepares a test that lasts {@code nanos} nanoseconds, and writes its history to {@code file} unless {@code file}
     * is null.
     */
    ChaosTestRunner(ChaosCluster cluster, int clients, long seed, long nanos, Path file) {
        this.cluster = cluster;
        this.clients = clients;
        this.random = new Random(seed);
        this.nanos = nanos;
        this.file = file;
    }

    /** Runs the test. Returns true if the history is linearizable, and every node has every sale exactly once. */
    boolean runAndReport(MarkdownReport report) throws IOException, InterruptedException {
        for (int id : cluster.memberIds()) {
            cluster.servers().processes().start(id);
        }
        restartExitedNodesAndAwaitReady();
        cluster.servers().awaitPreferredLeader();
        ChaosClient.Tokens tokens = new ChaosClient.Tokens(
                cluster.servers().logInAsSeller(), cluster.servers().logInAsManager());
        AtomicBoolean stop = new AtomicBoolean();
        ChaosClient checker = new ChaosClient(cluster, tokens, history, 0, 0, stop);
        all.add(checker);
        initialCount = checker.fetchCountWithRetries()
                .orElseThrow(() -> new IOException("no node answered the initial request for the number of sales"));
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            ChaosClient client = new ChaosClient(cluster, tokens, history, initialCount, i, stop);
            all.add(client);
            threads.add(new Thread(client, "client-" + i));
        }
        for (int id : cluster.memberIds()) {
            cluster.backUpData(id);
        }
        threads.forEach(Thread::start);
        try {
            injectFaultsUntilEnd();
        } finally {
            stop.set(true);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        restartExitedNodesAndAwaitReady();
        checkHistory(checker, tokens.manager());
        checkDates(tokens.manager());
        if (file != null) {
            JepsenHistoryWriter.write(file, history.calls());
        }
        printResults(report);
        return problems.isEmpty();
    }

    /**
     * Waits until all nodes are ready again, and restarts any node that has exited. An unexpected exit is recorded as a
     * problem, which fails the test.
     */
    private void restartExitedNodesAndAwaitReady() throws IOException, InterruptedException {
        ProcessCluster nodes = cluster.servers().processes();
        boolean ready = cluster.awaitReady(id -> problems.add(
                "node " + id + " exited unexpectedly: " + nodes.lastLines(id).replaceAll("\\s+", " ")));
        if (!ready) {
            throw new IOException("the nodes did not become ready again within five minutes; last output of node 1: "
                    + nodes.lastLines(1));
        }
    }

    private void injectFaultsUntilEnd() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        List<MembershipChange> changes = cluster.replacesMachines() ? MembershipChange.ALL : List.of();
        while (System.nanoTime() < begin + nanos || changed.size() < changes.size()) {
            if (changed.size() < changes.size()
                    && System.nanoTime() - begin >= nanos * changed.size() / changes.size()) {
                changeMembers(changes.get(changed.size()));
            }
            boolean ofDisk = injectRandomFaults(true);
            if (ofDisk || random.nextInt(4) != 0) {
                restartExitedNodesAndAwaitReady();
                if (random.nextInt(4) == 0) {
                    cluster.backUpData(cluster.memberIds()
                            .get(random.nextInt(cluster.memberIds().size())));
                }
            }
            Sleeper.sleepMillis(500 + random.nextInt(2_500));
        }
    }

    /**
     * Adds or removes one node. During every second such change, random faults are injected too. After the change, one
     * of the remaining nodes loses its disk, or has its disk restored from a backup taken before the change.
     */
    private void changeMembers(MembershipChange change) throws IOException, InterruptedException {
        restartExitedNodesAndAwaitReady();
        List<Integer> stay = cluster.membersExcept(change.node());
        int forgets = stay.get(random.nextInt(stay.size()));
        cluster.backUpData(forgets);
        boolean undisturbed = changed.size() % 2 == 0;
        long began = System.nanoTime();
        CompletableFuture<Void> done = change.begin(cluster);
        if (!undisturbed) {
            // A node recovers from some disk faults only if all other nodes are running. Such faults are allowed only
            // during a join, because a leaving node never becomes ready again.
            injectRandomFaults(change.joins());
        }
        change.awaitCompletion(cluster, done);
        changed.add(new CompletedChange(change, undisturbed, began, System.nanoTime()));
        restartExitedNodesAndAwaitReady();
        injectFaultsTemporarily(
                Map.of(forgets, ChaosFault.OF_DISKS.get(changed.size() % ChaosFault.OF_DISKS.size())), false);
        restartExitedNodesAndAwaitReady();
    }

    /**
     * Injects random faults into a minority of the nodes, or into the database, and undoes them after a while. Returns
     * true if a node's disk was deleted or reverted to a snapshot; that node needs all other nodes to recover.
     *
     * @param allStay true if no node is currently leaving the cluster
     */
    private boolean injectRandomFaults(boolean allStay) throws IOException, InterruptedException {
        int coordinator = cluster.findCoordinator();
        Map<Integer, ChaosFault> faults = new TreeMap<>();
        boolean database = cluster.database() != null && random.nextInt(3) == 0;
        if (database) {
            faults.put(coordinator, pickRandom(ChaosFault.OF_DATABASE));
        } else {
            List<Integer> nodes = new ArrayList<>(cluster.memberIds());
            Collections.shuffle(nodes, random);
            if (coordinator != 0 && random.nextBoolean()) {
                Collections.swap(nodes, 0, nodes.indexOf(coordinator));
            }
            int minority = (nodes.size() - 1) / 2;
            List<ChaosFault> possible = ChaosFault.OF_NODE.stream()
                    .filter(fault -> fault != ChaosFault.CLOCK_AHEAD || cluster.canFakeClocks())
                    .filter(fault -> !cluster.replacesMachines() || !ChaosFault.OF_LINKS.contains(fault))
                    .filter(fault -> allStay || !ChaosFault.NEED_ALL_OTHERS.contains(fault))
                    .toList();
            nodes.subList(0, 1 + random.nextInt(minority)).forEach(node -> faults.put(node, pickRandom(possible)));
        }
        boolean ofDisk = faults.values().stream().anyMatch(ChaosFault.NEED_ALL_OTHERS::contains);
        if (ofDisk) {
            // A node whose disk was lost or restored can recover its data only if all other nodes are running.
            faults.values().retainAll(ChaosFault.NEED_ALL_OTHERS);
            faults.keySet().retainAll(List.of(faults.keySet().iterator().next()));
            restartExitedNodesAndAwaitReady();
        }
        injectFaultsTemporarily(faults, database);
        return ofDisk;
    }

    /** Injects the given faults, which are keyed by node id, and undoes them after 0.5 to 4 seconds. */
    private void injectFaultsTemporarily(Map<Integer, ChaosFault> faults, boolean database)
            throws IOException, InterruptedException {
        int coordinator = cluster.findCoordinator();
        long began = System.nanoTime();
        for (Map.Entry<Integer, ChaosFault> each : faults.entrySet()) {
            each.getValue().inject(cluster, each.getKey(), random);
        }
        Sleeper.sleepMillis(500 + random.nextInt(3_500));
        cluster.undoFaults();
        long ended = System.nanoTime();
        faults.forEach((node, fault) -> injected.add(
                new InjectedFault(fault, database || node == coordinator, faults.size() == 1, began, ended)));
    }

    private ChaosFault pickRandom(List<ChaosFault> faults) {
        return faults.get(random.nextInt(faults.size()));
    }

    /**
     * Reads each sale once more, checks that the history is linearizable, and verifies the number of sales on the
     * coordinator and in each node's local database.
     */
    private void checkHistory(ChaosClient checker, String manager) throws InterruptedException {
        for (String sale : history.saleIds()) {
            if (!checker.readSaleWithRetries(sale)) {
                problems.add(sale + ": no node answered the final read of this sale");
            }
        }
        problems.addAll(history.checkLinearizability().faults());
        long sessionsEnded =
                all.stream().mapToLong(ChaosClient::expiredSessionCount).sum();
        if (sessionsEnded > 0) {
            problems.add(sessionsEnded + " requests were refused because their session had ended, although logins must"
                    + " survive every fault");
        }
        long expected = initialCount + history.countRecordedSales();
        checkCount("the coordinator counts ", checker.fetchCountWithRetries(), expected);
        for (int id : cluster.memberIds()) {
            OptionalLong counted = OptionalLong.empty();
            for (int i = 0; i < 100 && (counted.isEmpty() || counted.getAsLong() != expected); i++) {
                Sleeper.sleepMillis(100); // the node may still be catching up
                counted = ChaosClient.fetchCountOnNode(cluster.servers().httpPort(id), manager, "");
            }
            checkCount("the database of node " + id + " has ", counted, expected);
        }
    }

    /**
     * Checks that no sale is dated in the future. The clients send no dates, so such a sale would mean that the cluster
     * used a node's wrong clock.
     */
    private void checkDates(String manager) {
        String tomorrow = "&from=" + LocalDate.now(ChaosCluster.ZONE).plusDays(1);
        for (int id : cluster.memberIds()) {
            checkCount(
                    "counting only sales dated in the future (a wrong clock must not cause any), node " + id + " has ",
                    ChaosClient.fetchCountOnNode(cluster.servers().httpPort(id), manager, tomorrow),
                    0);
        }
    }

    private void checkCount(String who, OptionalLong counted, long expected) {
        if (counted.isEmpty()) {
            problems.add(who + "an unknown number of sales, because it did not answer");
        } else if (counted.getAsLong() != expected) {
            problems.add(who + counted.getAsLong() + " sales, but expected " + expected);
        }
    }

    private void printResults(MarkdownReport report) {
        List<SaleCall> calls = history.calls();
        report.addLine(String.format(
                Locale.ROOT,
                "%n%d nodes%s, %.1f minutes, %d clients, %d faults, %,d requests, %,d of them with unknown outcome,"
                        + " %,d sales at the end: **%s**.",
                cluster.memberIds().size(),
                cluster.database() == null ? "" : " and a shared PostgreSQL",
                nanos / 60e9,
                clients,
                injected.size(),
                calls.size()
                        + all.stream().mapToLong(ChaosClient::rejectedSaleCount).sum(),
                calls.stream().filter(call -> call.answer() == Answer.NONE).count(),
                initialCount + history.countRecordedSales(),
                problems.isEmpty() ? "linearizable, nothing lost, nothing doubled" : "FAILED"));
        problems.stream().limit(MAX_PROBLEMS_SHOWN).forEach(problem -> report.addLine("- " + problem));
        report.beginTable("fault | times injected | times it hit the coordinator | median service interruption after"
                + " such a hit (ms) | longest interruption (ms)");
        injected.stream()
                .collect(Collectors.groupingBy(InjectedFault::fault, TreeMap::new, Collectors.toList()))
                .forEach((fault, times) -> printFaultRow(report, fault, times, calls));
        if (!changed.isEmpty()) {
            report.beginTable(
                    "membership change | duration (ms) | longest service interruption (ms) | concurrent fault");
            for (CompletedChange each : changed) {
                report.addRow(
                        "%s | %.0f | %.0f | %s",
                        each.change(),
                        (each.ended() - each.began()) / 1e6,
                        findLongestOutageNanos(calls, each.began(), each.ended()) / 1e6,
                        each.undisturbed() ? "no" : "yes");
            }
        }
    }

    private void printFaultRow(
            MarkdownReport report, ChaosFault fault, List<InjectedFault> times, List<SaleCall> calls) {
        long[] gaps = times.stream()
                .filter(each -> each.toCoordinator() && each.alone())
                .mapToLong(each -> findLongestOutageNanos(calls, each.began(), each.ended() + AFTER_NANOS))
                .sorted()
                .toArray();
        report.addRow(
                "%s | %d | %d | %s",
                fault.description(),
                times.size(),
                times.stream().filter(InjectedFault::toCoordinator).count(),
                gaps.length == 0
                        ? " | "
                        : String.format(
                                Locale.ROOT, "%.0f | %.0f", gaps[gaps.length / 2] / 1e6, gaps[gaps.length - 1] / 1e6));
    }

    /**
     * Returns the longest interval between {@code from} and {@code to} in which no client received a confirmation of a
     * sale.
     */
    static long findLongestOutageNanos(List<SaleCall> calls, long from, long to) {
        long longest = 0;
        long last = from;
        for (long endNanos : calls.stream()
                .filter(call -> call.request() == Request.RECORD && call.provesRecorded())
                .mapToLong(SaleCall::endNanos)
                .filter(endNanos -> endNanos >= from && endNanos <= to)
                .sorted()
                .toArray()) {
            longest = Math.max(longest, endNanos - last);
            last = endNanos;
        }
        return Math.max(longest, to - last);
    }
}
