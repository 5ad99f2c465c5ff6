package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/**
 * Proves on one connection that both sides have the same key, without sending it, and derives keys for the frames.
 *
 * <pre>
 *   dialler                                                acceptor
 *   OPEN   version, cluster, from, to, nonce, key names  ->
 *                                                        <-  ACCEPT key name, nonce, proof of the acceptor
 *   PROOF  proof of the dialler                          ->
 * </pre>
 *
 * <p>Both nonces are fresh. Every derived key comes from the shared key and a hash of OPEN and of ACCEPT without its
 * proof. So messages that were recorded on another connection, or for another direction, node, cluster or key, cannot
 * be replayed. This class is a state machine that uses neither sockets nor a clock. Not thread-safe.
 *
 * <p>The dialler is the side that opened the connection, and the acceptor is the other side.
 */
public final class KeyHandshake {
    /** The length of a nonce in bytes. */
    public static final int NONCE_BYTES = 32;

    private static final int PROOF_BYTES = 32;
    private static final int MAX_CLUSTER = 1024;
    private static final int VERSION = 1;
    private static final byte[] SALT = "regente key handshake 1".getBytes(StandardCharsets.UTF_8);

    private enum Phase {
        EXPECTS_OPEN,
        EXPECTS_ACCEPT,
        EXPECTS_PROOF,
        DONE,
        FAILED
    }

    private final boolean dials;
    private final String cluster;
    private final NodeId self;
    private final SharedKeys keys;
    private final byte[] nonce;
    private Phase phase;
    private NodeId peer;
    private byte[] opening;
    private SharedKeys.Key key;
    private byte[] expectedProof;
    private FrameAuthenticator outgoing;
    private FrameAuthenticator incoming;

    private KeyHandshake(boolean dials, String cluster, NodeId self, NodeId peer, SharedKeys keys, byte[] nonce) {
        if (nonce.length != NONCE_BYTES) {
            throw new IllegalArgumentException("a nonce has " + NONCE_BYTES + " bytes, not " + nonce.length);
        }
        this.dials = dials;
        this.cluster = cluster;
        this.self = self;
        this.peer = peer;
        this.keys = keys;
        this.nonce = nonce.clone();
        this.phase = dials ? Phase.EXPECTS_ACCEPT : Phase.EXPECTS_OPEN;
    }

    /** Creates the side that dials {@code peer}. The nonce must be random and used only once. */
    public static KeyHandshake forDialler(String cluster, NodeId self, NodeId peer, SharedKeys keys, byte[] nonce) {
        return new KeyHandshake(true, cluster, self, peer, keys, nonce);
    }

    /** Creates the side that accepts the connection. The nonce must be random and used only once. */
    static KeyHandshake forAcceptor(String cluster, NodeId self, SharedKeys keys, byte[] nonce) {
        return new KeyHandshake(false, cluster, self, null, keys, nonce);
    }

    /** Creates the OPEN message, with which the dialling side begins the handshake. */
    public byte[] createOpenMessage() {
        ByteWriter out = new ByteWriter();
        out.writeByte(ControlFrames.KEY_OPEN)
                .writeUnsigned(VERSION)
                .writeText(cluster)
                .writeNode(self)
                .writeNode(peer);
        out.writeBytes(nonce).writeUnsigned(keys.keyNames().size());
        keys.keyNames().forEach(out::writeText);
        opening = out.toByteArray();
        return opening.clone();
    }

    /**
     * Handles the next handshake message from the other side.
     *
     * @param payload the bytes of the message
     * @return the message to send in reply, or null if there is none
     * @throws MalformedMessage if the payload is not the handshake message that is expected next
     * @throws HandshakeRefusedException if the other side cannot be authenticated; the handshake has then failed
     */
    public byte[] handleMessage(byte[] payload) throws MalformedMessage, HandshakeRefusedException {
        ByteReader in = new ByteReader(payload);
        int kind = in.readByte();
        Phase before = phase;
        phase = Phase.FAILED;
        if (before == Phase.EXPECTS_OPEN && kind == ControlFrames.KEY_OPEN) {
            return handleOpen(payload, in);
        }
        if (before == Phase.EXPECTS_ACCEPT && kind == ControlFrames.KEY_ACCEPT) {
            return handleAccept(in);
        }
        if (before == Phase.EXPECTS_PROOF && kind == ControlFrames.KEY_PROOF) {
            byte[] proof = in.readBytes(PROOF_BYTES);
            in.expectEnd();
            verifyProof(proof);
            phase = Phase.DONE;
            return null;
        }
        throw new MalformedMessage("an unexpected handshake message");
    }

