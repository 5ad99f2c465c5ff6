package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.platform.PauseHistory;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.SafetyLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseLimitsTest {
    private static final long MS = 1_000_000L;
    private static final PauseLimits DEFAULT = new PauseLimits(500 * MS, 500 * MS);

    private final PauseHistory history = new PauseHistory();
    private long now = Long.MAX_VALUE - 2_000 * MS;

    /** Each pause delays two timers. */
    private void pause(int times, long millis) {
        for (int i = 0; i < times; i++) {
            now += (200 + millis) * MS;
            history.observe(now - millis * MS, now);
            history.observe(now - (millis - 10) * MS, now + MS);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 167, 0, true", "2, 900, 0, false", "30, 166, 0, false", "3, 600, 20, true", "3, 600, 21, false"})
    void processIsStarvedWhileHarmfulPausesRecur(int times, long millis, long calmSeconds, boolean isStarved) {
        pause(times, millis);
        assertThat(DEFAULT.findStarvation(history, now + calmSeconds * 1_000 * MS)
                        .isPresent())
                .isEqualTo(isStarved);
    }

    @Test
    void loopThatNeverCatchesUpIsStarved() {
        for (int event = 0; event < 100; event++) {
            now += 20 * MS;
            history.observe(now - 400 * MS, now);
        }
        assertThat(DEFAULT.findStarvation(history, now)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "500, 500, the timeout (500 ms) and the lease (500 ms)",
        "3000, 500, the lease (500 ms)",
        "500, 3000, the timeout (500 ms)",
        "500, , the timeout (500 ms)",
        ", 1000, the lease (1000 ms)"
    })
    void onlySettingsThatAreTooLowAreNamed(Long timeout, Long lease, String named) {
        pause(4, 600);
        PauseLimits limits = new PauseLimits(
                timeout == null ? PauseLimits.NONE : timeout * MS, lease == null ? PauseLimits.NONE : lease * MS);
        assertThat(limits.findStarvation(history, now).orElseThrow().description())
                .isEqualTo(
                        "this process was paused or overloaded 4 times in the last minute, for up to 600 ms: give it more processor time or memory, or raise "
                                + named + " to 2500 ms or more on all nodes");
        assertThat(limits.describeShortLease().isPresent())
                .isEqualTo(Long.valueOf(3000).equals(timeout));
    }

    @Test
    void starvedProcessBlamesOnlyAMuchSlowerLinkOrDisk() {
        pause(3, 600);
        ElectionSettings settings = ElectionSettings.of(NodeId.of(1), Roster.of(3), SafetyLevel.LEASED);
        var starvation = DEFAULT.findStarvation(history, now);
        assertThat(TimingCheck.describeProblem(settings, 779 * MS, 700 * MS, starvation))
                .contains(starvation.orElseThrow().description());
        assertThat(TimingCheck.describeProblem(settings, MS, 2_000 * MS, starvation)
                        .orElseThrow())
                .contains("overloaded", "a disk write 2000 ms");
        assertThat(TimingCheck.describeProblem(settings, 2_000 * MS, 0, starvation)
                        .orElseThrow())
                .contains("overloaded", "a majority takes 2000 ms");
    }
}
