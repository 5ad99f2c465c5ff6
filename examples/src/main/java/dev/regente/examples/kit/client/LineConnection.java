package dev.regente.examples.kit.client;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.LineReader;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import javax.net.SocketFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A client's connection to one node, over which it sends requests and receives replies as lines. Not thread-safe. */
public final class LineConnection implements AutoCloseable {
    private static final int MAX_REPLY_BYTES = 32 * 1024 * 1024;
    private static final int CONNECT_MILLIS = 2000;

    private final Socket socket;
    private final LineReader reader;
    private final Duration replyTimeout;

    /**
     * Connects to a node.
     *
     * @param replyTimeout how long to wait for a reply
     */
    public LineConnection(HostPort address, SocketFactory sockets, Duration replyTimeout) throws IOException {
        this.replyTimeout = replyTimeout;
        if (address.resolve().isUnresolved()) {
            throw new UnknownHostException("unknown host " + address.host());
        }
        socket = sockets.createSocket();
        try {
            if (socket instanceof SSLSocket tlsSocket) {
                SSLParameters parameters = tlsSocket.getSSLParameters();
                // Verify that the server's certificate names this host.
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                tlsSocket.setSSLParameters(parameters);
            }
            socket.connect(address.resolve(), CONNECT_MILLIS);
            socket.setTcpNoDelay(true);
            reader = new LineReader(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Connects without encryption, and waits up to ten seconds for each reply. */
    public LineConnection(HostPort address) throws IOException {
        this(address, SocketFactory.getDefault(), Duration.ofSeconds(10));
    }

    /**
     * Sends a request and waits for its reply.
     *
     * @throws IOException if no reply arrives; the request may have been carried out
     */
    public Line call(Line request) throws IOException {
        send(request.toBytes());
        return receive();
    }

    /** Sends a request with these elements and waits for its reply. */
    public Line call(Object... elements) throws IOException {
        return call(Line.of(elements));
    }

    /** Sends raw bytes, without adding a line break. */
    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Waits for a reply. */
    public Line receive() throws IOException {
        byte[] reply = reader.readLine(MAX_REPLY_BYTES, replyTimeout, replyTimeout);
        if (reply == null) {
            throw new EOFException("the node closed the connection");
        }
        return Line.parse(reply);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing more can be done for a socket that fails to close.
            return;
        }
    }
}
