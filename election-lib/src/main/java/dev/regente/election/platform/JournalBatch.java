package dev.regente.election.platform;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The file format of a journal (a write-ahead log), in which a batch is the group of records that one fsync makes
 * durable. The first sector of the file is {@code magic(8)}; every batch starts at a sector:
 *
 * <pre>
 * magic(4) sequence(8) length(4) count(4) zeroSectors(4) payloadCrc32c(4) headerCrc32c(4), then the payload:
 * count times { length(4) record }, then zeros up to the next sector, which the checksum covers too
 * </pre>
 *
 * <p>{@code zeroSectors} counts the sectors of the batch whose content is zero. If the checksum is wrong, a reader that
 * finds more zero sectors knows that the write was partial; otherwise the batch is damaged.
 */
final class JournalBatch {
    /** Disks write at least this many bytes atomically. */
    static final int SECTOR = 512;

    static final int HEADER = 32;
    static final int MAGIC = 0x52474A42; // "RGJB" in ASCII
    static final long FILE_MAGIC = 0x524547454E544A31L; // "REGENTJ1" in ASCII

    /**
     * The header of a batch.
     *
     * @param sequence the number of the batch in the file, counted from 1
     * @param length the length of the payload in bytes
     * @param count the number of records
     * @param zeroSectors how many sectors of the batch contained only zeros when it was written
     * @param payloadCrc the checksum of the payload and its padding
     */
    record Header(long sequence, int length, int count, int zeroSectors, int payloadCrc) {

        /** Returns the number of bytes that the batch occupies in the file, including header and padding. */
        long paddedLength() {
            return roundUpToSector(HEADER + (long) length);
        }
    }

    private JournalBatch() {}

    static ByteBuffer createFileHeader() {
        return ByteBuffer.allocate(SECTOR).putLong(0, FILE_MAGIC);
    }

    static long roundUpToSector(long bytes) {
        return (bytes + SECTOR - 1) / SECTOR * SECTOR;
    }

    /** Encodes a batch, padded to whole sectors. */
    static ByteBuffer encode(long sequence, List<byte[]> records) {
        long length = records.stream().mapToLong(record -> 4L + record.length).sum();
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(roundUpToSector(HEADER + length)));
        out.position(HEADER);
        records.forEach(record -> out.putInt(record.length).put(record));
        out.clear();
        int zeroSectors = countZeroSectors(out);
        int checksum = computePayloadChecksum(out);
        out.putInt(MAGIC).putLong(sequence).putInt((int) length).putInt(records.size());
        out.putInt(zeroSectors).putInt(checksum).putInt(FileBytes.checksum(out.slice(0, HEADER - 4)));
        return out.clear();
    }

    /** Decodes the header at the start of this sector; returns null if there is no valid one. */
    static Header decodeHeader(ByteBuffer sector) {
        if (sector.remaining() < HEADER
                || sector.getInt(0) != MAGIC
                || sector.getInt(HEADER - 4) != FileBytes.checksum(sector.slice(0, HEADER - 4))) {
            return null;
        }
        return new Header(
                sector.getLong(4), sector.getInt(12), sector.getInt(16), sector.getInt(20), sector.getInt(24));
    }

    /** Returns the checksum of a whole batch without its header. */
    static int computePayloadChecksum(ByteBuffer batch) {
        return FileBytes.checksum(batch.slice(HEADER, batch.limit() - HEADER));
    }

    /**
     * Counts the sectors of a batch that contain only zeros. The first sector, which holds the header, is not counted.
     */
    static int countZeroSectors(ByteBuffer batch) {
        int zero = 0;
        for (int at = SECTOR; at < batch.limit(); at += SECTOR) {
            zero += isZero(batch.slice(at, Math.min(SECTOR, batch.limit() - at))) ? 1 : 0;
        }
        return zero;
    }

    static boolean isZero(ByteBuffer bytes) {
        for (int i = 0; i < bytes.limit(); i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return true;
    }
}