    private byte[] handleOpen(byte[] payload, ByteReader in) throws MalformedMessage, HandshakeRefusedException {
        if (in.readIntUpTo(Integer.MAX_VALUE) != VERSION) {
            throw new HandshakeRefusedException(
                    "it uses a version of the key handshake that " + self + " does not support");
        }
        String theirCluster = in.readText(MAX_CLUSTER);
        NodeId from = in.readNode();
        NodeId to = in.readNode();
        in.readBytes(NONCE_BYTES);
        List<String> offered = new ArrayList<>();
        for (int rest = in.readIntUpTo(SharedKeys.MAX_KEYS); rest > 0; rest--) {
            offered.add(in.readText(SharedKeys.MAX_ID_CHARS));
        }
        in.expectEnd();
        if (from == null || to == null || !offered.stream().allMatch(SharedKeys::isValidKeyName)) {
            throw new MalformedMessage(
                    "a handshake message with a missing sender, a missing receiver or an invalid key name");
        }
        peer = from;
        if (!theirCluster.equals(cluster)) {
            throw new HandshakeRefusedException("the other side belongs to the cluster '" + theirCluster + "', but "
                    + self + " belongs to '" + cluster + "'");
        }
        if (!to.equals(self)) {
            throw new HandshakeRefusedException(
                    from + " tried to connect to " + to + ", but reached " + self + ": check the peers of " + from);
        }
        if (from.equals(self)) {
            throw new HandshakeRefusedException("both nodes have the id " + self + ": give each node its own");
        }
        for (String id : offered) {
            key = key == null ? keys.find(id) : key;
        }
        if (key == null) {
            throw new HandshakeRefusedException("no shared key: the connecting node has the keys " + offered + ", but "
                    + self + " has " + keys.keyNames() + ". Copy the same key file to all nodes");
        }
        byte[] choice = encodeKeyChoice(key.id(), nonce);
        Hkdf derived = deriveKeys(payload, choice);
        byte[] proof = derived.expand("proof of the acceptor");
        expectedProof = derived.expand("proof of the dialler");
        phase = Phase.EXPECTS_PROOF;
        return new ByteWriter()
                .writeByte(ControlFrames.KEY_ACCEPT)
                .writeBytes(choice)
                .writeBytes(proof)
                .toByteArray();
    }

    private byte[] handleAccept(ByteReader in) throws MalformedMessage, HandshakeRefusedException {
        String id = in.readText(SharedKeys.MAX_ID_CHARS);
        byte[] theirNonce = in.readBytes(NONCE_BYTES);
        byte[] proof = in.readBytes(PROOF_BYTES);
        in.expectEnd();
        key = keys.find(id);
        if (key == null) {
            throw new HandshakeRefusedException(
                    "the other node chose a shared key that this node did not offer in the handshake");
        }
        Hkdf derived = deriveKeys(opening, encodeKeyChoice(id, theirNonce));
        expectedProof = derived.expand("proof of the acceptor");
        verifyProof(proof);
        phase = Phase.DONE;
        return new ByteWriter()
                .writeByte(ControlFrames.KEY_PROOF)
                .writeBytes(derived.expand("proof of the dialler"))
                .toByteArray();
    }

    private void verifyProof(byte[] proof) throws HandshakeRefusedException {
        if (!MessageDigest.isEqual(proof, expectedProof)) {
            throw new HandshakeRefusedException("its key " + key.id() + " differs from the key " + key.id() + " of "
                    + self + ": copy one key file to all nodes");
        }
    }

    private static byte[] encodeKeyChoice(String id, byte[] acceptorsNonce) {
        return new ByteWriter().writeText(id).writeBytes(acceptorsNonce).toByteArray();
    }

    private Hkdf deriveKeys(byte[] opening, byte[] choice) {
        try {
            // OPEN encodes the length of each of its fields, so hashing it together with the choice is unambiguous: two
            // different handshakes never produce the same bytes.
            MessageDigest transcript = MessageDigest.getInstance("SHA-256");
            transcript.update(opening);
            Hkdf derived = new Hkdf(SALT, key.secret(), transcript.digest(choice));
            FrameAuthenticator ofDialler = new FrameAuthenticator(derived.expand("frames of the dialler"));
            FrameAuthenticator ofAcceptor = new FrameAuthenticator(derived.expand("frames of the acceptor"));
            outgoing = dials ? ofDialler : ofAcceptor;
            incoming = dials ? ofAcceptor : ofDialler;
            return derived;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks the standard algorithm SHA-256", e);
        }
    }

    /** Returns whether the other side has proven that it has the key. */
    public boolean isDone() {
        return phase == Phase.DONE;
    }

    /**
     * Returns the node that the other side claims to be, or null if it has not identified itself yet. The claim is
     * proven once {@link #isDone}.
     */
    public NodeId peer() {
        return peer;
    }

    SharedKeys.Key key() {
        return key;
    }

    /** Returns the authenticator for the frames that this side sends. Call it only after {@link #isDone}. */
    public FrameAuthenticator outgoing() {
        return requireDone(outgoing);
    }

    /** Returns the authenticator for the frames that the other side sends. Call it only after {@link #isDone}. */
    FrameAuthenticator incoming() {
        return requireDone(incoming);
    }

    private FrameAuthenticator requireDone(FrameAuthenticator authenticator) {
        if (phase != Phase.DONE) {
            throw new IllegalStateException("the handshake is not finished");
        }
        return authenticator;
    }
}
