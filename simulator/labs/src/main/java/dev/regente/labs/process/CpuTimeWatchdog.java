package dev.regente.labs.process;

import dev.regente.labs.judge.StudentException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A watchdog that reports when one step, such as a call of the student's code, uses too much CPU time, with
 * the line that was running. It measures CPU time instead of elapsed time, so that the result is the same on a
 * busy machine.
 */
public final class CpuTimeWatchdog extends TimerTask {
    /** The exit code of a JVM that this watchdog halted. */
    static final int EXCEEDED = 86;

    private static final long PERIOD_MILLIS = 500;

    private volatile Thread worker;
    private final Consumer<String> report;
    private final long maxSeconds;
    // Incremented at the start and at the end of each step, so the value is odd while a step is running.
    private volatile long step;
    private long seen;
    private long usedBefore;

    private CpuTimeWatchdog(Consumer<String> report, long maxSeconds) {
        this.report = report;
        this.maxSeconds = maxSeconds;
    }

    /**
     * Starts a watchdog that halts this JVM.
     *
     * @param report the stream that receives a one-line explanation before the JVM halts
     */
    static CpuTimeWatchdog start(PrintStream report, long maxSeconds) {
        return startReporting(
                reason -> {
                    report.print(reason);
                    report.flush();
                    Runtime.getRuntime().halt(EXCEEDED);
                },
                maxSeconds);
    }

    /** Starts a watchdog that passes a one-line explanation to {@code report}, once and on its own thread. */
    public static CpuTimeWatchdog startReporting(Consumer<String> report, long maxSeconds) {
        CpuTimeWatchdog limit = new CpuTimeWatchdog(report, maxSeconds);
        new Timer("limit", true).schedule(limit, PERIOD_MILLIS, PERIOD_MILLIS);
        return limit;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the watched thread writes it
    public void beginStep() {
        worker = Thread.currentThread();
        step++;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void endStep() {
        step++;
    }

    @Override
    public void run() {
        long now = step;
        if (now % 2 == 0) {
            return;
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long used = threads.getThreadCpuTime(worker.threadId());
        if (now != seen) {
            seen = now;
            usedBefore = used;
        } else if (used - usedBefore > TimeUnit.SECONDS.toNanos(maxSeconds)) {
            StackTraceElement[] line = StudentException.findStudentFrame(worker.getStackTrace());
            report.accept("the submitted code did not return within " + maxSeconds + " s of processor time"
                    + (line.length == 0 ? "" : "; it is at " + line[0]));
            cancel();
        }
    }
}
