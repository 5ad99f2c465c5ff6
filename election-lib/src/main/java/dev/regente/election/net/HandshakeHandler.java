package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LogPhrases;
import java.util.Set;

/**
 * Handles the first message on a new connection. The connection then becomes the link with a peer, is refused, or gets
 * the answer to an admin request. Used on the event loop only.
 *
 * <p>The {@linkplain Hello greeting} includes a random number that identifies the sender's data directory (its "disk").
 * A clone is a second process that runs on a copy of that directory.
 */
final class HandshakeHandler {
    private static final Log LOG = Log.of(Mesh.class);
    private static final int TICKS_FOR_REPLACEMENT = 10;

    private final Mesh mesh;
    private final PeerList peers;

    HandshakeHandler(Mesh mesh, PeerList peers) {
        this.mesh = mesh;
        this.peers = peers;
    }

    void handleHello(Link link, Hello hello) {
        Peer known = peers.find(hello.from());
        boolean isDuplicate = known != null && known.isDuplicate(hello);
        if (!link.isOutgoing() && !isDuplicate && peers.isRedundantIncomingConnection(hello)) {
            // Both nodes connected to each other at the same time, and one connection is enough.
            mesh.closeLink(
                    link, "this connection is redundant, because this node is already connecting to the same peer");
            return;
        }
        boolean mayBeUnknown = peers.allowsUnlistedPeers() || GreetingPolicy.hasChangedMembers(hello);
        String refusal = mesh.greeting.findRefusalReason(hello, link.isOutgoing() ? link.peer() : null, mayBeUnknown);
        boolean isImpostor = link.authentication().provenNodes() != null
                && hello.from() != null
                && !link.authentication().provenNodes().contains(hello.from());
        if (refusal == null && isImpostor) {
            refusal = "its key or certificate identifies it as "
                    + link.authentication().provenNodes() + ", but it claims to be " + hello.from();
        }
        if (refusal == null && isDuplicate) {
            rejectDuplicate(link, known, hello, formatCloneRefusal(known.id));
            return;
        }
        if (refusal == null && peers.findOrAdd(hello.from(), mayBeUnknown) == null) {
            refusal = "there are too many nodes: the limit of peers is reached";
        }
        if (refusal != null) {
            refuseConnection(link, hello.from(), refusal);
            return;
        }
        Peer peer = peers.find(hello.from());
        if (yieldsToConnectedProcess(peer, hello)) {
            rejectDuplicate(link, peer, hello, formatDuplicateIdRefusal(peer.id));
            return;
        }
        if (!link.isOutgoing()) {
            link.send(FrameFormat.CONTROL, ControlFrames.encodeHello(mesh.greeting.createGreeting(peer.id)));
        }
        if (peer.link != null) {
            Link old = peer.link;
            if (old.hello().identity() != hello.identity()) {
                closeLinkWithUnknownDirectory(peer, old);
            } else {
                mesh.closeLink(old, "replaced by a new connection");
            }
            if (mesh.isClosing()) {
                // When the old connection closed, the listener stopped this node, so the new connection is already
                // closing.
                return;
            } else if (peer.isForgotten || link.state() == Link.State.CLOSED) {
                mesh.closeLink(link, "the listener has changed the peers");
                return;
            }
        }
        link.markEstablished();
        peer.onConnected(link);
        mesh.listener.onLinkUp(peer.id, hello.profile());
    }

    /** Warns if a connected peer keeps an unknown directory for longer than a replacement takes. Called at each tick. */
    void warnOfUnknownDirectory(Peer peer) {
        boolean isUnknown = mesh.compareDataDirectory(peer.link.hello()) == Mesh.Disk.UNKNOWN;
        peer.unknownTicks = isUnknown ? peer.unknownTicks + 1 : 0;
        if (peer.unknownTicks == TICKS_FOR_REPLACEMENT) {
            mesh.warnings.warn(
                    peer.id,
                    "the data directory of " + LogPhrases.formatNode(peer.id)
                            + " was wiped or replaced, so this node ignores its votes. Follow the log of that node."
                            + " If its directory has not changed, the two nodes belong to different clusters");
        }
    }

    /**
     * Rejects a second process that claims a connected peer's id, and probes the connected process.
     * If the connected process is dead, its connection closes, and the second process succeeds at its next attempt. So
     * neither a clone nor a delayed greeting can displace a live process. The {@code refusal} is sent and logged only once
     * the connected process has answered, because a restart after a silent crash looks the same at first.
     */
    private void rejectDuplicate(Link link, Peer peer, Hello duplicate, String refusal) {
        peer.link.probe(mesh.config.times().answerNanos());
        if (peer.recordDuplicateAndCheckAlive(duplicate)) {
            refuseConnection(link, peer.id, refusal);
        } else {
            mesh.closeLink(link, "another process with the same node id may still be connected");
        }
    }

