package dev.regente.sim.view;

import dev.regente.sim.trace.RunTraceWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures a trace file before it is parsed, so that one past a limit is refused quickly and costs no memory. */
final class TraceLimits {
    private static final long MAX_BYTES = 2_000_000_000L;
    private static final int MAX_LINE_BYTES = 1 << 22;

    /** Stands once in the line of each event. Within a text, its quotes would be escaped. */
    private static final byte[] KIND = "\"kind\":".getBytes(StandardCharsets.US_ASCII);

    private TraceLimits() {}

    /** Throws an {@link IllegalArgumentException} if the file, one of its lines or its number of events is too large. */
    static void check(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IllegalArgumentException(
                    file + " has more than " + MAX_BYTES / 1_000_000_000 + " GB; trace a shorter run");
        }
        byte[] buffer = new byte[1 << 16];
        long line = 1;
        long events = 0;
        int length = 0;
        int matched = 0;
        try (InputStream in = Files.newInputStream(file)) {
            for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
                for (int i = 0; i < read; i++) {
                    if (buffer[i] == '\n') {
                        line++;
                        length = 0;
                        matched = 0;
                    } else if (++length > MAX_LINE_BYTES) {
                        throw new IllegalArgumentException(
                                file + ", line " + line + " is too long for a trace: it has more than 4 MiB");
                    } else if (matched < KIND.length) {
                        matched = buffer[i] == KIND[matched] ? matched + 1 : buffer[i] == KIND[0] ? 1 : 0;
                        events += matched == KIND.length ? 1 : 0;
                    }
                }
                if (events > RunTraceWriter.MAX_EVENTS) {
                    throw new IllegalArgumentException(
                            file + " has more than " + RunTraceWriter.MAX_EVENTS + " events; trace a shorter run");
                }
            }
        }
    }
}
