package dev.regente.bench.election;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.ProcessUsage;
import dev.regente.bench.tool.Sleeper;
import dev.regente.bench.tool.Timings;
import dev.regente.election.picocli.DurationConverter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code regente bench elections}: measures nodes that take part in many independent elections at once, each with its
 * own name and leader.
 */
@Command(
        name = "elections",
        header = "Measures the cost of running many elections per node.",
        description =
                "Measures nodes with many named elections: their cost while idle, and their failover after a kill.")
public final class ManyElectionsBench extends AbstractBenchmark {
    @Mixin
    private ClusterOptions options;

    @Option(
            names = "--count",
            split = ",",
            defaultValue = "1,100,1000",
            description =
                    "Number of elections on each node; give several comma-separated values to compare them (default: 1,100,1000).")
    private List<Integer> counts;

    @Option(
            names = "--trials",
            defaultValue = "10",
            description = "How many times a node is killed for each value of --count (default: 10).")
    private int trials;

    @Option(
            names = "--warm",
            defaultValue = "10s",
            converter = DurationConverter.class,
            description = "Warm-up time before the idle cost is measured (default: 10s).")
    private Duration warm;

    @Option(
            names = "--window",
            defaultValue = "20s",
            converter = DurationConverter.class,
            description = "How long the idle cost is measured (default: 20s).")
    private Duration window;

    /** The cost of an idle node that takes part in {@code count} elections. */
    private record Cost(String level, int count, ProcessUsage.Mean mean) {}

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        int size = options.requireSingleSize();
        requireBetween("--trials", trials, 1, 1_000);
        counts.forEach(count -> requireBetween("--count", count, 1, 10_000));
        NodeCommandFactory programs = NodeCommandFactory.of(options);
        report.begin(
                "Many elections",
                "Each node takes part in all elections, and the leaders are spread over the nodes. The table first shows the"
                        + " mean cost of an idle node: processor time, bytes written to sockets (it writes none to disk) and"
                        + " resident memory. The processes are new; their cost falls as they warm up (see `bench rest`)."
                        + " Then the node that leads most elections is killed. The other columns are the milliseconds until"
                        + " the survivors agree on new leaders for *half* of its elections, and for *all* of them.");
        report.beginTable("level | nodes | elections | CPU ms/s | bytes/s | resident MiB | trials"
                + " | half: median | p99 | max | all: median | p99 | max");
        boolean passed = true;
        List<Cost> costs = new ArrayList<>();
        for (String level : options.levels) {
            for (int count : counts) {
                NodeCluster.Command command =
                        programs.createManyElectionsCommand(options.algorithms.get(0), level, count);
                try (NodeCluster cluster = new NodeCluster(size, createTemporaryDirectory(), command)) {
                    awaitAgreement(cluster, count, 0);
                    Sleeper.sleepMillis(warm.toMillis());
                    List<ProcessUsage> before = cluster.measureResourceUsage();
                    Sleeper.sleepMillis(window.toMillis());
                    ProcessUsage.Mean cost = ProcessUsage.computeMean(before, cluster.measureResourceUsage());
                    costs.add(new Cost(level, count, cost));
                    Timings half = new Timings();
                    Timings all = new Timings();
                    while (all.size() < trials
                            && awaitAgreement(cluster, count, 0)
                            && runTrial(cluster, count, half, all)) {
                        // The loop condition runs each trial, which adds its times to the results.
                    }
                    passed &= all.size() == trials;
                    report.addRow(
                            "%s | %d | %d | %.2f | %.0f | %.1f | %d | %s | %s",
                            level,
                            size,
                            count,
                            cost.cpuMillis(),
                            cost.bytes(),
                            cost.residentMib(),
                            all.size(),
                            half.formatCells(),
                            all.formatCells());
                }
            }
        }
        if (counts.size() > 1) {
            reportCostPerElection(report, costs);
        }
        return passed;
    }

    private void reportCostPerElection(MarkdownReport report, List<Cost> costs) {
        report.addLine("\nCost of each additional election for an idle node, averaged between the smallest and the"
                + " largest --count:");
        report.beginTable("level | CPU µs/s | bytes/s | KiB");
        for (int i = 0; i < costs.size(); i += counts.size()) {
            Cost smallest = costs.get(i);
            Cost largest = costs.get(i + counts.size() - 1);
            double additionalElections = largest.count() - smallest.count();
            report.addRow(
                    "%s | %.1f | %.2f | %.1f",
                    smallest.level(),
                    (largest.mean().cpuMillis() - smallest.mean().cpuMillis()) * 1000 / additionalElections,
                    (largest.mean().bytes() - smallest.mean().bytes()) / additionalElections,
                    (largest.mean().residentMib() - smallest.mean().residentMib()) * 1024 / additionalElections);
        }
    }

    /**
     * Kills the node that leads the most elections, measures the failover, and restarts the node. Returns false if the
     * other nodes did not agree on new leaders.
     *
     * @param half receives the time until half of the killed node's elections had a new leader
     * @param all receives the time until all of the killed node's elections had a new leader
     */
    private boolean runTrial(NodeCluster cluster, int count, Timings half, Timings all)
            throws InterruptedException, IOException {
        Sleeper.sleepMillis(2_000);
        int victim = cluster.processes().ids().stream()
                .max(Comparator.comparingInt(
                        node -> findElectionsLedBy(cluster, count, node).size()))
                .orElseThrow();
        List<Integer> led = findElectionsLedBy(cluster, count, victim);
        long before = System.nanoTime();
        cluster.processes().kill(victim);
        if (!awaitAgreement(cluster, count, victim)) {
            return false;
        }
        List<Integer> survivors = cluster.nodesExcept(victim);
        Timings each = new Timings();
        led.forEach(
                election -> each.addNanos(cluster.computeNanosToAgree(election, survivors, survivors.size(), before)));
        half.add(each.quantile(0.5));
        all.add(each.quantile(1));
        cluster.processes().start(victim);
        return true;
    }

    private static List<Integer> findElectionsLedBy(NodeCluster cluster, int count, int node) {
        return IntStream.range(0, count)
                .filter(election -> cluster.lastReportedLeader(election, node) == node)
                .boxed()
                .toList();
    }

    /**
     * Waits until all nodes except the node {@code except} (0 to exclude no node) agree on the leader of every
     * election. Returns false if they do not agree within two minutes.
     */
    private boolean awaitAgreement(NodeCluster cluster, int count, int except) throws InterruptedException {
        boolean agree = cluster.awaitLeaders(count, cluster.nodesExcept(except), except, Duration.ofMinutes(2));
        if (!agree) {
            warn("the nodes did not agree on the leaders of all elections; " + cluster.describeLastOutput());
        }
        return agree;
    }
}
