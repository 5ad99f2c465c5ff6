package dev.regente.sim.experiment;

import static dev.regente.sim.experiment.IdealCluster.idRange;

import dev.regente.sim.stats.Chart;
import dev.regente.sim.stats.ConfidenceInterval;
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

/**
 * Compares theoretical results with simulated ones for ring elections. Small rings are run with every order of the node
 * ids, and large rings with a random sample of orders.
 */
record RingTheoryComparison(TheoryComparisonTable table, long seed, int runs) {
    private static final String RANDOM = "Rings: ids in random order, all nodes start the election";
    private static final String CHANG_ROBERTS = "chang-roberts";
    private static final String HIRSCHBERG_SINCLAIR = "hirschberg-sinclair";
    private static final String LIST = "list-ring";
    private static final String STARTERS = "chang-roberts-starters";

    /**
     * The values that theory expects for rings of n distinct ids in random order. They were estimated by random
     * sampling, without the simulator. Each row has these columns:
     *
     * <ul>
     * <li>0: the number of nodes, n
     * <li>1: the mean number of phases until one id is left, if each phase keeps only the ids that are larger than both
     * neighbours
     * <li>2: the standard error of column 1
     * <li>3: the mean number of messages of Peterson's alternating algorithm, which is n(k+1) for k phases
     * <li>4: the standard error of column 3
     * </ul>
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
     * Runs all ring comparisons and adds their results to the table.
     *
     * @param enumerated the largest ring size for which every order of the ids is run
     * @param largest the largest ring size for which random orders are sampled
     */
    void addComparisons(int enumerated, int largest) {
        table.startSection(
                "Rings: every order of the ids for up to " + enumerated + " nodes, all nodes start the election");
        for (int n = 3; n <= enumerated; n++) {
            compareAllOrders(n);
        }
        table.startSection(RANDOM);
        for (double[] referenceMeans : REFERENCE_MEANS) {
            if (referenceMeans[0] <= largest) {
                compareRandomOrders((int) referenceMeans[0], referenceMeans);
            }
        }
        table.startSection("Rings: message counts when only some nodes start the election, or some nodes are down");
        for (int n : new int[] {3, 5, 8, 16, 64}) {
            compareSubsetsOfStarters(n);
        }
        table.startSection("Rings: duration of an election in message delays");
        for (int n : new int[] {3, 5, 8, 16, 32, 64, 128, 256}) {
            compareElectionTimes(n);
        }
    }

    private IdealClusterMeasurements simulateRing(String algorithm, List<Integer> ring) {
        return IdealCluster.of(algorithm, ring).simulate(seed);
    }

    private IdealClusterMeasurements runWithSingleStarter(String algorithm, int n, int starter) {
        return IdealCluster.of(algorithm, n).withStarters(List.of(starter)).simulate(seed);
    }

    private void compareAllOrders(int n) {
        List<int[]> rings = new ArrayList<>();
        // Fixing the first id yields each circular order exactly once.
        addPermutations(n, List.of(n), rings);
        Sample chang = new Sample();
        Sample hirschberg = new Sample();
        Sample phases = new Sample();
        for (int[] ring : rings) {
            List<Integer> ids = Arrays.stream(ring).boxed().toList();
            chang.add(simulateRing(CHANG_ROBERTS, ids).electionMessages());
            hirschberg.add(simulateRing(HIRSCHBERG_SINCLAIR, ids).electionMessages());
            phases.add(simulateRing("dkr", ids).readNumber("phases"));
        }
        table.forAlgorithm(CHANG_ROBERTS, n).addExactValue("best case: 2n-1 messages", 2 * n - 1, chang.min());
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue(
                        "mean: n H(n) messages (H is the harmonic number)",
                        TheoreticalFormulas.changRobertsMeanMessages(n, n),
                        chang.mean());
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue("worst case: n(n+1)/2 messages", n * (n + 1) / 2.0, chang.max());
        table.forAlgorithm(HIRSCHBERG_SINCLAIR, n)
                .addExactValue(
                        "mean number of messages, summed over all phases",
                        TheoreticalFormulas.hirschbergSinclairMeanMessages(n),
                        hirschberg.mean());
        table.forAlgorithm("dkr", n)
                .addExactValue("maximum number of phases: floor(lg n)", Math.getExponent((double) n), phases.max());
        compareWithFormula(
                n,
                rings,
                "dkr",
                "2nP + 2n",
                ring -> 2L * n * TheoreticalFormulas.countLocalMaximaPhases(ring) + 2L * n);
        compareWithFormula(
                n,
                rings,
                "peterson",
                "2nP + 2n",
                ring -> 2L * n * TheoreticalFormulas.countLocalMaximaPhases(ring) + 2L * n);
        compareWithFormula(
                n,
                rings,
                "franklin",
                "2nP + 3n",
                ring -> 2L * n * TheoreticalFormulas.countLocalMaximaPhases(ring) + 3L * n);
        // This formula includes the n messages that announce the leader.
        compareWithFormula(
                n,
                rings,
                "peterson-alternating",
                "n(k+2)",
                ring -> n * (TheoreticalFormulas.countAlternatingPhases(ring) + 2.0));
    }

