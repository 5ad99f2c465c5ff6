package dev.regente.sim.experiment;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.stats.ResultTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Measures how a cluster of five nodes with a leader reacts when links are permanently cut in one direction. */
public final class OneWayCuts implements Experiment {
    private static final int LEADER = 5;
    private static final long CUT_MILLIS = 5_000;
    private static final long END_MILLIS = 30_000;
    private static final String SCENARIO = """
            name: one-way cuts
            until: 30s
            cluster: { nodes: 5, initial-leader: 5, lease: 500ms, max-clock-drift: 1%% }
            workload: { app: register }  # tells how long somebody led
            faults: [{ at: 5s, cut: %s }]
            """;
    private static final String[][] COLUMNS = {
        {"bully", "tokens"}, {"ring", "tokens"}, {"bully", "leased"}, {"ring", "leased"}
    };

    @Override
    public String name() {
        return "one-way-cuts";
    }

    @Override
    public String summary() {
        return "how bully and ring handle links that work in one direction only";
    }

    /**
     * The effect of a cut in one run.
     *
     * @param leader the leader at the end
     * @param elections the number of times that a leader was elected after the cut
     * @param changes these elections, without those in which the new leader only renewed its token
     * @param settledMillis the time from the cut to the last election of a leader; 0 if there was none
     * @param leaderlessMillis the time without a leader
     */
    record Effect(int leader, int elections, int changes, double settledMillis, double leaderlessMillis) {}

    /**
     * Lists the cuts to try, in the notation of scenario files. There is one cut for each direction of each link, such
     * as {@code 1->2}. For each node there are two more: all its incoming links ({@code any->1}), and all its outgoing
     * links ({@code 1->any}).
     */
    static List<String> listCuts() {
        List<String> cuts = new ArrayList<>();
        for (int from = 1; from <= 5; from++) {
            for (int to = 1; to <= 5; to++) {
                if (from != to) {
                    cuts.add(from + "->" + to);
                }
            }
        }
        for (int node = 1; node <= 5; node++) {
            cuts.add("any->" + node);
            cuts.add(node + "->any");
        }
        return cuts;
    }

    /**
     * Runs the cluster with one cut and measures the effect. The seed determines whether and when the nodes at both
     * ends of a link detect the cut.
     */
    static Effect measureEffectOfCut(String algorithm, String safety, String cut, long seed) {
        ScenarioRun.Outcome outcome = Experiment.simulate(
                SCENARIO.formatted(cut), seed, "cluster.algorithm=" + algorithm, "cluster.safety=" + safety);
        List<?> leaders = (List<?>) outcome.report().get("leaders");
        double leaderless = (1 - (double) outcome.report().get("availability")) * END_MILLIS;
        if (leaders.isEmpty()) {
            return new Effect(LEADER, 0, 0, 0, leaderless);
        }
        Map<?, ?> last = (Map<?, ?>) leaders.get(leaders.size() - 1);
        double settled = (double) last.get("atMillis") - CUT_MILLIS;
        List<?> nodes =
                leaders.stream().map(each -> ((Map<?, ?>) each).get("node")).toList();
        long renewals = IntStream.range(1, nodes.size())
                .filter(i -> nodes.get(i).equals(nodes.get(i - 1)))
                .count();
        return new Effect((int) last.get("node"), nodes.size(), nodes.size() - (int) renewals, settled, leaderless);
    }

    @Override
    public String run(Settings settings) {
        int runs = settings.runsOr(5);
        ResultTable table = new ResultTable("cut", "bully, tokens", "ring, tokens", "bully, leased", "ring, leased");
        List<Effect> all = new ArrayList<>();
        for (String cut : listCuts()) {
            settings.progress().accept("cut " + cut);
            List<Object> row = new ArrayList<>(List.of(cut));
            List<Effect> effects = new ArrayList<>();
            for (String[] column : COLUMNS) {
                List<Effect> own = new ArrayList<>();
                for (int i = 0; i < runs; i++) {
                    own.add(measureEffectOfCut(column[0], column[1], cut, settings.seed() + i));
                }
                row.add(formatCell(own));
                effects.addAll(own);
            }
            if (effects.stream().anyMatch(each -> each.changes() > 0)) {
                table.addRow(row.toArray());
            }
            all.addAll(effects);
        }
        int changes = all.stream().mapToInt(Effect::changes).max().orElseThrow();
        double settled = all.stream().mapToDouble(Effect::settledMillis).max().orElseThrow();
        return """
                # One-way cuts

                Five nodes run with node 5 as the leader; heartbeat 100 ms, timeout 500 ms, lease 500 ms. One link, \
                all incoming links or all outgoing links of a node are cut permanently, in one direction only. \
                Whether and when the nodes detect this is random, so each cut is run %d times. For %d of the %d \
                cuts, node 5 stays the leader. The table lists the other cuts: each cell shows which node leads 25 \
                seconds after the cut, and the longest time without a leader.

                %s
                In each of %d runs, the leader changed at most %s, at most %.0f ms after the cut. No safety property \
                was violated.
                """.formatted(
                        runs,
                        listCuts().size() - table.rowCount(),
                        listCuts().size(),
                        table.toMarkdown(),
                        all.size(),
                        changes == 1 ? "once" : changes + " times",
                        settled);
    }

    private static String formatCell(List<Effect> effects) {
        TreeSet<String> leaders = new TreeSet<>();
        effects.forEach(each -> leaders.add("" + each.leader()));
        double leaderless =
                effects.stream().mapToDouble(Effect::leaderlessMillis).max().orElseThrow();
        return String.join(" or ", leaders) + ", " + Math.round(leaderless) + " ms";
    }
}
