package dev.regente.election.runtime;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.BundleReader;
import dev.regente.election.net.BundleWriter;
import dev.regente.election.net.Mesh;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.net.RoundKind;
import dev.regente.election.protocol.ElectionMessage;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Multiplexes many elections over one {@linkplain dev.regente.election.net channel}. Each election sees only the peers
 * that have opened it too. Used on the event loop only.
 *
 * <p>All messages that are sent to one peer in one iteration of the event loop are packed into one network frame, whose
 * payload is called a <em>bundle</em>. A <em>round</em> is the set of heartbeats, or of their acknowledgements, that
 * many elections send at the same time. A round that repeats the previous round is encoded in a few bytes.
 */
final class SharedChannel implements Mesh.Receiver {
    private final RunningNode node;
    private final int channel;
    private final long identity;
    private final AlignedTimers timers;
    private final Map<NodeId, Connection> connections = new TreeMap<>();
    private final Map<String, NamedElectionHost> elections = new TreeMap<>();
    private final BitSet usedNumbers = new BitSet();
    private boolean flushScheduled;

    /**
     * Creates a channel without elections.
     *
     * @param channel the number of the channel
     * @param periodNanos timers with exactly this delay are grouped so that they fire together; this may make a timer
     *     late by up to an eighth of the delay
     */
    SharedChannel(RunningNode node, int channel, long periodNanos, MeshConfig config) {
        this.node = node;
        this.channel = channel;
        this.identity = config.identity();
        this.timers = new AlignedTimers(node.loop, periodNanos, this::runRound);
    }

    AlignedTimers timers() {
        return timers;
    }

    boolean isOpen(NamedElectionHost election) {
        return elections.get(election.name()) == election;
    }

    /** Returns whether a connected peer has announced this election, even if it has not started on this node yet. */
    boolean isOpenOn(NodeId peer, String election) {
        Connection connection = connections.get(peer);
        return connection != null && connection.opened.containsKey(election);
    }

    Collection<NamedElectionHost> elections() {
        return elections.values();
    }

    // --- opening and closing elections

    /**
     * Opens an election. The election starts only after all queued disk writes have finished, because some of them may
     * belong to a closed election with the same name.
     */
    void open(NamedElectionHost host) {
        int number = usedNumbers.nextClearBit(0);
        if (elections.containsKey(host.name()) || number >= BundleWriter.MAX_ELECTIONS) {
            throw new IllegalStateException(
                    "election " + host.name() + " is open already, or this node has too many open elections");
        }
        usedNumbers.set(number);
        host.setNumber(number);
        elections.put(host.name(), host);
        node.watch.onElectionOpened(host.name());
        node.disk.runAfterWrites(() -> start(host));
        node.diskWatch.currentProblem().ifPresent(host.setup().listener()::onDiskProblem);
    }

    private void start(NamedElectionHost host) {
        // The election may have been closed before it could start.
        if (elections.get(host.name()) == host) {
            host.start(identity);
            for (Connection connection : connections.values()) {
                if (connection.up) {
                    connection.announceElection(host);
                    connection.linkIfOpened(host);
                }
            }
        }
    }

    /** Closes an election. Call it only after the election has published its last events. */
    void close(NamedElectionHost host) {
        elections.remove(host.name());
        usedNumbers.clear(host.number());
        host.stopTimers();
        for (Connection connection : connections.values()) {
            connection.byNumber.values().remove(host);
            if (connection.up && host.isStarted()) {
                connection.out.writeElectionClosed(host.number());
                scheduleFlush();
            }
        }
        node.watch.onElectionClosed(host.name());
    }

    /** Stops the timers of all elections and sends the messages that are still queued. Called when the node stops. */
    void stop() {
        elections.values().forEach(NamedElectionHost::stopTimers);
        flush();
    }

    // --- the network

    void onLinkUp(NodeId peer, String profile) {
        // Peers may join while the node runs.
        Connection connection = connections.computeIfAbsent(peer, Connection::new);
        connection.reset(true);
        connection.nodeProfile = profile;
        elections.values().stream().filter(NamedElectionHost::isStarted).forEach(connection::announceElection);
    }

    void onLinkDown(NodeId peer) {
        connections.get(peer).reset(false);
        node.events.runWithFrozenClock(() -> List.copyOf(elections.values()).forEach(host -> host.onLinkDown(peer)));
    }

