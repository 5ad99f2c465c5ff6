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
 * A file for the lines that an import left out, with the headings of the imported file. Created with the first such
 * line.
 */
final class RejectsFile implements Closeable {
    private final Path path;
    private final TableFile source;
    private BufferedWriter out;

    /** @param path null to write no file */
    RejectsFile(Path path, TableFile source) {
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
