package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.ElectionSettings.Times;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramLeaseTest {
    private static final Duration HEARTBEAT = Duration.ofMillis(100);

    private static Duration trustedPartOf(Duration lease) {
        Times usual = Times.USUAL;
        return Duration.ofNanos(new Times(
                        usual.heartbeatNanos(),
                        usual.timeoutNanos(),
                        lease.toNanos(),
                        usual.driftPpm(),
                        usual.marginNanos())
                .ownLeaseNanos());
    }

    @ParameterizedTest
    @CsvSource({"false, 5000", "true, 15000"})
    void defaultGraceHasTheDocumentedLease(boolean usesLeaseStore, long millis) {
        assertThat(new ProgramLease(Duration.ofSeconds(2), HEARTBEAT, usesLeaseStore).usual())
                .hasMillis(millis);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 15, 30, 600})
    void programHasItsGraceLeftUntilTheNextRenewal(long graceSeconds) {
        Duration grace = Duration.ofSeconds(graceSeconds);
        Duration stop = grace.plus(LeaderOnlyProgram.MARGIN);
        Duration withVoters = new ProgramLease(grace, HEARTBEAT, false).shortest();
        ProgramLease withStore = new ProgramLease(grace, HEARTBEAT, true);

        assertThat(trustedPartOf(withVoters).minus(HEARTBEAT)).isGreaterThan(stop);
        assertThat(trustedPartOf(withStore.shortest())
                        .minus(withStore.shortest().dividedBy(3)))
                .isGreaterThan(stop);
        assertThat(trustedPartOf(withStore.usual()).minus(withStore.usual().dividedBy(3)))
                .as("with an outage of 5 s")
                .isGreaterThan(stop.plusMillis(4_990));
    }
}
