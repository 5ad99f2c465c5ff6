package dev.regente.election.platform;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A file that keeps only the last record (saved value) written to it. The file consists of two blocks of 4 KiB, called
 * slots, which are written in turn.
 *
 * <p>The layout of a slot, with sizes in bytes, is {@code magic(4) sequence(8) length(4) crc32c(4) payload}; the
 * checksum covers sequence, length and payload. Each write replaces the older slot and ends with an fsync. So a crash
 * can only damage a record whose fsync had not finished, and the other slot still has the previous record. If both
 * slots are damaged, opening the store fails.
 */
public final class RecordStore extends StoreFile {
    private static final Log LOG = Log.of(RecordStore.class);

    static final int BLOCK = 4096;
    static final int MAGIC = 0x52475331; // "RGS1" in ASCII
    static final int HEADER = 20;

    private long sequence;
    private int newestSlot;

    private record Slot(long sequence, List<Value> records) {}

    private RecordStore(Path file, FileChannel channel) {
        super(file, channel);
    }

    /** Creates a file without a record, durable on return. */
    static void create(Path file) throws StorageException {
        try {
            FileBytes.create(file, encodeBlock(1, new byte[0]), encodeBlock(0, new byte[0]));
        } catch (IOException e) {
            throw new StorageException("cannot create " + file, e);
        }
    }

    /** Opens a store and reads its record. */
    static RecordStore open(Path file) throws StorageException {
        return fromChannel(file, DataDirectory.openStore(file));
    }

    /**
     * Reads the record of a store without locking or changing the file, so a running node may have the store open.
     * Returns a list with that record, or an empty list if there is none.
     */
    public static List<Value> readWithoutLocking(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            RecordStore store = new RecordStore(file, channel);
            return Stream.of(store.readSlot(0), store.readSlot(1))
                    .filter(Objects::nonNull)
                    .max(Comparator.comparingLong(Slot::sequence))
                    .map(Slot::records)
                    .orElse(List.of());
        }
    }

    /** Reads a store from an open file, which the store will close. */
    static RecordStore fromChannel(Path file, FileChannel channel) throws StorageException {
        RecordStore store = new RecordStore(file, channel);
        store.loadOrClose();
        return store;
    }

    @Override
    List<Value> load() throws IOException, StorageException {
        Slot first = readSlot(0);
        Slot second = readSlot(1);
        if (first == null && second == null) {
            throw StorageException.ofDamage(
                    "both slots of " + file + " are damaged (the file keeps two copies of its record): this node cannot"
                            + " know how it voted. Do not restore an older copy",
                    "");
        }
        newestSlot = second == null || (first != null && first.sequence() > second.sequence()) ? 0 : 1;
        if (first == null || second == null) {
            LOG.warn(
                    "{}: copy {} of the record in this file is unreadable, which is expected after a crash in the"
                            + " middle of a write; using copy {} instead. Check the disk if this node did not crash",
                    file,
                    1 - newestSlot,
                    newestSlot);
        }
        Slot slot = newestSlot == 0 ? first : second;
        sequence = slot.sequence();
        // Write the newest slot again. The previous process may have ended between the write and its fsync, or the
        // fsync may have failed, so the record may be only in the system's cache. It must be on disk before the other
        // slot is overwritten.
        FileBytes.write(channel, offsetOf(newestSlot), FileBytes.read(channel, offsetOf(newestSlot), BLOCK));
        channel.force(false);
        return slot.records();
    }

    private static long offsetOf(int slot) {
        return (long) slot * BLOCK;
    }

    /** Returns the content of a slot, or null if it is damaged. */
    private Slot readSlot(int slot) throws IOException {
        ByteBuffer block = FileBytes.read(channel, offsetOf(slot), BLOCK);
        if (block.remaining() < BLOCK || block.getInt(0) != MAGIC) {
            return null;
        }
        int length = block.getInt(12);
        if (length < 0 || length > BLOCK - HEADER || block.getInt(16) != computeChecksum(block, length)) {
            return null;
        }
        byte[] payload = new byte[length];
        block.get(HEADER, payload);
        try {
            return new Slot(block.getLong(4), length == 0 ? List.of() : List.of(ValueCodec.decode(payload)));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static ByteBuffer encodeBlock(long sequence, byte[] payload) {
        ByteBuffer block = ByteBuffer.allocate(BLOCK);
        block.putInt(MAGIC).putLong(sequence).putInt(payload.length).position(HEADER);
        block.put(payload).clear();
        return block.putInt(16, computeChecksum(block, payload.length));
    }

    private static int computeChecksum(ByteBuffer block, int length) {
        return FileBytes.checksum(block.slice(4, 12), block.slice(HEADER, length));
    }

    /** Writes only the last of these records, because it replaces the others. */
    @Override
    void write(List<Value> records) throws IOException, StorageException {
        if (records.isEmpty()) {
            return;
        }
        byte[] payload = ValueCodec.encode(records.get(records.size() - 1));
        if (payload.length > BLOCK - HEADER) {
            throw new StorageException("a record of " + payload.length + " bytes for " + file
                    + " is too large: the limit is " + (BLOCK - HEADER) + "; keep large records in a journal");
        }
        FileBytes.write(channel, offsetOf(1 - newestSlot), encodeBlock(sequence + 1, payload));
        channel.force(false);
        sequence++;
        newestSlot = 1 - newestSlot;
    }
}
