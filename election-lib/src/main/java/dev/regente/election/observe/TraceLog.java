package dev.regente.election.observe;

import dev.regente.election.platform.SupervisedThread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Writes the trace of an election (a JSON line for each protocol event) to a file, on its own thread, so that a slow
 * disk never delays the election. A full file is renamed to {@code FILE.1}, the previous {@code FILE.1} to
 * {@code FILE.2}, and so on; the oldest is deleted. Each file begins with the header line of the trace, so it can be
 * read alone.
 *
 * <pre>{@code
 * TraceLog trace = TraceLog.open(Path.of("trace-1.jsonl"), 20_000_000, 2);
 * Election election = Election.builder("orders")....trace(trace).build().start();
 * }</pre>
 *
 * <p>Lines are flushed when no more are queued: if the process is killed, the most recent lines are lost and the last
 * line may be incomplete. If the disk is too slow, lines are dropped, and a line {@code {"lost":N}} gives their number.
 * A failed write is logged once.
 */
public final class TraceLog implements Consumer<String>, AutoCloseable {
    /** The smallest permitted file size, which leaves room for several lines. */
    public static final long LEAST_BYTES = 65_536;

    private static final int MAX_QUEUED = 8192;
    private static final String HEADER_START = "{\"format\":";
    private static final long CLOSE_MILLIS = 5_000;

    private final RollingFile file;
    private final BlockingQueue<String> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final SupervisedThread writer;
    private volatile boolean closed;
    private long lost;

    private TraceLog(RollingFile file) {
        this.file = file;
        this.writer = new SupervisedThread("regente-trace", this::writeNext, e -> countLost());
    }

    /**
     * Opens a trace, and appends to an existing file.
     *
     * @param file the file to write; its directory is created if it does not exist
     * @param mostBytes the maximum size of each file, at least {@link #LEAST_BYTES}
     * @param keep the number of older files to keep, 0 to 1000
     * @throws IOException if the file cannot be written
     */
    public static TraceLog open(Path file, long mostBytes, int keep) throws IOException {
        return start(RollingFile.open(file, "a trace", LEAST_BYTES, mostBytes, keep));
    }

    static TraceLog start(RollingFile file) {
        TraceLog log = new TraceLog(file);
        log.writer.start();
        return log;
    }

    @Override
    public void accept(String line) {
        synchronized (queue) {
            if (closed) {
                return;
            }
            if (lost > 0 && queue.offer(formatLostLine())) {
                lost = 0;
            }
            if (lost > 0 || !queue.offer(line)) {
                lost++;
            }
        }
    }

    private String formatLostLine() {
        return "{\"lost\":" + lost + "}";
    }

    private boolean writeNext() throws InterruptedException {
        String line = queue.poll(100, TimeUnit.MILLISECONDS);
        if (line != null) {
            if (line.startsWith(HEADER_START)) {
                file.setHeader(line);
            }
            file.write(line, queue.isEmpty());
        } else if (closed) {
            reportLossAndClose();
            return false;
        }
        return true;
    }

    private void reportLossAndClose() {
        synchronized (queue) {
            if (lost > 0) {
                file.write(formatLostLine(), true);
                lost = 0;
            }
        }
        file.close();
    }

    /** Counts a line that could not be written, usually for lack of memory. */
    private void countLost() {
        synchronized (queue) {
            lost++;
        }
    }

    /** Writes the queued lines and closes the trace; later lines are ignored. */
    @Override
    public void close() {
        synchronized (queue) {
            closed = true;
        }
        try {
            writer.awaitEnd(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
