package dev.regente.kit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A TCP proxy that injects network faults into real connections: delay, loss of one direction, low bandwidth, resets,
 * half-open connections. Put it between a client and a server in a test.
 *
 * <pre>{@code
 * try (FaultProxy proxy = FaultProxy.to(server.address(), 42)) {
 *     client.connect(proxy.address());
 *     proxy.toCaller().cut();          // the server receives, the client does not
 *     ...
 *     proxy.toCaller().heal();
 * }
 * }</pre>
 *
 * <p>Listens on a free port of the loopback address. Thread-safe; its threads are daemons.
 */
public final class FaultProxy implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 256;
    private static final int CONNECT_MILLIS = 2_000;

    private final InetSocketAddress target;
    private final ServerSocket server;
    private final Direction toTarget;
    private final Direction toCaller;
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final CountDownLatch acceptEnded = new CountDownLatch(1);
    private long accepted;
    private boolean refusing;
    private boolean closed;

    private FaultProxy(InetSocketAddress target, long seed) throws IOException {
        this.target = target;
        this.server = new ServerSocket(0, MAX_CONNECTIONS, InetAddress.getLoopbackAddress());
        this.toTarget = new Direction(seed);
        this.toCaller = new Direction(~seed);
    }

    /**
     * Starts a proxy without faults.
     *
     * @param target the address to which connections are forwarded; its server may start later
     * @param seed the seed of random delays
     */
    public static FaultProxy to(InetSocketAddress target, long seed) throws IOException {
        FaultProxy proxy = new FaultProxy(target, seed);
        startDaemon("accept", proxy::acceptConnections);
        return proxy;
    }

    /** Returns the address to which callers connect. */
    public InetSocketAddress address() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    /** Returns the port of {@link #address}. */
    public int port() {
        return server.getLocalPort();
    }

    /** Returns the direction from the callers to the target. */
    public Direction toTarget() {
        return toTarget;
    }

    /** Returns the direction from the target to the callers. */
    public Direction toCaller() {
        return toCaller;
    }

    /** Blocks all data in both directions until {@link #heal} is called. */
    public void cut() {
        toTarget.cut();
        toCaller.cut();
    }

    /** Ends all faults of both directions, and accepts connections again. */
    public void heal() {
        refuse(false);
        toTarget.heal();
        toCaller.heal();
    }

    /** Aborts all open connections with a TCP reset. */
    public void reset() {
        List<Connection> all;
        synchronized (this) {
            all = new ArrayList<>(connections);
        }
        all.forEach(Connection::reset);
    }

    /** Sets whether new connections are reset immediately instead of being forwarded. */
    public synchronized void refuse(boolean refuses) {
        refusing = refuses;
    }

    /** Returns the number of open connections. */
    public synchronized int connections() {
        return connections.size();
    }

    /** Returns the number of connections accepted since the start. */
    public synchronized long accepted() {
        return accepted;
    }

    /**
     * Stops listening and resets all connections. Blocks for at most a few seconds, until the port no longer accepts
     * connections.
     */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        closeUnchecked(server);
        try {
            // The socket keeps accepting connections until its thread has returned from accept().
            if (!acceptEnded.await(CONNECT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException(
                        "the proxy's server socket did not close within " + CONNECT_MILLIS + " ms");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        toTarget.close();
        toCaller.close();
        reset();
    }

    private void acceptConnections() {
        while (true) {
            try {
                Socket caller = server.accept();
                Connection connection = new Connection(caller);
                if (tryAddConnection(connection)) {
                    startDaemon("to-target", connection::connectAndForward);
                } else {
                    connection.reset();
                }
            } catch (IOException e) {
                // On the loopback address, accept() fails only if the socket was closed.
                acceptEnded.countDown();
                return;
            }
        }
    }

    private synchronized boolean tryAddConnection(Connection connection) {
        if (closed || refusing || connections.size() >= MAX_CONNECTIONS) {
            return false;
        }
        accepted++;
        return connections.add(connection);
    }

    private synchronized void remove(Connection connection) {
        connections.remove(connection);
    }

    private interface InterruptibleTask {
        void run() throws InterruptedException;
    }

    private static void startDaemon(String name, InterruptibleTask work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "fault-proxy-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private static void closeUnchecked(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            throw new IllegalStateException("the proxy cannot close " + socket, e);
        }
    }

    /** A proxied connection, which consists of the caller's socket and the corresponding socket to the target. */
    private final class Connection {
        private final Socket caller;
        private final Socket targetSocket = new Socket();
        private int openPipes = 2;

        Connection(Socket caller) {
            this.caller = caller;
        }

        void connectAndForward() throws InterruptedException {
            try {
                // No connection can be established while either direction is cut.
                if (!toTarget.awaitUncut() || !toCaller.awaitUncut()) {
                    return;
                }
                targetSocket.connect(target, CONNECT_MILLIS);
                caller.setTcpNoDelay(true);
                targetSocket.setTcpNoDelay(true);
            } catch (IOException e) {
                reset();
                return;
            }
            ProxyPipe forward = new ProxyPipe(toTarget, caller, targetSocket, this::reset);
            ProxyPipe backward = new ProxyPipe(toCaller, targetSocket, caller, this::reset);
            startDaemon("read-there", forward::readUntilEnd);
            startDaemon("read-back", backward::readUntilEnd);
            startDaemon("write-back", () -> forwardUntilEnd(backward));
            forwardUntilEnd(forward);
        }

        private void forwardUntilEnd(ProxyPipe pipe) throws InterruptedException {
            pipe.writeUntilEnd();
            boolean last;
            synchronized (this) {
                last = --openPipes == 0;
            }
            if (last) {
                remove(this);
                closeUnchecked(caller);
                closeUnchecked(targetSocket);
            }
        }

        void reset() {
            remove(this);
            reset(caller);
            reset(targetSocket);
        }

        private void reset(Socket socket) {
            try {
                socket.setSoLinger(true, 0);
            } catch (IOException e) {
                // The socket is already closed.
                return;
            }
            closeUnchecked(socket);
        }
    }
}
