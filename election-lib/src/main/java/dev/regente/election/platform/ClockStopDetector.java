package dev.regente.election.platform;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Detects before each event of the event loop whether the monotonic clock has stood still, as it does while a machine
 * is suspended. To stay cheap, it reads the uptime only once a second, or when the wall clock has jumped. Not
 * thread-safe.
 */
public final class ClockStopDetector {
    private static final long MILLI = 1_000_000L;
    /**
     * The shortest standstill of the monotonic clock that is reported. It is more than the resolution of the clocks,
     * and within the safety margin of any sensible lease.
     */
    private static final long TOLERANCE_NANOS = 20 * MILLI;

    /**
     * The longest time between two readings of all clocks. A gradual correction of the wall clock adds up to less than
     * the tolerance in this time, so it is not mistaken for a standstill.
     */
    private static final long INTERVAL_NANOS = 1_000 * MILLI;

    /** Whether the operating system corrects only the wall clock, and leaves the monotonic clock as it is. */
    private static final boolean CORRECTS_WALL_ALONE =
            System.getProperty("os.name", "").startsWith("Windows");

    private static final Path LINUX_UPTIME = Path.of("/proc/uptime");

    private final Path uptime = Files.exists(LINUX_UPTIME) ? LINUX_UPTIME : null;
    private final SuspensionDetector detector = new SuspensionDetector(TOLERANCE_NANOS, CORRECTS_WALL_ALONE);
    private ClockReading last;

    /** Returns for how long the monotonic clock was stopped since the last call; 0 if it was not. */
    public long measureStoppedNanos() {
        if (last != null && !CORRECTS_WALL_ALONE && !needsReading()) {
            return 0;
        }
        last = ClockReading.readNow(uptime);
        return detector.measureStoppedNanos(last);
    }

    /**
     * Returns true if the last detected standstill may have been a suspension of the machine, and false if the wall
     * clock was merely set forward.
     */
    public boolean mayHaveBeenSuspended() {
        return uptime == null || detector.wasSuspended();
    }

    /** Describes the most likely cause of the last detected standstill. */
    public String describeCause() {
        return detector.wasSuspended()
                ? "the machine was suspended"
                : "the wall clock was set forward, or the machine was suspended";
    }

    private boolean needsReading() {
        long elapsed = NanoClock.nanos() - last.beforeNanos();
        return elapsed > INTERVAL_NANOS
                || NanoClock.wallMillis() * MILLI - last.wallNanos() - elapsed > TOLERANCE_NANOS;
    }
}
