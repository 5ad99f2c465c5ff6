package dev.regente.examples.kit.server;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.LineReader;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.Refusal;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;

/**
 * A TCP server whose requests and replies are single lines of text. Each connection has its own thread, so a faulty
 * client blocks only its own connection. The length of a request is limited, and so is the time to receive a request or
 * send a reply. When the maximum number of connections is reached, the server makes room for a new client by closing
 * the connection that has been idle longest. Connections whose client is logged in are never closed for this reason.
 */
public final class LineServer implements AutoCloseable {

    private static final int BACKLOG = 512;
    private static final long RETRY_NANOS = Duration.ofMillis(500).toNanos();
    private static final long DRAIN_SECONDS = 2;

    /**
     * The limits for clients.
     *
     * @param connections the maximum number of open connections, of all clients together
     * @param idle how long a connection may be idle
     * @param line how long it may take to receive one request, or to send one reply
     */
    public record Limits(int connections, Duration idle, Duration line) {
        /** The default limits. */
        public static final Limits DEFAULT = new Limits(2000, Duration.ofMinutes(10), Duration.ofSeconds(30));
    }

    private final ServerSocket socket = new ServerSocket();
    private final Optional<SSLSocketFactory> tls;
    private final Limits limits;
    private final OperationLog log;
    private final Thread acceptor = newThread(this::acceptClients);
    /** Closes a connection if its client does not read a reply in time. */
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, LineServer::newThread);

    private final Set<Connection> openConnections = ConcurrentHashMap.newKeySet();
    private Supplier<Session> sessionFactory;
    private BiFunction<Session, Line, Line> handler;

    /**
     * Binds the port. Clients are not accepted until {@link #start} is called.
     *
     * @param tls the factory for TLS sockets, which is required if clients connect from other machines
     * @throws IOException if the port cannot be opened
     * @throws IllegalArgumentException if passwords would leave this machine unencrypted
     */
    public LineServer(HostPort address, Optional<SSLSocketFactory> tls, Limits limits, OperationLog log)
            throws IOException {
        this.tls = tls;
        this.limits = limits;
        this.log = log;
        InetSocketAddress resolved = address.resolve();
        if (resolved.isUnresolved()) {
            throw new IOException(
                    "the host name '" + address.host() + "' is unknown on this machine",
                    new UnknownHostException(address.host()));
        }
        if (tls.isEmpty() && !resolved.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException(
                    "passwords must not leave this machine unencrypted: use an address such as 127.0.0.1, not "
                            + address.host() + ", or give a certificate with --tls");
        }
        timer.setRemoveOnCancelPolicy(true);
        try {
            socket.setReuseAddress(!System.getProperty("os.name").startsWith("Windows"));
            socket.bind(resolved, BACKLOG);
        } catch (IOException e) {
            socket.close();
            throw new IOException("cannot listen on " + address + ": " + e.getMessage() + "; choose another --port", e);
        }
    }

    private static Thread newThread(Runnable work) {
        Thread thread = new Thread(work, "clients");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Starts to accept clients.
     *
     * @param newFactory the factory that creates the session for each new connection
     * @param newHandler the function that answers a session's request; a {@link Refusal} that it throws is sent as the
     *     reply
     */
    public LineServer start(Supplier<Session> newFactory, BiFunction<Session, Line, Line> newHandler) {
        sessionFactory = newFactory;
        handler = newHandler;
        log.writeMessage("log.ready", socket.getInetAddress().getHostAddress() + ":" + socket.getLocalPort());
        acceptor.start();
        return this;
    }

    private void acceptClients() {
        while (!socket.isClosed()) {
            try {
                addConnection(socket.accept());
            } catch (IOException | RuntimeException e) {
                // Accepting can fail temporarily, for example when the process has run out of file descriptors.
                if (!socket.isClosed()) {
                    log.writeMessage("log.accept-failed");
                    LockSupport.parkNanos(RETRY_NANOS);
                }
            }
        }
    }

    private void addConnection(Socket client) throws IOException {
        if (openConnections.size() >= limits.connections()) {
            Optional<Connection> longestIdle = openConnections.stream()
                    .filter(each -> each.idle && !each.session.isLoggedIn())
                    .min(Comparator.comparingLong(each -> each.idleSince));
            if (longestIdle.isEmpty()) {
                refuseClient(client);
                return;
            }
            longestIdle.get().close();
        }
        Connection connection = new Connection(client);
        openConnections.add(connection);
        try {
            newThread(connection).start();
        } catch (OutOfMemoryError e) {
            // The operating system cannot start another thread.
            connection.close();
        }
    }

    /**
     * Refuses a client because the server is full. With TLS no reply is sent, because the handshake could block this
     * thread, which accepts all clients.
     */
    private void refuseClient(Socket client) throws IOException {
        try (client) {
            if (tls.isEmpty()) {
                Line full = new Refusal("503", "full").toLine(new Messages("pt", LineServer.class));
                client.getOutputStream().write(full.toBytes());
            }
        }
    }

    /** Returns the number of open connections. */
    public int connectionCount() {
        return openConnections.size();
    }

    /** Frees the port and closes all connections. */
    @Override
    public void close() {
        try {
            socket.close();
            // The port stays bound until the accepting thread exits.
            acceptor.join();
        } catch (IOException e) {
            log.writeMessage("log.close-failed", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        openConnections.forEach(Connection::close);
        timer.shutdownNow();
    }

    /** The connection of one client, served by its own thread. */
    private final class Connection implements Runnable {
        private final Socket client;
        private final Session session = sessionFactory.get();
        private Messages texts = new Messages("pt", session.getClass());
        private OutputStream out;
        /**
         * Whether the server is waiting for the client's next request. {@link #idleSince} holds the time at which it
         * began to wait.
         */
        private volatile boolean idle = true;

        private volatile long idleSince = System.nanoTime();

        Connection(Socket client) {
            this.client = client;
        }

        @Override
        public void run() {
            String peer = client.getInetAddress().getHostAddress() + ":" + client.getPort();
            log.writeMessage("log.connected", peer);
            try (client) {
                client.setTcpNoDelay(true);
                Socket stream = tls.isPresent() ? tls.get().createSocket(client, null, true) : client;
                out = stream.getOutputStream();
                answerRequests(new LineReader(stream));
            } catch (IOException e) {
                // The client disconnected or was too slow.
            } finally {
                openConnections.remove(this);
                log.writeMessage("log.disconnected", peer);
            }
        }

        private void answerRequests(LineReader reader) throws IOException {
            try {
                while (!session.isEnded()) {
                    byte[] line = reader.readLine(session.maxRequestBytes(), limits.idle(), limits.line());
                    if (line == null) {
                        return;
                    }
                    idle = false;
                    send(answer(line));
                }
            } catch (Refusal tooLong) {
                send(tooLong.toLine(texts));
                discardInput();
            } catch (SocketTimeoutException e) {
                send(new Refusal("408", "timeout").toLine(texts));
            }
        }

        private Line answer(byte[] line) {
            try {
                Line request = Line.parse(line);
                if (!request.verb().equals("IDIOMA")) {
                    return handler.apply(session, request);
                }
                Refusal.unless(request.getText(1).matches("pt|en"), "400", "language");
                texts = new Messages(request.getText(1), session.getClass());
                return Line.ok(texts.language());
            } catch (Refusal refusal) {
                return refusal.toLine(texts);
            } catch (RuntimeException e) {
                log.writeMessage("log.error", e);
                return Refusal.unknownOutcome().toLine(texts);
            }
        }

        private void send(Line line) throws IOException {
            idleSince = System.nanoTime();
            // Mark the connection as idle before sending, so that it already counts as idle when the client has
            // received the reply.
            idle = true;
            Future<?> timeout = timer.schedule(this::close, limits.line().toMillis(), TimeUnit.MILLISECONDS);
            out.write(line.toBytes());
            timeout.cancel(false);
        }

        /**
         * Discards unread input for a short time. Closing a socket with unread input resets the connection, and the
         * client could then lose the reply.
         */
        private void discardInput() throws IOException {
            client.shutdownOutput();
            Future<?> end = timer.schedule(this::close, DRAIN_SECONDS, TimeUnit.SECONDS);
            client.setSoTimeout(0);
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
            end.cancel(false);
        }

        /** Closes the connection. Does not block, even if a thread is blocked in a write to this client. */
        private void close() {
            openConnections.remove(this);
            try {
                client.close();
            } catch (IOException e) {
                log.writeMessage("log.close-failed", e.getMessage());
            }
        }
    }
}
