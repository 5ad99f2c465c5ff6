package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendWindowTest {
    private static final long MILLI = 1_000_000;
    private static final long EXPIRY = 10_000 * MILLI;

    private final SendWindow window = new SendWindow();
    private long now = 100 * EXPIRY;

    /** Sends bytes and a probe that is answered after this time, and returns the new size of the window. */
    private long measure(int bytes, long millis) {
        window.onBytesSent(bytes);
        window.onProbeSent(now);
        now += millis * MILLI;
        window.onProbeAnswered(now);
        return window.computeSizeBytes();
    }

    @Test
    void windowAsksForAProbeWhenHalfFullAndClosesWhenFull() {
        window.onBytesSent(SendWindow.MIN_BYTES / 2 - 1);
        assertThat(window.needsProbe()).isFalse();
        window.onBytesSent(1);
        assertThat(window.needsProbe()).isTrue();
        window.onProbeSent(now);
        assertThat(window.needsProbe()).isFalse();

        window.onBytesSent(SendWindow.MIN_BYTES / 2 - 1);
        assertThat(window.isOpen()).isTrue();
        window.onBytesSent(1);
        assertThat(window.isOpen()).isFalse();
    }

    @Test
    void probeCountsAsLostAfterTenSeconds() {
        window.onBytesSent(SendWindow.MIN_BYTES);
        window.onProbeSent(now);

        window.expireProbes(now + EXPIRY);
        assertThat(window.isOpen()).isFalse();
        window.expireProbes(now + EXPIRY + 1);
        assertThat(window.isOpen()).isTrue();
    }

    /** The window holds what travels in the round trip less 1 ms, and what waits 50 ms, but at most 32 KiB of that. */
    @ParameterizedTest
    @CsvSource({"100, 100, 8192", "10000, 100, 14900", "100000, 100, 131768", "100000, 1, 32768"})
    void sizeFollowsTheMeasuredRate(int bytes, long millis, long size) {
        assertThat(measure(bytes, millis)).isBetween(size - 1, size);
    }

    @ParameterizedTest
    @CsvSource({"15000, 150, 29800", "15100, 151, 14900"})
    void rateFallsOnlyIfTheAnswerIsMoreThanFiftyMillisecondsLate(int bytes, long millis, long size) {
        measure(20_000, 100);

        assertThat(measure(bytes, millis)).isBetween(size - 1, size);
    }

    /** The old round trip is 100 ms at 200 bytes a millisecond, and the new one 200 ms. */
    @ParameterizedTest
    @CsvSource({"9800, 16000, 11920", "9801, 16000, 24900", "9801, 16384, 24900", "9801, 18000, 13410"})
    void longerRoundTripIsBelievedAfterTenSecondsIfItMetNoQueue(long pauseMillis, int bytes, long size) {
        measure(20_000, 100);
        now += pauseMillis * MILLI;

        assertThat(measure(bytes, 200)).isBetween(size - 1, size);
    }
}
