package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.FileBytes;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LoopTimer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;

/**
 * Accepts incoming connections. A connection is half-open until the remote side has identified itself as a peer in a
 * greeting message. The number of half-open connections is limited, in total and for each address. At the limit, the
 * oldest half-open connection is closed. That connection most likely belongs to a silent or slow client, because real
 * peers greet within milliseconds. Used on the event loop only, except for {@link #open}.
 */
final class ConnectionAcceptor {
    /** The total number of half-open connections is limited to this number plus the number of peers. */
    static final int EXTRA_HALF_OPEN = 32;

    /** The number of half-open connections from one address is limited to this number plus the number of peers. */
    static final int EXTRA_HALF_OPEN_PER_ADDRESS = 8;

    /**
     * The number of connections that the operating system queues until they are accepted. The value is large, because a
     * peer that finds the queue full retries only after a second, while accepting this many connections takes only a
     * few milliseconds.
     */
    private static final int BACKLOG = 512;

    private static final Log LOG = Log.of(Mesh.class);
    private static final long PAUSE_NANOS = 100_000_000L;

    private final Mesh mesh;
    private final LoopTimer retry;
    private ServerSocketChannel server;
    private SelectionKey key;
    private int port;
    private boolean paused;

    ConnectionAcceptor(Mesh mesh) {
        this.mesh = mesh;
        this.retry = mesh.loop.createTimer(this::enableAcceptEvents);
    }

    /** Opens the port. Blocks while the name of this node is resolved. */
    void open() throws MeshException {
        Address name = mesh.config.bind();
        InetAddress local = resolveAndCheckBindAddress(mesh.config);
        if (local.isLoopbackAddress() && !name.isLoopback()) {
            LOG.warn(
                    "{}: the name {} resolves to {} on this machine, so no other machine can connect: choose where to"
                            + " listen with --bind (bind() in code), such as 0.0.0.0:{}",
                    mesh.config.self(),
                    name.host(),
                    local.getHostAddress(),
                    name.port());
        }
        try {
            server = ServerSocketChannel.open();
            server.configureBlocking(false);
            server.bind(new InetSocketAddress(local, name.port()), BACKLOG);
            port = server.socket().getLocalPort();
            key = server.register(
                    mesh.loop.selector(), SelectionKey.OP_ACCEPT, (EventLoop.ChannelHandler) selected -> accept());
        } catch (IOException e) {
            close();
            throw createListenException(name, e);
        }
    }

    /** Checks the addresses, and that the port can be opened. The port is closed again before this method returns. */
    static void checkPort(MeshConfig config) throws MeshException {
        InetAddress local = resolveAndCheckBindAddress(config);
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(local, config.bind().port()));
        } catch (IOException e) {
            throw createListenException(config.bind(), e);
        }
    }

    /**
     * Resolves the address at which the node listens. Also checks that address and the peers' IP addresses, so that no
     * unencrypted traffic leaves this machine against the configuration.
     */
    private static InetAddress resolveAndCheckBindAddress(MeshConfig config) throws MeshException {
        Address bind = config.bind();
        try {
            InetAddress local = bind.resolve()[0];
            config.checkAddress(config.self(), bind, local);
            for (Map.Entry<NodeId, Address> peer : config.peers().entrySet()) {
                if (peer.getValue().isLiteral()) {
                    config.checkAddress(
                            peer.getKey(), peer.getValue(), peer.getValue().resolve()[0]);
                }
            }
            return local;
        } catch (UnknownHostException e) {
            throw new MeshException(
                    "cannot listen on " + bind + ", because the host name is unknown: give an address"
                            + " of this machine",
                    e);
        }
    }

    private static MeshException createListenException(Address name, IOException e) {
        return new MeshException(
                e instanceof BindException
                        ? "cannot listen on " + name + " (" + e.getMessage()
                                + "): is another node or program using the port? Is it an address of this machine?"
                        : "cannot listen on " + name + ": " + e.getMessage(),
                e);
    }

    /** Returns the port, also after {@link #close}. */
    int port() {
        return port;
    }

    /** Accepts connections again after a pause. */
    void resumeAccepting() {
        paused = false;
        enableAcceptEvents();
    }

    /** Accepts no connections until the next {@link #resumeAccepting}. */
    void pause() {
        paused = true;
        retry.stop();
        if (key != null) {
            key.interestOps(0);
        }
    }

    void close() {
        paused = true;
        retry.stop();
        FileBytes.close(server);
    }

    private void enableAcceptEvents() {
        if (key != null) {
            key.interestOps(SelectionKey.OP_ACCEPT);
        }
    }

    private void accept() {
        // An earlier event of the same selector call may have paused this acceptor.
        if (paused) {
            return;
        }
        try {
            SocketChannel channel = server.accept();
            if (channel == null) {
                return;
            }
            registerConnection(channel);
        } catch (IOException e) {
            // Most likely no file handles are left: an immediate retry would only waste processor time.
            mesh.warnings.warn(mesh.config.self(), "cannot accept connections: " + e.getMessage());
            key.interestOps(0);
            retry.start(PAUSE_NANOS);
        }
    }

    /** Registers an accepted connection, after closing the oldest half-open one if a limit is reached. */
    private void registerConnection(SocketChannel channel) {
        try {
            closeOldestIfTooManyHalfOpen(channel.socket().getInetAddress());
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            mesh.addLink(new Link(mesh, channel, null));
        } catch (IOException e) {
            // Most likely the caller has closed the connection already.
            FileBytes.close(channel);
        }
    }

    private void closeOldestIfTooManyHalfOpen(InetAddress caller) {
        // The links are listed in the order of their arrival.
        List<Link> halfOpen = mesh.links().stream().filter(Link::isHalfOpen).toList();
        List<Link> ofCaller = halfOpen.stream()
                .filter(link -> caller.equals(link.callerAddress()))
                .toList();
        int peers = mesh.peers().size();
        if (ofCaller.size() >= EXTRA_HALF_OPEN_PER_ADDRESS + peers) {
            closeOldest(ofCaller.get(0), "too many connections from " + caller.getHostAddress());
        } else if (halfOpen.size() >= EXTRA_HALF_OPEN + peers) {
            closeOldest(halfOpen.get(0), "too many connections");
        }
    }

    private void closeOldest(Link link, String why) {
        mesh.warnings.warn(
                NetworkWarningLog.UNKNOWN_CALLERS, why + " have not completed the handshake: closing the oldest");
        mesh.closeLink(link, "it was too slow to complete the handshake");
    }
}
