package dev.regente.examples.kit;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** Reads lines from a socket and limits their length and the time to receive them. Not thread-safe. */
public final class LineReader {
    private final Socket socket;
    private final InputStream in;

    /** Creates a reader of everything that the socket receives from now on. */
    public LineReader(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /**
     * Reads the next line, and blocks until it has arrived completely.
     *
     * @param maxBytes the maximum length in bytes, without the line break
     * @param idleTimeout how long to wait for the first byte
     * @param lineTimeout how long to wait for the rest of the line, even if single bytes keep arriving
     * @return the bytes of the line, or null if the other side closed the connection after a complete line
     * @throws SocketTimeoutException if either timeout expires
     * @throws Refusal with code 413 if the line is too long; the rest of the line is not read
     */
    public byte[] readLine(int maxBytes, Duration idleTimeout, Duration lineTimeout) throws IOException {
        socket.setSoTimeout(Math.toIntExact(idleTimeout.toMillis()));
        int next = in.read();
        if (next < 0) {
            return null;
        }
        ByteArrayOutputStream line = new ByteArrayOutputStream(128);
        long deadline = System.nanoTime() + lineTimeout.toNanos();
        socket.setSoTimeout(Math.toIntExact(lineTimeout.toMillis()));
        for (; next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed in the middle of a line");
            }
            line.write(next);
            Refusal.unless(line.size() <= maxBytes, "413", "line.too-long", String.valueOf(maxBytes));
            if (System.nanoTime() - deadline > 0) {
                throw new SocketTimeoutException("the line was not complete after " + lineTimeout.toMillis() + " ms");
            }
        }
        return line.toByteArray();
    }
}
