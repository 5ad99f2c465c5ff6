package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LoopTimer;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Manages all TCP connections of a node. There is one connection with each peer, which the node with the higher id
 * opens ("dials"). Both sides first send a {@linkplain Hello greeting} that identifies them. Each connection then
 * carries several {@linkplain dev.regente.election.net channels}.
 *
 * <p>A message is dropped if there is no connection or the connection's queue is full: sending never blocks, and a
 * message is never sent again. The listener is told at once when a connection ends.
 *
 * <p>Used on the event loop only, except for {@link #open}, which is called before the loop starts.
 */
public final class Mesh {
    /** The text that {@link #describeLinks} returns for a peer that is connected, and whose votes count. */
    public static final String CONNECTED = "connected";

    private static final int MAX_SILENT_TICKS = 10;

    /**
     * The result of comparing a peer's data directory (its <em>disk</em>) with the data directory that this node has
     * recorded for that peer. A data directory is recognized by its identity, which is a random number.
     */
    public enum Disk {
        /** The peer has the recorded data directory. */
        KNOWN,
        /** No data directory of this peer has been recorded yet. */
        FIRST,
        /** The peer has a different data directory from the recorded one, so its votes do not count. */
        UNKNOWN
    }

    /** Is told when peers connect and disconnect, and handles admin requests. Called on the event loop. */
    public interface Listener {
        /** Compares the random number that identifies a peer's data directory with the recorded one. */
        default Disk compareDataDirectory(NodeId peer, long identity) {
            return Disk.FIRST;
        }

        /** Called about once a second. */
        default void tick() {}

        /** Called when a peer has connected and sent its profile. */
        void onLinkUp(NodeId peer, String profile);

        /** Called when the connection with a peer was lost. */
        void onLinkDown(NodeId peer);

        /**
         * Called when the peer {@code toldBy} has refused this node, because another running process with a copy of
         * this node's data directory is already connected to that peer.
         */
        default void onCloneDetected(NodeId toldBy) {}

        /**
         * Answers the request of an authenticated admin client. Returns an empty text if this node cannot handle it.
         */
        default String answerAdminRequest(String question, AdminRequest.AdminClientIdentity asker) {
            return "";
        }
    }

    /**
     * Why an admin request got no answer.
     *
     * @param wasAccepted whether the other side has accepted the connection
     * @param hangs whether it has then stayed silent
     * @param hasResponded whether it has sent a frame of this protocol, such as a refusal, or has taken part in a TLS handshake
     */
    public record Unanswered(String reason, boolean wasAccepted, boolean hangs, boolean hasResponded) {}

    /** Receives the messages of one channel. Called on the event loop. */
    public interface Receiver {
        /**
         * Called when a message has arrived.
         *
         * @throws MalformedMessage if the message is invalid; the mesh then logs a warning and closes the connection
         */
        void onMessage(NodeId from, byte[] payload) throws MalformedMessage;
    }

    final EventLoop loop;
    final MeshConfig config;
    final Listener listener;
    final GreetingPolicy greeting;
    final NetworkWarningLog warnings;
    final CredentialReloader keyring;
    private static final Log LOG = Log.of(Mesh.class);
    static final String REFUSED = "refused: ";

    final HandshakeHandler handshakes;
    private final PeerDialler dialler;
    private final ConnectionAcceptor acceptor;
    private final PeerList peers;
    private final PeerInquiries inquiries = new PeerInquiries(this);
    private final Map<String, Receiver> receivers = new HashMap<>();
    /** All connections, in the order of their creation. */
    private final Set<Link> links = new LinkedHashSet<>();

    private final LoopTimer ticker;
    private boolean closing;
    private Runnable afterClose;

    /** Creates a mesh that neither listens nor dials yet. */
    public Mesh(EventLoop loop, MeshConfig config, RandomGenerator random, Listener listener) {
        this(loop, config, random, listener, InetAddress::getAllByName);
    }

    Mesh(EventLoop loop, MeshConfig config, RandomGenerator random, Listener listener, PeerDialler.Resolver resolver) {
        this.loop = loop;
        this.config = config;
        this.listener = listener;
        this.greeting = new GreetingPolicy(config);
        this.warnings = new NetworkWarningLog(config.logName());
        this.keyring = new CredentialReloader(this);
        this.dialler = new PeerDialler(this, random, resolver);
        this.acceptor = new ConnectionAcceptor(this);
        this.ticker = loop.createTimer(this::tick);
        this.peers = new PeerList(this);
        this.handshakes = new HandshakeHandler(this, peers);
    }

    /**
     * Reads the keys or certificates, and opens the port if this node accepts connections. Blocks while the host name
     * of this node is resolved.
     *
     * @param accepts whether this node accepts incoming connections
     * @throws MeshException if the port is in use, a key cannot be used, or unencrypted traffic would leave this
     *     machine although the configuration does not allow that
     */
    public void open(boolean accepts) throws MeshException {
        try {
            keyring.load();
        } catch (CredentialException e) {
            throw new MeshException(e.getMessage(), e);
        }
        if (accepts) {
            acceptor.open();
        }
    }

    /**
     * Checks that {@link #open} would succeed with these keys or certificates, these addresses and this port. The port
     * is free again when the method returns.
     *
     * @throws MeshException in the same cases as {@link #open}
     */
    public static void checkMemberList(MeshConfig config) throws MeshException {
        try {
            if (config.credentials().isPresent()) {
                config.credentials().get().load(config.cluster(), config.self());
            }
        } catch (CredentialException e) {
            throw new MeshException(e.getMessage(), e);
        }
        ConnectionAcceptor.checkPort(config);
    }

    /**
     * Sets the receiver of a channel. Call it before the start; messages on a channel without a receiver are dropped.
     */
    public void setReceiver(String channel, Receiver receiver) {
        receivers.put(channel, receiver);
    }

    Receiver findReceiver(String channel) {
        return receivers.get(channel);
    }

    /** Returns the port at which this node listens, which the system may have chosen. */
    public int port() {
        return acceptor.port();
    }

    /** Returns the time at which this node's certificate expires; empty if it has none. Can be called on any thread. */
    public Optional<Instant> certificateExpiry() {
        Credentials current = keyring.current();
        return current == null ? Optional.empty() : current.expiry().map(CertificateExpiry::end);
    }

    /** Starts to connect to the peers. */
    public void start() {
        dialler.start();
        ticker.start(config.times().tickNanos());
    }

    private void tick() {
        listener.tick();
        for (Peer peer : peers.all()) {
            if (peer.link != null) {
                handshakes.warnOfUnknownDirectory(peer);
                peer.link.tick(MAX_SILENT_TICKS, config.times().answerNanos());
            }
        }
        peers.removeUnlisted();
        peers.dialOverduePeers();
        dialler.tick();
        keyring.checkExpiryAndFileChanges();
        ticker.start(config.times().tickNanos());
    }

    /**
     * Replaces the list of peers, and allows nodes to join and leave from now on. Because the list may be outdated, an
     * unlisted node is accepted too if it proves that it knows the shared key.
     *
     * @throws IllegalStateException if neither a shared key nor certificates are configured
     */
    public void changePeers(Map<NodeId, Address> listed) {
        if (keyring.current() == null) {
            throw new IllegalStateException(
                    "a key is needed to change the list of peers at run time, because new peers must authenticate"
                            + " themselves: configure a shared key");
        }
        if (!closing) {
            peers.replace(listed);
        }
    }

    /** Replaces the configured peers, because the cluster's member list was changed. */
    public void changeMembers(Map<NodeId, Address> listed) {
        greeting.markMembersChanged();
        if (!closing) {
            peers.replace(listed);
        }
    }

    /**
     * Replaces the configured voters and peers, and connects anew.
     *
     * @param voters the text that greetings compare
     */
    public void changeVoters(String voters, Map<NodeId, Address> listed) {
        greeting.setVoters(voters, listed.keySet());
        if (!closing) {
            disconnectPeers("this node now runs with other voters");
            peers.reset(listed);
        }
    }

    /** Closes the connections to all peers, and neither opens nor accepts another. Admin requests still work. */
    public void leaveCluster() {
        if (!greeting.hasLeft && !closing) {
            greeting.hasLeft = true;
            disconnectPeers("this node has stopped for good");
            peers.replace(Map.of());
        }
    }

    /**
     * Sets the text that tells this node's cluster from others of its name; empty if it is not known.
     *
     * @param isRequired whether peers that do not know theirs are refused too
     */
    public void setLineage(String id, boolean isRequired) {
        greeting.requiresLineage = isRequired;
        if (greeting.replaceLineage(id) && !closing) {
            disconnectPeers("this node now belongs to another cluster");
        }
        // A peer that was accepted while the lineage was not known would never be suspected (rule F6).
        for (Link link : List.copyOf(links)) {
            if (!closing && link.state() == Link.State.UP && greeting.refusesLineageOf(link.hello())) {
                closeLink(link, "it belongs to another cluster");
            }
        }
    }

    /** Sets the lineages that this node's continues. A peer with one of them is refused too, but not as another cluster. */
    public void setEarlierLineages(List<String> ids) {
        greeting.earlierLineages = ids;
    }

    /** Sets whether this node has yet to agree with its peers on the voters, so that refusals over them are not logged. */
    public void setUndecided(boolean isUndecided) {
        greeting.isUndecided = isUndecided;
    }

    private void disconnectPeers(String reason) {
        for (Link link : List.copyOf(links)) {
            if (link.inquiry == null && !link.isHalfOpen()) {
                closeLink(link, reason);
            }
        }
    }

    /**
     * Sends an admin request to a node, over a connection of its own. One of the two functions is called later, or at
     * once, unless this mesh closes or a newer request to the node replaces this one while it waits for its turn.
     */
    public void ask(
            NodeId node, Address address, String request, Consumer<String> onAnswer, Consumer<Unanswered> onFailure) {
        inquiries.ask(node, address, request, onAnswer, onFailure);
    }

    /**
     * From now on, also dials disconnected peers with higher ids, which would normally dial this node. This is needed
     * if the cluster's members can change: such a peer may not know this node, because the peer has an old data
     * directory or has removed this node from its member list.
     */
    public void enableDiallingAllPeers() {
        peers.enableDiallingAllPeers();
    }

    /** Returns whether this peer is connected and has this channel. */
    public boolean hasChannel(NodeId id, String channel) {
        Peer peer = peers.find(id);
        return peer != null && peer.link != null && peer.link.hello().channels().contains(channel);
    }

    /** Returns the identity of the data directory that this peer uses, or 0 if the peer is not connected. */
    public long getPeerDirectoryId(NodeId id) {
        Peer peer = peers.find(id);
        return peer == null || peer.link == null ? 0 : peer.link.hello().identity();
    }

    /** Returns the random number that identifies the peer's current process, or 0 if the peer is not connected. */
    public long getPeerSessionId(NodeId id) {
        Peer peer = peers.find(id);
        return peer == null || peer.link == null ? 0 : peer.link.hello().session();
    }

    /** Sends a message on a channel, numbered from 1. Returns false if the message was dropped. */
    public boolean send(NodeId to, int channel, byte[] payload) {
        Link link = findLinkFor(to, payload);
        return link != null && link.send(channel, payload);
    }

    /**
     * Sends a low-priority message, which stays queued until the connection has room, so that it cannot delay the
     * messages of {@link #send}. Low-priority messages keep their order. Returns false if the message was dropped.
     */
    public boolean sendLowPriority(NodeId to, int channel, byte[] payload) {
        Link link = findLinkFor(to, payload);
        return link != null && link.sendLowPriority(channel, payload);
    }

    /** Returns the connection that can carry this message, or null. */
    private Link findLinkFor(NodeId to, byte[] payload) {
        Peer peer = peers.find(to);
        if (payload.length >= FrameFormat.MAX_FRAME) {
            warnings.warn(
                    to,
                    "a message of " + payload.length + " bytes for " + to + " was dropped: the limit is "
                            + FrameFormat.MAX_FRAME);
            return null;
        }
        return peer == null ? null : peer.link;
    }

    /** Closes the connection with this peer, if there is one. A new connection is then opened automatically. */
    public void disconnect(NodeId id, String reason) {
        Peer peer = peers.find(id);
        if (peer != null && peer.link != null) {
            warnings.warn(id, "closing the connection with " + id + ": " + reason);
            closeLink(peer.link, reason);
        }
    }

    /** Returns whether this peer is connected. */
    public boolean isConnected(NodeId id) {
        Peer peer = peers.find(id);
        return peer != null && peer.link != null;
    }

    /**
     * Returns a short text for each peer: {@code connected}, or the reason why the peer is not connected or cannot
     * vote.
     */
    public Map<NodeId, String> describeLinks() {
        Map<NodeId, String> states = new TreeMap<>();
        peers.all().forEach(peer -> states.put(peer.id, describeLink(peer)));
        return states;
    }

    /** Returns whether a text of {@link #describeLinks} says that one side has refused the other. */
    public static boolean isRefusal(String link) {
        return link.contains(REFUSED);
    }

    private String describeLink(Peer peer) {
        if (peer.link == null) {
            return peer.problem;
        }
        return compareDataDirectory(peer.link.hello()) == Disk.UNKNOWN
                ? "connected with an unknown disk (a different data directory), so it cannot vote"
                : CONNECTED;
    }

    Disk compareDataDirectory(Hello hello) {
        return listener.compareDataDirectory(hello.from(), hello.identity());
    }

    /**
     * If {@code isolated} is true, closes all connections and makes no new ones, as if the network cable were pulled.
     * If it is false, allows connections again. For tests and demonstrations.
     */
    public void setIsolated(boolean isolated) {
        if (closing) {
            return;
        }
        if (isolated) {
            acceptor.pause();
            dialler.pause();
            closeAllLinks("isolated on request");
        } else {
            acceptor.resumeAccepting();
            dialler.start();
        }
    }

    /**
     * Closes all connections at once, and drops the messages that are queued on them. New connections are then opened
     * automatically.
     */
    public void closeAllLinks(String reason) {
        for (Link link : List.copyOf(links)) {
            closeLink(link, reason);
        }
    }

    /**
     * Stops accepting connections, sends the queued frames, closes all connections, and then runs {@code afterwards}.
     */
    public void close(Runnable afterwards) {
        closing = true;
        afterClose = afterwards;
        ticker.stop();
        acceptor.close();
        dialler.close();
        for (Peer peer : peers.all()) {
            peer.link = null;
        }
        for (Link link : List.copyOf(links)) {
            link.closeGracefully();
            if (link.state() == Link.State.CLOSED) {
                links.remove(link);
            }
        }
        finishClosingIfNoLinksRemain();
    }

    /**
     * Closes all sockets at once after a failure. Does not call the listener, because the failure may have left this
     * mesh in an inconsistent state.
     */
    public void abandon() {
        closing = true;
        acceptor.close();
        dialler.close();
        keyring.close();
        for (Link link : List.copyOf(links)) {
            link.close();
        }
    }

    private void finishClosingIfNoLinksRemain() {
        if (closing && links.isEmpty() && afterClose != null) {
            keyring.close();
            Runnable task = afterClose;
            afterClose = null;
            task.run();
        }
    }

    // --- for the other classes of this package

    Collection<Peer> peers() {
        return peers.all();
    }

    boolean isClosing() {
        return closing;
    }

    PeerDialler dialler() {
        return dialler;
    }

    Collection<Link> links() {
        return Collections.unmodifiableSet(links);
    }

    void addLink(Link link) {
        links.add(link);
    }

    void closeLink(Link link, String reason) {
        boolean wasUp = link.state() == Link.State.UP;
        if (link.inquiry == null && link.peer() != null && (wasUp || link.state() == Link.State.GREETING)) {
            LOG.debug("{}: closing a connection with {}: {}", config.self(), link.peer(), reason);
        }
        link.close();
        links.remove(link);
        endConnectionAttempt(link, reason);
        Peer peer = peers.find(link.peer());
        if (wasUp && peer != null && peer.link == link) {
            peer.link = null;
            dialler.retryLater(peer, reason);
            listener.onLinkDown(peer.id);
        }
        finishClosingIfNoLinksRemain();
    }

    /**
     * If this link is a pending attempt to connect to a peer, records that the attempt has failed, so that it can be
     * retried.
     */
    void endConnectionAttempt(Link link, String reason) {
        Peer peer = peers.find(link.peer());
        if (link.inquiry != null) {
            link.inquiry.onLinkEnded(link, reason);
        } else if (peer != null && peer.attempt == link) {
            peer.attempt = null;
            dialler.retryLater(peer, reason);
        }
    }
}
