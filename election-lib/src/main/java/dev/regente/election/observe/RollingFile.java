package dev.regente.election.observe;

import dev.regente.election.platform.AtomicFiles;
import dev.regente.election.platform.Log;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A text file with a maximum size. A full file is renamed to {@code FILE.1}, the previous {@code FILE.1} to {@code
 * FILE.2}, and so on; the oldest is deleted. A failed write is logged once, and lines are dropped until a write
 * succeeds. Not thread-safe.
 */
class RollingFile {
    private static final Log LOG = Log.of(RollingFile.class);
    private static final int MAX_KEPT = 1000;

    private final Path file;
    private final long mostBytes;
    private final int keep;
    private @Nullable BufferedWriter out;
    private long bytes;
    /** The line with which each new file begins after a rotation; null if there is no header. */
    private @Nullable String header;

    private boolean failing;

    private RollingFile(Path file, long mostBytes, int keep) {
        this.file = file;
        this.mostBytes = mostBytes;
        this.keep = keep;
    }

    /**
     * Opens a file and appends to an existing one.
     *
     * @param what the kind of file, for messages
     */
    static RollingFile open(Path file, String what, long leastBytes, long mostBytes, int keep) throws IOException {
        if (mostBytes < leastBytes) {
            throw new IllegalArgumentException(
                    what + " of " + mostBytes + " bytes is too small: at least " + leastBytes + " bytes are needed");
        }
        if (keep < 0 || keep > MAX_KEPT) {
            throw new IllegalArgumentException(what + " keeps 0 to " + MAX_KEPT + " older files, not " + keep);
        }
        Path absolute = file.toAbsolutePath();
        AtomicFiles.createDirectories(absolute.getParent());
        RollingFile rolling = new RollingFile(absolute, mostBytes, keep);
        rolling.openFile();
        return rolling;
    }

    private void openFile() throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "Is a directory");
        }
        boolean partialLine = endsInsideLine();
        out = Files.newBufferedWriter(
                file, StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        bytes = Files.size(file);
        if (partialLine) {
            // End the line that a killed process or a full disk left incomplete.
            append("");
            if (header != null) {
                // Repeat the header, which tells readers that the previous line is incomplete and not corrupt.
                append(header);
            }
        }
    }

    private void append(String line) throws IOException {
        out.write(line);
        out.write('\n');
        bytes += countBytes(line);
    }

    private static long countBytes(String line) {
        return line.getBytes(StandardCharsets.UTF_8).length + 1L;
    }

    private boolean endsInsideLine() throws IOException {
        if (!Files.exists(file) || Files.size(file) == 0) {
            return false;
        }
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return channel.position(channel.size() - 1).read(last) == 1 && last.get(0) != '\n';
        }
    }

    void setHeader(String line) {
        header = line;
    }

    /** Appends a line. Flushed lines survive a kill of the process. */
    void write(String line, boolean flush) {
        try {
            if (out == null) {
                openFile();
            }
            if (bytes > 0 && bytes + countBytes(line) > mostBytes) {
                rotate();
                if (header != null && !header.equals(line)) {
                    append(header);
                }
            }
            append(line);
            if (flush) {
                out.flush();
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("cannot write to {}, so lines are dropped until a write succeeds: {}", file, e.toString());
            }
            failing = true;
            close();
        }
    }

    private void rotate() throws IOException {
        out.close();
        out = null;
        for (int i = keep; i >= 1; i--) {
            Path from = i == 1 ? file : resolveOlderFile(i - 1);
            if (Files.exists(from)) {
                Files.move(from, resolveOlderFile(i), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        // If no older files are kept, the file itself is deleted.
        Files.deleteIfExists(file);
        openFile();
    }

    private Path resolveOlderFile(int i) {
        return file.resolveSibling(file.getFileName() + "." + i);
    }

    /** Closes the file; a later write opens it again. */
    void close() {
        if (out != null) {
            try {
                out.close();
            } catch (IOException e) {
                LOG.debug("{}: {}", file, e.toString());
            }
            out = null;
        }
    }
}
