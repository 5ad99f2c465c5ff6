package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.ClonedCluster.Instance;
import dev.regente.election.protocol.SafetyLevel;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** R13: several processes with copies of one disk never vote as one, and the one that remains gets its vote back. */
class ClonesTest {

    private static final long SETTLE_MILLIS = 6_000;

    private static ClonedCluster formed(long seed, boolean namesSessions, SplittableRandom random) {
        SafetyLevel safety = seed % 3 == 0 ? SafetyLevel.LEASED : SafetyLevel.TOKENS;
        ClonedCluster cluster = new ClonedCluster(seed % 5 == 0 ? 5 : 3, safety, seed % 2 == 0, namesSessions, random);
        cluster.connectAll();
        cluster.run(2_000);
        return cluster;
    }

    private static ClonedCluster threeNodes() {
        return formed(1, true, new SplittableRandom(1));
    }

    /** Clones of one node come and go, while connections break and all processes restart. */
    private static ClonedCluster disturbed(long seed, boolean namesSessions) {
        SplittableRandom random = new SplittableRandom(seed);
        ClonedCluster cluster = formed(seed, namesSessions, random);
        List<Instance> all = cluster.running;
        Instance first = all.get(random.nextInt(all.size()));
        for (int step = 0; step < 120; step++) {
            List<Instance> copies =
                    all.stream().filter(each -> each.id.equals(first.id)).toList();
            Instance copy = copies.get(random.nextInt(copies.size()));
            Instance any = all.get(random.nextInt(all.size()));
            switch (random.nextInt(10)) {
                case 0 -> {
                    if (copies.size() < 3) {
                        cluster.startClone(copy, true);
                    } else {
                        cluster.kill(copy);
                    }
                }
                case 1 -> cluster.restart(any);
                case 2 -> cluster.isolate(any);
                case 3 -> cluster.disconnect(copy, any);
                case 4 -> cluster.connect(any, all.get(random.nextInt(all.size())));
                case 5 -> {
                    copies.forEach(cluster::isolate);
                    all.forEach(other -> cluster.connect(copy, other));
                }
                case 6, 7 -> {
                    copies.forEach(each -> cluster.disconnect(each, any));
                    cluster.connect(copy, any);
                }
                default -> cluster.connect(copy, any);
            }
            cluster.run(random.nextBoolean() ? random.nextInt(60) : random.nextInt(1_200));
        }
        List<Instance> copies =
                all.stream().filter(each -> each.id.equals(first.id)).toList();
        Instance survivor = copies.get(random.nextInt(copies.size()));
        copies.stream().filter(each -> !each.equals(survivor)).forEach(cluster::kill);
        return cluster;
    }

    private static void assertHeals(ClonedCluster cluster, Instance survivor, String run) {
        cluster.connectAll();
        cluster.run(SETTLE_MILLIS);
        assertThat(cluster.running)
                .as(run)
                .allSatisfy(
                        each -> assertThat(each.kernel.findNonVotingReason()).isNull());
        int spare = cluster.running.size() / 2;
        cluster.running.stream()
                .filter(each -> !each.equals(survivor))
                .limit(spare)
                .toList()
                .forEach(cluster::kill);
        cluster.run(2 * SETTLE_MILLIS);
        assertThat(cluster.leaders()).as(run).hasSize(1);
        assertThat(cluster.violations).as(run).isEmpty();
    }

    @Test
    @Tag("slow")
    @Sweep
    void randomClonesRepeatNoTokenAndLockNobodyOut() {
        // The rarest known defect, a waiting vote that leaves with the raised boot number, shows at seed 135.
        int[] seeds = Seeds.of(250, 1_000);
        int returns = 0;
        for (int seed : seeds) {
            ClonedCluster cluster = disturbed(seed, true);
            assertHeals(cluster, cluster.running.get(cluster.running.size() - 1), "seed " + seed);
            returns += cluster.returns > 0 ? 1 : 0;
        }
        if (!Seeds.areNew()) {
            assertThat(returns).isGreaterThan(seeds.length * 9 / 10);
        }
    }

    @Test
    void bootNumbersAloneLetClonesVoteAsOne() {
        assertThat(IntStream.rangeClosed(1, 1_000)
                        .anyMatch(seed -> !disturbed(seed, false).violations.isEmpty()))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void originalWaitsForAllVotersAndPassesTheBootOfItsClone(boolean isRecognised) {
        ClonedCluster cluster = threeNodes();
        Instance first = cluster.running.get(0);
        Instance original = cluster.running.get(2);
        cluster.isolate(original);
        Instance clone = cluster.startClone(original, isRecognised);
        cluster.connect(clone, first);
        cluster.connect(clone, cluster.running.get(1));
        cluster.run(SETTLE_MILLIS);
        assertThat(clone.kernel.findNonVotingReason()).isNull();
        cluster.kill(clone);

        cluster.connect(original, first);
        cluster.run(SETTLE_MILLIS);
        assertThat(cluster.returns).isOne();
        assertThat(original.kernel.findNonVotingReason()).contains("waits for the records of [n2]");
        assertThat(original.kernel.termRecord().boot())
                .isGreaterThan(clone.kernel.termRecord().boot());
        assertHeals(cluster, original, "after the clone");
    }

    @Test
    void restartOfOriginalDoesNotHideCloneWithTheSameBoot() {
        ClonedCluster cluster = threeNodes();
        Instance original = cluster.running.get(2);
        cluster.kill(original);
        Instance clone = cluster.startClone(original, false);
        cluster.connectAll();
        cluster.run(SETTLE_MILLIS);
        cluster.kill(clone);

        Instance restarted = cluster.restart(original);
        assertThat(restarted.kernel.termRecord().boot())
                .isEqualTo(clone.kernel.termRecord().boot());
        cluster.connect(restarted, cluster.running.get(0));
        cluster.run(SETTLE_MILLIS);
        assertThat(restarted.kernel.findNonVotingReason()).contains("waits for the records of [n2]");
        assertHeals(cluster, restarted, "after the clone");
    }

    @Test
    void connectionWithoutMessagesSupersedesNobody() {
        ClonedCluster cluster = threeNodes();
        Instance original = cluster.running.get(2);
        cluster.isolate(original);
        Instance silent = cluster.startClone(original, false);
        cluster.connect(silent, cluster.running.get(0));
        cluster.kill(silent);
        assertHeals(cluster, original, "after the greeting");
        assertThat(cluster.returns).isZero();
    }

    @Test
    void restartIsNoClone() {
        ClonedCluster cluster = threeNodes();
        Instance restarted = cluster.restart(cluster.running.get(2));
        assertHeals(cluster, restarted, "after the restart");
        assertThat(cluster.returns).isZero();
    }
}
