package dev.regente.bench.election;

import dev.regente.bench.tool.Sleeper;
import dev.regente.bench.tool.Timings;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Causes repeated failovers of one kind on a cluster, and collects their durations. A trial is one failover.
 *
 * <p>When a trial pauses the leader, this class also checks what {@code isLeader()} first returns in that node after
 * the node is resumed. That return value is called the probe result.
 */
final class FailoverTrials implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_FAILED_TRIALS = 4;
    private static final Duration SETTLING_TIME = Duration.ofSeconds(4);
    private static final Duration IDLE_WINDOW = Duration.ofSeconds(20);

    /**
     * Describes which failover is measured: the program, the cluster, and the failure of the leader.
     *
     * @param program the program that the nodes run
     * @param level the safety level (classic, tokens or leased); {@code -} for programs that have none
     * @param nodes the number of nodes in the cluster
     * @param failure how the leader is removed: kill, pause, stop or hand-off (a leadership transfer)
     */
    record Kind(String program, String level, int nodes, String failure) {
        boolean hasLevel() {
            return !level.equals("-");
        }

        /** Returns the table cells that identify this kind. */
        String formatCells() {
            return program + " | " + level + " | " + nodes + " | " + failure;
        }
    }

    /** Starts a cluster. */
    interface ClusterFactory {
        NodeCluster create() throws IOException;
    }

    final Kind kind;

    /**
     * The times until a majority of the running nodes reported the same new leader. {@link #all} holds the times until
     * all running nodes did.
     */
    final Timings majority = new Timings();

    final Timings all = new Timings();

    /** The slowest failovers, with the events that the nodes reported during them. */
    final SlowTrialRecorder slow = new SlowTrialRecorder();

    /** The times until a paused leader, after it was resumed, reported that it no longer leads. */
    final Timings stepDownTimes = new Timings();

    /** The number of trials in which the leader changed a second time, within half a second after the failover. */
    int changedAgain;

    /** The number of trials in which no new leader was elected within the time limit. */
    int failed;

    /**
     * The number of former leaders that called {@code isLeader()} right after a pause. {@link #wrongProbeResults}
     * counts the calls that wrongly returned true.
     */
    int probeResults;

    int wrongProbeResults;

    private final ClusterFactory clusterFactory;
    private final Consumer<String> warn;
    private final Random waits;
    private NodeCluster cluster;

    FailoverTrials(Kind kind, long seed, ClusterFactory clusterFactory, Consumer<String> warn) {
        this.kind = kind;
        this.clusterFactory = clusterFactory;
        this.warn = warn;
        this.waits = new Random(seed);
    }

    /**
     * Runs trials until one succeeds, and replaces the cluster after each failed one. Gives up after four failed trials in
     * total, or after two if none has succeeded yet.
     */
    void runNextTrial() throws IOException, InterruptedException {
        int before = all.size();
        while (all.size() == before && failed < (before == 0 ? 2 : MAX_FAILED_TRIALS)) {
            if (cluster == null) {
                cluster = clusterFactory.create();
            }
            if (!runTrial()) {
                failed++;
                warn.accept("a trial of " + kind.program() + (kind.hasLevel() ? " at level " + kind.level() : "")
                        + " failed; "
                        + cluster.describeLastOutput());
                close();
            }
        }
    }

    /**
     * Starts the cluster, and returns how much the given counter (such as the number of database requests) grows per
     * minute while nothing fails. Call this method before the first trial.
     */
    double measureIdleRatePerMinute(LongSupplier counter) throws IOException, InterruptedException {
        cluster = clusterFactory.create();
        cluster.awaitLeaders(1, cluster.processes().ids(), 0, TIMEOUT);
        Sleeper.sleepMillis(SETTLING_TIME.toMillis());
        long before = counter.getAsLong();
        Sleeper.sleepMillis(IDLE_WINDOW.toMillis());
        return (counter.getAsLong() - before) * 60.0 / IDLE_WINDOW.toSeconds();
    }

    /**
     * Returns whether {@code trials} trials succeeded and none failed. At the safety level "leased", it also requires
     * that {@code isLeader()} never wrongly returned true in a former leader after a pause.
     */
    boolean hasPassed(int trials) {
        return failed == 0
                && all.size() == trials
                && (wrongProbeResults == 0 || !kind.level().equals("leased"));
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }

    /**
     * Causes and measures one failover. Returns false if the trial failed; the cluster must then not be used for
     * another trial.
     */
    private boolean runTrial() throws IOException, InterruptedException {
        ProcessCluster nodes = cluster.processes();
        if (!cluster.awaitLeaders(1, nodes.ids(), 0, TIMEOUT)) {
            return false;
        }
        Sleeper.sleepMillis(600 + waits.nextInt(800));
        if (!cluster.awaitLeaders(1, nodes.ids(), 0, TIMEOUT)) {
            return false;
        }
        int old = cluster.lastReportedLeader(0, 1);
        if (all.size() == 0 && hasChild(nodes.process(old))) {
            throw new IllegalArgumentException("the command of " + kind.program()
                    + " runs the node in a child process, which signals would not reach. If it is a script, start the node with"
                    + " exec");
        }
        slow.onTrialStarted();
        long before = System.nanoTime();
        switch (kind.failure()) {
            case "kill" -> nodes.kill(old);
            case "stop" -> nodes.stop(old);
            case "pause" -> nodes.pause(old);
            default -> nodes.tell(old, "hand-off");
        }
        List<Integer> remaining = kind.failure().equals("hand-off") ? nodes.ids() : cluster.nodesExcept(old);
        if (!cluster.awaitLeaders(1, remaining, old, TIMEOUT)) {
            return false;
        }
        int next = cluster.lastReportedLeader(0, remaining.get(0));
        majority.addNanos(cluster.computeNanosToAgree(0, remaining, remaining.size() / 2 + 1, before));
        long untilAll = cluster.computeNanosToAgree(0, remaining, remaining.size(), before);
        all.addNanos(untilAll);
        slow.onTrialFinished(untilAll / 1e6, cluster.formatEventsSince(before));
        Sleeper.sleepMillis(500);
        changedAgain += remaining.stream().allMatch(node -> cluster.lastReportedLeader(0, node) == next) ? 0 : 1;
        if (kind.failure().equals("hand-off")) {
            return true;
        }
        if (kind.failure().equals("pause")) {
            if (kind.hasLevel()) {
                return resumeAndMeasureStepDown(old);
            }
            nodes.kill(old); // how other libraries treat a resumed leader is not measured
        }
        nodes.awaitEnd(old);
        nodes.start(old);
        return true;
    }

    private boolean resumeAndMeasureStepDown(int old) throws IOException, InterruptedException {
        long before = System.nanoTime();
        cluster.processes().resume(old);
        if (!cluster.awaitCondition(() -> computeNanosUntilStepDown(old, before) >= 0, Duration.ofSeconds(20))) {
            return false;
        }
        stepDownTimes.addNanos(computeNanosUntilStepDown(old, before));
        // The node prints the result of isLeader() on another thread, so the result may arrive later.
        cluster.awaitCondition(() -> findFirstProbeResult(old, before).isPresent(), Duration.ofSeconds(2));
        findFirstProbeResult(old, before).ifPresent(answer -> {
            probeResults++;
            wrongProbeResults += answer.leader() == old ? 1 : 0;
        });
        return true;
    }

    /**
     * Returns how long after {@code since} the old leader reported that it no longer leads, or -1 if it has not
     * reported that yet.
     */
    private long computeNanosUntilStepDown(int old, long since) {
        return cluster.findFirstReport(0, old, since, report -> report.leader() != old)
                .map(report -> report.nanos() - since)
                .orElse(-1L);
    }

    private Optional<NodeCluster.Report> findFirstProbeResult(int old, long since) {
        return cluster.findFirstReport(NodeCluster.FIRST_PROBE, old, since, any -> true);
    }

    /** Windows gives every process a child for its console, which does not count. */
    private static boolean hasChild(ProcessHandle node) {
        return node.descendants()
                .anyMatch(child -> !child.info().command().orElse("").endsWith("conhost.exe"));
    }
}
