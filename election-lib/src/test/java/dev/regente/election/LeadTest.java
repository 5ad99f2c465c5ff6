package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leadership of one second, on clocks that the test sets. The monotonic clock overflows during it. */
class LeadTest {
    private static final long MILLI = 1_000_000;

    private long nanos = Long.MAX_VALUE - 500 * MILLI;
    private long wallMillis = 1_700_000_000_000L;
    private final Lead lead = new Lead(7, nanos + 1_000 * MILLI, () -> nanos, () -> wallMillis);

    private void pass(long monotonic, long wall) {
        nanos += monotonic * MILLI;
        wallMillis += wall;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "time passes, 999, 999, 1",
        "the lease ends, 1000, 1000, 0",
        "the machine was suspended, 1, 60000, 0",
        "the wall clock was corrected a little, 999, 1019, 1",
        "the wall clock is past its tolerance, 999, 1020, 0",
        "the wall clock was set back, 1000, -60000, 0"
    })
    void endsOnWhicheverClockIsAhead(String what, long monotonic, long wall, long leftMillis) {
        pass(monotonic, wall);

        assertThat(lead.remaining()).isEqualTo(Duration.ofMillis(leftMillis));
        assertThat(lead.isValid()).isEqualTo(leftMillis > 0);
    }

    @Test
    void extensionMovesTheEndOnBothClocks() {
        pass(900, 900);
        assertThat(lead.extend(nanos + 1_000 * MILLI)).isTrue();
        pass(900, 900);

        assertThat(lead.remaining()).isEqualTo(Duration.ofMillis(100));
        pass(0, 200);
        assertThat(lead.isValid()).isFalse();
    }

    @Test
    void endThatWasSeenIsFinal() {
        pass(0, 5_000);
        assertThat(lead.isValid()).isFalse();
        pass(0, -5_000);

        assertThat(lead.extend(nanos + 1_000 * MILLI)).isFalse();
        assertThat(lead.isValid()).isFalse();
    }

    @Test
    void leaseOutlastsALeaderThatStepsDown() {
        assertThat(lead.extend(nanos + 2_000 * MILLI)).isTrue();
        assertThat(lead.extend(nanos + 100 * MILLI)).isTrue();
        lead.end();

        assertThat(lead.isValid()).isFalse();
        assertThat(lead.leaseLeftNanos()).isEqualTo(2_000 * MILLI);
    }
}
