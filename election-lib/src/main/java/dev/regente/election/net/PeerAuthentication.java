package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * Authenticates the other side of one connection before the nodes exchange greetings: by the cluster's shared key, by a
 * certificate, or not at all. Used on the event loop only.
 */
final class PeerAuthentication {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Mesh mesh;
    private final Link link;

    /** The credentials of this node when the connection began. */
    private final Credentials firstCredentials;

    /** The handshake with a shared key; null without one. */
    private final KeyHandshake handshake;

    /** The TLS channel; null if no certificates are configured, and after a failed TLS handshake. */
    private TlsChannel tls;

    private boolean tlsFinished;
    private Set<NodeId> provenNodes;

    private PeerAuthentication(Mesh mesh, Link link, KeyHandshake handshake, TlsChannel tls) {
        this.mesh = mesh;
        this.link = link;
        this.firstCredentials = mesh.keyring.current();
        this.handshake = handshake;
        this.tls = tls;
    }

    /** Creates the authentication of a new connection, of the kind that this node's current credentials require. */
    static PeerAuthentication of(Mesh mesh, Link link, SocketChannel channel) throws IOException {
        Credentials current = mesh.keyring.current();
        if (current instanceof SharedKeys keys) {
            return new PeerAuthentication(mesh, link, createKeyHandshake(mesh, link, keys), null);
        } else if (current instanceof TlsIdentity identity) {
            return new PeerAuthentication(
                    mesh, link, null, new TlsChannel(channel, identity.createEngine(link.isOutgoing())));
        } else {
            return new PeerAuthentication(mesh, link, null, null);
        }
    }

