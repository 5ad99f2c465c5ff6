package dev.regente.cli.demo;

import dev.regente.election.platform.Threads;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.model.CatalogEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * The automatic demonstration. Clients sell while {@linkplain dev.regente.sales.log.SalesLog coordinators} are killed
 * and restarted; at the end, every acknowledged sale is checked on every node. The principal is the preferred leader,
 * which coordinates whenever it is healthy.
 */
final class AutoDemo {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final DemoLauncher.Settings settings;
    private final DemoCluster nodes;
    private final KillScript.Pace pace;
    private final Consumer<String> progress;
    private final SaleLedger ledger = new SaleLedger();

    /** Creates a demonstration that reports each step as a line to {@code progress}. */
    AutoDemo(DemoLauncher.Settings settings, DemoCluster nodes, KillScript.Pace pace, Consumer<String> progress) {
        this.settings = settings;
        this.nodes = nodes;
        this.pace = pace;
        this.progress = progress;
    }

    /**
     * Runs the demonstration and returns its report. The caller must have started the nodes.
     *
     * @throws IOException if the cluster does not start, with a message for the user
     */
    DemoReport run() throws IOException, InterruptedException, SalesException {
        ClusterStatusPoller watch = new ClusterStatusPoller(nodes);
        int principal = nodes.principal();
        watch.pollUntil(seen -> seen.areAllNodesInSyncWith(principal) || !nodes.areAllRunning(), TIMEOUT);
        if (!watch.areAllNodesInSyncWith(principal)) {
            throw new IOException(
                    nodes.areAllRunning()
                            ? "the cluster did not agree on node " + principal + " as its coordinator within "
                                    + TIMEOUT.toSeconds() + " s: " + watch.views()
                            : "a node exited while the cluster was starting");
        }
        progress.accept("all " + nodes.nodeIds().size() + " nodes are up; node " + principal
                + ", the principal (preferred coordinator), coordinates");

        SalesClient manager = SampleUsers.logInManager(nodes, watch);
        ReplicaReader copies = new ReplicaReader(manager, nodes);
        Map<String, ReplicaReader.Totals> before = new TreeMap<>();
        for (String cpf : SampleUsers.SELLERS) {
            before.put(cpf, copies.fetchTotals(principal, cpf));
        }
        List<String> problems = new ArrayList<>();
        long start = System.nanoTime();
        KillScript script = new KillScript(
                nodes,
                watch,
                pace,
                line -> progress.accept(
                        String.format(Locale.ROOT, "%6.1f s  %s", (System.nanoTime() - start) / 1e9, line)));
        sellWhileScriptRuns(script, manager.fetchStores(), problems);

        // If the KillScript was aborted, a node may still be down. Restart it, because every node is checked.
        for (int id : nodes.nodeIds()) {
            if (!nodes.isRunning(id)) {
                nodes.start(id);
            }
        }
        if (!watch.pollUntil(seen -> seen.areAllNodesInSyncWith(principal), TIMEOUT)) {
            problems.add("at the end, the nodes did not all catch up with the principal (the preferred coordinator): "
                    + watch.views());
        }
        progress.accept("checking " + ledger.acknowledged().size() + " acknowledged sales on every node");
        // Wait until all nodes report the same totals. The followers learn only from the next heartbeat that the last
        // sales are committed.
        watch.pollUntil(seen -> areReplicasEqual(copies), pace.catchUpTimeout());
        SalesCheckResult verdict = SalesCheckResult.checkAllNodes(ledger, before, nodes.nodeIds(), copies, progress);
        return DemoReport.of(
                settings, start, script.kills, script.returns, watch.observedLeaders(), ledger, verdict, problems);
    }

    private void sellWhileScriptRuns(KillScript script, List<CatalogEntry> stores, List<String> problems)
            throws IOException, InterruptedException, SalesException {
        CountDownLatch stop = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();
        Duration interval = Duration.ofNanos(1_000_000_000L * settings.clients() / settings.salesPerSecond());
        for (int i = 0; i < settings.clients(); i++) {
            String cpf = SampleUsers.SELLERS.get(i % SampleUsers.SELLERS.size());
            SalesClient client = SampleUsers.newClient(nodes);
            client.login(cpf, SampleUsers.PASSWORD);
            SimulatedSeller.Schedule schedule =
                    new SimulatedSeller.Schedule(interval.multipliedBy(i).dividedBy(settings.clients()), interval);
            List<String> ids = stores.stream().map(CatalogEntry::id).toList();
            threads.add(Threads.createDaemon(
                    "seller-" + (i + 1), new SimulatedSeller(client, cpf, ids, schedule, ledger, stop)));
        }
        progress.accept(settings.clients() + " clients have logged in and are recording sales");
        threads.forEach(Thread::start);
        try {
            script.runRounds(Duration.ofSeconds(settings.seconds()));
        } catch (KillScript.StateNotReached e) {
            problems.add(e.getMessage());
        } finally {
            stop.countDown();
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private boolean areReplicasEqual(ReplicaReader copies) {
        try {
            for (String cpf : SampleUsers.SELLERS) {
                ReplicaReader.Totals first = copies.fetchTotals(nodes.principal(), cpf);
                for (int node : nodes.nodeIds()) {
                    if (!copies.fetchTotals(node, cpf).equals(first)) {
                        return false;
                    }
                }
            }
            return true;
        } catch (IOException e) {
            // A node that does not answer is reported later, by the final check.
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
