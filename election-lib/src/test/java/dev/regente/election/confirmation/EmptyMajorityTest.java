package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.EditedCluster.MILLI;
import static dev.regente.election.confirmation.EditedCluster.SECOND;

import dev.regente.election.confirmation.EditedCluster.Kind;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts a majority of empty nodes beside voters that answer their reports at once, but connect later (rule F2). */
class EmptyMajorityTest {
    private static final boolean LONG = Boolean.getBoolean("regente.long");
    private static final List<Integer> THREE = List.of(1, 2, 3);
    private static final List<Integer> FIVE = List.of(1, 2, 3, 4, 5);

    private static long[] listSeeds() {
        long first = Seeds.areNew() ? Seeds.first() : 0;
        return LongStream.range(first, first + (LONG ? 60 : 4)).toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "DISKLESS, NONE",
        "PLAIN, ORDINARY",
        "PLAIN, REPLACEMENT",
        "WITH_LOG, ORDINARY",
        "FIXED_ATTACHMENT, ORDINARY",
        "NAMED_ELECTIONS, ORDINARY"
    })
    @Sweep
    void emptyMajorityFoundsNothingBesideSurvivors(Kind kind, FoundingSettings.Disk declared) {
        for (long seed : listSeeds()) {
            List<Integer> voters = seed / 2 % 2 == 0 ? THREE : FIVE;
            EditedCluster cluster = new EditedCluster(kind, seed % 2 == 1, seed);
            new RandomOperator(cluster, seed).restartAll(voters);
            // The survivors must have met the disks in the second named election too, which opens within 3 s.
            cluster.run(2 * SECOND);
            List<Integer> shuffled = new ArrayList<>(voters);
            Collections.shuffle(shuffled, new Random(cluster.random.nextLong()));
            List<Integer> lost = shuffled.subList(voters.size() / 2, voters.size());
            for (int machine : lost) {
                cluster.wipe(machine);
                cluster.disks.put(machine, new EditedCluster.Disk(100 + machine, declared));
            }
            // At their second start, the empty nodes may have stored that they have known a leader.
            for (int start = 0; start < 2; start++) {
                lost.forEach(cluster::stop);
                cluster.nodes().forEach(each -> each.delayConnections(cluster.random.nextLong(1500 * MILLI)));
                lost.forEach(machine -> cluster.start(machine, voters, false));
                cluster.run(8 * SECOND);
                if (kind == Kind.DISKLESS) {
                    cluster.check(cluster.areReadyVoters(voters), "the survivors accept the new processes");
                } else {
                    cluster.check(lost.stream().noneMatch(each -> isAdmitted(cluster, each)), "no empty disk votes");
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void majorityFoundsAtOnceIfAllVotersAreNew(Kind kind) {
        EditedCluster cluster = new EditedCluster(kind, false, 0);
        THREE.forEach(machine -> cluster.start(machine, THREE, false));
        cluster.running.get(3).delayConnections(5 * SECOND);
        cluster.run(SECOND);
        cluster.check(isAdmitted(cluster, 1) && isAdmitted(cluster, 2), "the connected nodes vote");
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void disklessNodesThatHaveSeenASurvivorFoundAgainOnceItHasRestartedToo(int survivor) {
        EditedCluster cluster = new EditedCluster(Kind.DISKLESS, false, 0);
        new RandomOperator(cluster, 0).restartAll(THREE);
        List<Integer> others = List.of(2, 4 - survivor);
        cluster.running.get(survivor).delayConnections(5 * SECOND);
        others.forEach(machine -> cluster.start(machine, THREE, false));
        cluster.run(500 * MILLI);
        cluster.stop(survivor);
        cluster.run(4 * SECOND);
        cluster.check(cluster.leaders().isEmpty(), "the survivor might only be cut off");
        cluster.start(survivor, THREE, false);
        cluster.run(4 * SECOND);
        cluster.check(cluster.areReadyVoters(THREE), "all three vote");
    }

    /** Judges the election that is open from the start. One that opens later is an exception in {@code recovery.md}. */
    private static boolean isAdmitted(EditedCluster cluster, int machine) {
        return cluster.running.get(machine).election.termRecord().disk().admitted();
    }
}
