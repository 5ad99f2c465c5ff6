package dev.regente.sim.experiment;

import static dev.regente.sim.experiment.IdealCluster.MILLI;
import static dev.regente.sim.experiment.IdealCluster.idRange;

import dev.regente.sim.core.Latency;
import java.util.List;

/**
 * Compares the message counts that theory predicts with those measured in the simulator, for three versions of the
 * Bully algorithm: the textbook version, Garcia-Molina's original of 1982, and a modified version in which the
 * initiator grants leadership to the highest node that answers. The results are added as rows to {@code table}.
 */
record BullyTheoryComparison(TheoryComparisonTable table, long seed) {
    private static final String BULLY = "bully";
    private static final String PUBLISHED = "bully-1982";
    private static final String MODIFIED = "bully-grant";

    /** Adds the comparison rows, for clusters of up to {@code largest} nodes. */
    void addComparisons(int largest) {
        table.startSection("Bully as described in textbooks");
        for (int n = 3; n <= 16; n++) {
            for (int i = 1; i <= n; i++) {
                compareWithSingleStarter(n, i);
            }
        }
        for (int n = 32; n <= largest; n *= 2) {
            IdealCluster crashed = IdealCluster.of(BULLY, n).withDownNodes(List.of(n));
            table.forAlgorithm(BULLY, n)
                    .addExactValue(
                            "node n crashed, node 1 starts the election: messages sent",
                            TheoreticalFormulas.bullySentMessages(n, 1),
                            countSentMessages(crashed, 1));
            table.forAlgorithm(BULLY, n)
                    .addExactValue(
                            "node n crashed, all others start the election: messages sent",
                            TheoreticalFormulas.bullySentMessages(n, 1),
                            countSentMessages(crashed));
        }
        for (int n : new int[] {5, 8, 12}) {
            for (int i = 1; i < n; i++) {
                compareUnderRandomDelays(n, i);
            }
        }
        table.startSection("Bully as published in 1982, and a modified version");
        for (int n : new int[] {3, 5, 8, 16, 32, 64}) {
            IdealCluster crashed = IdealCluster.of(PUBLISHED, n).withDownNodes(List.of(n));
            table.forAlgorithm(PUBLISHED, n)
                    .addExactValue(
                            "node n crashed, node n-1 starts: 1 + 6(n-2) messages",
                            1 + 6 * (n - 2),
                            countSentMessages(crashed, n - 1));
            table.forAlgorithm(PUBLISHED, n)
                    .addExactValue(
                            "node n crashed, all others start: 1 + 8(n-2) messages",
                            1 + 8 * (n - 2),
                            countSentMessages(crashed));
        }
        for (int n : new int[] {3, 5, 8, 16, 32}) {
            IdealCluster up = IdealCluster.of(MODIFIED, n);
            for (int i = 1; i < n; i++) {
                double sent = countSentMessages(up.withDownNodes(List.of(n)), i);
                table.forAlgorithm(MODIFIED, n)
                        .addExactValue(
                                "node n crashed, node " + i + " starts the election: messages sent",
                                TheoreticalFormulas.modifiedBullyMessages(n, i),
                                sent);
            }
            table.forAlgorithm(MODIFIED, n)
                    .addExactValue(
                            "no node down, node 1 starts the election: 3n-2 messages",
                            3 * n - 2,
                            countSentMessages(up, 1));
        }
    }

    /** Adds the rows for a cluster of {@code n} nodes in which only node {@code i} starts an election. */
    private void compareWithSingleStarter(int n, int i) {
        IdealCluster up = IdealCluster.of(BULLY, n).withStarters(List.of(i));
        table.forAlgorithm(BULLY, n)
                .addExactValue(
                        "no node down, node " + i + " starts the election: messages sent",
                        TheoreticalFormulas.bullyMessagesWithoutCrash(n, i),
                        countSentMessages(up));
        if (i < n) {
            IdealClusterMeasurements run = up.withDownNodes(List.of(n)).simulate(seed);
            String what = "node n crashed, node " + i + " starts the election: ";
            table.forAlgorithm(BULLY, n)
                    .addExactValue(
                            what + "messages sent", TheoreticalFormulas.bullySentMessages(n, i), run.totalMessages());
            table.forAlgorithm(BULLY, n)
                    .addExactValue(
                            what + "messages delivered",
                            TheoreticalFormulas.bullyDeliveredMessages(n, i),
                            run.deliveredMessages());
            table.forAlgorithm(BULLY, n)
                    .addExactValue(
                            what + "time until every node knows the leader",
                            i < n - 1 ? 5 : 4,
                            run.readNumber("agreedAtMillis"));
        }
    }

    /**
     * Adds a row for a run with random message delays, in which several nodes start an election. Theory predicts that
     * the number of messages depends only on the lowest of these nodes, {@code lowest}, and neither on the delays nor
     * on the other starting nodes.
     */
    private void compareUnderRandomDelays(int n, int lowest) {
        IdealCluster world = IdealCluster.of(BULLY, n)
                .withDownNodes(List.of(n))
                .withStarters(idRange(lowest, Math.min(n, lowest + 2)))
                .withTiming(new Latency.Uniform(0, 5 * MILLI), 10 * MILLI);
        String what =
                "random delays, several nodes start the election and the lowest is node " + lowest + ": messages sent";
        double sent = world.simulate(seed + lowest).totalMessages();
        table.forAlgorithm(BULLY, n).addExactValue(what, TheoreticalFormulas.bullySentMessages(n, lowest), sent);
    }

    private double countSentMessages(IdealCluster world) {
        return world.simulate(seed).totalMessages();
    }

    private double countSentMessages(IdealCluster world, int starter) {
        return countSentMessages(world.withStarters(List.of(starter)));
    }
}
