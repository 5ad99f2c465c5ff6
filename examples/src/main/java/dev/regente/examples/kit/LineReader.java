package dev.regente.examples.kit;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSocket;

/** Reads lines from a socket and limits their length and the time to receive them. Not thread-safe. */
public final class LineReader {
    /** Lets the socket's own timeout come first, after which the connection can still carry a reply. */
    private static final long TLS_GRACE_MILLIS = 2000;

    private final InputStream in;
    private final LongSupplier nanoTime;
    private long deadlineNanos;

    /** Creates a reader of everything that the socket receives from now on. */
    public LineReader(Socket socket) throws IOException {
        this(socket, System::nanoTime);
    }

    LineReader(Socket socket, LongSupplier nanoTime) throws IOException {
        this.nanoTime = nanoTime;
        // A socket's timeout starts anew with each read, so each one gets only the time that is left.
        this.in = new BufferedInputStream(new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - nanoTime.getAsLong());
                if (left <= 0) {
                    throw new SocketTimeoutException("the line was not complete in time");
                }
                socket.setSoTimeout(Math.toIntExact(left));
                CompletableFuture<Void> read = new CompletableFuture<>();
                if (socket instanceof SSLSocket) {
                    closeUnlessDone(socket, read, left + TLS_GRACE_MILLIS);
                }
                try {
                    return super.read(to, offset, length);
                } finally {
                    read.complete(null);
                }
            }
        });
    }

    /** TLS reads a whole record at once, so a peer that sends one byte by byte never meets the socket's timeout. */
    private static void closeUnlessDone(Socket socket, CompletableFuture<Void> read, long millis) {
        var unused = read.orTimeout(millis, TimeUnit.MILLISECONDS)
                .exceptionallyAsync(
                        timeout -> {
                            try {
                                socket.close();
                            } catch (IOException e) {
                                // The socket is closed all the same, and the read fails.
                            }
                            return null;
                        },
                        Thread::startVirtualThread);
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
        deadlineNanos = nanoTime.getAsLong() + idleTimeout.toNanos();
        int next = in.read();
        if (next < 0) {
            return null;
        }
        ByteArrayOutputStream line = new ByteArrayOutputStream(128);
        deadlineNanos = nanoTime.getAsLong() + lineTimeout.toNanos();
        for (; next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed in the middle of a line");
            }
            line.write(next);
            Refusal.unless(line.size() <= maxBytes, "413", "line.too-long", String.valueOf(maxBytes));
        }
        return line.toByteArray();
    }
}
