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
    private static final int MOST_CONNECTIONS = 256;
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
        this.server = new ServerSocket(0, MOST_CONNECTIONS, InetAddress.getLoopbackAddress());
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
        start("accept", proxy::accept);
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

    /** Cuts both directions. */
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

    /** Resets all connections. */
    public void reset() {
        List<Connection> all;
        synchronized (this) {
            all = new ArrayList<>(connections);
        }
        all.forEach(Connection::reset);
    }

    /** Resets new connections at once, or forwards them again. */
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

    /** Stops listening and resets all connections. Waits at most a few seconds until no client can connect. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        closeQuietly(server);
        try {
            // the socket accepts connections until its thread has left the system call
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

    private void accept() {
        while (true) {
            try {
                Socket caller = server.accept();
                Connection connection = new Connection(caller);
                if (add(connection)) {
                    start("to-target", connection::run);
                } else {
                    connection.reset();
                }
            } catch (IOException e) {
                // on the loopback address, accept() fails only if the socket was closed
                acceptEnded.countDown();
                return;
            }
        }
    }

    private synchronized boolean add(Connection connection) {
        if (closed || refusing || connections.size() >= MOST_CONNECTIONS) {
            return false;
        }
        accepted++;
        return connections.add(connection);
    }

    private synchronized void remove(Connection connection) {
        connections.remove(connection);
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private static void start(String name, Work work) {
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

    private static void closeQuietly(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            throw new IllegalStateException("the proxy cannot close " + socket, e);
        }
    }

    /** A connection of a caller, and the one to the target that belongs to it. */
    private final class Connection {
        private final Socket caller;
        private final Socket called = new Socket();
        private int openPipes = 2;

        Connection(Socket caller) {
            this.caller = caller;
        }

        void run() throws InterruptedException {
            try {
                // no connection can be made while either direction is cut
                if (!toTarget.awaitOpen() || !toCaller.awaitOpen()) {
                    return;
                }
                called.connect(target, CONNECT_MILLIS);
                caller.setTcpNoDelay(true);
                called.setTcpNoDelay(true);
            } catch (IOException e) {
                reset();
                return;
            }
            Pipe there = new Pipe(toTarget, caller, called, this::reset);
            Pipe back = new Pipe(toCaller, called, caller, this::reset);
            start("read-there", there::read);
            start("read-back", back::read);
            start("write-back", () -> write(back));
            write(there);
        }

        private void write(Pipe pipe) throws InterruptedException {
            pipe.write();
            boolean last;
            synchronized (this) {
                last = --openPipes == 0;
            }
            if (last) {
                remove(this);
                closeQuietly(caller);
                closeQuietly(called);
            }
        }

        void reset() {
            remove(this);
            reset(caller);
            reset(called);
        }

        private void reset(Socket socket) {
            try {
                socket.setSoLinger(true, 0);
            } catch (IOException e) {
                // closed already
                return;
            }
            closeQuietly(socket);
        }
    }
}