    /**
     * Handles a frame from a peer. A malformed frame ends the connection, because frames are encoded relative to
     * earlier ones, so later frames could not be decoded.
     */
    @Override
    public void onMessage(NodeId peer, byte[] payload) throws MalformedMessage {
        if (!node.isRunning()) {
            return;
        }
        Connection connection = connections.get(peer);
        try {
            connection.in.read(payload, connection);
        } finally {
            node.events.unfreezeClock();
        }
    }

    void send(NamedElectionHost from, NodeId to, ElectionMessage message) {
        Connection connection = connections.get(to);
        if (connection != null && connection.up && from.isLinked(to)) {
            connection.out.add(from.number(), message);
            scheduleFlush();
        }
    }

    private void runRound(boolean main, Runnable work) {
        node.events.runWithFrozenClock(() -> {
            if (main) {
                long stamp = node.loop.now();
                connections.values().forEach(connection -> connection.out.beginRound(RoundKind.HEARTBEATS, stamp));
            }
            work.run();
            connections.values().forEach(connection -> connection.out.endRound());
        });
    }

    private void scheduleFlush() {
        if (!flushScheduled) {
            flushScheduled = true;
            node.loop.runAfterEvent(this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        for (Connection connection : connections.values()) {
            for (byte[] bundle : connection.out.takeBundles()) {
                if (connection.up && !node.mesh.send(connection.peer, channel, bundle)) {
                    // This frame was dropped. Later frames are encoded relative to it, so the peer could not decode
                    // them.
                    node.mesh.disconnect(connection.peer, "its send queue is full");
                }
            }
        }
    }

    /** The state of the connection with one peer. */
    private final class Connection implements BundleReader.Listener {
        private final NodeId peer;
        private boolean up;
        /** The profile of the peer's greeting, which has the service that it advertises for all its elections. */
        private String nodeProfile = "";

        private BundleWriter out = new BundleWriter();
        private BundleReader in = new BundleReader();

        /** An election that the peer has opened: its number on the peer, and the peer's role and priority in it. */
        private record Opened(int number, String profile) {}

        private final Map<String, Opened> opened = new TreeMap<>();
        /** The elections that both nodes have opened, by the number that the peer has given to each. */
        private final Map<Integer, NamedElectionHost> byNumber = new HashMap<>();

        Connection(NodeId peer) {
            this.peer = peer;
        }

        void reset(boolean nowUp) {
            up = nowUp;
            out = new BundleWriter();
            in = new BundleReader();
            opened.clear();
            byNumber.clear();
        }

        /** Tells the peer that this node has opened the election. */
        void announceElection(NamedElectionHost host) {
            out.writeElectionOpened(host.number(), host.name(), host.profile());
            scheduleFlush();
        }

        /** Links an election of this node to the peer, if the peer has opened it too. */
        void linkIfOpened(NamedElectionHost host) {
            Opened peerElection = opened.get(host.name());
            if (peerElection != null) {
                byNumber.put(peerElection.number(), host);
                // The role and priority come first, so those of the election apply.
                host.onLinkUp(peer, peerElection.profile() + " " + nodeProfile);
            }
        }

        @Override
        public void onElectionOpened(int number, String name, String profile) {
            opened.put(name, new Opened(number, profile));
            NamedElectionHost host = elections.get(name);
            if (host != null && host.isStarted()) {
                linkIfOpened(host);
            }
        }

        @Override
        public void onElectionClosed(int number) {
            opened.values().removeIf(peerElection -> peerElection.number() == number);
            NamedElectionHost host = byNumber.remove(number);
            if (host != null) {
                host.onLinkDown(peer);
            }
        }

        @Override
        public void onRoundBegin(RoundKind kind, long stampNanos) {
            node.events.freezeClock();
            if (kind == RoundKind.HEARTBEATS) {
                node.watch.onHeartbeat(peer, stampNanos);
                out.beginRound(RoundKind.ACKNOWLEDGEMENTS, stampNanos);
            }
        }

        @Override
        public void onRoundEnd() {
            out.endRound();
            node.events.unfreezeClock();
        }

        @Override
        public void onMessage(int number, ElectionMessage message) {
            NamedElectionHost host = byNumber.get(number);
            if (host != null) {
                host.receive(peer, message);
            }
        }
    }
}
