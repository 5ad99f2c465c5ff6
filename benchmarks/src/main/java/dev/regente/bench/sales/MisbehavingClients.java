package dev.regente.bench.sales;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;

/**
 * Simulates HTTP clients that burden a server: they are slow, stay idle, or send many requests without waiting for the
 * responses (pipelining). The clients stay connected until {@link #disconnect} is called, and reconnect if they lose
 * their connection. One thread drives them all.
 */
final class MisbehavingClients {
    private static final long PACE_NANOS = 100_000_000;
    private static final int RECEIVE_BUFFER = 4 * 1024;

    /**
     * The behaviour of a group of clients.
     *
     * @param count the number of clients
     * @param first the text that each client sends after connecting
     * @param then the text that each client sends ten times a second after that
     * @param reads whether the clients read the responses
     */
    record Kind(int count, String first, String then, boolean reads) {
        /** Clients that request 20 MB at once, in 200 requests, and read no response. */
        static Kind slowReaders(int count) {
            return new Kind(
                    count,
                    formatGetRequest("/api/openapi.json").repeat(200),
                    formatGetRequest("/api/openapi.json"),
                    false);
        }

        /** Clients that announce a body of 200 KB and send ten bytes a second. */
        static Kind slowWriters(int count) {
            String head = "POST /api/sales HTTP/1.1\r\nHost: client\r\nContent-Length: 200000\r\n\r\n{";
            return new Kind(count, head, " ", true);
        }

        /** Clients that send ten requests at once, ten times a second, and read all responses. */
        static Kind pipelining(int count) {
            String many = formatGetRequest("/health/live").repeat(10);
            return new Kind(count, many, many, true);
        }

        /** Clients that connect and send no request. */
        static Kind idle(int count) {
            return new Kind(count, "", "", true);
        }

        private static String formatGetRequest(String path) {
            return "GET " + path + " HTTP/1.1\r\nHost: client\r\n\r\n";
        }
    }

    private final int port;
    private final Kind kind;
    private final SocketChannel[] clients;
    private final ByteBuffer[] unsent;
    private final ByteBuffer answers = ByteBuffer.allocate(64 * 1024);
    private final Thread thread = new Thread(this::driveClientsUntilClosed, "misbehaving-clients");
    private volatile boolean closed;

    /** Starts a background thread that connects the clients to a server on this machine. */
    MisbehavingClients(int port, Kind kind) {
        this.port = port;
        this.kind = kind;
        this.clients = new SocketChannel[kind.count()];
        this.unsent = new ByteBuffer[kind.count()];
        thread.setDaemon(true);
        thread.start();
    }

    private void driveClientsUntilClosed() {
        while (!closed) {
            for (int i = 0; i < clients.length && !closed; i++) {
                try {
                    sendAndReceive(i);
                } catch (IOException e) {
                    closeConnection(i); // the server closed the connection
                }
            }
            LockSupport.parkNanos(PACE_NANOS);
        }
        for (int i = 0; i < clients.length; i++) {
            closeConnection(i);
        }
    }

    private void sendAndReceive(int i) throws IOException {
        if (clients[i] == null) {
            clients[i] = SocketChannel.open();
            clients[i].setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER);
            clients[i].connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            clients[i].configureBlocking(false);
            unsent[i] = ByteBuffer.wrap(kind.first().getBytes(StandardCharsets.US_ASCII));
        } else if (!unsent[i].hasRemaining()) {
            unsent[i] = ByteBuffer.wrap(kind.then().getBytes(StandardCharsets.US_ASCII));
        }
        clients[i].write(unsent[i]);
        int read = kind.reads() ? 1 : 0;
        while (read > 0) {
            read = clients[i].read(answers.clear());
        }
        if (read < 0) {
            throw new IOException("the server has ended the connection");
        }
    }

    private void closeConnection(int i) {
        try {
            if (clients[i] != null) {
                clients[i].close();
            }
        } catch (IOException e) {
            return; // it is closed anyway
        } finally {
            clients[i] = null;
        }
    }

    /** Closes all connections and stops reconnecting. */
    void disconnect() throws InterruptedException {
        closed = true;
        LockSupport.unpark(thread);
        thread.join();
    }
}
