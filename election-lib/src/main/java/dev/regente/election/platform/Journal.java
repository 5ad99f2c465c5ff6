package dev.regente.election.platform;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A write-ahead log: a file that keeps all its records (saved values) in order. Records are written in batches, and
 * each batch is made durable by one fsync before the next batch is written.
 *
 * <p>The file grows in large steps that are filled with zeros in advance, so that most fsyncs do not change its size.
 * When the journal is opened, a {@link JournalScan} reads it. A partial last write that no fsync confirmed is cut off
 * and logged; any other damage causes an exception.
 *
 * <p>A record can be a snapshot, which replaces all records before it. The snapshot becomes the first record of a new
 * file, which replaces the old file by an atomic rename.
 */
public final class Journal extends StoreFile {
    private static final Log LOG = Log.of(Journal.class);

    /** The file is preallocated in steps of this many bytes. */
    static final int STEP = 256 * 1024;

    /** The maximum size of a batch in bytes, unless a single record is larger. */
    static final int BATCH = 1024 * 1024;

    private final Predicate<Value> isSnapshot;
    private long end;
    private long allocated;
    private long sequence;

    private Journal(Path file, FileChannel channel, Predicate<Value> isSnapshot) {
        super(file, channel);
        this.isSnapshot = isSnapshot;
    }

    /** The number of records in a journal, and their size without headers and padding. */
    public record Size(long records, long bytes) {
        /** The memory that a decoded record of a few fields takes in addition to its bytes in the file. */
        private static final int RECORD_OVERHEAD_BYTES = 450;

        public long estimateHeapBytes() {
            return bytes + records * RECORD_OVERHEAD_BYTES;
        }
    }

    /** Measures a journal by its batch headers, up to the first invalid one, without loading any record. */
    public static Size measure(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            Size size = new Size(0, 0);
            long position = JournalBatch.SECTOR;
            while (true) {
                JournalBatch.Header header =
                        JournalBatch.decodeHeader(FileBytes.read(channel, position, JournalBatch.SECTOR));
                if (header == null || header.length() < 0) {
                    return size;
                }
                size = new Size(size.records() + header.count(), size.bytes() + header.length());
                position += header.paddedLength();
            }
        }
    }

    /** Reads the records of all complete batches, without locking or changing the file. */
    public static List<Value> read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return new JournalScan(file, channel).records();
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Creates an empty journal, durable on return. */
    static void create(Path file) throws StorageException {
        try {
            FileBytes.create(file, JournalBatch.createFileHeader());
        } catch (IOException e) {
            throw new StorageException("cannot create " + file, e);
        }
    }

    /** Opens a journal and reads its records. */
    static Journal open(Path file, Predicate<Value> isSnapshot) throws StorageException {
        return fromChannel(file, DataDirectory.openStore(file), isSnapshot);
    }

    /** Reads a journal from an open file, which the journal will close. */
    static Journal fromChannel(Path file, FileChannel channel, Predicate<Value> isSnapshot) throws StorageException {
        Journal journal = new Journal(file, channel, isSnapshot);
        journal.loadOrClose();
        return journal;
    }

    @Override
    List<Value> load() throws IOException, StorageException {
        JournalScan scan = new JournalScan(file, channel);
        end = scan.end();
        sequence = scan.sequence();
        if (scan.hasPartialWrite()) {
            LOG.info(
                    "{}: discarding an unfinished write at offset {}, left by a crash. No confirmed record is lost",
                    file,
                    end);
            channel.truncate(end);
        }
        // The previous process may have ended between a write and its fsync, or the fsync failed. The last batch may
        // then be in the system's cache but not on the disk. Write it again, because after a failed fsync the system
        // treats its cache as written.
        long last = scan.lastBatchOffset();
        FileBytes.write(channel, last, FileBytes.read(channel, last, Math.toIntExact(end - last)));
        channel.force(true);
        allocated = channel.size();
        return scan.records();
    }

    @Override
    void write(List<Value> records) throws IOException, StorageException {
        List<byte[]> batch = new ArrayList<>();
        int bytes = 0;
        for (Value value : records.subList(findLastSnapshot(records), records.size())) {
            byte[] record = ValueCodec.encode(value);
            if (isSnapshot.test(value)) {
                writeSnapshot(record);
            } else {
                batch.add(record);
                bytes += record.length;
            }
            if (bytes >= BATCH) {
                writeBatch(batch);
                batch.clear();
                bytes = 0;
            }
        }
        if (!batch.isEmpty()) {
            writeBatch(batch);
        }
    }

    /**
     * Returns the index of the last snapshot in {@code records}, or 0 if there is none. Earlier records need not be
     * written, because the snapshot replaces them.
     */
    private int findLastSnapshot(List<Value> records) {
        int last = records.size() - 1;
        while (last > 0 && !isSnapshot.test(records.get(last))) {
            last--;
        }
        return Math.max(0, last);
    }

    private void writeBatch(List<byte[]> records) throws IOException {
        ByteBuffer batch = JournalBatch.encode(sequence + 1, records);
        int size = batch.remaining();
        if (end + size > allocated) {
            long target = ((end + size) / STEP + 1) * STEP;
            FileBytes.write(channel, allocated, ByteBuffer.allocate(Math.toIntExact(target - allocated)));
            allocated = target;
        }
        FileBytes.write(channel, end, batch);
        channel.force(false);
        end += size;
        sequence++;
    }

    private void writeSnapshot(byte[] record) throws IOException, StorageException {
        if (watched.key() != null && watched.isGone()) {
            throw new StorageException(
                    file + " was deleted or replaced while this node ran, so the node cannot write to it."
                            + " Stop the node, and see \"A disk that hangs, or a deleted directory\" in docs/library/operations.md");
        }
        Path next = file.resolveSibling(file.getFileName() + ".next");
        ByteBuffer batch = JournalBatch.encode(1, List.of(record));
        long size = (long) JournalBatch.SECTOR + batch.remaining();
        // Close the files before the rename, because some systems can neither rename nor replace an open file.
        FileBytes.create(next, JournalBatch.createFileHeader(), batch);
        channel.close();
        AtomicFiles.replace(next, file);
        watched = WatchedFile.of(file);
        AtomicFiles.makeDurable(file.toAbsolutePath().getParent());
        channel = DataDirectory.openStore(file);
        end = size;
        allocated = size;
        sequence = 1;
    }
}
