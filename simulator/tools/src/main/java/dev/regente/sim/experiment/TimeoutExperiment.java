package dev.regente.sim.experiment;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.stats.Sample;
import java.util.List;
import java.util.Locale;

/**
 * An experiment that measures how often a healthy leader loses leadership because other nodes wrongly suspect it, for
 * different timeouts, network latencies and rates of message loss.
 */
public final class TimeoutExperiment implements Experiment {
    private static final String SCENARIO = """
            name: timeouts
            until: 600s
            cluster: { nodes: 5, safety: tokens, heartbeat: 100ms }
            workload: { app: register }  # tells how long somebody led
            """;
    private static final List<Integer> TIMEOUTS = List.of(200, 300, 500, 1_000, 2_000);
    private static final List<Integer> LATENCIES = List.of(1, 25, 50, 100, 200);

    @Override
    public String name() {
        return "timeouts";
    }

    @Override
    public String summary() {
        return "how often a healthy leader loses leadership, depending on timeout, latency and message loss";
    }

    /**
     * Simulates five healthy nodes for ten minutes.
     *
     * @param timeout the failure detection timeout in milliseconds; the lease has the same duration, but at least 500
     *     ms
     * @param latency the maximum latency in milliseconds; latencies are uniformly distributed between 0 and this value
     * @param loss the share of lost messages, like {@code 5%}
     */
    static ScenarioRun.Outcome simulate(String algorithm, int timeout, int latency, String loss, long seed) {
        return Experiment.simulate(
                SCENARIO,
                seed,
                "cluster.algorithm=" + algorithm,
                "cluster.timeout=" + timeout + "ms",
                "cluster.lease=" + Math.max(timeout, 500) + "ms",
                "network.latency={ uniform: [0ms, " + latency + "ms] }",
                "network.loss=" + loss);
    }

    /** Returns how many times a leader lost leadership during the run. */
    static int countLeadershipLosses(ScenarioRun.Outcome outcome) {
        return Math.max(0, ((Number) outcome.report().get("leaderChanges")).intValue() - 1);
    }

    /**
     * Returns the fraction of the run during which there was no leader. This includes the time before the first leader
     * was elected.
     */
    static double computeLeaderlessFraction(ScenarioRun.Outcome outcome) {
        return 1 - (double) outcome.report().get("availability");
    }

    @Override
    public String run(Settings settings) {
        int runs = settings.runsOr(3);
        StringBuilder page = new StringBuilder("""
                # Which timeout a network needs

                Five healthy nodes run for 10 minutes of virtual time at the safety level `tokens`, with a heartbeat \
                of 100 ms and timeouts of 200, 300, 500, 1000, 2000 ms. Each "up to" column is a maximum network \
                latency. Each cell shows how often a leader lost its leadership, and the share of time without a \
                leader (mean of %d runs). Rows in which no leader lost it are left out. In *italic* cells, the \
                heartbeat interval plus a round trip does not fit into the timeout.

                | lost messages | algorithm | timeout | up to 1 ms | up to 25 ms | up to 50 ms | up to 100 ms | up to 200 ms |
                |---|---|---|---|---|---|---|---|
                """.formatted(runs));
        for (String loss : List.of("0%", "5%")) {
            for (String algorithm : List.of("bully", "ring")) {
                for (int timeout : TIMEOUTS) {
                    measureAndAppendRow(page, settings, runs, loss, algorithm, timeout);
                }
                settings.progress().accept(algorithm + ", loss " + loss);
            }
        }
        return page.toString();
    }

    private static void measureAndAppendRow(
            StringBuilder page, Settings settings, int runs, String loss, String algorithm, int timeout) {
        StringBuilder row = new StringBuilder("| " + loss + " | " + algorithm + " | " + timeout + " ms |");
        double most = 0;
        for (int latency : LATENCIES) {
            Sample ended = new Sample();
            Sample leaderless = new Sample();
            for (int i = 0; i < runs; i++) {
                ScenarioRun.Outcome outcome = simulate(algorithm, timeout, latency, loss, settings.seed() + i);
                ended.add(countLeadershipLosses(outcome));
                leaderless.add(100 * computeLeaderlessFraction(outcome));
            }
            most = Math.max(most, ended.max());
            boolean fits = 100 + 2 * latency <= timeout;
            String cell = fits ? " %.0f (%.1f %%) |" : " *%.0f (%.1f %%)* |";
            row.append(String.format(Locale.ROOT, cell, ended.mean(), leaderless.mean()));
        }
        if (most > 0) {
            page.append(row).append('\n');
        }
    }
}
