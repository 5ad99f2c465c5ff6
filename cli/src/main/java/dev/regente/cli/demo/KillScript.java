package dev.regente.cli.demo;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Kills and restarts {@linkplain dev.regente.sales.log.SalesLog coordinators} during the demo, in two alternating kinds
 * of rounds. In the first kind, the principal is killed, a temporary coordinator takes over, and the principal is
 * restarted and takes over again. In the second kind, the temporary coordinator is killed too, after the principal has
 * restarted but before the principal has taken over.
 */
final class KillScript {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MIN_ROUNDS = 2;
    /** How often a round is repeated in which the principal took over before the temporary coordinator was killed. */
    private static final int MAX_REPEATS = 2;

    /**
     * The timing of the script.
     *
     * @param normalOperation the time of normal operation before each round
     * @param downtime the time from a failover to the restart of the killed node
     * @param round the maximum duration of a round; no new round starts if less than this time remains of the demo
     * @param catchUpTimeout how long the nodes' data may differ after the last sale before the demo fails
     */
    record Pace(Duration normalOperation, Duration downtime, Duration round, Duration catchUpTimeout) {
        static final Pace USUAL =
                new Pace(Duration.ofMillis(1500), Duration.ofMillis(700), Duration.ofSeconds(10), TIMEOUT);
    }

    /**
     * An event in which the script killed the coordinator. {@code principal} is true if that node was the preferred
     * leader.
     */
    record Kill(long atNanos, int node, long pid, boolean principal) {}

    /** An event in which the principal became the coordinator again. */
    record Return(long atNanos, long term) {}

    /** Thrown if an expected state is not reached in time. */
    static final class StateNotReached extends Exception {
        StateNotReached(String what) {
            super("timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
        }
    }

    final List<Kill> kills = new ArrayList<>();
    final List<Return> returns = new ArrayList<>();

    private final DemoCluster nodes;
    private final ClusterStatusPoller watch;
    private final Pace pace;
    private final Consumer<String> progress;
    private final int principal;

    KillScript(DemoCluster nodes, ClusterStatusPoller watch, Pace pace, Consumer<String> progress) {
        this.nodes = nodes;
        this.watch = watch;
        this.pace = pace;
        this.progress = progress;
        this.principal = nodes.principal();
    }

    /**
     * Runs rounds until the given time is used up, but at least two rounds. When this method returns, the principal is
     * the coordinator.
     */
    void runRounds(Duration time) throws StateNotReached, IOException, InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        int round = 0;
        int repeats = 0;
        while (round < MIN_ROUNDS || end - System.nanoTime() > pace.round().toNanos()) {
            // If a node were still starting, the next kill would leave no majority, and the demo would measure that
            // outage instead of a failover.
            awaitState("all nodes to follow the principal", seen -> seen.isFollowedByAllNodes(principal));
            watch.pollFor(pace.normalOperation());
            if (runRound(round % 2 == 1) || repeats++ >= MAX_REPEATS) {
                round++;
            }
        }
        watch.pollFor(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
    }

    /** Returns false if this machine was too slow to kill the temporary coordinator in time. */
    private boolean runRound(boolean killBoth) throws StateNotReached, IOException, InterruptedException {
        killNode(principal);
        awaitState("a temporary coordinator", seen -> seen.findCoordinator().isPresent());
        int temporary = watch.findCoordinator().orElseThrow();
        progress.accept("node " + temporary + " coordinates");
        watch.pollFor(pace.downtime());
        restartNode(principal);
        boolean isMissed = false;
        if (killBoth) {
            awaitState(
                    "the restarted principal to rejoin the cluster",
                    seen -> seen.views().containsKey(principal)
                            && seen.views().get(principal).leader() != 0);
            int coordinator = watch.findCoordinator().orElse(temporary);
            isMissed = coordinator == principal;
            if (isMissed) {
                progress.accept("the principal took over before node " + temporary + " could be killed");
            } else {
                killNode(coordinator);
                awaitState(
                        "a coordinator after two kills",
                        seen -> seen.findCoordinator().isPresent());
                watch.pollFor(pace.downtime());
                restartNode(coordinator);
            }
        }
        awaitState("the principal's return", seen -> seen.findCoordinator().equals(OptionalInt.of(principal)));
        returns.add(new Return(System.nanoTime(), watch.views().get(principal).term()));
        progress.accept("node " + principal + ", the principal, coordinates again");
        return !isMissed;
    }

    private void killNode(int node) {
        long pid = nodes.pid(node);
        progress.accept("kill -9: node " + node + " (pid " + pid + "), "
                + (node == principal ? "the principal" : "a temporary coordinator"));
        kills.add(new Kill(System.nanoTime(), node, pid, node == principal));
        nodes.kill(node);
    }

    private void restartNode(int node) throws IOException {
        nodes.start(node);
        progress.accept("restart: node " + node + " (pid " + nodes.pid(node) + ")");
    }

    private void awaitState(String what, Predicate<ClusterStatusPoller> condition)
            throws StateNotReached, InterruptedException {
        if (!watch.pollUntil(condition, TIMEOUT)) {
            throw new StateNotReached(what);
        }
    }
}
