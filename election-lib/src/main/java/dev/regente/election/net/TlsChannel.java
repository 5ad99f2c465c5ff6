package dev.regente.election.net;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * Encrypts and decrypts the traffic of a non-blocking socket with TLS. Call {@link #continueHandshake} until the
 * handshake is done; then read and write. Holds three buffers of one TLS record each. Used by one thread at a time.
 */
final class TlsChannel implements ByteChannel {
    private static final int MAX_WRITE = 32 * 1024;
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    /**
     * The state of a TLS handshake: it waits until the socket is readable, it waits until the socket is writable, or it
     * is done.
     */
    enum Progress {
        READS,
        WRITES,
        DONE
    }

    private final SocketChannel socket;
    private final SSLEngine engine;

    /** Encrypted bytes that were read from the socket. Between calls, the buffer is in write mode. */
    private final ByteBuffer netIn;

    /** Encrypted bytes that wait to be written to the socket. Between calls, the buffer is in read mode. */
    private final ByteBuffer netOut;

    /** Decrypted bytes that the caller has not read yet. Between calls, the buffer is in read mode. */
    private final ByteBuffer plain;

    TlsChannel(SocketChannel socket, SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
        int record = engine.getSession().getPacketBufferSize();
        netIn = ByteBuffer.allocate(record);
        netOut = ByteBuffer.allocate(record).limit(0);
        plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .limit(0);
    }

    SSLEngine engine() {
        return engine;
    }

    /**
     * Continues the handshake as far as the socket permits. Do not call it on the event loop: it needs much processor
     * time.
     */
    Progress continueHandshake() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> {
                    if (!flush()) {
                        return Progress.WRITES;
                    }
                    if (wrap(EMPTY) == 0) {
                        throw new SSLException("TLS was closed during its handshake");
                    }
                }
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    if (!flush()) {
                        return Progress.WRITES;
                    }
                    SSLEngineResult.Status status = unwrap().getStatus();
                    int count = status == SSLEngineResult.Status.BUFFER_UNDERFLOW ? socket.read(netIn) : 1;
                    if (status == SSLEngineResult.Status.CLOSED || count < 0) {
                        throw new EOFException("it closed the connection during the TLS handshake; does it speak TLS?");
                    }
                    if (count == 0) {
                        return Progress.READS;
                    }
                }
                default -> {
                    return flush() ? Progress.DONE : Progress.WRITES;
                }
            }
        }
    }

    /** Sends the TLS alert that tells the other side about a failure, if the socket accepts the bytes at once. */
    void sendAlert() {
        try {
            closeOutbound();
        } catch (IOException e) {
            // The alert cannot be sent, so discard it.
            netOut.limit(0);
        }
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        while (true) {
            if (plain.hasRemaining()) {
                int count = Math.min(plain.remaining(), target.remaining());
                ByteBuffer piece = plain.duplicate();
                piece.limit(piece.position() + count);
                target.put(piece);
                plain.position(plain.position() + count);
                return count;
            }
            SSLEngineResult result = unwrap();
            if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                return -1;
            }
            if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
                int count = socket.read(netIn);
                if (count <= 0) {
                    return count;
                }
            }
            if (!handlePostHandshake()) {
                return 0;
            }
        }
    }

    /**
     * Handles TLS messages after the handshake, such as new keys. Returns false if the socket accepts no more bytes
     * now.
     */
    private boolean handlePostHandshake() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> {
                    if (!flush()) {
                        return false;
                    }
                    if (wrap(EMPTY) == 0) {
                        return true;
                    }
                }
                default -> {
                    return true;
                }
            }
        }
    }

    /** Decrypts the next TLS record from {@link #netIn} into {@link #plain}. */
    private SSLEngineResult unwrap() throws SSLException {
        netIn.flip();
        plain.clear();
        try {
            SSLEngineResult result = engine.unwrap(netIn, plain);
            if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
                throw new SSLException(
                        "received a TLS record that is larger than the limit of " + plain.capacity() + " bytes");
            }
            return result;
        } finally {
            netIn.compact();
            plain.flip();
        }
    }

    /** Writes a limited number of bytes, so that encryption does not block the thread for long. */
    @Override
    public int write(ByteBuffer source) throws IOException {
        int before = source.remaining();
        ByteBuffer some = source.duplicate().limit(source.position() + Math.min(before, MAX_WRITE));
        while (some.hasRemaining() && flush()) {
            wrap(some);
        }
        source.position(some.position());
        return before - source.remaining();
    }

    /** Encrypts bytes of {@code source} into {@link #netOut}, and returns the number of encrypted bytes. */
    private int wrap(ByteBuffer source) throws IOException {
        netOut.clear();
        SSLEngineResult result;
        try {
            result = engine.wrap(source, netOut);
        } finally {
            netOut.flip();
        }
        if (result.getStatus() == SSLEngineResult.Status.CLOSED && source.hasRemaining()) {
            throw new ClosedChannelException();
        }
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException(
                    "an outgoing TLS record does not fit into the send buffer of " + netOut.capacity() + " bytes");
        }
        return result.bytesProduced();
    }

    /** Returns whether encrypted bytes are waiting to be written to the socket. */
    boolean hasUnsent() {
        return netOut.hasRemaining();
    }

    /** Writes pending encrypted bytes. Returns true if none is left. */
    boolean flush() throws IOException {
        while (netOut.hasRemaining()) {
            if (socket.write(netOut) == 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Tells the other side that this side will send nothing more. Returns true if that TLS message was written
     * completely.
     */
    boolean closeOutbound() throws IOException {
        engine.closeOutbound();
        while (flush()) {
            if (engine.isOutboundDone() || wrap(EMPTY) == 0) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
