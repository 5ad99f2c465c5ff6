package dev.regente.sim.experiment;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.stats.ResultTable;
import dev.regente.sim.stats.Sample;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An experiment that counts how often the leader changes while the preferred leader is flapping, that is, crashing and
 * restarting repeatedly. The preferred leader is the highest of five nodes, and each run lasts ten minutes of virtual
 * time.
 */
public final class FlappingExperiment implements Experiment {
    private static final int PREFERRED_LEADER = 5;
    private static final String SCENARIO = """
            name: a principal that does not stay
            until: 600s
            cluster: { nodes: 5 }
            faults: [{ at: %1$s, flap: 5, down: 1s, up: %1$s, for: 600s }]
            """;
    private static final String AFTER_STABLE = "cluster.preemption={ afterStable: 3s }";
    private static final String UNDAMPED = "cluster.without=[damped-return]";

    /**
     * The configurations to compare, one per table row. Each array holds the row's title, followed by its scenario
     * settings.
     */
    private static final String[][] VARIANTS = {
        {"textbook Bully (`classic`)", "cluster.safety=classic"},
        {"`tokens`, `afterStable(3 s)`, without damping", "cluster.safety=tokens", AFTER_STABLE, UNDAMPED},
        {"`leased`, `afterStable(3 s)`, without damping", "cluster.safety=leased", AFTER_STABLE, UNDAMPED},
        {"`tokens`, `afterStable(3 s)`", "cluster.safety=tokens", AFTER_STABLE},
        {"`leased`, `afterStable(3 s)`", "cluster.safety=leased", AFTER_STABLE},
        {"`leased`, `sticky`", "cluster.safety=leased"},
    };

    @Override
    public String name() {
        return "flapping";
    }

    @Override
    public String summary() {
        return "how often the leader changes while the preferred leader keeps crashing and restarting";
    }

    /**
     * The number of changes of leader in one run.
     *
     * @param all the total number of changes
     * @param toPrincipal how many of the changes made the preferred leader (the highest node) the leader
     */
    record LeaderChangeCounts(int all, int toPrincipal) {}

    /**
     * Simulates ten minutes, and counts the leader changes. The preferred leader is alternately up for the duration
     * {@code up}, such as {@code 4s}, and down for one second.
     */
    static LeaderChangeCounts countLeaderChanges(String up, long seed, String... settings) {
        ScenarioRun.Outcome outcome = Experiment.simulate(SCENARIO.formatted(up), seed, settings);
        int all = 0;
        int toPrincipal = 0;
        Object last = null;
        for (Object each : (List<?>) outcome.report().get("leaders")) {
            Object node = ((Map<?, ?>) each).get("node");
            if (!node.equals(last)) {
                all++;
                toPrincipal += node.equals(PREFERRED_LEADER) ? 1 : 0;
            }
            last = node;
        }
        return new LeaderChangeCounts(all, toPrincipal);
    }

    @Override
    public String run(Settings settings) {
        int runs = settings.runsOr(5);
        ResultTable table = new ResultTable("", "up 4 s, down 1 s", "up 1 s, down 1 s");
        for (String[] variant : VARIANTS) {
            String[] changes = Stream.of(variant).skip(1).toArray(String[]::new);
            table.addRow(
                    variant[0],
                    measureAndFormatCell("4s", settings, runs, changes),
                    measureAndFormatCell("1s", settings, runs, changes));
            settings.progress().accept(variant[0]);
        }
        return """
                # A preferred leader that keeps crashing

                The preferred leader, which is the highest of five nodes, crashes and restarts repeatedly for 10 \
                minutes of virtual time. Heartbeat 100 ms, timeout 500 ms, lease 600 ms. With `afterStable(3 s)`, it \
                must be up for 3 s before it takes the leadership back. Each cell shows the number of leader \
                changes, and in brackets how many of them made the preferred leader lead (minimum to maximum of %d \
                runs).

                """.formatted(runs) + table.toMarkdown();
    }

    private static String measureAndFormatCell(String up, Settings settings, int runs, String... changes) {
        Sample all = new Sample();
        Sample toPrincipal = new Sample();
        for (int i = 0; i < runs; i++) {
            LeaderChangeCounts counted = countLeaderChanges(up, settings.seed() + i, changes);
            all.add(counted.all());
            toPrincipal.add(counted.toPrincipal());
        }
        return formatRange(all) + " (" + formatRange(toPrincipal) + ")";
    }

    private static String formatRange(Sample counts) {
        long least = (long) counts.min();
        long most = (long) counts.max();
        return least == most ? "" + least : least + " to " + most;
    }
}
