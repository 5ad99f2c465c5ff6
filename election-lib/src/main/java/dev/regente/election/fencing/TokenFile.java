package dev.regente.election.fencing;

import dev.regente.election.platform.FileBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reads and writes the token file of a {@link FileGuard}. The file holds two copies of the largest fencing token seen
 * so far, each with a checksum. The copies lie so far apart that an interrupted write can damage only one of them, and
 * the second copy is written only after the first is on disk. So after any crash one copy is intact, and not older than
 * the last finished write.
 */
final class TokenFile {
    private static final long MAGIC = 0x5245_4746_454e_4345L; // REGFENCE
    private static final int SECOND_COPY = 4096;
    private static final int CHECKED_BYTES = 16;
    private static final int SIZE = CHECKED_BYTES + Integer.BYTES;

    private TokenFile() {}

    /** The content of a file: the largest readable token, and whether both copies contain it. */
    record Copies(long highest, boolean agree) {}

    /**
     * Opens and reads the file. Must not be called while this process has locked the file, because closing the file
     * would release the lock.
     */
    static Copies read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return read(channel);
        }
    }

    static Copies read(FileChannel file) throws IOException {
        long first = decodeToken(FileBytes.read(file, 0, SIZE));
        long second = decodeToken(FileBytes.read(file, SECOND_COPY, SIZE));
        if (first < 0 && second < 0) {
            throw new IOException("it is damaged: neither of its two copies of the token can be read. Restore it from a"
                    + " backup, or delete it once no process of an older leader is left");
        }
        return new Copies(Math.max(first, second), first == second);
    }

    /** Returns the token in this copy, or -1 if the copy is damaged. */
    private static long decodeToken(ByteBuffer copy) {
        boolean whole = copy.remaining() == SIZE
                && copy.getLong(0) == MAGIC
                && copy.getInt(CHECKED_BYTES) == FileBytes.checksum(copy.slice(0, CHECKED_BYTES));
        return whole ? copy.getLong(Long.BYTES) : -1;
    }

    static void write(FileChannel file, long token) throws IOException {
        ByteBuffer copy = ByteBuffer.allocate(SIZE).putLong(0, MAGIC).putLong(Long.BYTES, token);
        copy.putInt(CHECKED_BYTES, FileBytes.checksum(copy.slice(0, CHECKED_BYTES)));
        for (int position : new int[] {0, SECOND_COPY}) {
            FileBytes.write(file, position, copy.duplicate());
            // Avoid FileDescriptor.sync, which on macOS leaves the bytes in the drive's cache.
            file.force(true);
        }
    }
}
