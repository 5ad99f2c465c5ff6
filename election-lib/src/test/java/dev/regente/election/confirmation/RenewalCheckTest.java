package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When a leader that has just renewed its term does so again. */
class RenewalCheckTest {
    private enum News {
        REFUSED_HEARTBEAT,
        TERM_FLOOR
    }

    private final ScriptedKernel node = new ScriptedKernel();

    private void leadWithRenewedTerm(SafetyLevel safety) {
        node.settings = RoundTimes.settings(N3, Roster.of(3), safety);
        node.start(admitted());
        node.lead();
        node.effects.pass(10);
        assertThat(renewsAfter(News.REFUSED_HEARTBEAT, 2))
                .as("the first renewal")
                .isTrue();
        node.receive(1, new VoteGranted(1, 3));
        node.acknowledge(1, 3);
        assertThat(node.kernel.token()).isEqualTo(3);
        node.effects.pass(10);
    }

    private boolean renewsAfter(News news, long higherTerm) {
        if (news == News.TERM_FLOOR) {
            node.ask(new ElectionAsk.TermFloor(higherTerm));
        } else {
            node.receive(2, new HeartbeatNack(1, node.kernel.token(), higherTerm, 0));
        }
        return node.reasons.contains("renews") || renewsAtNextHeartbeat();
    }

    private boolean renewsAtNextHeartbeat() {
        node.fire(Leader.HEARTBEAT);
        return node.reasons.contains("renews");
    }

    @ParameterizedTest
    @EnumSource
    void secondRenewalWaitsForAMajorityThatStillFollows(News news) {
        leadWithRenewedTerm(SafetyLevel.TOKENS);
        assertThat(renewsAfter(news, 4)).isFalse();
        assertThat(renewsAtNextHeartbeat()).isFalse();

        node.acknowledge(1, 3);
        node.effects.pass(10);
        assertThat(renewsAfter(news, 4)).as("the same news again").isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void stableLeaderRenewsAtOnce(News news) {
        leadWithRenewedTerm(SafetyLevel.TOKENS);
        node.fire(RoleChanges.STABLE);
        assertThat(renewsAfter(news, 4)).isTrue();
    }

    @Test
    void leaderWithALeaseRenewsAtOnce() {
        leadWithRenewedTerm(SafetyLevel.LEASED);
        assertThat(renewsAfter(News.TERM_FLOOR, 4)).isTrue();
    }
}
