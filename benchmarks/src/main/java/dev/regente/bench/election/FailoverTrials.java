package dev.regente.bench.election;

import dev.regente.bench.tool.Pause;
import dev.regente.bench.tool.Timings;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Fail-overs of one kind, and how long they took. */
final class FailoverTrials implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MOST_FAILED = 4;
    private static final Duration UNTIL_REST = Duration.ofSeconds(4);
    private static final Duration REST = Duration.ofSeconds(20);

    /**
     * The kind of a fail-over.
     *
     * @param program the program that the nodes run
     * @param level the safety level; {@code -} for programs that have none
     * @param failure kill, pause, stop or hand-off
     */
    record Kind(String program, String level, int nodes, String failure) {
        boolean hasLevel() {
            return !level.equals("-");
        }

        /** Returns the first cells of a row. */
        String cells() {
            return program + " | " + level + " | " + nodes + " | " + failure;
        }
    }

    /** Starts a cluster. */
    interface Start {
        NodeCluster cluster() throws IOException;
    }

    final Kind kind;

    /** Times until a majority of the running nodes, and then all of them, had last reported the same new leader. */
    final Timings majority = new Timings();

    final Timings all = new Timings();

    /** The slowest fail-overs, with what the nodes reported. */
    final SlowTrials slow = new SlowTrials();

    /** Times until a resumed leader reported that it no longer leads. */
    final Timings noticed = new Timings();

    /** Trials after which a node reported yet another leader within half a second. */
    int changedAgain;

    /** The number of trials in which no new leader was elected within the time limit. */
    int failed;

    /** How many resumed leaders answered whether they lead, and how many wrongly said yes. */
    int answers;

    int wrongAnswers;

    private final Start start;
    private final Consumer<String> warn;
    private final Random waits;
    private NodeCluster cluster;

    FailoverTrials(Kind kind, long seed, Start start, Consumer<String> warn) {
        this.kind = kind;
        this.start = start;
        this.warn = warn;
        this.waits = new Random(seed);
    }

    /**
     * Runs trials until one succeeds, after a failed one with a new cluster. Does nothing after four failures, or two
     * without any success.
     */
    void next() throws IOException, InterruptedException {
        int before = all.size();
        while (all.size() == before && failed < (before == 0 ? 2 : MOST_FAILED)) {
            if (cluster == null) {
                cluster = start.cluster();
            }
            if (!trial()) {
                failed++;
                warn.accept("a trial of " + kind.program() + (kind.hasLevel() ? " at level " + kind.level() : "")
                        + " failed; "
                        + cluster.lastOutput());
                close();
            }
        }
    }

    /** Returns how much a counter grows in a minute in which nothing fails. Call it before the first trial. */
    double growthPerMinute(LongSupplier counter) throws IOException, InterruptedException {
        cluster = start.cluster();
        cluster.awaitLeaders(1, cluster.processes().ids(), 0, TIMEOUT);
        Pause.millis(UNTIL_REST.toMillis());
        long before = counter.getAsLong();
        Pause.millis(REST.toMillis());
        return (counter.getAsLong() - before) * 60.0 / REST.toSeconds();
    }

    /** Whether {@code trials} trials succeeded, none failed, and no leased leader wrongly said that it still leads. */
    boolean held(int trials) {
        return failed == 0
                && all.size() == trials
                && (wrongAnswers == 0 || !kind.level().equals("leased"));
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }

    /** Runs one fail-over. Returns whether the cluster can be used for another one. */
    private boolean trial() throws IOException, InterruptedException {
        ProcessCluster nodes = cluster.processes();
        if (!cluster.awaitLeaders(1, nodes.ids(), 0, TIMEOUT)) {
            return false;
        }
        Pause.millis(600 + waits.nextInt(800));
        if (!cluster.awaitLeaders(1, nodes.ids(), 0, TIMEOUT)) {
            return false;
        }
        int old = cluster.leader(0, 1);
        if (all.size() == 0 && nodes.process(old).descendants().findAny().isPresent()) {
            throw new IllegalArgumentException("the command of " + kind.program()
                    + " runs the node in a process of its own, which a signal would miss; in a script, begin that line with"
                    + " exec");
        }
        slow.begin();
        long before = System.nanoTime();
        switch (kind.failure()) {
            case "kill" -> nodes.kill(old);
            case "stop" -> nodes.stop(old);
            case "pause" -> nodes.pause(old);
            default -> nodes.tell(old, "hand-off");
        }
        List<Integer> rest = kind.failure().equals("hand-off") ? nodes.ids() : cluster.without(old);
        if (!cluster.awaitLeaders(1, rest, old, TIMEOUT)) {
            return false;
        }
        int next = cluster.leader(0, rest.get(0));
        majority.addNanos(cluster.nanosToAgree(0, rest, rest.size() / 2 + 1, before));
        long untilAll = cluster.nanosToAgree(0, rest, rest.size(), before);
        all.addNanos(untilAll);
        slow.end(untilAll / 1e6, cluster.eventsSince(before));
        Pause.millis(500);
        changedAgain += rest.stream().allMatch(node -> cluster.leader(0, node) == next) ? 0 : 1;
        if (kind.failure().equals("hand-off")) {
            return true;
        }
        if (kind.failure().equals("pause")) {
            if (kind.hasLevel()) {
                return resume(old);
            }
            nodes.kill(old); // how other libraries treat a resumed leader is not measured
        }
        nodes.awaitEnd(old);
        nodes.start(old);
        return true;
    }

    private boolean resume(int old) throws IOException, InterruptedException {
        long before = System.nanoTime();
        cluster.processes().resume(old);
        if (!cluster.await(() -> nanosUntilNoticed(old, before) >= 0, Duration.ofSeconds(20))) {
            return false;
        }
        noticed.addNanos(nanosUntilNoticed(old, before));
        // another thread prints the answer
        cluster.await(() -> answer(old, before).isPresent(), Duration.ofSeconds(2));
        answer(old, before).ifPresent(answer -> {
            answers++;
            wrongAnswers += answer.leader() == old ? 1 : 0;
        });
        return true;
    }

    /** Returns how long after this time the old leader reported another one, or none; negative if it has not. */
    private long nanosUntilNoticed(int old, long since) {
        return cluster.first(0, old, since, report -> report.leader() != old)
                .map(report -> report.nanos() - since)
                .orElse(-1L);
    }

    private Optional<NodeCluster.Report> answer(int old, long since) {
        return cluster.first(NodeCluster.FIRST_ANSWER, old, since, any -> true);
    }
}
