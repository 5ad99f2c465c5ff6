package dev.regente.election.tcp;

import dev.regente.election.files.FileBytes;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.random.RandomGenerator;

/** Connects to peers, and retries those with lower ids until it succeeds. Used on the event loop only. */
final class Dialler {
    private final Mesh mesh;
    private final RandomGenerator random;
    private final BackgroundThread resolver;

    /** While true, no peer is dialled, not even if its name has just been resolved. */
    private boolean paused;

    Dialler(Mesh mesh, RandomGenerator random) {
        this.mesh = mesh;
        this.random = random;
        this.resolver = new BackgroundThread("regente-" + mesh.config.self() + "-resolver");
    }

    /** Dials all peers that are not connected. */
    void start() {
        paused = false;
        for (Peer peer : mesh.peers()) {
            if (peer.redial != null && peer.link == null) {
                peer.redial.start(0);
            }
        }
    }

    /** Dials no peer until the next {@link #start}. */
    void pause() {
        paused = true;
        for (Peer peer : mesh.peers()) {
            if (peer.redial != null) {
                peer.redial.stop();
            }
        }
    }

    void close() {
        pause();
        resolver.close();
    }

    void dial(Peer peer) {
        if (mustNotDial(peer) || peer.resolving) {
            return;
        }
        if (peer.address.isLiteral()) {
            try {
                connect(peer, peer.address.resolve());
            } catch (UnknownHostException e) {
                retryLater(peer, "its address is unknown");
            }
            return;
        }
        peer.resolving = true;
        if (!resolver.execute(() -> resolve(peer), e -> resolved(peer, new InetAddress[0]))) {
            peer.resolving = false;
            retryLater(peer, "too many names are being resolved");
        }
    }

    /** Resolves the peer's host name, on a background thread because this may block. */
    private void resolve(Peer peer) {
        InetAddress[] found;
        try {
            found = peer.address.resolve();
        } catch (UnknownHostException e) {
            found = new InetAddress[0];
        }
        resolved(peer, found);
    }

    private void resolved(Peer peer, InetAddress[] addresses) {
        mesh.loop.execute(() -> {
            peer.resolving = false;
            if (addresses.length == 0) {
                retryLater(peer, "the name " + peer.address.host() + " is unknown");
            } else if (!mustNotDial(peer)) {
                connect(peer, addresses);
            }
        });
    }

    private boolean mustNotDial(Peer peer) {
        return paused || peer.isForgotten || peer.address == null || peer.link != null || peer.attempt != null;
    }

    private void connect(Peer peer, InetAddress[] found) {
        InetAddress target = found[peer.attempts++ % found.length];
        if (!mesh.config.permits(target)) {
            String reason = peer.address + " is outside this machine, and the traffic is not encrypted";
            mesh.warnings.warn(peer.id, "not connecting to " + peer.id + ": " + reason);
            retryLater(peer, reason);
            return;
        }
        SocketChannel channel = null;
        try {
            channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean connected = channel.connect(new InetSocketAddress(target, peer.address.port()));
            Link link = new Link(mesh, channel, peer.id);
            mesh.add(link);
            peer.attempt = link;
            if (connected) {
                link.connected();
            }
        } catch (UnsupportedAddressTypeException e) {
            FileBytes.close(channel);
            retryLater(peer, target.getHostAddress() + " is an IPv6 address, and this JVM has no IPv6");
        } catch (IOException | UnresolvedAddressException e) {
            FileBytes.close(channel);
            retryLater(peer, e instanceof ConnectException ? "connection refused" : String.valueOf(e.getMessage()));
        }
    }

    /** Stores the reason, and schedules a retry if this node is the one that dials. */
    void retryLater(Peer peer, String reason) {
        peer.problem = peer.keepsProblem ? peer.problem : reason;
        if (!paused && !peer.isForgotten && peer.redial != null) {
            peer.redial.start(peer.nextBackOff(random));
        }
    }
}
