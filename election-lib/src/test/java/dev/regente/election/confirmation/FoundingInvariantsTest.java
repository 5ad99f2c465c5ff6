package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.EditedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.confirmation.EditedCluster.Kind;
import dev.regente.election.confirmation.FoundingInvariants.Entry;
import dev.regente.election.confirmation.FoundingInvariants.Exemption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants defects that the {@link FoundingInvariants} must report, and that no {@link Exemption} may excuse. */
class FoundingInvariantsTest {
    private static final String MIXED_LOGS = "the logs of two clusters never mix";
    private static final String FOUNDED_BESIDE_MEMBER = "nothing is founded beside a listed member";
    private static final List<Integer> ONE = List.of(1);
    private static final List<Integer> THREE = List.of(1, 2, 3);

    @ParameterizedTest
    @EnumSource(names = {"WITH_LOG", "RESTORED", "FIXED_ATTACHMENT"})
    void foreignEntryIsReported(Kind kind) {
        EditedCluster cluster = found(kind, THREE);
        cluster.disks.get(1).last = new Entry(0, null);
        assertBreaks(cluster, MIXED_LOGS);
    }

    @Test
    void secondClusterExcusesNoForeignEntry() {
        EditedCluster cluster = found(Kind.FIXED_ATTACHMENT, THREE);
        cluster.invariants.exempt(Exemption.FOUNDED_APART);
        cluster.disks.get(1).last = new Entry(0, null);
        assertBreaks(cluster, MIXED_LOGS);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DISKLESS")
    void newNodesThatFoundBesideAMemberAreReported(Kind kind) {
        EditedCluster cluster = found(kind, ONE);
        startNewNodesThatTakeTheMemberForNew(cluster);
        assertBreaks(cluster, FOUNDED_BESIDE_MEMBER);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DISKLESS")
    void replacementsThatFoundBesideAMemberAreReported(Kind kind) {
        EditedCluster cluster = found(kind, ONE);
        cluster.declaresReplacement = Set.of(2, 3);
        startNewNodesThatTakeTheMemberForNew(cluster);
        assertBreaks(cluster, FOUNDED_BESIDE_MEMBER);
    }

    @Test
    void runThatWasDrawnWithoutExceptionsGetsNoExemption() {
        EditedCluster cluster = found(Kind.PLAIN, ONE);
        cluster.invariants.allowsExemptions = false;
        List.of(2, 3).forEach(machine -> cluster.start(machine, List.of(2, 3), false));
        assertBreaks(cluster, "a careful operator never causes FOUNDED_APART");
    }

    private static EditedCluster found(Kind kind, List<Integer> voters) {
        EditedCluster cluster = new EditedCluster(kind, false, 0);
        new RandomOperator(cluster, 0).restartAll(voters);
        cluster.run(3 * SECOND);
        return cluster;
    }

    /** Node 1 answers with an empty directory, while the checks see its own. */
    private static void startNewNodesThatTakeTheMemberForNew(EditedCluster cluster) {
        EditedCluster.Disk own = cluster.disks.get(1);
        cluster.wipe(1);
        THREE.forEach(machine -> cluster.start(machine, THREE, false));
        cluster.running.get(1).delayConnections(20 * SECOND);
        cluster.disks.put(1, own);
    }

    private static void assertBreaks(EditedCluster cluster, String promise) {
        assertThatThrownBy(() -> cluster.run(10 * SECOND)).hasMessageStartingWith(promise);
    }
}
