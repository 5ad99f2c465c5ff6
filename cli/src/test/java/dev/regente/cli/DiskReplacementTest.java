package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Explanation;
import org.junit.jupiter.api.Test;

class DiskReplacementTest {
    private static Explanation state(long millisAgo) {
        return Explanation.of("no-leader")
                .with("mute", "replaces a lost disk: waits for the records of [n2, n3]")
                .with("inWords", "it is replacing a lost disk, and is waiting to hear from nodes 2 and 3")
                .with("latelyMillisAgo", millisAgo)
                .with("n2", "connected")
                .with("n3", "it has not connected yet");
    }

    @Test
    void waitReasonNamesCauseAndIgnoresElapsedTime() {
        assertThat(DiskReplacement.describeWaitReason(state(4)))
                .isEqualTo(
                        "it is replacing a lost disk, and is waiting to hear from nodes 2 and 3; node 3: it has not connected yet")
                .isEqualTo(DiskReplacement.describeWaitReason(state(104)));
    }

    @Test
    void nodeThatDoesNotAnswerIsStillWaiting() {
        assertThat(DiskReplacement.describeWaitReason(Explanation.of("does-not-answer")))
                .isNotEmpty();
    }

    @Test
    void refusalNamesTheLikelyMistakeFirstAndItsReasonOnce() {
        assertThat(DiskReplacement.describeRefusal(state(4))).isEmpty();
        Explanation refused = state(4).with("n4", "it refused: other safety").with("n5", "refused: other safety");
        assertThat(DiskReplacement.describeRefusal(refused).orElseThrow())
                .startsWith("check that this command has the node's usual options")
                .containsOnlyOnce("other safety");
    }

    @Test
    void admittedNodeWaitsForNothing() {
        assertThat(DiskReplacement.describeWaitReason(
                        Explanation.of("follows").with("leader", "n3").with("n1", "closed")))
                .isEmpty();
    }
}
