package dev.regente.election.platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * All clocks of the machine, read one after the other.
 *
 * @param beforeNanos the monotonic clock before the others were read
 * @param wallNanos the wall clock
 * @param uptimeNanos the time since the machine was started, including time spent suspended; {@link #NO_UPTIME} if the
 *     system does not report it
 * @param afterNanos the monotonic clock after the others were read
 */
public record ClockReading(long beforeNanos, long wallNanos, long uptimeNanos, long afterNanos) {
    /** The value of {@code uptimeNanos} if the system does not report its uptime. */
    static final long NO_UPTIME = -1;

    private static final double NANOS = 1e9;

    /**
     * Reads the clocks.
     *
     * @param uptime a file in the format of {@code /proc/uptime}; null if there is none
     */
    static ClockReading readNow(Path uptime) {
        long before = NanoClock.nanos();
        long wall = NanoClock.wallMillis() * 1_000_000L;
        long up = uptime == null ? NO_UPTIME : readUptimeNanos(uptime);
        return new ClockReading(before, wall, up, NanoClock.nanos());
    }

    private static long readUptimeNanos(Path file) {
        try {
            String seconds = Files.readString(file, StandardCharsets.US_ASCII).split(" ", 2)[0];
            return (long) (Double.parseDouble(seconds) * NANOS);
        } catch (IOException | NumberFormatException e) {
            return NO_UPTIME;
        }
    }
}
