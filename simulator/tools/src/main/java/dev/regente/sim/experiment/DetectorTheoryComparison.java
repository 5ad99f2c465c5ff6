package dev.regente.sim.experiment;

import static dev.regente.sim.experiment.IdealCluster.MILLI;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.PaperAlgorithm;
import dev.regente.sim.algorithm.paper.AllToAll;
import dev.regente.sim.algorithm.paper.NfdS;
import dev.regente.sim.algorithm.paper.PhiAccrual;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.algorithm.paper.SwimProbe;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.stats.ConfidenceInterval;
import dev.regente.sim.stats.Proportion;
import dev.regente.sim.stats.Sample;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * Compares what theory predicts about failure detectors with what the simulator measures: how often a detector suspects
 * a healthy node, for how long, and how quickly it detects a crash. The results are added as rows to {@code table}.
 */
record DetectorTheoryComparison(TheoryComparisonTable table, long seed, int runs) {
    private static final long ETA = 1_000 * MILLI;
    private static final double LOSS = 0.01;
    private static final double DELAY = 0.02;
    private static final int BATCHES = 50;

    void addComparisons() {
        table.startSection("Failure detector NFD-S: heartbeat period 1, 1 % message loss, exponential delays with mean"
                + " 0.02 periods");
        for (double bound : new double[] {1.05, 1.25, 1.5, 2.0, 2.05}) {
            compareNfdS(bound);
        }
        table.startSection("Failure detector phi accrual: normally distributed heartbeat intervals, mean 100 ms,"
                + " standard deviation 10 ms");
        for (double phi : new double[] {0.5, 1, 2, 3, 5, 8, 10, 12}) {
            comparePhiAccrual(phi);
        }
        int[] sizes = {3, 5, 8, 16, 32, 64, 128, 256};
        table.startSection("Failure detector SWIM: one member has crashed, no messages are lost");
        for (int n : sizes) {
            compareSwim(n);
        }
        table.startSection("Without failures: messages per heartbeat period");
        for (int n : sizes) {
            compareMessagesWithoutFailures(n);
        }
    }

    private static Simulation createSimulation(
            IdealCluster world, Function<Setting, Kernel<?>> kernel, int lossPpm, long seed) {
        Scenario scenario = world.toScenario();
        return new Simulation(
                scenario.conditions().with(new Conditions.Network(world.latency(), lossPpm, 0, 0, 1, true)),
                new PaperAlgorithm("detector", "detector", Map.of(), false, false, kernel).createProgram(scenario),
                Choices.unrecorded(seed));
    }

    /** Records how often false suspicions occur and how long they last, in heartbeat periods. */
    private static final class FalseSuspicionRecorder implements Checker {
        final Sample recurrences = new Sample();
        final Sample durations = new Sample();
        private final double[] wrong = new double[BATCHES];
        private final double batch;
        private double lastMistake = -1;
        private double since = -1;

        FalseSuspicionRecorder(double total) {
            batch = total / BATCHES;
        }

        @Override
        public void after(Occurrence occurrence, World world) {
            for (Notice notice : occurrence.notices()) {
                double now = (double) world.now() / ETA;
                if (notice instanceof ElectionNotice.Suspected) {
                    if (lastMistake >= 0) {
                        recurrences.add(now - lastMistake);
                    }
                    lastMistake = now;
                    since = now;
                } else if (notice instanceof ElectionNotice.Trusted && since >= 0) {
                    durations.add(now - since);
                    wrong[Math.min(BATCHES - 1, (int) (since / batch))] += now - since;
                    since = -1;
                }
            }
        }

        /** Estimates the fraction of time during which no healthy node is suspected. */
        ConfidenceInterval estimateAccuracy() {
            Sample shares = new Sample();
            for (double time : wrong) {
                shares.add(1 - time / batch);
            }
            return shares.meanWithConfidenceInterval();
        }
    }

    /**
     * Compares the simulated failure detector NFD-S (Chen, Toueg and Aguilera 2002) with the paper's predictions of how
     * often and for how long it suspects a healthy node.
     *
     * @param bound the maximum time to detect a crash, in heartbeat periods
     */
    private void compareNfdS(double bound) {
        long heartbeats = 400L * runs;
        double delta = bound - 1;
        FalseSuspicionRecorder mistakes = new FalseSuspicionRecorder(heartbeats);
        IdealCluster world =
                IdealCluster.of("nfd-s", 2).withTiming(new Latency.Exponential((long) (DELAY * ETA)), 3 * MILLI);
        createSimulation(world, setting -> new NfdS(setting, ETA, Math.round(delta * ETA)), (int) (LOSS * 1e6), seed)
                .watch(mistakes)
                .run(heartbeats * ETA);
        TheoreticalFormulas.DetectorQuality quality =
                TheoreticalFormulas.computeNfdSQuality(1, delta, LOSS, x -> Math.exp(-x / DELAY));
        String what = "crash detected within " + bound + ": ";
        table.forAlgorithm("nfd-s", 2)
                .addMean(
                        what + "mean time between false suspicions E[T_MR]",
                        quality.recurrence(),
                        mistakes.recurrences);
        table.forAlgorithm("nfd-s", 2)
                .addMean(what + "mean duration of a false suspicion E[T_M]", quality.duration(), mistakes.durations);
        table.forAlgorithm("nfd-s", 2)
                .addStatistic(
                        2,
                        what + "probability that the detector is right P_A",
                        quality.accuracy(),
                        mistakes.estimateAccuracy(),
                        BATCHES);
    }

