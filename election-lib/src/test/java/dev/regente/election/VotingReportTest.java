package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.NonVoting;
import dev.regente.election.confirmation.NonVoting.Cause;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.ShellWords;
import dev.regente.election.runtime.OperatorCommands;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class VotingReportTest {
    private static final List<NodeId> TWO = List.of(NodeId.of(2));

    private static final String OPTIONS = " --cluster orders --id 1 --peers 1=127.0.0.1:7101,2=127.0.0.1:7102 --data "
            + ShellWords.quote(Path.of("n1")) + " --safety leased'";

    private static OperatorCommands createCommands(boolean hasNamedElections) {
        Election election = Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:7101,2=127.0.0.1:7102")
                .data(Path.of("n1"))
                .build();
        return election.local().options.createCommands(election.config(), hasNamedElections);
    }

    private static VotingState describe(Cause cause, List<NodeId> nodes, boolean hasNamedElections) {
        return VotingReport.describe(
                new NonVoting(cause, nodes, TWO, 0, "it was told so"), createCommands(hasNamedElections));
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void everyCauseImpairsTheNodeAndHasPlainWords(Cause cause) {
        assertThat(describe(cause, TWO, false).isImpaired()).isTrue();
        assertThat(describe(cause, TWO, true).description()).isNotEmpty().doesNotContain("n2", "[", "node replace");
        assertThat(describe(cause, TWO, false).description().replaceAll("'regente [^']*'", ""))
                .hasSizeLessThan(450);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            UNKNOWN | or run 'regente node replace OPTIONS | or run the application with replacesLostDisk()
            STALE | away, and run 'regente node replace OPTIONS | away, and run the application with replacesLostDisk()
            NEW | away, and run 'regente node replace OPTIONS | away, and run the application with replacesLostDisk()
            REPLACES | 'regente node replace' also on node 2 | replacesLostDisk() also on node 2
            REPLACES_WITH_OTHERS_LOST | 'regente node replace --force OPTIONS | replacesLostDiskRiskingRepeatedTokens()
            RESTORED_AMONG_TWO | 'regente node replace --force OPTIONS | replacesLostDiskRiskingRepeatedTokens()
            RESTORED_ONLY_VOTER | and run 'regente node replace --force OPTIONS | and run the application with replacesLostDiskRisking
            REPLACES_AMONG_TWO | a newer list from node 2 | replacesLostDiskRiskingRepeatedTokens()
            """)
    void remedyForALostDiskFitsTheKindOfNode(Cause cause, String single, String named) {
        assertThat(describe(cause, TWO, false).description()).contains(single.replace(" OPTIONS", OPTIONS));
        assertThat(describe(cause, TWO, true).description()).contains(named);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTORED_ONLY_VOTER", "EMPTY_ONLY_VOTER"})
    void onlyVoterThatWaitsSaysHowToKeepTheLastCopy(Cause cause) {
        assertThat(describe(cause, TWO, false).description())
                .contains("may exist only on node 2", "force-alone", "One voter")
                .doesNotContainIgnoringCase("erase", "delete", " away");
    }

    @Test
    void newDiskIsNormalAndWipedDiskHasRemedy() {
        NonVoting newDisk = new NonVoting(Cause.NEW, List.of(NodeId.of(2), NodeId.of(3)), List.of(), 0, "");
        assertThat(VotingReport.describe(newDisk, createCommands(false)).description())
                .isEqualTo(
                        "its data directory is new, and it is waiting to hear from nodes 2 and 3. This is normal on a"
                                + " first start. If the cluster has had a leader already, nodes 2 and 3 must run before this node can vote");
        assertThat(describe(Cause.UNKNOWN, TWO, false).description())
                .isEqualTo(
                        "its data directory was wiped or replaced (the old one is known to node 2). Stop this node, and put"
                                + " the old directory back, or run 'regente node replace" + OPTIONS
                                + ". But if it never had another directory, a different cluster of this name lists its"
                                + " address: remove it there");
    }

    @ParameterizedTest
    @CsvSource({
        "REPLACES, 0, false",
        "REPLACES, 1, true",
        "REPLACES_WITH_OTHERS_LOST, 0, false",
        "REPLACES_WITH_OTHERS_LOST, 2, true"
    })
    void totalLossIsMentionedOnlyWithoutASurvivor(Cause cause, int lostWithoutSurvivor, boolean isMentioned) {
        NonVoting waiting =
                new NonVoting(cause, List.of(NodeId.of(2), NodeId.of(3)), List.of(), lostWithoutSurvivor, "");
        assertThat(VotingReport.describe(waiting, createCommands(false))
                        .description()
                        .contains("force-alone"))
                .isEqualTo(isMentioned);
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
        assertThat(report.toState(499, createCommands(false)).kind()).isEqualTo(VotingState.Kind.EARLIER_LEASE);
        assertThat(report.toState(500, createCommands(false)).kind()).isEqualTo(VotingState.Kind.VOTING);
    }
}
