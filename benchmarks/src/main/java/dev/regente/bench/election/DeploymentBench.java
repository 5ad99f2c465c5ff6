package dev.regente.bench.election;

import dev.regente.bench.election.DeployedCluster.Settings;
import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Sleeper;
import dev.regente.bench.tool.Timings;
import dev.regente.election.picocli.TimingOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code regente bench deploy}: measures how long rolling deployments leave a cluster without a leader. */
@Command(
        name = "deploy",
        header = "Measures the time without a leader during rolling deployments.",
        description = "Replaces the three nodes of a cluster one by one: with the same settings, with four times the"
                + " lease, and with the first lease again. Then the cluster grows to five nodes.")
public final class DeploymentBench extends AbstractBenchmark {
    /** How long the cluster runs before each deployment, so that its nodes finish their warm-up. */
    private static final long REST_MILLIS = 3_000;

    @Mixin
    private TimingOptions timing;

    @Option(names = "--algorithm", defaultValue = "bully", description = "bully or ring (default: bully).")
    private String algorithm;

    @Option(names = "--trials", defaultValue = "10", description = "Number of clusters (default: 10).")
    private int trials;

    /** A deployment, and its results in all trials. */
    private record Row(String name, Settings settings, Timings leaderless, List<Integer> gaps) {
        Row(String name, Settings settings) {
            this(name, settings, new Timings(), new ArrayList<>());
        }
    }

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        requireBetween("--trials", trials, 1, 10_000);
        ClusterOptions options = new ClusterOptions();
        options.timing = timing;
        NodeCommandFactory programs = NodeCommandFactory.of(options);
        Duration lease = timing.lease();
        Settings first = new Settings(3, lease, List.of());
        List<Row> rows = List.of(
                new Row("same settings", first),
                new Row("longer lease", new Settings(3, lease.multipliedBy(4), List.of())),
                new Row("shorter lease", first),
                new Row("from three to five nodes", new Settings(5, lease, List.of("--join"))));
        report.begin(
                "Rolling deployments",
                "Milliseconds in which no node leads, in total for one deployment. Each node is stopped with SIGTERM, and"
                        + " the next one when it is ready again. New nodes start first, together.");
        boolean passed = true;
        for (int trial = 0; trial < trials; trial++) {
            try (DeployedCluster cluster = new DeployedCluster(createTemporaryDirectory(), programs, algorithm)) {
                cluster.deploy(first);
                Sleeper.sleepMillis(REST_MILLIS);
                for (Row row : rows) {
                    passed &= measureDeployment(cluster, row);
                }
            }
        }
        report.beginTable("deployment | trials | median | p99 | max | most gaps in a trial");
        for (Row row : rows) {
            int gaps = row.gaps().stream().mapToInt(Integer::intValue).max().orElse(0);
            report.addRow(
                    "%s | %d | %s | %d", row.name(), trials, row.leaderless().formatCells(), gaps);
        }
        return passed;
    }

    /** Returns false if two nodes led at the same time. */
    private boolean measureDeployment(DeployedCluster cluster, Row row) throws IOException, InterruptedException {
        long began = System.nanoTime();
        cluster.deploy(row.settings());
        Sleeper.sleepMillis(REST_MILLIS);
        LeaderlessTime.Total total = cluster.leaderless.between(began, System.nanoTime());
        row.leaderless().addNanos(total.nanos());
        row.gaps().add(total.gaps());
        if (total.overlaps()) {
            warn("two nodes led at the same time during the deployment '" + row.name() + "'");
        }
        return !total.overlaps();
    }
}
