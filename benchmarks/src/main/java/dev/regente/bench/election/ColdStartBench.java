package dev.regente.bench.election;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Timings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code regente bench cold}: measures how long new clusters take to agree on a leader. */
@Command(
        name = "cold",
        header = "Measures how long a new cluster takes to elect a leader.",
        description =
                "Starts whole clusters with empty data directories and measures how long they take to agree on a leader.")
public final class ColdStartBench extends AbstractBenchmark {
    @Mixin
    private ClusterOptions options;

    @Option(
            names = "--trials",
            defaultValue = "10",
            description = "Number of cluster starts for each safety level (default: 10).")
    private int trials;

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        int size = options.requireSingleSize();
        requireBetween("--trials", trials, 1, 10_000);
        NodeCommandFactory programs = NodeCommandFactory.of(options);
        report.begin(
                "Cold start",
                "Milliseconds from the start of the last process until all nodes report the same leader, including the"
                        + " start of launcher and JVM.");
        report.beginTable("level | nodes | trials | median | p99 | max | failed");
        boolean passed = true;
        for (String level : options.levels) {
            Timings times = new Timings();
            for (int trial = 0; trial < trials; trial++) {
                NodeCluster.Command command = programs.createLauncherCommand(options.algorithms.get(0), level);
                try (NodeCluster cluster = new NodeCluster(size, createTemporaryDirectory(), command)) {
                    List<Integer> nodes = cluster.processes().ids();
                    if (cluster.awaitLeaders(1, nodes, 0, Duration.ofSeconds(60))) {
                        times.addNanos(cluster.computeNanosToAgree(0, nodes, size, cluster.lastStartNanos()));
                    } else {
                        warn("the nodes did not agree on a leader at safety level " + level + "; "
                                + cluster.describeLastOutput());
                    }
                }
            }
            report.addRow(
                    "%s | %d | %d | %s | %d", level, size, times.size(), times.formatCells(), trials - times.size());
            passed &= times.size() == trials;
        }
        return passed;
    }
}
