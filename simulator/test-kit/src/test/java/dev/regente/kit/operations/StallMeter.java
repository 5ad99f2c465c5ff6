package dev.regente.kit.operations;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Notices when this process or its disk stalls, or the process is starved, without asking the library. Each probe sleeps, writes and
 * computes. Sleeping alone would miss starvation, because the scheduler still wakes a thread in time that hardly ever runs.
 */
final class StallMeter implements AutoCloseable {
    private static final int INTERVAL_MILLIS = 100;
    /** More than a scheduler gives a thread at once. */
    private static final int WORK_MILLIS = 10;
    /** Half of the shortest timeout that is drawn. */
    private static final int STALL_MILLIS = 250;

    /** The delay of a probe that a merely busy machine causes. Longer ones add up to a stall if they follow each other. */
    private static final int USUAL_DELAY_MILLIS = 50;

    private final CompletableFuture<Void> measuring;
    private volatile long probeBegan = Time.now();
    private volatile long lastStall = Long.MIN_VALUE;
    private volatile boolean isClosed;

    StallMeter(Path directory) {
        measuring = CompletableFuture.runAsync(
                () -> measure(directory.resolve("probe")), work -> new Thread(work, "stall-meter").start());
    }

    private void measure(Path file) {
        try (FileChannel probe = FileChannel.open(file, CREATE, WRITE)) {
            long backlog = 0;
            while (!isClosed) {
                probeBegan = Time.now();
                Time.sleep(INTERVAL_MILLIS);
                probe.write(ByteBuffer.allocate(1));
                probe.force(true);
                compute();
                backlog += measureDelay();
                if (backlog > STALL_MILLIS) {
                    lastStall = Time.now();
                    backlog = 0;
                }
                backlog = Math.max(0, backlog - USUAL_DELAY_MILLIS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void compute() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long end = threads.getCurrentThreadCpuTime() + WORK_MILLIS * 1_000_000L;
        while (threads.getCurrentThreadCpuTime() < end) {
            Thread.onSpinWait();
        }
    }

    private long measureDelay() {
        return Time.now() - probeBegan - INTERVAL_MILLIS - WORK_MILLIS;
    }

    boolean hasStalledSince(long millis) {
        return measureDelay() > STALL_MILLIS || lastStall >= millis;
    }

    @Override
    public void close() {
        isClosed = true;
        measuring.join();
    }
}
