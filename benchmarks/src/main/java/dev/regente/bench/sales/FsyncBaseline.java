package dev.regente.bench.sales;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Measures the best write rate that the disk allows, as a baseline for the throughput of the sales servers. It
 * repeatedly writes one record for each simulated client, followed by a single fsync.
 */
final class FsyncBaseline {
    private static final int RECORD_BYTES = 256;
    private static final int BATCHES = 4096;

    private FsyncBaseline() {}

    /**
     * Writes to a file in {@code directory} for the given time, and returns the number of records written per second.
     */
    static double measureRecordsPerSecond(Path directory, int clients, double seconds) throws IOException {
        Path file = Files.createTempFile(directory, "floor", "");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer batch = ByteBuffer.allocate(clients * RECORD_BYTES);
            // Preallocate the file, as journals do, so that an fsync does not have to update its size.
            channel.write(ByteBuffer.allocate(BATCHES * batch.capacity()), 0);
            channel.force(true);
            long begin = System.nanoTime();
            long syncs = 0;
            while (System.nanoTime() - begin < seconds * 1e9) {
                channel.write(batch.clear(), syncs % BATCHES * batch.capacity());
                channel.force(false);
                syncs++;
            }
            return syncs * clients / ((System.nanoTime() - begin) / 1e9);
        } finally {
            // A failure must not cost the result: the file then goes with the benchmark's directory.
            file.toFile().delete();
        }
    }
}