    /**
     * Returns the reason with which a clone of node {@code id} is refused. The refused node compares this text to
     * recognise that it has a clone, so the text must never change.
     */
    private static String formatCloneRefusal(NodeId id) {
        return "another process is connected with the id and a copy of the data of " + id + ": stop one of them";
    }

    /**
     * Closes the connection with a process that has an unknown data directory, because a process with the peer's known
     * directory has connected.
     */
    private void closeLinkWithUnknownDirectory(Peer peer, Link unknown) {
        String reason = formatDuplicateIdRefusal(peer.id);
        warnOfRefusal(unknown, peer.id, reason);
        unknown.send(FrameFormat.CONTROL, ControlFrames.encodeRefusal(reason));
        unknown.closeGracefully();
        peer.link = null;
        mesh.listener.onLinkDown(peer.id);
    }

    /** Returns whether a process with the sender's id but another data directory is connected, and takes precedence. */
    private boolean yieldsToConnectedProcess(Peer peer, Hello hello) {
        return peer.link != null
                && peer.link.hello().identity() != hello.identity()
                && (mesh.compareDataDirectory(hello) != Mesh.Disk.KNOWN
                        || mesh.compareDataDirectory(peer.link.hello()) == Mesh.Disk.KNOWN);
    }

    private static String formatDuplicateIdRefusal(NodeId id) {
        return "another process is connected as " + id + ": two nodes must not have one id";
    }

    /**
     * Sends a refusal and closes the connection.
     *
     * @param claimed the node that the other side claims to be; null if unknown
     */
    void refuseConnection(Link link, NodeId claimed, String why) {
        String reason = NetworkWarningLog.toPrintable(why);
        Peer peer = peers.find(claimed);
        if (link.hello() == null || !mesh.greeting.isRefusalExpected(link.hello())) {
            warnOfRefusal(link, peer == null ? null : claimed, reason);
        }
        if (peer != null && peer.link == null) {
            peer.problem = Mesh.REFUSED + reason;
        }
        link.send(FrameFormat.CONTROL, ControlFrames.encodeRefusal(reason));
        if (link.isOutgoing()) {
            mesh.endConnectionAttempt(link, Mesh.REFUSED + reason);
        }
        link.closeGracefully();
    }

    private void warnOfRefusal(Link link, NodeId peer, String reason) {
        // The number of warnings is limited per source. An incoming connection is counted separately from the peer that
        // it claims to be, because the claim may be false.
        String source = peer == null
                ? NetworkWarningLog.UNKNOWN_CALLERS
                : link.isOutgoing() ? peer.toString() : "who calls itself " + peer;
        mesh.warnings.warn(
                source,
                "refused a connection from " + (peer == null ? link.describeRemoteAddress() : peer) + ": " + reason);
    }

    void handleRefusal(Link link, String reason) {
        Peer peer = link.inquiry == null ? peers.find(link.peer()) : null;
        if (peer != null && !mesh.greeting.isUndecided && !reason.equals(peer.loggedRefusal)) {
            peer.loggedRefusal = reason;
            LOG.warn(
                    "{}: {} refused the connection: {}",
                    mesh.config.self(),
                    peer.id,
                    NetworkWarningLog.toPrintable(reason));
        }
        // Believe a report of a clone only on an authenticated connection, because anybody can send a refusal before
        // the authentication.
        boolean isAuthenticated = link.state() == Link.State.GREETING || link.state() == Link.State.UP;
        mesh.closeLink(link, "it " + Mesh.REFUSED + NetworkWarningLog.toPrintable(reason));
        if (peer != null && isAuthenticated && reason.equals(formatCloneRefusal(mesh.config.self()))) {
            mesh.listener.onCloneDetected(peer.id);
        }
    }

    /** Answers an admin request, and closes the connection. */
    void answerAdminRequest(Link link, String cluster, String question) {
        String refusal = mesh.greeting.findClusterMismatch(cluster);
        if (refusal != null) {
            refuseConnection(link, AdminRequest.ASKER, refusal);
            return;
        }
        Set<NodeId> certified = link.authentication().tls() == null
                ? Set.of()
                : link.authentication().provenNodes();
        String host = link.describeRemoteAddress().replaceAll("^/|:[0-9]+$", "");
        link.send(
                FrameFormat.CONTROL,
                ControlFrames.encodeAdminAnswer(mesh.listener.answerAdminRequest(
                        question, new AdminRequest.AdminClientIdentity(certified, host))));
        link.closeGracefully();
    }
}
