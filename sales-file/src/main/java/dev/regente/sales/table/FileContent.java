package dev.regente.sales.table;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;

/** The content of a file, which is read several times: a file on the user's machine, or an upload. */
public final class FileContent {
    /** Null for content in memory. */
    private final Path path;

    private final byte[] bytes;
    private final Limits limits;

    private FileContent(Path path, byte[] bytes, Limits limits) {
        this.path = path;
        this.bytes = bytes;
        this.limits = limits;
    }

    /** Returns the content of a file on this machine. */
    public static FileContent of(Path path) throws UnusableFile {
        if (!Files.exists(path)) {
            throw new UnusableFile("file-missing");
        }
        if (!Files.isRegularFile(path)) {
            throw new UnusableFile("file-pipe");
        }
        return new FileContent(path, null, Limits.ofOwnFile());
    }

    /** Returns content in memory. */
    public static FileContent of(byte[] bytes, Limits limits) {
        return new FileContent(null, bytes, limits);
    }

    InputStream open() throws IOException {
        return path == null ? new ByteArrayInputStream(bytes) : Files.newInputStream(path);
    }

    SeekableByteChannel openChannel() throws IOException {
        return path == null ? new SeekableInMemoryByteChannel(bytes) : Files.newByteChannel(path);
    }

    /** Call this only after {@link WorkbookCheck}: the library allocates whatever a workbook asks for. */
    ReadableWorkbook openWorkbook(ReadingOptions options) throws IOException {
        return path == null ? new ReadableWorkbook(open(), options) : new ReadableWorkbook(path.toFile(), options);
    }

    public Limits limits() {
        return limits;
    }
}
