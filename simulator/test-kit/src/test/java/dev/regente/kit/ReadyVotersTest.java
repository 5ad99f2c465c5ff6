package dev.regente.kit;

import static dev.regente.kit.OperatedCluster.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.support.Seeds;
import dev.regente.support.SourceDefect;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whenever all three voters have been ready for some seconds, stopping any one leaves a leader, provided that the other
 * two reach each other and one of them may lead.
 */
@Tag("slow")
class ReadyVotersTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);
    private static final int READY_MILLIS = 3_000;
    private static final int RECOVERY_MILLIS = 20_000;

    private enum Verdict {
        NOT_READY,
        /** The other two voters do not reach each other, or neither may lead. */
        NOT_PROMISED,
        LEADER_REMAINS,
        NO_LEADER
    }

    @Test
    @Sweep
    void stoppingOneOfThreeReadyVotersLeavesALeader() {
        Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
        int[] seeds = Seeds.of(60, 1_500);
        for (int seed : seeds) {
            for (NodeId victim : VOTERS) {
                Verdict verdict = stopIfReady(runFaults(seed), victim);
                assertThat(verdict)
                        .as("seed %d, after the stop of %s", seed, victim)
                        .isNotEqualTo(Verdict.NO_LEADER);
                counts.merge(verdict, 1, Integer::sum);
            }
        }

        System.out.println("Stops of one of three voters: " + counts);
        if (!Seeds.areNew()) {
            assertThat(counts.get(Verdict.LEADER_REMAINS)).isGreaterThan(seeds.length);
            assertThat(counts.get(Verdict.NOT_READY)).isGreaterThan(seeds.length / 3);
        }
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                957_979_697, // the greeting arrives before the old connection closes
                957_980_091, // the ignoring voter was the leader, and has fallen silent
                957_980_516 // only the ignored node notices that the connection has closed
            })
    void ignoredVoterStaysUnready(int seed) {
        assertThat(runFaults(seed).areAllReady()).isFalse();
    }

    @Test
    void checkFindsAVoterThatOverlooksAMissedReplacement() {
        SourceDefect defect =
                SourceDefect.of("confirmation/IgnoringVoters", "namesOtherDisk && counts && isReported", "false");

        assertThat(defect.run(() -> IntStream.rangeClosed(1, 60)
                        .anyMatch(seed -> VOTERS.stream()
                                .anyMatch(victim -> stopIfReady(runFaults(seed), victim) == Verdict.NO_LEADER))))
                .isTrue();
    }

    /** A check of readiness that always fails would keep the promise above too. */
    @Test
    @Sweep
    void allAreReadyOnceTheLinksWorkAndTheAdviceIsFollowed() {
        for (int seed : Seeds.of(60, 1_500)) {
            OperatedCluster cluster = runFaults(seed);
            repair(cluster);

            assertThat(cluster.holdsFor(READY_MILLIS, cluster::areAllReady))
                    .as(
                            "seed %d: %s",
                            seed, VOTERS.stream().map(cluster::whyNotReady).toList())
                    .isTrue();
            assertThat(stopIfReady(cluster, VOTERS.get(seed % 3)))
                    .as("seed %d", seed)
                    .isNotEqualTo(Verdict.NO_LEADER);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring"})
    void rollingUpdateWaitsForABrokenLinkToTheLeader(String algorithm) {
        OperatedCluster cluster = startUnderNode3(algorithm);
        cluster.cut(N1, N3);

        cluster.restart(N1);
        assertThat(cluster.holdsFor(
                        RECOVERY_MILLIS,
                        () -> cluster.whyNotReady(N1).isPresent()
                                && cluster.findLeader().isPresent()))
                .isTrue();
        assertThat(cluster.whyNotReady(N1).orElseThrow())
                .contains("Check the link between this node and node 3")
                .doesNotContain("No leader");

        cluster.simulation.healAll();
        for (NodeId next : List.of(N2, N3)) {
            assertThat(cluster.await(RECOVERY_MILLIS, cluster::areAllReady)).isTrue();
            cluster.simulation.crash(next, false);
            cluster.runFor(5_000);
            assertThat(cluster.findLeader()).isPresent();
            cluster.simulation.restart(next);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring"})
    void leaderKnownByHearsayIsForgottenWhenNobodyNamesIt(String algorithm) {
        OperatedCluster cluster = startUnderNode3(algorithm);
        cluster.cut(N1, N3);
        assertThat(cluster.await(RECOVERY_MILLIS, cluster.kernel(N1)::followsByHearsay))
                .isTrue();
        assertThat(cluster.holdsFor(
                        RECOVERY_MILLIS, () -> N3.equals(cluster.kernel(N1).leader())))
                .isTrue();

        cluster.simulation.crash(N2, false);

        assertThat(cluster.await(RECOVERY_MILLIS, () -> cluster.kernel(N1).leader() == null))
                .isTrue();
    }

    @Test
    void faultsOfFollowersMakeNoOtherNodeUnready() {
        OperatedCluster cluster = startUnderNode3("bully");

        cluster.cut(N1, N2);
        assertThat(cluster.holdsFor(RECOVERY_MILLIS, cluster::areAllReady)).isTrue();
        cluster.simulation.healAll();
        cluster.replaceDisk(N1, false);
        assertThat(cluster.holdsFor(
                        RECOVERY_MILLIS,
                        () -> cluster.whyNotReady(N2).isEmpty()
                                && cluster.whyNotReady(N3).isEmpty()))
                .isTrue();
        assertThat(cluster.areAllReady()).isTrue();
    }

    private static OperatedCluster startUnderNode3(String algorithm) {
        OperatedCluster cluster = new OperatedCluster("safety: leased, algorithm: " + algorithm, 1);
        cluster.runFor(5_000);
        assertThat(cluster.findLeader()).contains(N3);
        return cluster;
    }

    /** Runs cuts, restarts, lost disks and forced replacements. Some cuts last; all nodes run at the end. */
    private static OperatedCluster runFaults(int seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        OperatedCluster cluster = new OperatedCluster(
                "algorithm: %s, safety: %s"
                        .formatted(random.nextBoolean() ? "bully" : "ring", random.nextBoolean() ? "leased" : "tokens"),
                seed);
        cluster.runFor(3_000);
        for (int faults = 1 + random.nextInt(4); faults > 0; faults--) {
            injectFault(cluster, random);
            cluster.runFor(random.nextInt(4_000));
        }
        cluster.runFor(10_000);
        return cluster;
    }

    private static void injectFault(OperatedCluster cluster, Random random) {
        List<NodeId> nodes = new ArrayList<>(VOTERS);
        Collections.shuffle(nodes, random);
        NodeId one = nodes.get(0);
        NodeId other = nodes.get(1);
        switch (random.nextInt(9)) {
            case 0 -> cluster.cut(one, other);
            case 1 -> cluster.simulation.cut(one, other);
            case 2 -> cluster.simulation.healAll();
            case 3 -> cluster.restart(one);
            case 4 -> cluster.ask(one, new ElectionAsk.Eligible(false, "it is busy"));
            case 5 -> cluster.ask(one, new ElectionAsk.HandOff(other));
            case 6 -> cluster.replaceDisk(one, random.nextBoolean());
            case 7 -> {
                cluster.simulation.crash(other, random.nextBoolean());
                cluster.replaceDisk(one, true);
                cluster.runFor(random.nextInt(3_000));
                cluster.simulation.restart(other);
            }
            default -> {
                cluster.cut(one, other);
                cluster.replaceDisk(one, true);
                cluster.runFor(random.nextInt(3_000));
                cluster.simulation.healAll();
            }
        }
    }

    private static void repair(OperatedCluster cluster) {
        cluster.simulation.healAll();
        VOTERS.forEach(each -> cluster.ask(each, new ElectionAsk.Eligible(true, "")));
        for (int round = 0; round < 3; round++) {
            for (NodeId each : VOTERS) {
                cluster.runFor(2_000);
                // The advice for two lost disks is to force one of the replacements.
                cluster.ask(each, new ElectionAsk.Replace(!cluster.kernel(each).isAdmitted()));
            }
        }
        cluster.runFor(5_000);
    }

    private static Verdict stopIfReady(OperatedCluster cluster, NodeId victim) {
        if (!cluster.holdsFor(READY_MILLIS, cluster::areAllReady)) {
            return Verdict.NOT_READY;
        }
        List<NodeId> others =
                VOTERS.stream().filter(each -> !each.equals(victim)).toList();
        if (!cluster.simulation.connected(others.get(0), others.get(1))
                || others.stream().allMatch(each -> cluster.kernel(each).whyIneligible() != null)) {
            return Verdict.NOT_PROMISED;
        }
        cluster.simulation.crash(victim, false);
        // Long enough for a leader that has lost its majority to notice.
        cluster.runFor(3_000);
        boolean hasLeader =
                cluster.await(RECOVERY_MILLIS, () -> cluster.findLeader().isPresent());
        return hasLeader ? Verdict.LEADER_REMAINS : Verdict.NO_LEADER;
    }
}
