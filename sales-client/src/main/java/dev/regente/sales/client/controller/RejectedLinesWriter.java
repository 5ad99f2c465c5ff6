package dev.regente.sales.client.controller;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.table.TableFile;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes a file with the lines that an import rejected, below the headings of the imported file. The file is only
 * created when the first line is rejected.
 */
final class RejectedLinesWriter implements Closeable {
    private final Path path;
    private final TableFile source;
    private BufferedWriter out;

    /**
     * Creates the writer.
     *
     * @param path the file to write, or null to discard the rejected lines
     * @param source the imported file, whose headings are copied
     */
    RejectedLinesWriter(Path path, TableFile source) {
        this.path = path;
        this.source = source;
    }

    void add(BadLine line) {
        if (path == null) {
            return;
        }
        try {
            if (out == null) {
                out = Files.newBufferedWriter(path);
                out.write((source.needsByteOrderMark() ? "\uFEFF" : "") + source.headerText() + "\n");
            }
            out.write(line.text() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        if (out != null) {
            out.close();
        }
    }
}
