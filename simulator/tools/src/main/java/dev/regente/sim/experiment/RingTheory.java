package dev.regente.sim.experiment;

import static dev.regente.sim.experiment.IdealCluster.range;

import dev.regente.sim.stats.Chart;
import dev.regente.sim.stats.Interval;
import dev.regente.sim.stats.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Compares theory and simulation of ring elections: all rings of a few nodes, and random rings of many. */
record RingTheory(Comparison table, long seed, int runs) {
    private static final String RANDOM = "Rings: random orders, all start";
    private static final String CHANG_ROBERTS = "chang-roberts";
    private static final String HIRSCHBERG_SINCLAIR = "hirschberg-sinclair";
    private static final String LIST = "list-ring";
    private static final String STARTERS = "chang-roberts-starters";

    /**
     * Reference means over random rings of n distinct ids, sampled without the simulator. Each row holds: n; the number
     * of phases until one id is left, if each phase keeps only the local maxima; its standard error; the n(k+1)
     * messages of Peterson's alternating algorithm with k phases; and their standard error.
     */
    private static final double[][] REFERENCE_MEANS = {
        {16, 2.68845, 0.00232, 72.5264, 0.0413},
        {32, 3.18505, 0.00196, 172.6096, 0.0829},
        {64, 3.92415, 0.00148, 400.7584, 0.164},
        {128, 4.494575, 0.0025, 912.0, 0.321},
        {256, 5.07415, 0.00211, 2046.0544, 0.896},
        {1024, 6.3153, 0.00465, 9955.0208, 5.22},
        {4096, 7.64875, 0.00756, 47004.672, 34.6}
    };

    /**
     * Adds all rows.
     *
     * @param enumerated the maximum number of nodes for which all rings are tried
     * @param largest the maximum number of nodes of random rings
     */
    void compare(int enumerated, int largest) {
        table.section("Rings: every order of up to " + enumerated + " nodes, all start");
        for (int n = 3; n <= enumerated; n++) {
            compareAllOrders(n);
        }
        table.section(RANDOM);
        for (double[] circle : REFERENCE_MEANS) {
            if (circle[0] <= largest) {
                compareRandomOrders((int) circle[0], circle);
            }
        }
        table.section("Rings: some start, or some are down");
        for (int n : new int[] {3, 5, 8, 16, 64}) {
            compareStarters(n);
        }
        table.section("Rings: times");
        for (int n : new int[] {3, 5, 8, 16, 32, 64, 128, 256}) {
            compareTimes(n);
        }
    }

    private Measured run(String algorithm, List<Integer> ring) {
        return IdealCluster.of(algorithm, ring).run(seed);
    }

    private Measured runWithSingleStarter(String algorithm, int n, int starter) {
        return IdealCluster.of(algorithm, n).starters(List.of(starter)).run(seed);
    }

    private void compareAllOrders(int n) {
        List<int[]> rings = new ArrayList<>();
        addRings(n, List.of(n), rings); // each circular order once
        Sample chang = new Sample();
        Sample hirschberg = new Sample();
        Sample phases = new Sample();
        for (int[] ring : rings) {
            List<Integer> ids = Arrays.stream(ring).boxed().toList();
            chang.add(run(CHANG_ROBERTS, ids).electionMessages());
            hirschberg.add(run(HIRSCHBERG_SINCLAIR, ids).electionMessages());
            phases.add(run("dkr", ids).number("phases"));
        }
        table.of(CHANG_ROBERTS, n).exact("best: 2n-1", 2 * n - 1, chang.min());
        table.of(CHANG_ROBERTS, n).exact("mean: n H(n)", Theory.changRobertsMean(n, n), chang.mean());
        table.of(CHANG_ROBERTS, n).exact("worst: n(n+1)/2", n * (n + 1) / 2.0, chang.max());
        table.of(HIRSCHBERG_SINCLAIR, n).exact("mean, by windows", Theory.hirschbergSinclairMean(n), hirschberg.mean());
        table.of("dkr", n).exact("most phases: floor(lg n)", Math.getExponent((double) n), phases.max());
        checkFormula(n, rings, "dkr", "2nP + 2n", ring -> 2L * n * Theory.phases(ring) + 2L * n);
        checkFormula(n, rings, "peterson", "2nP + 2n", ring -> 2L * n * Theory.phases(ring) + 2L * n);
        checkFormula(n, rings, "franklin", "2nP + 3n", ring -> 2L * n * Theory.phases(ring) + 3L * n);
        // includes n messages that announce the leader
        checkFormula(n, rings, "peterson-alternating", "n(k+2)", ring -> n * (Theory.alternatingPhases(ring) + 2.0));
    }

