package dev.regente.election.platform;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a journal (a write-ahead log), and tells a write that a crash interrupted from damage to the file.
 *
 * <p>A batch (a group of records) is written only after an fsync has confirmed the previous batch, so only the last
 * batch can be partial. It is partial if the file is too short for it, or if some of its sectors were never written and
 * still contain zeros. Any other defect is damage and causes an exception, because cutting the file off there would
 * lose confirmed records.
 */
final class JournalScan {
    private final Path file;
    private final FileChannel channel;
    private final long size;
    private final List<Value> records = new ArrayList<>();
    private long position;
    private long lastBatch;
    private long sequence;
    private boolean partialWrite;

    JournalScan(Path file, FileChannel channel) throws IOException, StorageException {
        this.file = file;
        this.channel = channel;
        this.size = channel.size();
        ByteBuffer first = FileBytes.read(channel, 0, JournalBatch.SECTOR);
        boolean isJournal = first.remaining() == JournalBatch.SECTOR
                && first.getLong(0) == JournalBatch.FILE_MAGIC
                && JournalBatch.isZero(first.slice(8, JournalBatch.SECTOR - 8));
        if (!isJournal) {
            throw createDamagedException(0, "the file header is wrong");
        }
        position = JournalBatch.SECTOR;
        lastBatch = position;
        while (readBatch()) {
            // readBatch does all the work, and returns false after the last complete batch.
        }
    }

    /** Returns all records, oldest first. */
    List<Value> records() {
        return records;
    }

    /** Returns the offset just after the last complete batch, where the next batch will be written. */
    long end() {
        return position;
    }

    /** Returns the offset of the last complete batch, or {@link #end} if there is none. */
    long lastBatchOffset() {
        return lastBatch;
    }

    /** Returns the sequence number of the last batch. */
    long sequence() {
        return sequence;
    }

    /** Returns whether a partial write follows the last complete batch. */
    boolean hasPartialWrite() {
        return partialWrite;
    }

    private boolean readBatch() throws IOException, StorageException {
        ByteBuffer sector = FileBytes.read(channel, position, JournalBatch.SECTOR);
        if (JournalBatch.isZero(sector)) {
            // These zeros are either preallocated space or the missing first sector of a partial write.
            partialWrite = !isZeroFrom(position + sector.remaining());
            if (partialWrite) {
                checkNoValidBatchFollows(position + JournalBatch.SECTOR, "a batch header is missing");
            }
            return false;
        }
        JournalBatch.Header header = JournalBatch.decodeHeader(sector);
        if (header == null) {
            if (sector.remaining() < JournalBatch.HEADER) {
                partialWrite = true;
                return false;
            }
            throw createDamagedException(position, "a batch header is damaged");
        }
        if (header.sequence() != sequence + 1 || header.length() < 0) {
            throw createDamagedException(
                    position, "expected batch " + (sequence + 1) + ", but found batch " + header.sequence());
        }
        if (position + header.paddedLength() > size) {
            partialWrite = true;
            return false;
        }
        ByteBuffer batch = FileBytes.read(channel, position, Math.toIntExact(header.paddedLength()));
        if (JournalBatch.computePayloadChecksum(batch) != header.payloadCrc()) {
            boolean isPartial = JournalBatch.countZeroSectors(batch) > header.zeroSectors();
            if (isPartial && isZeroFrom(position + header.paddedLength())) {
                partialWrite = true;
                return false;
            }
            throw createDamagedException(position, "the checksum of batch " + header.sequence() + " is wrong");
        }
        decodeRecords(batch.slice(JournalBatch.HEADER, header.length()), header);
        lastBatch = position;
        position += header.paddedLength();
        sequence = header.sequence();
        return true;
    }

    private void decodeRecords(ByteBuffer payload, JournalBatch.Header header) throws StorageException {
        try {
            for (int i = 0; i < header.count(); i++) {
                int length = payload.getInt();
                if (length < 0 || length > payload.remaining()) {
                    throw new IllegalArgumentException("a record of " + length + " bytes");
                }
                byte[] record = new byte[length];
                payload.get(record);
                records.add(ValueCodec.decode(record));
            }
        } catch (IllegalArgumentException | java.nio.BufferUnderflowException e) {
            throw createDamagedException(
                    position, "batch " + header.sequence() + " holds a record that this version cannot read");
        }
    }

    /**
     * Throws if a valid batch follows the invalid one. A later batch proves that the invalid batch was once completely
     * written, so it is damaged and not partial.
     */
    private void checkNoValidBatchFollows(long from, String what) throws IOException, StorageException {
        for (long offset = from; offset < size; offset += JournalBatch.SECTOR) {
            JournalBatch.Header later = JournalBatch.decodeHeader(FileBytes.read(channel, offset, JournalBatch.SECTOR));
            if (later != null && later.sequence() > sequence) {
                throw createDamagedException(position, what + ", but batch " + later.sequence() + " follows");
            }
        }
    }

    private boolean isZeroFrom(long from) throws IOException {
        for (long offset = from; offset < size; offset += Journal.STEP) {
            if (!JournalBatch.isZero(FileBytes.read(channel, offset, Journal.STEP))) {
                return false;
            }
        }
        return true;
    }

    private StorageException createDamagedException(long offset, String what) {
        return StorageException.ofDamage(
                file + " is damaged at offset " + offset + ": " + what + ". Nothing was changed",
                "If you have an exact copy of its latest content, restore it");
    }
}