    private static KeyHandshake createKeyHandshake(Mesh mesh, Link link, SharedKeys keys) {
        byte[] nonce = new byte[KeyHandshake.NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        String cluster = mesh.config.cluster();
        NodeId self = mesh.config.self();
        return link.isOutgoing()
                ? KeyHandshake.forDialler(cluster, self, link.peer(), keys, nonce)
                : KeyHandshake.forAcceptor(cluster, self, keys, nonce);
    }

    /** Returns whether the other side must authenticate itself. */
    boolean isRequired() {
        return handshake != null || tls != null;
    }

    /**
     * Returns the node ids for which the other side has authenticated itself; a certificate may name several. Returns
     * null until the authentication has succeeded, and if none is configured.
     */
    Set<NodeId> provenNodes() {
        return provenNodes;
    }

    /**
     * Returns whether the key or certificate that the other side has used would still be accepted if this node had
     * these credentials.
     */
    boolean isValidWith(Credentials credentials) {
        if (handshake != null) {
            return credentials instanceof SharedKeys keys && keys.containsKeyOf(handshake);
        }
        return tls == null
                || provenNodes == null
                || (credentials instanceof TlsIdentity identity && identity.stillTrustsPeer(tls.engine()));
    }

    /**
     * Returns whether this node's credentials changed during the authentication, so that the key or certificate of the
     * other side is no longer accepted.
     */
    boolean isOutdated() {
        Credentials current = mesh.keyring.current();
        return current != firstCredentials && !isValidWith(current);
    }

    /** Returns the encrypted channel; null for plaintext. */
    TlsChannel tls() {
        return tls;
    }

    /** Starts the authentication, on the side that dialled. */
    void start() {
        if (tls != null) {
            continueTls();
        } else {
            link.send(FrameFormat.CONTROL, handshake.createOpenMessage());
        }
    }

    // --- certificates

    /**
     * Returns whether the TLS handshake is still in progress. If so, the caller must call {@link #continueTls} when the
     * socket is ready, and must not read frames.
     */
    boolean isTlsHandshaking() {
        return tls != null && !tlsFinished;
    }

    /**
     * Continues the TLS handshake on a background thread, because the handshake is slow. The event loop does not use
     * the connection in the meantime.
     */
    void continueTls() {
        link.setInterest(0);
        TlsChannel channel = tls;
        boolean accepted = mesh.keyring
                .thread()
                .execute(
                        () -> continueTls(channel),
                        // A peer may have caused the error, so it must affect only this connection.
                        e -> mesh.loop.execute(
                                () -> onTlsFailure(new IOException("its TLS handshake failed: " + e, e))));
        if (!accepted) {
            mesh.closeLink(link, "too many TLS handshakes at a time");
        }
    }

    private void continueTls(TlsChannel channel) {
        try {
            TlsChannel.Progress progress = channel.continueHandshake();
            mesh.loop.execute(() -> onTlsProgress(progress));
        } catch (IOException e) {
            if (!(e instanceof SSLException broken && TlsFailureMessages.isNotTls(broken))) {
                channel.sendAlert();
            }
            mesh.loop.execute(() -> onTlsFailure(e));
        }
    }

    private void onTlsProgress(TlsChannel.Progress progress) {
        if (link.state() != Link.State.PROVING) {
            return;
        }
        switch (progress) {
            case READS -> link.setInterest(SelectionKey.OP_READ);
            case WRITES -> link.setInterest(SelectionKey.OP_WRITE);
            case DONE -> {
                tlsFinished = true;
                link.markResponded();
                link.setInterest(SelectionKey.OP_READ);
                checkCertificate();
            }
        }
    }

    private void checkCertificate() {
        try {
            if (!(mesh.keyring.current() instanceof TlsIdentity identity)) {
                throw new IllegalStateException("expected a TLS certificate, but none is loaded");
            }
            provenNodes = identity.extractPeerNodes(tls.engine());
            if (link.isOutgoing() && !provenNodes.contains(link.peer())) {
                mesh.handshakes.refuseConnection(
                        link,
                        link.peer(),
                        "expected " + link.peer() + " at this address, but found the certificate of " + provenNodes);
                return;
            }
        } catch (HandshakeRefusedException e) {
            mesh.handshakes.refuseConnection(link, link.peer(), e.getMessage());
            return;
        }
        link.onAuthenticated();
        // Frames may have arrived together with the last bytes of the handshake. The selector does not report them, so
        // read them now.
        link.readBuffered();
    }

    private void onTlsFailure(IOException e) {
        if (link.state() != Link.State.PROVING) {
            return;
        }
        if (link.isOutgoing() || !(e instanceof SSLException broken)) {
            link.handleIoFailure(e);
            return;
        }
        tls = null;
        link.setInterest(SelectionKey.OP_READ);
        if (TlsFailureMessages.isNotTls(broken)) {
            // The other side does not use TLS, but may understand a refusal in plaintext.
            mesh.handshakes.refuseConnection(
                    link, null, self() + " uses TLS, but the other side does not: give certificates to all nodes");
            return;
        }
        // Close gracefully, because unread input would reset the connection and the TLS alert would be lost.
        mesh.warnings.warn(
                NetworkWarningLog.UNKNOWN_CALLERS,
                "refused a TLS connection from " + link.describeRemoteAddress() + ": "
                        + TlsFailureMessages.describe(broken));
        link.closeGracefully();
    }

    // --- a shared key

    /** Handles a message of the handshake in which both sides prove that they know the shared key. */
    void handleKeyHandshakeMessage(byte[] payload) throws MalformedMessage {
        if (!isRequired() && link.state() == Link.State.GREETING) {
            mesh.handshakes.refuseConnection(
                    link,
                    null,
                    "the other side requires a shared key, but " + self()
                            + " has no key: give the same key file to all nodes");
            return;
        }
        if (handshake == null || link.state() != Link.State.PROVING) {
            throw new MalformedMessage("an unexpected handshake message");
        }
        try {
            byte[] answer = handshake.handleMessage(payload);
            if (answer != null) {
                link.send(FrameFormat.CONTROL, answer);
            }
        } catch (HandshakeRefusedException e) {
            mesh.handshakes.refuseConnection(link, handshake.peer(), e.getMessage());
            return;
        }
        if (handshake.isDone()) {
            provenNodes = Set.of(handshake.peer());
            link.authenticateFrames(handshake.outgoing(), handshake.incoming());
            link.onAuthenticated();
        }
    }

    private NodeId self() {
        return mesh.config.self();
    }
}