    private void checkFormula(
            int n, List<int[]> rings, String algorithm, String formula, ToDoubleFunction<int[]> messages) {
        Predicate<int[]> differs = ring ->
                run(algorithm, Arrays.stream(ring).boxed().toList()).totalMessages() != messages.applyAsDouble(ring);
        table.of(algorithm, n).exact("rings that do not take " + formula, 0, (double)
                rings.stream().filter(differs).count());
    }

    /** Adds each order of 1 to n that begins with these ids. */
    private static void addRings(int n, List<Integer> first, List<int[]> rings) {
        if (first.size() == n) {
            rings.add(first.stream().mapToInt(Integer::intValue).toArray());
        }
        for (int id = 1; id <= n; id++) {
            if (!first.contains(id)) {
                addRings(n, Stream.concat(first.stream(), Stream.of(id)).toList(), rings);
            }
        }
    }

    private void compareRandomOrders(int n, double... circle) {
        double phases = 2 * n * circle[1];
        double error = 2 * n * circle[2];
        Sample chang = sample(CHANG_ROBERTS, n, Measured::electionMessages);
        table.of(CHANG_ROBERTS, n).mean("mean: n H(n)", Theory.changRobertsMean(n, n), chang);
        Sample hirschberg = sample(HIRSCHBERG_SINCLAIR, n, Measured::electionMessages);
        table.of(HIRSCHBERG_SINCLAIR, n).mean("mean, by windows", Theory.hirschbergSinclairMean(n), hirschberg);
        table.of("dkr", n).mean("mean 2nP + 2n", phases + 2 * n, error, sample("dkr", n, Measured::totalMessages));
        table.of("franklin", n)
                .mean("mean 2nP + 3n", phases + 3 * n, error, sample("franklin", n, Measured::totalMessages));
        table.of("peterson", n)
                .mean("mean 2nP + 2n", phases + 2 * n, error, sample("peterson", n, Measured::totalMessages));
        Sample alternating = sample("peterson-alternating", n, Measured::electionMessages);
        table.of("peterson-alternating", n).mean("mean n(k+1)", circle[3], circle[4], alternating);
    }

    private Sample sample(String algorithm, int n, ToDoubleFunction<Measured> what) {
        Random random = new Random(seed * 31 + n);
        Sample sample = new Sample();
        List<Integer> ring = new ArrayList<>(range(1, n));
        for (int i = 0; i < Math.max(20, Math.min(runs, 64L * runs / n)); i++) {
            Collections.shuffle(ring, random);
            sample.add(what.applyAsDouble(run(algorithm, List.copyOf(ring))));
        }
        return sample;
    }

