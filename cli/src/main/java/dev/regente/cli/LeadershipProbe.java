package dev.regente.cli;

import dev.regente.election.platform.Threads;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Implements the option {@code --probe}. The option shows that {@code isLeader()} is correct even directly after the
 * process was paused (for example by SIGSTOP), when a cached answer would be out of date. This class polls {@code
 * isLeader()}, and prints the first result after each pause.
 */
final class LeadershipProbe {
    private static final long MIN_PAUSE_NANOS = 50_000_000;

    private final int self;
    private final BooleanSupplier isLeader;
    private final LongSupplier clock;
    private final PrintStream out;
    private final long intervalNanos;
    private long lastNanos;

    LeadershipProbe(int self, Duration interval, BooleanSupplier isLeader, LongSupplier clock, PrintStream out) {
        this.self = self;
        this.isLeader = isLeader;
        this.clock = clock;
        this.out = out;
        this.intervalNanos = interval.toNanos();
        this.lastNanos = clock.getAsLong();
    }

    /** Starts a daemon thread that polls {@code isLeader()} until the process exits. */
    void start() {
        Threads.runInBackground("regente-probe", this::pollForever);
    }

    private void pollForever() {
        while (true) {
            LockSupport.parkNanos(intervalNanos);
            pollOnce();
        }
    }

    /**
     * Reads the clock and immediately calls {@code isLeader()}. Prints the result if the time since the previous call
     * shows that the process was paused.
     */
    void pollOnce() {
        long now = clock.getAsLong();
        boolean leads = isLeader.getAsBoolean();
        long sinceLastPoll = now - lastNanos;
        lastNanos = now;
        if (sinceLastPoll >= Math.max(MIN_PAUSE_NANOS, 10 * intervalNanos)) {
            out.println("{\"event\":\"probe\",\"node\":" + self + ",\"isLeader\":" + leads + ",\"gapMillis\":"
                    + sinceLastPoll / 1_000_000 + ",\"nanos\":" + now + "}");
            out.flush();
        }
    }
}
