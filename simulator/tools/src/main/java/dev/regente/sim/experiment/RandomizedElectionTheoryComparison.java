package dev.regente.sim.experiment;

import static dev.regente.sim.experiment.IdealCluster.MILLI;
import static dev.regente.sim.experiment.IdealCluster.idRange;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.PaperAlgorithm;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.algorithm.paper.SynchronousRing;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.stats.Proportion;
import dev.regente.sim.stats.Sample;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Compares what theory predicts about randomized elections with what the simulator measures. It covers elections among
 * nodes that have no ids, and split votes in Raft. As a deterministic contrast, it also covers the leader change (view
 * change) of Viewstamped Replication. The results are added as rows to {@code table}.
 */
record RandomizedElectionTheoryComparison(TheoryComparisonTable table, long seed, int runs) {
    private static final String ITAI_RODEH = "itai-rodeh-synchronous";
    private static final String VOLUNTEERS = "volunteers";
    private static final String RAFT = "raft-like";
    private static final String VIEW_CHANGE = "view-change";

    void addComparisons() {
        table.startSection("Nodes without ids");
        for (int n : new int[] {3, 4, 5, 6, 8}) {
            for (int k : new int[] {2, 3, 4, 8}) {
                Sample rounds = sampleRounds(
                        n, setting -> new SynchronousRing(setting, SynchronousRing.Rule.LARGEST_UNIQUE, k));
                table.forAlgorithm(ITAI_RODEH, n)
                        .addMean(
                                "each node draws a number from 1 to " + k + ": mean number of rounds",
                                TheoreticalFormulas.itaiRodehMeanRounds(n, k),
                                rounds);
            }
        }
        for (int n : new int[] {2, 3, 4, 5, 8, 10, 16}) {
            Sample rounds = sampleRounds(n, setting -> new SynchronousRing(setting, SynchronousRing.Rule.VOLUNTEER, 2));
            table.forAlgorithm(VOLUNTEERS, n)
                    .addMean("mean number of rounds", TheoreticalFormulas.volunteerElectionMeanRounds(n), rounds);
        }
        table.startSection("Raft: probability of a split vote, and time to elect a leader");
        for (int[] nd : new int[][] {{3, 1}, {5, 1}, {5, 2}, {7, 1}, {7, 3}, {9, 2}, {9, 3}, {9, 4}}) {
            for (double latency : new double[] {0.05, 0.1, 0.2}) {
                compareSplitVotes(nd[0], nd[1], latency);
            }
        }
        for (int n : new int[] {3, 5, 7, 9}) {
            IdealCluster world =
                    IdealCluster.of(RAFT, n).withDownNodes(List.of(n)).withStarters(List.of(1));
            double sent = world.withTiming(Latency.fixed(MILLI), 100 * MILLI)
                    .simulate(seed)
                    .totalMessages();
            table.forAlgorithm(RAFT, n).addExactValue("one node down, no split vote: 3n-4 messages", 3 * n - 4, sent);
        }
        table.startSection("Viewstamped replication: the view change");
        for (int n : new int[] {3, 5, 7, 9, 16, 33}) {
            IdealClusterMeasurements run = IdealCluster.of(VIEW_CHANGE, n)
                    .withDownNodes(List.of(1))
                    .withStarters(List.of(n))
                    .simulate(seed);
            int messages = (n - 1) * (n - 1) + 2 * n - 3;
            table.forAlgorithm(VIEW_CHANGE, n)
                    .addExactValue("leader down: (n-1)^2 + 2n-3 messages", messages, run.totalMessages());
            table.forAlgorithm(VIEW_CHANGE, n)
                    .addExactValue(
                            "after the leader crashes: id of the new leader (the next node in order)",
                            2,
                            run.readNumber("finalLeader"));
        }
    }

    /** Runs an election among {@code n} nodes repeatedly, and returns the number of rounds that each run needed. */
    private Sample sampleRounds(int n, Function<Setting, Kernel<?>> kernel) {
        SimulatedAlgorithm algorithm = new PaperAlgorithm("rounds", "rounds", Map.of(), true, true, kernel);
        Scenario scenario = IdealCluster.of("rounds", n).toScenario();
        Sample rounds = new Sample();
        for (int i = 0; i < runs; i++) {
            Simulation run = new Simulation(
                    scenario.conditions(), algorithm.createProgram(scenario), Choices.unrecorded(seed + i));
            run.run(scenario.untilNanos());
            rounds.add((double) run.kernel(NodeId.of(1), SimulatedAlgorithm.PART, AlgorithmKernel.class)
                    .phases());
        }
        return rounds;
    }

    /**
     * Compares with theory how often Raft's first term ends without a leader because the votes were split. Election
     * timeouts are uniformly distributed between 1 and 2 seconds.
     *
     * @param down how many of the {@code n} nodes are down
     * @param latency the one-way delay of a message, in seconds
     */
    private void compareSplitVotes(int n, int down, double latency) {
        long unit = 1_000 * MILLI;
        IdealCluster world = IdealCluster.of(RAFT, n)
                .withDownNodes(idRange(n - down + 1, n))
                .withTiming(Latency.fixed((long) (latency * unit)), unit);
        long splits = 0;
        Sample elected = new Sample();
        for (int i = 0; i < runs; i++) {
            IdealClusterMeasurements run = world.simulate(seed + i);
            splits += run.readNumber("phases") > 1 ? 1 : 0;
            elected.add(run.readNumber("electedAtMillis") * MILLI / unit);
        }
        String what = down + " of the nodes down, latency " + latency + " of the election timeout range: ";
        double chance = TheoreticalFormulas.raftSplitVoteProbability(n, n - down, latency);
        table.forAlgorithm(RAFT, n)
                .addStatistic(
                        2,
                        what + "probability of a split vote",
                        chance,
                        new Proportion(splits, runs).confidenceInterval(),
                        runs);
        if (latency <= 0.1) {
            String mean = what + "mean time to elect a leader, (1 + 1/(s+1) + l)/(1-P) + l (must match within 5 %)";
            table.forAlgorithm(RAFT, n)
                    .addApproximation(
                            0.05,
                            mean,
                            TheoreticalFormulas.raftMeanElectionTime(n, n - down, latency),
                            elected.meanWithConfidenceInterval(),
                            runs);
        }
    }
}
