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

/**
 * The content of a local or uploaded file. It can be opened repeatedly, because an import reads it several times. Not
 * thread-safe.
 */
public abstract class FileContent {
    private final FileReadLimits limits;
    private SheetTable.CheckedWorkbook workbook;

    private FileContent(FileReadLimits limits) {
        this.limits = limits;
    }

    /** Returns the content of a file on this machine. */
    public static FileContent of(Path path) throws UnusableFileException {
        if (!Files.exists(path)) {
            throw new UnusableFileException("file-missing");
        }
        if (!Files.isRegularFile(path)) {
            throw new UnusableFileException("file-pipe");
        }
        return new FileContent(FileReadLimits.forLocalFile()) {
            @Override
            InputStream open() throws IOException {
                return Files.newInputStream(path);
            }

            @Override
            SeekableByteChannel openChannel() throws IOException {
                return Files.newByteChannel(path);
            }

            @Override
            ReadableWorkbook openWorkbook(ReadingOptions options) throws IOException {
                return new ReadableWorkbook(path.toFile(), options);
            }
        };
    }

    /** Returns content that is held in memory, such as an upload. */
    public static FileContent of(byte[] bytes, FileReadLimits limits) {
        return new FileContent(limits) {
            @Override
            InputStream open() {
                return new ByteArrayInputStream(bytes);
            }

            @Override
            SeekableByteChannel openChannel() {
                return new SeekableInMemoryByteChannel(bytes);
            }

            @Override
            ReadableWorkbook openWorkbook(ReadingOptions options) throws IOException {
                return new ReadableWorkbook(open(), options);
            }
        };
    }

    abstract InputStream open() throws IOException;

    abstract SeekableByteChannel openChannel() throws IOException;

    /**
     * Opens the content as an Excel workbook. Call this only after {@link WorkbookValidator} has accepted the content,
     * because the Excel library allocates as much memory as the workbook declares.
     */
    abstract ReadableWorkbook openWorkbook(ReadingOptions options) throws IOException;

    /** Returns the content as a workbook. It is checked only once, because that reads the whole sheet. */
    SheetTable.CheckedWorkbook checkedWorkbook() throws IOException {
        if (workbook == null) {
            workbook = new SheetTable.CheckedWorkbook(this);
        }
        return workbook;
    }

    public FileReadLimits limits() {
        return limits;
    }
}