    /**
     * Runs the algorithm on each of the given rings, and adds a row that counts the rings for which the number of
     * messages differs from the formula. Theory expects a count of zero.
     *
     * @param formula the formula as text, for the row's title
     * @param messages computes the formula for a ring
     */
    private void compareWithFormula(
            int n, List<int[]> rings, String algorithm, String formula, ToDoubleFunction<int[]> messages) {
        Predicate<int[]> differs = ring ->
                simulateRing(algorithm, Arrays.stream(ring).boxed().toList()).totalMessages()
                        != messages.applyAsDouble(ring);
        table.forAlgorithm(algorithm, n)
                .addExactValue(
                        "number of id orders whose message count differs from the formula " + formula, 0, (double)
                                rings.stream().filter(differs).count());
    }

    /** Adds to {@code rings} every permutation of 1 to n that begins with the ids in {@code first}. */
    private static void addPermutations(int n, List<Integer> first, List<int[]> rings) {
        if (first.size() == n) {
            rings.add(first.stream().mapToInt(Integer::intValue).toArray());
        }
        for (int id = 1; id <= n; id++) {
            if (!first.contains(id)) {
                addPermutations(n, Stream.concat(first.stream(), Stream.of(id)).toList(), rings);
            }
        }
    }

    private void compareRandomOrders(int n, double... referenceMeans) {
        double phases = 2 * n * referenceMeans[1];
        double error = 2 * n * referenceMeans[2];
        Sample chang = sampleRandomRings(CHANG_ROBERTS, n, IdealClusterMeasurements::electionMessages);
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addMean(
                        "mean: n H(n) messages (H is the harmonic number)",
                        TheoreticalFormulas.changRobertsMeanMessages(n, n),
                        chang);
        Sample hirschberg = sampleRandomRings(HIRSCHBERG_SINCLAIR, n, IdealClusterMeasurements::electionMessages);
        table.forAlgorithm(HIRSCHBERG_SINCLAIR, n)
                .addMean(
                        "mean number of messages, summed over all phases",
                        TheoreticalFormulas.hirschbergSinclairMeanMessages(n),
                        hirschberg);
        table.forAlgorithm("dkr", n)
                .addMean(
                        "mean: 2nP + 2n messages for P phases",
                        phases + 2 * n,
                        error,
                        sampleRandomRings("dkr", n, IdealClusterMeasurements::totalMessages));
        table.forAlgorithm("franklin", n)
                .addMean(
                        "mean: 2nP + 3n messages for P phases",
                        phases + 3 * n,
                        error,
                        sampleRandomRings("franklin", n, IdealClusterMeasurements::totalMessages));
        table.forAlgorithm("peterson", n)
                .addMean(
                        "mean: 2nP + 2n messages for P phases",
                        phases + 2 * n,
                        error,
                        sampleRandomRings("peterson", n, IdealClusterMeasurements::totalMessages));
        Sample alternating = sampleRandomRings("peterson-alternating", n, IdealClusterMeasurements::electionMessages);
        table.forAlgorithm("peterson-alternating", n)
                .addMean("mean: n(k+1) election messages", referenceMeans[3], referenceMeans[4], alternating);
    }

    private Sample sampleRandomRings(String algorithm, int n, ToDoubleFunction<IdealClusterMeasurements> what) {
        Random random = new Random(seed * 31 + n);
        Sample sample = new Sample();
        List<Integer> ring = new ArrayList<>(idRange(1, n));
        for (int i = 0; i < Math.max(20, Math.min(runs, 64L * runs / n)); i++) {
            Collections.shuffle(ring, random);
            sample.add(what.applyAsDouble(simulateRing(algorithm, List.copyOf(ring))));
        }
        return sample;
    }