    private void compareStarters(int n) {
        List<Integer> half = range(1, (n + 1) / 2);
        int k = half.size();
        IdealCluster leLann = IdealCluster.of("le-lann", n);
        table.of("le-lann", n).exact("all start: n^2", n * n, leLann.run(seed).totalMessages());
        table.of("le-lann", n)
                .exact("k start: kn", k * n, leLann.starters(half).run(seed).totalMessages());
        Measured one = runWithSingleStarter(LIST, n, 2);
        table.of(LIST, n).exact("one starts: 2n", 2 * n, one.totalMessages());
        table.of(LIST, n).exact("one starts: ids carried, n(n+1)/2", n * (n + 1) / 2.0, one.number("idsCarried"));
        table.of(LIST, n)
                .exact("all start: 2n^2", 2 * n * n, run(LIST, range(1, n)).totalMessages());
        Measured down =
                IdealCluster.of(LIST, n).down(List.of(n)).starters(List.of(1)).run(seed);
        table.of(LIST, n).exact("n down, one starts: 2n attempts", 2 * n, down.totalMessages());
        table.of(LIST, n).exact("n down, one starts: delivered, 2(n-1)", 2 * (n - 1), down.deliveredMessages());
        Sample every = new Sample();
        range(1, n)
                .forEach(
                        i -> every.add(runWithSingleStarter(CHANG_ROBERTS, n, i).totalMessages()));
        table.of(CHANG_ROBERTS, n).exact("one starts: best, 2n", 2 * n, every.min());
        table.of(CHANG_ROBERTS, n).exact("one starts: mean, (5n-1)/2", (5.0 * n - 1) / 2, every.mean());
        table.of(CHANG_ROBERTS, n).exact("one starts: worst, 3n-1", 3 * n - 1, every.max());
        Measured alone = runWithSingleStarter(STARTERS, n, 2);
        table.of(STARTERS, n).exact("one starts: 2n", 2 * n, alone.totalMessages());
        table.of(STARTERS, n).exact("one starts: it wins", 2, alone.number("finalLeader"));
        Sample some = new Sample();
        Random random = new Random(seed + n);
        List<Integer> order = new ArrayList<>(range(1, n));
        for (int i = 0; i < runs; i++) {
            Collections.shuffle(order, random);
            IdealCluster world = IdealCluster.of(STARTERS, List.copyOf(order)).starters(half);
            some.add(world.run(seed).electionMessages());
        }
        table.of(STARTERS, n).mean(k + " start: mean, n H(k)", Theory.changRobertsMean(n, k), some);
    }

    private void compareTimes(int n) {
        Measured chang = run(CHANG_ROBERTS, range(1, n));
        table.of(CHANG_ROBERTS, n).exact("all start: elected at, n", n, chang.number("electedAtMillis"));
        table.of(CHANG_ROBERTS, n).exact("all start: last told at, 2n-1", 2 * n - 1, chang.number("agreedAtMillis"));
        double worst = runWithSingleStarter(CHANG_ROBERTS, n, 1).number("electedAtMillis");
        table.of(CHANG_ROBERTS, n).exact("worst single starter: elected at, 2n-1", 2 * n - 1, worst);
        int levels = 32 - Integer.numberOfLeadingZeros(n - 1);
        double hirschberg = run(HIRSCHBERG_SINCLAIR, range(1, n)).number("electedAtMillis");
        String what = "elected at, 2(2^ceil(lg n)-1) + n";
        table.of(HIRSCHBERG_SINCLAIR, n).exact(what, 2 * ((1 << levels) - 1) + n, hirschberg);
        double list = runWithSingleStarter(LIST, n, 1).number("agreedAtMillis");
        table.of(LIST, n).exact("one starts: last told at, 2n-1", 2 * n - 1, list);
    }

    /** Draws the means of random rings. */
    static Chart chart(Comparison table) {
        Chart chart =
                new Chart("Election messages, all start, random rings", "nodes", "messages").logarithmic(true, true);
        Map<String, String> names = Map.of(
                CHANG_ROBERTS, "Chang-Roberts", HIRSCHBERG_SINCLAIR, "Hirschberg-Sinclair", "dkr", "Dolev-Klawe-Rodeh");
        for (String algorithm : List.of(CHANG_ROBERTS, HIRSCHBERG_SINCLAIR, "dkr")) {
            List<Chart.Point> theory = new ArrayList<>();
            List<Chart.Point> simulated = new ArrayList<>();
            for (Comparison.Row row : table.rows()) {
                if (row.section().equals(RANDOM) && row.algorithm().equals(algorithm)) {
                    Interval measured = row.measured();
                    theory.add(new Chart.Point(row.nodes(), row.theory()));
                    simulated.add(new Chart.Point(row.nodes(), measured.estimate(), measured.halfWidth()));
                }
            }
            chart.line(names.get(algorithm) + ", theory", theory);
            chart.points(names.get(algorithm) + ", simulated", simulated);
        }
        return chart;
    }
}
