package dev.regente.kit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Forwards the bytes of one direction of a TCP connection through a fault-injecting proxy. One thread reads chunks from
 * the source socket into a bounded queue. Another thread waits until each chunk is due, and writes it to the
 * destination socket. The {@code Direction} object decides which faults apply, such as a delay or the loss of bytes.
 */
final class ProxyPipe {
    private static final int CHUNK_BYTES = 8 * 1024;
    private static final int MAX_QUEUED = 64;

    /** A chunk of received data. {@code bytes} is empty at the end of the stream, and null if the connection broke. */
    private static final class Chunk {
        private final byte[] bytes;
        private final long dueNanos;

        Chunk(byte[] bytes, long dueNanos) {
            this.bytes = bytes;
            this.dueNanos = dueNanos;
        }
    }

    private final Direction direction;
    private final Socket from;
    private final Socket to;
    private final Runnable onReset;
    private final BlockingQueue<Chunk> waiting = new ArrayBlockingQueue<>(MAX_QUEUED);
    private volatile boolean lost;

    ProxyPipe(Direction direction, Socket from, Socket to, Runnable onReset) {
        this.direction = direction;
        this.from = from;
        this.to = to;
        this.onReset = onReset;
    }

    /** Returns whether bytes of this stream were discarded. */
    boolean hasLostBytes() {
        return lost;
    }

    /** Records that bytes of this stream were discarded. */
    void markBytesLost() {
        lost = true;
    }

    /** Resets the connection to which this pipe belongs. */
    void reset() {
        onReset.run();
    }

    /** Reads from the source socket into the queue until the stream ends. */
    void readUntilEnd() throws InterruptedException {
        long lastDue = System.nanoTime();
        byte[] chunk = new byte[CHUNK_BYTES];
        byte[] bytes;
        do {
            try {
                InputStream in = from.getInputStream();
                int count = in.read(chunk);
                bytes = Arrays.copyOf(chunk, Math.max(0, count));
            } catch (IOException e) {
                bytes = null;
            }
            long due = direction.chooseDueTime();
            lastDue = due - lastDue > 0 ? due : lastDue;
            waiting.put(new Chunk(bytes, lastDue));
        } while (bytes != null && bytes.length > 0);
    }

    /** Writes each queued chunk to the destination socket when its delay has passed, until the stream ends. */
    void writeUntilEnd() throws InterruptedException {
        direction.add(this);
        try {
            Chunk piece;
            do {
                piece = waiting.take();
                boolean end = piece.bytes == null || piece.bytes.length == 0;
                if (!direction.awaitDueAndUncut(piece.dueNanos, end)) {
                    return;
                }
                if (piece.bytes == null || (end && lost)) {
                    // The connection broke or has lost bytes. Closing it normally would hide that from the receiver.
                    reset();
                    return;
                }
            } while (piece.bytes.length > 0 && forwardChunk(piece.bytes));
            if (piece.bytes.length == 0) {
                to.shutdownOutput();
            }
        } catch (IOException e) {
            reset();
        } finally {
            direction.remove(this);
        }
    }

    /**
     * Writes a chunk to the destination socket, applying the current faults. Returns false if this pipe must stop
     * forwarding, for example because a fault has reset the connection.
     */
    private boolean forwardChunk(byte[] bytes) throws IOException, InterruptedException {
        OutputStream out = to.getOutputStream();
        int at = 0;
        while (at < bytes.length) {
            Direction.Decision decision = direction.applyFaults(this, bytes.length - at);
            if (decision.action() == Direction.Action.DROP) {
                return true;
            }
            out.write(bytes, at, decision.bytes());
            at += decision.bytes();
            if (decision.action() == Direction.Action.RESET) {
                reset();
                return false;
            }
            if (!direction.awaitDueAndUncut(System.nanoTime() + decision.pauseNanos(), false)) {
                return false;
            }
        }
        return true;
    }
}