    private void compareSubsetsOfStarters(int n) {
        List<Integer> half = idRange(1, (n + 1) / 2);
        int k = half.size();
        IdealCluster leLann = IdealCluster.of("le-lann", n);
        table.forAlgorithm("le-lann", n)
                .addExactValue(
                        "all nodes start: n^2 messages",
                        n * n,
                        leLann.simulate(seed).totalMessages());
        table.forAlgorithm("le-lann", n)
                .addExactValue(
                        "k nodes start: kn messages",
                        k * n,
                        leLann.withStarters(half).simulate(seed).totalMessages());
        IdealClusterMeasurements one = runWithSingleStarter(LIST, n, 2);
        table.forAlgorithm(LIST, n).addExactValue("one node starts: 2n messages", 2 * n, one.totalMessages());
        table.forAlgorithm(LIST, n)
                .addExactValue(
                        "one node starts: total ids in the messages, n(n+1)/2",
                        n * (n + 1) / 2.0,
                        one.readNumber("idsCarried"));
        table.forAlgorithm(LIST, n)
                .addExactValue(
                        "all nodes start: 2n^2 messages",
                        2 * n * n,
                        simulateRing(LIST, idRange(1, n)).totalMessages());
        IdealClusterMeasurements down = IdealCluster.of(LIST, n)
                .withDownNodes(List.of(n))
                .withStarters(List.of(1))
                .simulate(seed);
        table.forAlgorithm(LIST, n)
                .addExactValue("node n is down, one node starts: 2n messages sent", 2 * n, down.totalMessages());
        table.forAlgorithm(LIST, n)
                .addExactValue(
                        "node n is down, one node starts: messages delivered, 2(n-1)",
                        2 * (n - 1),
                        down.deliveredMessages());
        Sample every = new Sample();
        idRange(1, n)
                .forEach(
                        i -> every.add(runWithSingleStarter(CHANG_ROBERTS, n, i).totalMessages()));
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue("one node starts: best case, 2n messages", 2 * n, every.min());
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue("one node starts: mean, (5n-1)/2 messages", (5.0 * n - 1) / 2, every.mean());
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue("one node starts: worst case, 3n-1 messages", 3 * n - 1, every.max());
        IdealClusterMeasurements alone = runWithSingleStarter(STARTERS, n, 2);
        table.forAlgorithm(STARTERS, n).addExactValue("one node starts: 2n messages", 2 * n, alone.totalMessages());
        table.forAlgorithm(STARTERS, n)
                .addExactValue(
                        "one node starts: id of the leader (the starting node wins)",
                        2,
                        alone.readNumber("finalLeader"));
        Sample some = new Sample();
        Random random = new Random(seed + n);
        List<Integer> order = new ArrayList<>(idRange(1, n));
        for (int i = 0; i < runs; i++) {
            Collections.shuffle(order, random);
            IdealCluster world = IdealCluster.of(STARTERS, List.copyOf(order)).withStarters(half);
            some.add(world.simulate(seed).electionMessages());
        }
        table.forAlgorithm(STARTERS, n)
                .addMean(
                        k + " nodes start: mean, n H(k) messages for k starting nodes",
                        TheoreticalFormulas.changRobertsMeanMessages(n, k),
                        some);
    }

    private void compareElectionTimes(int n) {
        IdealClusterMeasurements chang = simulateRing(CHANG_ROBERTS, idRange(1, n));
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue(
                        "all nodes start: time until a leader is elected, n message delays",
                        n,
                        chang.readNumber("electedAtMillis"));
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue(
                        "all nodes start: time until every node knows the leader, 2n-1 message delays",
                        2 * n - 1,
                        chang.readNumber("agreedAtMillis"));
        double worst = runWithSingleStarter(CHANG_ROBERTS, n, 1).readNumber("electedAtMillis");
        table.forAlgorithm(CHANG_ROBERTS, n)
                .addExactValue(
                        "one node starts (worst case): time until a leader is elected, 2n-1 message delays",
                        2 * n - 1,
                        worst);
        int levels = 32 - Integer.numberOfLeadingZeros(n - 1);
        double hirschberg = simulateRing(HIRSCHBERG_SINCLAIR, idRange(1, n)).readNumber("electedAtMillis");
        String what = "time until a leader is elected, 2(2^ceil(lg n)-1) + n message delays";
        table.forAlgorithm(HIRSCHBERG_SINCLAIR, n).addExactValue(what, 2 * ((1 << levels) - 1) + n, hirschberg);
        double list = runWithSingleStarter(LIST, n, 1).readNumber("agreedAtMillis");
        table.forAlgorithm(LIST, n)
                .addExactValue(
                        "one node starts: time until every node knows the leader, 2n-1 message delays",
                        2 * n - 1,
                        list);
    }

    /** Creates a chart of the mean number of messages in random rings, both theoretical and simulated. */
    static Chart createChart(TheoryComparisonTable table) {
        Chart chart = new Chart("Election messages (random id order, all nodes start)", "nodes", "messages")
                .withLogarithmicAxes(true, true);
        Map<String, String> names = Map.of(
                CHANG_ROBERTS, "Chang-Roberts", HIRSCHBERG_SINCLAIR, "Hirschberg-Sinclair", "dkr", "Dolev-Klawe-Rodeh");
        for (String algorithm : List.of(CHANG_ROBERTS, HIRSCHBERG_SINCLAIR, "dkr")) {
            List<Chart.Point> theory = new ArrayList<>();
            List<Chart.Point> simulated = new ArrayList<>();
            for (TheoryComparisonTable.Row row : table.rows()) {
                if (row.section().equals(RANDOM) && row.algorithm().equals(algorithm)) {
                    ConfidenceInterval measured = row.measured();
                    theory.add(new Chart.Point(row.nodes(), row.theory()));
                    simulated.add(new Chart.Point(row.nodes(), measured.estimate(), measured.halfWidth()));
                }
            }
            chart.addLine(names.get(algorithm) + ", theory", theory);
            chart.addPoints(names.get(algorithm) + ", simulated", simulated);
        }
        return chart;
    }
}
