package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Lead;
import dev.regente.election.NotLeaderException;
import dev.regente.election.RevokeReason;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Program.Routed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SimulatedElectionTest {
    private static final NodeId SELF = NodeId.of(1);

    private long now;
    private final SimulatedElection election = new SimulatedElection(SELF, () -> now);

    @BeforeEach
    void leadUntil100() {
        election.onNotice(new ElectionNotice.LeadUntil(7, 100), 0);
        election.onNotice(new ElectionNotice.LeaderChanged(SELF, 7, false, ""), 0);
        election.onNotice(new ElectionNotice.Elected(7), 0);
    }

    @Test
    void leaseRunsOnTheVirtualClockAndIsExtended() {
        Lead lead = election.lead().orElseThrow();
        now = 60;
        assertThat(lead.remaining()).isEqualTo(Duration.ofNanos(40));
        election.onNotice(new ElectionNotice.LeadUntil(7, 160), now);
        assertThat(lead.remaining()).isEqualTo(Duration.ofNanos(100));
        assertThat(election.awaitLeader(Duration.ofSeconds(1)).self()).isTrue();
    }

    @Test
    void leaseEndsWithoutANoticeAndStaysOver() {
        now = 100;
        assertThat(election.isLeader()).isFalse();
        assertThat(election.leadership().leader()).isEmpty();
        assertThatThrownBy(() -> election.runIfLeader(token -> {})).isInstanceOf(NotLeaderException.class);

        assertThat(election.onNotice(new ElectionNotice.LeadUntil(7, 200), now))
                .extracting(Routed::ask)
                .containsExactly(new ElectionAsk.Expired(7));
        assertThat(election.isLeader()).isFalse();
    }

    @Test
    void leadershipEndsBeforeItsCallbackRuns() {
        List<RevokeReason> reasons = new ArrayList<>();
        election.onRevoked((lead, reason) -> reasons.add(reason));
        Lead lead = election.lead().orElseThrow();

        election.onNotice(new ElectionNotice.Revoked(7, ElectionNotice.Reason.HANDED_OFF), 0);

        assertThat(lead.isValid()).isFalse();
        assertThat(reasons).isEmpty();
        election.runNextCallback();
        assertThat(reasons).containsExactly(RevokeReason.HANDED_OFF);
    }
}
