package dev.regente.sim.experiment;

import static dev.regente.sim.experiment.IdealCluster.MILLI;
import static dev.regente.sim.experiment.IdealCluster.range;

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

/** Compares theory and simulation of randomized elections: nodes without ids, and split votes. */
record RandomizedElectionTheory(Comparison table, long seed, int runs) {
    private static final String ITAI_RODEH = "itai-rodeh-synchronous";
    private static final String VOLUNTEERS = "volunteers";
    private static final String RAFT = "raft-like";
    private static final String VIEW_CHANGE = "view-change";

    void compare() {
        table.section("Nodes without ids");
        for (int n : new int[] {3, 4, 5, 6, 8}) {
            for (int k : new int[] {2, 3, 4, 8}) {
                Sample rounds = sampleRounds(
                        n, setting -> new SynchronousRing(setting, SynchronousRing.Rule.LARGEST_UNIQUE, k));
                table.of(ITAI_RODEH, n).mean("numbers 1.." + k + ": mean rounds", Theory.itaiRodehRounds(n, k), rounds);
            }
        }
        for (int n : new int[] {2, 3, 4, 5, 8, 10, 16}) {
            Sample rounds = sampleRounds(n, setting -> new SynchronousRing(setting, SynchronousRing.Rule.VOLUNTEER, 2));
            table.of(VOLUNTEERS, n).mean("mean rounds", Theory.volunteerRounds(n), rounds);
        }
        table.section("Raft: votes that split, and times");
        for (int[] nd : new int[][] {{3, 1}, {5, 1}, {5, 2}, {7, 1}, {7, 3}, {9, 2}, {9, 3}, {9, 4}}) {
            for (double latency : new double[] {0.05, 0.1, 0.2}) {
                compareSplitVotes(nd[0], nd[1], latency);
            }
        }
        for (int n : new int[] {3, 5, 7, 9}) {
            IdealCluster world = IdealCluster.of(RAFT, n).down(List.of(n)).starters(List.of(1));
            double sent =
                    world.times(Latency.fixed(MILLI), 100 * MILLI).run(seed).totalMessages();
            table.of(RAFT, n).exact("one down, no split: 3n-4 messages", 3 * n - 4, sent);
        }
        table.section("Viewstamped replication: the view change");
        for (int n : new int[] {3, 5, 7, 9, 16, 33}) {
            Measured run = IdealCluster.of(VIEW_CHANGE, n)
                    .down(List.of(1))
                    .starters(List.of(n))
                    .run(seed);
            int messages = (n - 1) * (n - 1) + 2 * n - 3;
            table.of(VIEW_CHANGE, n).exact("leader down: (n-1)^2 + 2n-3 messages", messages, run.totalMessages());
            table.of(VIEW_CHANGE, n).exact("leader down: the next one leads", 2, run.number("finalLeader"));
        }
    }

    private Sample sampleRounds(int n, Function<Setting, Kernel<?>> kernel) {
        SimulatedAlgorithm algorithm = new PaperAlgorithm("rounds", "rounds", Map.of(), true, true, kernel);
        Scenario scenario = IdealCluster.of("rounds", n).scenario();
        Sample rounds = new Sample();
        for (int i = 0; i < runs; i++) {
            Simulation run =
                    new Simulation(scenario.conditions(), algorithm.program(scenario), Choices.unrecorded(seed + i));
            run.run(scenario.untilNanos());
            rounds.add((double) run.kernel(NodeId.of(1), SimulatedAlgorithm.PART, AlgorithmKernel.class)
                    .phases());
        }
        return rounds;
    }

    /** Measures how often Raft's first term has no leader, because votes were split. Timeouts are 1 to 2 units. */
    private void compareSplitVotes(int n, int down, double latency) {
        long unit = 1_000 * MILLI;
        IdealCluster world = IdealCluster.of(RAFT, n)
                .down(range(n - down + 1, n))
                .times(Latency.fixed((long) (latency * unit)), unit);
        long splits = 0;
        Sample elected = new Sample();
        for (int i = 0; i < runs; i++) {
            Measured run = world.run(seed + i);
            splits += run.number("phases") > 1 ? 1 : 0;
            elected.add(run.number("electedAtMillis") * MILLI / unit);
        }
        String what = down + " down, latency " + latency + " of the range: ";
        double chance = Theory.raftSplit(n, n - down, latency);
        table.of(RAFT, n).within(2, what + "P(split)", chance, new Proportion(splits, runs).interval(), runs);
        if (latency <= 0.1) {
            String mean = what + "mean time, (1 + 1/(s+1) + l)/(1-P) + l (within 5 %)";
            table.of(RAFT, n).near(0.05, mean, Theory.raftMean(n, n - down, latency), elected.meanInterval(), runs);
        }
    }
}
