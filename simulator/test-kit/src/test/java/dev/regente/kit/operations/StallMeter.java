package dev.regente.kit.operations;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Notices when this process or its disk stalls, without asking the library. */
final class StallMeter implements AutoCloseable {
    private static final int INTERVAL_MILLIS = 100;
    /** Half of the shortest timeout that is drawn. */
    private static final int STALL_MILLIS = 250;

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
            while (!isClosed) {
                probeBegan = Time.now();
                Time.sleep(INTERVAL_MILLIS);
                probe.write(ByteBuffer.allocate(1));
                probe.force(true);
                if (isProbeLate()) {
                    lastStall = Time.now();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isProbeLate() {
        return Time.now() - probeBegan > INTERVAL_MILLIS + STALL_MILLIS;
    }

    boolean hasStalledSince(long millis) {
        return isProbeLate() || lastStall >= millis;
    }

    @Override
    public void close() {
        isClosed = true;
        measuring.join();
    }
}
