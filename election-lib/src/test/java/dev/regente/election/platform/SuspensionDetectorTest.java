package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspensionDetectorTest {
    private static final long MS = 1_000_000L;

    /** All times are in milliseconds since the previous reading; uptime is -1 if the system does not report it. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all went on together,                              100,   100,    100,     0",
        "the machine was suspended,                          5,  60005,  60005, 60000",
        "suspended where there is no uptime,                 5,  60005,     -1, 60000",
        "suspended and the wall clock not set yet,           5,      5,  60005, 60000",
        "the wall clock was set forward: taken for a gap,    5,  60005,      5, 60000",
        "the wall clock was set back,                        5, -60000,      5,     0",
        "set back while suspended,                           5, -60000,  60005, 60000",
        "a long sleep of the thread,                      5000,   5000,   5000,     0",
        "within the resolution of the clocks,              100,    101,    110,     0",
        "just below the tolerance,                         100,    120,    120,     0",
        "just above it,                                    100,    121,    100,    21",
    })
    void gapIsComputedFromAllClocks(String what, long nanos, long wall, long uptime, long gap) {
        SuspensionDetector detector = new SuspensionDetector(20 * MS, false);
        assertThat(detector.measureStoppedNanos(reading(1_000, 50_000, uptime < 0 ? -1 : 7_000)))
                .isZero();
        assertThat(detector.measureStoppedNanos(
                        reading(1_000 + nanos, 50_000 + wall, uptime < 0 ? -1 : 7_000 + uptime)))
                .as(what)
                .isEqualTo(gap * MS);
    }

    /** The wall clock runs 50 % too fast for a minute; then the machine is suspended for a moment. */
    @Test
    void gradualClockCorrectionIsNoGapButJumpIs() {
        SuspensionDetector detector = new SuspensionDetector(20 * MS, true);
        SuspensionDetector strict = new SuspensionDetector(20 * MS, false);
        for (long nanos = 0; nanos <= 60_000; nanos += 100) {
            assertThat(detector.measureStoppedNanos(reading(nanos, nanos * 3 / 2, -1)))
                    .isZero();
            assertThat(strict.measureStoppedNanos(reading(nanos, nanos * 3 / 2, -1)))
                    .isEqualTo(nanos == 0 ? 0 : 50 * MS);
        }
        assertThat(detector.measureStoppedNanos(reading(60_010, 90_115, -1))).isEqualTo(105 * MS);
    }

    @Test
    void suspensionIsReportedOnlyIfUptimeShowsIt() {
        SuspensionDetector detector = new SuspensionDetector(20 * MS, false);
        detector.measureStoppedNanos(reading(0, 0, 0));
        assertThat(detector.measureStoppedNanos(reading(1, 1_000, 1))).isEqualTo(999 * MS);
        assertThat(detector.wasSuspended()).isFalse();
        assertThat(detector.measureStoppedNanos(reading(2, 2_000, 1_002))).isEqualTo(1_000 * MS);
        assertThat(detector.wasSuspended()).isTrue();
    }

    @Test
    void gapIsReportedOnce() {
        SuspensionDetector detector = new SuspensionDetector(20 * MS, false);
        detector.measureStoppedNanos(reading(0, 0, 0));
        assertThat(detector.measureStoppedNanos(reading(1, 1_000, 1_000))).isEqualTo(999 * MS);
        assertThat(detector.measureStoppedNanos(reading(2, 1_001, 1_001))).isZero();
    }

    @Test
    void delayBetweenClockReadsIsNoGap() {
        SuspensionDetector detector = new SuspensionDetector(20 * MS, false);
        detector.measureStoppedNanos(reading(0, 0, 0));
        // half a second passed after the monotonic clock was read and before the others were
        assertThat(detector.measureStoppedNanos(new ClockReading(100 * MS, 600 * MS, 600 * MS, 600 * MS)))
                .isZero();
    }

    @Test
    void uptimeIsReadFromSystemFile(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("uptime");
        Files.writeString(file, "12345.67 9876.54\n");
        assertThat(ClockReading.readNow(file).uptimeNanos()).isEqualTo(12_345_670 * MS);
        Files.writeString(file, "twelve");
        assertThat(ClockReading.readNow(file).uptimeNanos()).isEqualTo(ClockReading.NO_UPTIME);
        assertThat(ClockReading.readNow(folder.resolve("no-such-file")).uptimeNanos())
                .isEqualTo(ClockReading.NO_UPTIME);
    }

    private static ClockReading reading(long nanos, long wall, long uptime) {
        return new ClockReading(nanos * MS, wall * MS, uptime < 0 ? ClockReading.NO_UPTIME : uptime * MS, nanos * MS);
    }
}
