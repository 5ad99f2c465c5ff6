package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader sends ten heartbeats per second, and its clock is corrected from the fifth second on. */
class ClockDriftDetectorTest {
    private static final long MS = 1_000_000L;

    /** Returns by how many ppm the sender's clock is slower, as first reported; 0 if nothing is reported. */
    private static long firstReportedPpm(double slowerPpm, int seconds, long delayMillis, long growsMillis) {
        SplittableRandom random = new SplittableRandom(7);
        ClockDriftDetector rate = new ClockDriftDetector(20_000);
        double sent = Long.MAX_VALUE / 3.0;
        long now = Long.MAX_VALUE - 20_000 * MS;
        for (int beat = 0; beat < 600; beat++) {
            boolean corrected = beat >= 50 && beat < 50 + 10 * seconds;
            sent += 100 * MS * (1 - (corrected ? slowerPpm / 1e6 : 0));
            now += 100 * MS;
            long delay = random.nextLong(delayMillis * MS + 1) + (beat >= 300 ? growsMillis * MS : 0);
            long found = rate.recordAndMeasureDriftPpm((long) sent, now + delay);
            if (found != 0) {
                return found;
            }
        }
        return 0;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "'chrony at its default speed, one second off',   83333, 12, 2, 0, 83333",
        "the same the other way round,                   -83333, 12, 2, 0, -83333",
        "a slow network beside it,                        83333, 12, 30, 0, 83333",
        "within the bound,                                15000, 40, 2, 0, 0",
        "'corrected for a moment, which harms nobody',    83333,  2, 2, 0, 0",
        "equal clocks on a slow network,                      0,  0, 80, 0, 0",
        "a network that becomes slower,                       0,  0, 2, 300, 0",
    })
    void tooFastClockCorrectionIsReported(
            String what, double ppm, int seconds, long delay, long grows, double expected) {
        assertThat((double) firstReportedPpm(ppm, seconds, delay, grows))
                .isBetween(expected - Math.abs(expected) / 5, expected + Math.abs(expected) / 5);
    }
}
