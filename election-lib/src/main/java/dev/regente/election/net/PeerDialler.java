package dev.regente.election.net;

import dev.regente.election.platform.FileBytes;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Opens outgoing TCP connections to peers, and resolves their host names in the background. Of each pair of nodes, the
 * node with the higher id normally opens the connection, so only connections to peers with lower ids are retried until
 * they succeed. Used on the event loop only.
 */
final class PeerDialler {
    /** Returns the addresses of a host name. May block. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Mesh mesh;
    private final RandomGenerator random;
    private final Resolver resolver;
    private final BackgroundThread lookups;

    /** While true, no peer is dialled, not even if its name has just been resolved. */
    private boolean paused;

    PeerDialler(Mesh mesh, RandomGenerator random, Resolver resolver) {
        this.mesh = mesh;
        this.random = random;
        this.resolver = resolver;
        this.lookups = BackgroundThread.withThreadPerTask("regente-" + mesh.config.self() + "-resolver");
    }

    /** Starts or resumes dialling: dials all peers with lower ids that are not connected. */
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
        lookups.close();
    }

    /** Connects to the next known socket address of the peer, and resolves the peer's host names in the background. */
    void dial(Peer peer) {
        if (!needsConnection(peer) || peer.attempt != null) {
            return;
        }
        startDueLookups(peer);
        InetSocketAddress target = peer.chooseNextTarget();
        if (target == null) {
            retryLater(peer, peer.addresses.get(0).describeProblem());
        } else {
            connect(peer, target);
        }
    }

    /**
     * Resolves again the host names of peers that do not answer, because they may have moved. Called about once a
     * second.
     */
    void tick() {
        mesh.peers().stream()
                .filter(peer -> needsConnection(peer) && peer.attempt != null)
                .forEach(this::startDueLookups);
    }

    private boolean needsConnection(Peer peer) {
        return !paused && !peer.isForgotten && !peer.addresses.isEmpty() && peer.link == null;
    }

    /**
     * Starts the look-ups that are due, each on a thread of its own, so that a hanging look-up does not delay the
     * others.
     */
    private void startDueLookups(Peer peer) {
        for (PeerAddress address : peer.addresses) {
            PeerAddress.Lookup lookup = address.startLookup(mesh.loop.now());
            if (lookup != null) {
                Consumer<List<InetAddress>> finish =
                        result -> mesh.loop.execute(() -> handleLookupResult(peer, address, lookup, result));
                if (!lookups.execute(() -> finish.accept(resolve(lookup.host())), e -> finish.accept(List.of()))) {
                    finish.accept(List.of());
                }
            }
        }
    }

    private List<InetAddress> resolve(String host) {
        try {
            return List.of(resolver.resolve(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private void handleLookupResult(
            Peer peer, PeerAddress address, PeerAddress.Lookup lookup, List<InetAddress> result) {
        boolean hasNewTarget = address.finishLookup(lookup, result);
        if (!needsConnection(peer)) {
            return;
        }
        if (hasNewTarget) {
            if (peer.attempt != null
                    && peer.attempt.state() == Link.State.CONNECTING
                    && !peer.listTargets().contains(peer.target)) {
                mesh.closeLink(
                        peer.attempt, "the name " + address.address.host() + " now resolves to a different IP address");
            }
            dial(peer);
        } else if (peer.listTargets().isEmpty()) {
            retryLater(peer, address.describeProblem());
        }
    }

    private void connect(Peer peer, InetSocketAddress destination) {
        InetAddress target = destination.getAddress();
        if (!mesh.config.permitsTrafficWith(target)) {
            String reason =
                    peer.findAddressOf(destination) + " is outside this machine, and the traffic is not encrypted";
            mesh.warnings.warn(peer.id, "not connecting to " + peer.id + ": " + reason);
            retryLater(peer, reason);
            return;
        }
        SocketChannel channel = null;
        try {
            channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean connected = channel.connect(destination);
            Link link = new Link(mesh, channel, peer.id);
            link.inquiry = peer.inquiry;
            mesh.addLink(link);
            peer.attempt = link;
            if (connected) {
                link.onConnected();
            }
        } catch (UnsupportedAddressTypeException e) {
            FileBytes.close(channel);
            retryLater(peer, target.getHostAddress() + " is an IPv6 address, and this JVM has no IPv6");
        } catch (IOException | UnresolvedAddressException e) {
            FileBytes.close(channel);
            retryLater(peer, e instanceof ConnectException ? "connection refused" : String.valueOf(e.getMessage()));
        }
    }

    /**
     * Stores the reason why the peer is not connected, and schedules another attempt if it is this node's job to dial
     * that peer.
     */
    void retryLater(Peer peer, String reason) {
        peer.problem = peer.keepsProblem ? peer.problem : reason;
        if (peer.inquiry != null && !peer.isResolving()) {
            peer.inquiry.fail(reason);
        }
        if (!paused && !peer.isForgotten && peer.redial != null) {
            peer.redial.start(peer.advanceBackOff(random));
        }
    }
}
