package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HolderIdentityTest {
    private static Duration leaseOf(long identity) {
        return Duration.ofNanos(HolderIdentity.decodeLeaseNanos(identity));
    }

    @ParameterizedTest
    @CsvSource({
        "PT0.0001S, PT0.001S",
        "PT0.6S, PT0.6S",
        "PT1.023S, PT1.023S",
        "PT1.024S, PT1.03S",
        "PT3S, PT3S",
        "PT30.001S, PT30.1S",
        "PT1H, PT1H"
    })
    void leaseIsReadableAndNeverShorter(Duration lease, Duration read) {
        assertThat(leaseOf(HolderIdentity.of(lease, -1))).isEqualTo(read);
    }

    /** Stored rows must keep their meaning. */
    @Test
    void formatIsFixed() {
        assertThat(leaseOf(0x1234_0000L | 1 << 10 | 300)).isEqualTo(Duration.ofSeconds(3));
        assertThat(leaseOf(Long.MIN_VALUE | 1 << 10 | 300)).as("release 0.3").isZero();
    }
}
