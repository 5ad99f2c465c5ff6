package dev.regente.bench.election;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.ProcessUsage;
import dev.regente.bench.tool.Sleeper;
import dev.regente.election.picocli.DurationConverter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code regente bench rest}: measures the processor time and memory of idle nodes. */
@Command(
        name = "rest",
        header = "Measures what idle nodes cost.",
        description = "Measures the processor time and memory of idle nodes, compared with an idle JVM and with"
                + " minimal programs that only send heartbeats.")
public final class IdleBench extends AbstractBenchmark {
    private static final String BARE = "bare heartbeat";
    private static final String IDLE = "idle JVM";

    @Mixin
    private ClusterOptions options;

    @Option(
            names = "--warm",
            defaultValue = "60s",
            converter = DurationConverter.class,
            description =
                    "Warm-up time before measuring (default: 60s). A shorter time distorts the results, because the JIT compiler has not finished.")
    private Duration warm;

    @Option(
            names = "--window",
            defaultValue = "60s",
            converter = DurationConverter.class,
            description = "How long the cost is measured (default: 60s).")
    private Duration window;

    /** A program that does nothing. It shows the cost of a JVM without any of Regente's code. */
    static final class IdleProcess {
        private IdleProcess() {}

        public static void main(String[] args) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        int size = options.requireSingleSize();
        NodeCommandFactory programs = NodeCommandFactory.of(options);
        report.begin(
                "Cost of idle nodes",
                "All groups ran at the same time, with the same JVM options. *Bare heartbeat* programs only send the same"
                        + " heartbeats. Processor time is the mean of a group's processes.");
        Map<String, NodeCluster> groups = new LinkedHashMap<>();
        try {
            for (String level : options.levels) {
                NodeCluster.Command command = programs.createNodeCommand(options.algorithms.get(0), level);
                groups.put(level, new NodeCluster(size, createTemporaryDirectory(), command));
            }
            groups.put(BARE, new NodeCluster(size, createTemporaryDirectory(), programs.createBareNodeCommand(true)));
            for (NodeCluster group : groups.values()) {
                if (!group.awaitLeaders(1, group.processes().ids(), 0, Duration.ofSeconds(60))) {
                    warn("the nodes did not agree on a leader; " + group.describeLastOutput());
                    return false;
                }
            }
            groups.put(
                    IDLE,
                    new NodeCluster(1, createTemporaryDirectory(), programs.createMainClassCommand(IdleProcess.class)));
            Sleeper.sleepMillis(warm.toMillis());
            Map<String, List<ProcessUsage>> before = new LinkedHashMap<>();
            groups.forEach((name, group) -> before.put(name, group.measureResourceUsage()));
            Sleeper.sleepMillis(window.toMillis());
            Map<String, List<ProcessUsage>> after = new LinkedHashMap<>();
            groups.forEach((name, group) -> after.put(name, group.measureResourceUsage()));
            report.beginTable("group | nodes | CPU ms/s | leader's CPU ms/s | followers' CPU ms/s | CPU relative to"
                    + " bare heartbeat | CPU relative to idle JVM"
                    + " | resident MiB | memory relative to idle JVM | threads");
            ProcessUsage.Mean bare = ProcessUsage.computeMean(before.get(BARE), after.get(BARE));
            ProcessUsage.Mean idle = ProcessUsage.computeMean(before.get(IDLE), after.get(IDLE));
            groups.forEach((name, group) -> {
                ProcessUsage.Mean all = ProcessUsage.computeMean(before.get(name), after.get(name));
                report.addRow(
                        "%s | %d | %.2f | %s | %.2f | %.2f | %.1f | %.2f | %.0f",
                        name,
                        before.get(name).size(),
                        all.cpuMillis(),
                        formatLeaderAndFollowerCpu(group.lastReportedLeader(0, 1), before.get(name), after.get(name)),
                        all.cpuMillis() / bare.cpuMillis(),
                        all.cpuMillis() / idle.cpuMillis(),
                        all.residentMib(),
                        all.residentMib() / idle.residentMib(),
                        all.threads());
            });
            return true;
        } finally {
            groups.values().forEach(NodeCluster::close);
        }
    }

    /** Formats the processor time of the leader and the mean of the followers as two table cells. */
    private static String formatLeaderAndFollowerCpu(int leader, List<ProcessUsage> before, List<ProcessUsage> after) {
        if (leader == 0) {
            return "- | -";
        }
        List<ProcessUsage> others = new ArrayList<>(before);
        List<ProcessUsage> othersAfter = new ArrayList<>(after);
        ProcessUsage.Mean leads =
                ProcessUsage.computeMean(List.of(others.remove(leader - 1)), List.of(othersAfter.remove(leader - 1)));
        double follow = ProcessUsage.computeMean(others, othersAfter).cpuMillis();
        return String.format(Locale.ROOT, "%.2f | %.2f", leads.cpuMillis(), follow);
    }
}
