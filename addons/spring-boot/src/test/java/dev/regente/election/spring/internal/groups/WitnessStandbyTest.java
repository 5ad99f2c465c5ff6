package dev.regente.election.spring.internal.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Eligibility;
import dev.regente.election.Leadership;
import dev.regente.election.kernel.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The lease is 3 s. */
class WitnessStandbyTest {
    private long seconds;
    private final WitnessStandby standby =
            new WitnessStandby("mail", Duration.ofSeconds(3), () -> true, () -> seconds * 1_000_000_000);

    private void seeTerm(long term) {
        standby.onLeaderChanged(new Leadership(
                term == 0 ? Optional.empty() : Optional.of(NodeId.of(2)), term, false, true, Instant.EPOCH));
    }

    private boolean isCandidateAfter(long more) {
        seconds += more;
        return standby.check().equals(Eligibility.eligible());
    }

    @Test
    void witnessWaitsThreeLeasesAfterItsStartAndAfterEachLeader() {
        for (int term = 1; term <= 2; term++) {
            assertThat(isCandidateAfter(8)).isFalse();
            assertThat(isCandidateAfter(1)).isTrue();
            seeTerm(term);
            assertThat(isCandidateAfter(0)).isFalse();
            assertThat(isCandidateAfter(60)).isFalse();
            seeTerm(0);
        }
    }

    @Test
    void leaderThatIsLostAgainAndAgainCountsOnlyOnceItLasts() {
        seeTerm(1);
        for (int poll = 1; poll <= 9; poll++) {
            seeTerm(0);
            seeTerm(1);
            assertThat(isCandidateAfter(1)).isEqualTo(poll == 9);
        }
        assertThat(isCandidateAfter(2)).isFalse();
    }
}
