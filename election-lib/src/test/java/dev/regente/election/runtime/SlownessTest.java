package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.SafetyLevel;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlownessTest {
    private static final long MS = 1_000_000L;

    private static Optional<String> describe(SafetyLevel safety, long timeout, long lease, long roundTrip, long write) {
        ElectionSettings settings =
                ElectionSettings.of(NodeId.of(1), Roster.of(3), safety).withTimes(100 * MS, timeout * MS, lease * MS);
        return TimingCheck.describeProblem(settings, roundTrip * MS, write * MS);
    }

    @ParameterizedTest
    @CsvSource({
        "TOKENS, 500, 500, 399, 0",
        "TOKENS, 3000, 500, 600, 0",
        "LEASED, 500, 600, 389, 0",
        "LEASED, 500, 600, 1, 300"
    })
    void timesThatFitAreNoProblem(SafetyLevel safety, long timeout, long lease, long roundTrip, long write) {
        assertThat(describe(safety, timeout, lease, roundTrip, write)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TOKENS |  500 |  500 | 400 |    0 | 400 ms                       | the timeout (500 ms)                        |  800
            LEASED |  500 | 3000 | 600 |    0 | 600 ms                       | the timeout (500 ms)                        | 1100
            LEASED | 3000 |  500 | 390 |    0 | 390 ms                       | the lease (500 ms)                          |  800
            LEASED |  500 |  600 |   1 | 2000 | 1 ms and a disk write 2000 ms | the timeout (500 ms) and the lease (600 ms) | 4200
            LEASED | 3000 |  500 | 600 |    0 | 600 ms                       | the lease (500 ms) and any shorter timeout  | 1100
            """)
    void timesAndSettingsAreNamed(
            SafetyLevel safety,
            long timeout,
            long lease,
            long roundTrip,
            long write,
            String times,
            String settings,
            long advised) {
        assertThat(describe(safety, timeout, lease, roundTrip, write).orElseThrow())
                .startsWith("a round trip to a majority takes " + times
                        + ", which is too slow with a heartbeat of 100 ms: raise " + settings + " to " + advised
                        + " ms or more on all nodes");
        assertThat(describe(safety, advised, advised, roundTrip, write)).isEmpty();
        assertThat(advised).as("L1's condition for disks").isGreaterThan(2 * write);
    }

    /** These times worked when leases allowed for a drift of only 1 %. */
    @Test
    void leaseThatDriftMakesTooShortNamesItsTrustedPart() {
        assertThat(describe(SafetyLevel.LEASED, 500, 500, 350, 0).orElseThrow())
                .contains("raise the lease (500 ms) to 700 ms", "a leader trusts only 407 ms of the present lease");
    }
}
