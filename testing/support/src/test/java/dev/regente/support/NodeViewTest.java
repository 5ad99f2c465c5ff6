package dev.regente.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class NodeViewTest {

    private static final NodeView LEADER = new NodeView(2, 2, 7, true, true, _ -> true, "leads");
    private static final NodeView FOLLOWER = new NodeView(1, 2, 7, false, true, _ -> true, "follows");

    @Test
    void leaderThatAllSupportIsNamed() {
        assertThat(NodeView.awaitLeader(() -> List.of(FOLLOWER, LEADER))).isEqualTo(2);
    }

    static Stream<NodeView> oneNodePreventsAgreement() {
        return Stream.of(
                new NodeView(3, 0, 7, false, true, _ -> true, "knows no leader"),
                new NodeView(3, 1, 7, false, true, _ -> true, "follows another node"),
                new NodeView(3, 2, 6, false, true, _ -> true, "follows an earlier term"),
                new NodeView(3, 2, 7, false, false, _ -> true, "has no vote yet"),
                new NodeView(3, 2, 7, false, true, other -> other == 2, "reaches only the leader"),
                new NodeView(3, 3, 7, true, true, _ -> true, "leads too"));
    }

    @ParameterizedTest
    @MethodSource
    void oneNodePreventsAgreement(NodeView third) {
        assertThat(NodeView.findAgreedLeader(List.of(FOLLOWER, LEADER, third))).isEmpty();
    }

    @Test
    void leaderMustBeOneOfTheNodesAndAct() {
        NodeView deposed = new NodeView(2, 2, 7, false, true, _ -> true, "its lease has ended");

        assertThat(NodeView.findAgreedLeader(List.of(FOLLOWER))).isEmpty();
        assertThat(NodeView.findAgreedLeader(List.of(FOLLOWER, deposed))).isEmpty();
    }
}
