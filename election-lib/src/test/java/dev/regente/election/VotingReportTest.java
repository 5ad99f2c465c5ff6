package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.NonVoting;
import dev.regente.election.confirmation.NonVoting.Cause;
import dev.regente.election.kernel.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class VotingReportTest {
    private static final List<NodeId> TWO = List.of(NodeId.of(2));

    private static VotingState describe(Cause cause, List<NodeId> nodes, boolean hasNamedElections) {
        return VotingReport.describe(new NonVoting(cause, nodes, TWO, 1, "it was told so"), hasNamedElections);
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void everyCauseImpairsTheNodeAndHasPlainWords(Cause cause) {
        assertThat(describe(cause, TWO, false).isImpaired()).isTrue();
        assertThat(describe(cause, TWO, true).description()).isNotEmpty().doesNotContain("n2", "[", "node replace");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            UNKNOWN | 'regente node replace' on this | replacesLostDisk() on this
            NEW | away, and run 'regente node replace' | away, and run the application with replacesLostDisk()
            REPLACES | 'regente node replace' also on node 2 | replacesLostDisk() also on node 2
            REPLACES_WITH_OTHERS_LOST | 'regente node replace --force' on one | replacesLostDiskRiskingRepeatedTokens() on one
            RESTORED_AMONG_TWO | 'regente node replace --force' on its | replacesLostDiskRiskingRepeatedTokens() on its
            RESTORED_ONLY_VOTER | and run 'regente node replace --force' | and run the application with replacesLostDiskRisking
            REPLACES_AMONG_TWO | a newer list from node 2 | replacesLostDiskRiskingRepeatedTokens() on its
            """)
    void remedyForALostDiskFitsTheKindOfNode(Cause cause, String single, String named) {
        assertThat(describe(cause, TWO, false).description()).contains(single);
        assertThat(describe(cause, TWO, true).description()).contains(named);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTORED_ONLY_VOTER", "EMPTY_ONLY_VOTER"})
    void onlyVoterThatWaitsSaysHowToKeepTheLastCopy(Cause cause) {
        assertThat(describe(cause, TWO, false).description())
                .contains("may exist only on node 2", "'regente node force-alone' there")
                .doesNotContainIgnoringCase("erase", "delete", " away");
    }

    @Test
    void newDiskIsNormalAndWipedDiskHasRemedy() {
        NonVoting newDisk = new NonVoting(Cause.NEW, List.of(NodeId.of(2), NodeId.of(3)), List.of(), 0, "");
        assertThat(VotingReport.describe(newDisk, false).description())
                .isEqualTo(
                        "its data directory is new, and it is waiting to hear from nodes 2 and 3. This is normal on a"
                                + " first start. If the cluster has had a leader already, nodes 2 and 3 must run before this node can vote");
        assertThat(describe(Cause.UNKNOWN, TWO, false).description())
                .isEqualTo("its data directory was wiped or replaced (the old one is known to node 2). Restore the old"
                        + " directory, or run 'regente node replace' on this node, or remove this node and add it with a new number."
                        + " But if this node never had another directory, a different cluster of this name lists its"
                        + " address: remove it there, and do not replace it");
    }

    @Test
    void restoredNodeBesideAnOldOneSaysHowToFinishTheRestore() {
        assertThat(describe(Cause.EARLIER_CLUSTER, TWO, false).description())
                .contains("node 2", "Restore the same backup there too", "restart the restored nodes")
                .doesNotContain("wiped");
    }

    @Test
    void waitForAnEarlierLeaseEndsWithoutAnEvent() {
        VotingReport report = new VotingReport(null, true, 500, "");
        assertThat(report.toState(499, false).kind()).isEqualTo(VotingState.Kind.EARLIER_LEASE);
        assertThat(report.toState(500, false).kind()).isEqualTo(VotingState.Kind.VOTING);
    }
}