    /** Compares the simulated phi accrual failure detector with theory, for the suspicion threshold {@code phi}. */
    private void comparePhiAccrual(double phi) {
        int times = Math.max(20, runs / 5);
        int count = 1_200;
        NormalDistribution normal = NormalDistribution.of(100, 10);
        SplittableRandom random = new SplittableRandom(seed);
        Sample silence = new Sample();
        long suspicions = 0;
        for (int run = 0; run < times; run++) {
            long[] intervals = random.doubles(count)
                    .mapToLong(share -> (long) (normal.inverseCumulativeProbability(share) * MILLI))
                    .toArray();
            long end = MILLI + Arrays.stream(intervals).sum();
            // Count false suspicions only in the second half of the run. By then the detector has seen enough heartbeat
            // intervals to estimate their distribution.
            long settled = end / 2;
            long[] found = new long[2];
            Checker watch = (occurrence, world) -> {
                boolean suspects = occurrence.notices().stream().anyMatch(ElectionNotice.Suspected.class::isInstance);
                if (suspects && world.now() >= end) {
                    found[0] = world.now() - end;
                } else if (suspects && world.now() >= settled) {
                    found[1]++;
                }
            };
            double z = TheoreticalFormulas.phiQuantile(phi);
            createSimulation(IdealCluster.of("phi", 2), setting -> new PhiAccrual(setting, intervals, 1_000, z), 0, run)
                    .watch(watch)
                    .run(end + ETA);
            silence.add(found[0] / 1e6);
            suspicions += found[1];
        }
        String at = "phi threshold " + phi + ": ";
        String wait = at + "time in ms from the last heartbeat until the node is suspected (must match the formula"
                + " within 0.5 %)";
        table.forAlgorithm("phi-accrual", 2)
                .addApproximation(
                        0.005,
                        wait,
                        TheoreticalFormulas.phiTimeout(100, 10, phi),
                        silence.meanWithConfidenceInterval(),
                        times);
        if (phi <= 3) {
            String what = at + "false suspicions per heartbeat (must match the formula within 10 %)";
            ConfidenceInterval wrong = new Proportion(suspicions, (long) times * count / 2).confidenceInterval();
            table.forAlgorithm("phi-accrual", 2).addApproximation(0.10, what, Math.pow(10, -phi), wrong, times);
        }
    }

    /**
     * Compares the simulated failure detector SWIM with theory: measures the number of probe periods until a node that
     * is down from the start is first suspected.
     */
    private void compareSwim(int n) {
        IdealCluster world = IdealCluster.of("swim", n).withDownNodes(List.of(n));
        Sample periods = new Sample();
        for (int i = 0; i < Math.max(50, Math.min(10 * runs, 40 * runs / n)); i++) {
            Simulation run = createSimulation(world, setting -> new SwimProbe(setting, ETA), 0, seed + i);
            boolean found = false;
            while (!found && run.step(Long.MAX_VALUE / 2)) {
                found = run.last().notices().stream().anyMatch(ElectionNotice.Suspected.class::isInstance);
            }
            periods.add((double) (1 + run.now() / ETA));
        }
        String what = "mean number of probe periods until the crashed member is first suspected,"
                + " 1/(1-(1-1/(n-1))^(n-1))";
        table.forAlgorithm("swim", n).addMean(what, TheoreticalFormulas.swimMeanDetectionPeriods(n), periods);
    }

    private void compareMessagesWithoutFailures(int n) {
        int periods = 10;
        Simulation everybody =
                createSimulation(IdealCluster.of("all-to-all", n), setting -> new AllToAll(setting, ETA), 0, seed);
        everybody.run(periods * ETA + ETA / 2);
        double sent = everybody.traffic().byType().get("HEARTBEAT").sent();
        table.forAlgorithm("all-to-all", n).addExactValue("heartbeats per period, n(n-1)", n * (n - 1), sent / periods);
        // Count from the third period on, because opening the connections causes additional heartbeats at the start.
        double beats = countMessages(n, 2 + periods) - countMessages(n, 2);
        table.forAlgorithm("bully, classic", n)
                .addExactValue("messages per period, n-1 (only the leader sends heartbeats)", n - 1, beats / periods);
    }

    private double countMessages(int nodes, int periods) {
        return Experiment.simulate("""
            cluster: { nodes: %1$d, safety: classic, heartbeat: 1s, timeout: 4s, initial-leader: %1$d }
            until: %2$dms
            """.formatted(nodes, 1_000 * periods + 500), seed)
                .traffic()
                .byType()
                .values()
                .stream()
                .mapToLong(count -> count.sent())
                .sum();
    }
}
