package dev.regente.election.platform;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.LoggerFactory;

/**
 * Writes log lines in order on a background thread, which exists only while lines are queued. If the queue is full, new
 * lines are dropped, and a warning at the place of the gap says how many. When the JVM exits, a shutdown hook calls
 * {@link #flush} to give the queued lines time to be written. Thread-safe.
 */
public final class LogQueue {
    /** The queue of this process. */
    public static final LogQueue SHARED = new LogQueue(
            4_096,
            count -> LoggerFactory.getLogger(LogQueue.class)
                    .warn("{} log lines were dropped here, because the log was blocked or too slow", count));

    private static final long FLUSH_MILLIS = 1_000;
    private static final long NO_MEMORY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * A queued log line. The field {@code write} writes the line, and the method {@code run} reports how many lines
     * were dropped after it. The class implements {@link Runnable} so that the writer thread need not allocate a lambda
     * for that report, which could fail when memory is exhausted.
     */
    private final class Line implements Runnable {
        private final Runnable write;
        private final CompletableFuture<Void> written = new CompletableFuture<>();
        private long droppedAfter;

        Line(Runnable write) {
            this.write = write;
        }

        @Override
        public void run() {
            reportDropped.accept(droppedAfter);
        }
    }

    private final int capacity;
    private final LongConsumer reportDropped;

    // The following fields are guarded by the monitor, which is never held while a line is written.
    /** The queued lines. The first is the one that is being written. */
    private final ArrayDeque<Line> lines = new ArrayDeque<>();

    private boolean hasWriter;
    private long lineBeganNanos;

    /**
     * Creates an empty queue.
     *
     * @param capacity the largest number of queued lines; must be at least 2
     * @param reportDropped logs how many lines were dropped
     */
    LogQueue(int capacity, LongConsumer reportDropped) {
        this.capacity = capacity;
        this.reportDropped = reportDropped;
    }

    /** Queues the writing of one line, or drops it. Does not block. */
    public synchronized void add(Runnable write) {
        if (lines.size() < capacity) {
            lines.add(new Line(write));
        } else {
            lines.getLast().droppedAfter++;
        }
        if (!hasWriter) {
            startWriter();
        }
    }

    private void startWriter() {
        // The hook is registered only while lines are queued, because a permanent hook would keep the classes of an
        // undeployed application in memory.
        Thread atExit = new Thread(this::flush, "regente-log-flush");
        Runnable register = () -> Runtime.getRuntime().addShutdownHook(atExit);
        Runnable unregister = () -> Runtime.getRuntime().removeShutdownHook(atExit);
        lineBeganNanos = NanoClock.nanos();
        hasWriter = tryRun(0, () -> Threads.runInBackground("regente-log", () -> writeAll(unregister)));
        if (hasWriter) {
            tryRun(0, register);
        }
    }

    private void writeAll(Runnable atEnd) {
        for (Line line = advanceToNextLine(false); line != null; line = advanceToNextLine(true)) {
            tryRun(NO_MEMORY_NANOS, line.write);
            if (line.droppedAfter > 0) {
                tryRun(NO_MEMORY_NANOS, line);
            }
            line.written.complete(null);
        }
        tryRun(0, atEnd);
    }

    /**
     * Removes the line that was just written, if {@code isFirstWritten} is true, and returns the next line to write.
     * Returns null if the queue is empty, and the writer thread then ends.
     */
    private synchronized Line advanceToNextLine(boolean isFirstWritten) {
        if (isFirstWritten) {
            lines.remove();
        }
        lineBeganNanos = NanoClock.nanos();
        hasWriter = !lines.isEmpty();
        return lines.peek();
    }

    /**
     * Runs a task, and returns false if it throws. After an {@code OutOfMemoryError} the task is retried for up to
     * {@code noMemoryNanos}. A failure is not logged, because logging itself has failed: the exception comes from an
     * appender, from starting the writer thread, or from changing the shutdown hook while the JVM exits.
     */
    private static boolean tryRun(long noMemoryNanos, Runnable task) {
        try {
            SupervisedThread.retryOnOutOfMemory(noMemoryNanos, task);
            return true;
        } catch (Throwable e) {
            return false;
        }
    }

    /**
     * Waits for at most a second until the lines that are queued now have been written. The time for which the current
     * line has already been blocked is deducted, so that repeated calls do not each wait a second. Returns at once on a
     * {@link SupervisedThread}.
     */
    public void flush() {
        Line last;
        long blockedMillis;
        synchronized (this) {
            last = lines.peekLast();
            blockedMillis = TimeUnit.NANOSECONDS.toMillis(NanoClock.nanos() - lineBeganNanos);
        }
        if (last != null && !SupervisedThread.isCurrentThreadSupervised()) {
            Threads.await(last.written, FLUSH_MILLIS - blockedMillis);
        }
    }
}
