package dev.regente.election.platform;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/** Helpers that read and write whole buffers at a position of a file, and compute checksums. */
public final class FileBytes {
    private static final Log LOG = Log.of(FileBytes.class);

    private FileBytes() {}

    /** Reads {@code length} bytes from a position, or fewer if the file ends. */
    public static ByteBuffer read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        int count = 0;
        while (count >= 0 && bytes.hasRemaining()) {
            count = file.read(bytes, position + bytes.position());
        }
        return bytes.flip();
    }

    /** Writes all remaining bytes of the buffer to the file, starting at {@code position}. */
    public static void write(FileChannel file, long position, ByteBuffer bytes) throws IOException {
        long at = position;
        while (bytes.hasRemaining()) {
            at += file.write(bytes, at);
        }
    }

    /**
     * Creates or overwrites a file with these parts, one after the other. On return the content is durable, but the
     * directory entry is not yet.
     */
    public static void create(Path file, ByteBuffer... parts) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            for (ByteBuffer part : parts) {
                write(channel, channel.size(), part);
            }
            channel.force(true);
        }
    }

    /** Returns the CRC-32C of the concatenated parts. */
    public static int checksum(ByteBuffer... parts) {
        CRC32C crc = new CRC32C();
        for (ByteBuffer part : parts) {
            crc.update(part.duplicate());
        }
        return (int) crc.getValue();
    }

    /** Closes a file or a socket, unless it is null. A failure is only logged. */
    public static void close(Closeable file) {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LOG.debug("could not close a file or a socket; the error is ignored", e);
        }
    }
}
