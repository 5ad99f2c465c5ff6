package dev.regente.sim.process;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A child process with which the simulator exchanges lines of text over standard input and output. Only one thread at a
 * time may use it, but any thread may call {@link #close}.
 */
final class ChildProcess implements AutoCloseable {
    private static final int MAX_LINE = 4 << 20;
    private static final int EXIT_SECONDS = 10;

    private final Process process;
    private final byte[] buffer = new byte[8192];
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int position;
    private int limit;

    ChildProcess(Process process) {
        this.process = process;
    }

    void write(byte[] bytes) throws IOException {
        try {
            OutputStream out = process.getOutputStream();
            out.write(bytes);
            out.flush();
        } catch (IOException e) {
            throw awaitExitAndCreateException();
        }
    }

    /** Blocks until a line is available, and returns it without its line feed. */
    byte[] readLine() throws IOException {
        line.reset();
        while (true) {
            int end = position;
            while (end < limit && buffer[end] != '\n') {
                end++;
            }
            line.write(buffer, position, end - position);
            if (line.size() > MAX_LINE) {
                throw new IOException("wrote a line of more than " + (MAX_LINE >> 20) + " MiB");
            } else if (end < limit) {
                position = end + 1;
                return line.toByteArray();
            }
            position = 0;
            limit = process.getInputStream().read(buffer);
            if (limit < 0) {
                throw awaitExitAndCreateException();
            }
        }
    }

    private EOFException awaitExitAndCreateException() {
        try {
            if (process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS)) {
                return new EOFException("ended with status " + process.exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new EOFException("closed its standard input or output");
    }

    /**
     * Kills the process and all its descendants. The descendants are included because the process may be only a wrapper
     * script that has started the real program.
     */
    @Override
    public void close() {
        // Only Windows keeps the id of an ended process, and knows its orphans. Elsewhere a stranger may have that id.
        if (!process.isAlive() && File.separatorChar == '/') {
            return;
        }
        // Unlike descendants(), children() leaves out the orphans of an earlier process with the same id.
        ProcessHandle[] descendants = process.children()
                .flatMap(child -> Stream.concat(Stream.of(child), child.descendants()))
                .toArray(ProcessHandle[]::new);
        // Use the handle, because Process.destroyForcibly() would wait for a thread that is blocked writing to the
        // process.
        process.toHandle().destroyForcibly();
        for (ProcessHandle each : descendants) {
            each.destroyForcibly();
        }
    }
}
