package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyHandshakeTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);
    private static int nonces;

    static SharedKeys keys(String... ids) {
        return new SharedKeys(Arrays.stream(ids)
                .map(id -> new SharedKeys.Key(id, Hkdf.computeHmac(new byte[1], id.getBytes(StandardCharsets.UTF_8))))
                .toList());
    }

    static byte[] nonce() {
        return Hkdf.computeHmac(new byte[] {2}, new byte[] {(byte) nonces++, (byte) (nonces >> 8)});
    }

    static KeyHandshake dialler(SharedKeys keys) {
        return KeyHandshake.forDialler("toys", N2, N1, keys, nonce());
    }

    static KeyHandshake acceptor(SharedKeys keys) {
        return KeyHandshake.forAcceptor("toys", N1, keys, nonce());
    }

    private static void complete(KeyHandshake dialler, KeyHandshake acceptor) throws Exception {
        byte[] proof = dialler.handleMessage(acceptor.handleMessage(dialler.createOpenMessage()));
        assertThat(acceptor.isDone()).isFalse();
        assertThat(acceptor.handleMessage(proof)).isNull();
        assertThat(dialler.isDone()).isTrue();
        assertThat(acceptor.isDone()).isTrue();
        assertThat(acceptor.peer()).isEqualTo(N2);
    }

    @Test
    void framesAreAuthenticatedInBothDirectionsAfterHandshake() throws Exception {
        KeyHandshake dialler = dialler(keys("a"));
        KeyHandshake acceptor = acceptor(keys("a"));
        complete(dialler, acceptor);
        byte[] hello = "hello".getBytes(StandardCharsets.UTF_8);
        FrameAuthenticator sender = dialler.outgoing();
        FrameAuthenticator receiver = acceptor.incoming();
        for (int i = 0; i < 3; i++) {
            assertThat(receiver.verify(1, sender.sign(1, hello))).isEqualTo(hello);
        }
        byte[] answer = acceptor.outgoing().sign(0, hello);
        assertThat(dialler.incoming().verify(0, answer)).isEqualTo(hello);
    }

    @Test
    void changedReplayedSkippedOrReflectedFrameIsRejected() throws Exception {
        byte[] text = "heartbeat".getBytes(StandardCharsets.UTF_8);
        for (int bit = 0; bit < (text.length + FrameAuthenticator.TAG_BYTES) * 8; bit++) {
            KeyHandshake dialler = dialler(keys("a"));
            KeyHandshake acceptor = acceptor(keys("a"));
            complete(dialler, acceptor);
            byte[] changed = dialler.outgoing().sign(1, text);
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> acceptor.incoming().verify(1, changed)).isInstanceOf(MalformedMessage.class);
        }
        KeyHandshake dialler = dialler(keys("a"));
        KeyHandshake acceptor = acceptor(keys("a"));
        complete(dialler, acceptor);
        byte[] first = dialler.outgoing().sign(1, text);
        byte[] second = dialler.outgoing().sign(1, text);
        byte[] third = dialler.outgoing().sign(1, text);
        assertThatThrownBy(() -> dialler.incoming().verify(1, first))
                .as("sent back")
                .isInstanceOf(MalformedMessage.class);
        assertThatThrownBy(() -> acceptor.incoming().verify(2, first))
                .as("channel")
                .isInstanceOf(MalformedMessage.class);
        assertThat(acceptor.incoming().verify(1, second)).isEqualTo(text);
        assertThatThrownBy(() -> acceptor.incoming().verify(1, second))
                .as("again")
                .isInstanceOf(MalformedMessage.class);
        assertThatThrownBy(() -> acceptor.incoming().verify(1, third))
                .as("too late")
                .isInstanceOf(MalformedMessage.class);
        assertThatThrownBy(() -> acceptor.incoming().verify(1, new byte[3])).isInstanceOf(MalformedMessage.class);
    }

    @Test
    void diallerRejectsOtherSecretWithSameName() throws Exception {
        KeyHandshake dialler = dialler(keys("a"));
        SharedKeys other = new SharedKeys(List.of(new SharedKeys.Key("a", new byte[32])));
        byte[] accept = acceptor(other).handleMessage(dialler.createOpenMessage());
        assertThatThrownBy(() -> dialler.handleMessage(accept))
                .isInstanceOf(HandshakeRefusedException.class)
                .hasMessageContaining("its key a differs from the key a of n2");
        assertThatThrownBy(dialler::outgoing).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void diallerWithoutKeyIsRejected() throws Exception {
        KeyHandshake acceptor = acceptor(keys("a"));
        byte[] accept = acceptor.handleMessage(dialler(keys("a")).createOpenMessage());
        byte[] proof = new byte[33];
        proof[0] = 7;
        assertThat(accept).hasSizeGreaterThan(33);
        assertThatThrownBy(() -> acceptor.handleMessage(proof)).isInstanceOf(HandshakeRefusedException.class);
        assertThat(acceptor.isDone()).isFalse();
    }

    @Test
    void recordedHandshakeIsRejectedOnNewConnection() throws Exception {
        KeyHandshake dialler = dialler(keys("a"));
        KeyHandshake acceptor = acceptor(keys("a"));
        byte[] open = dialler.createOpenMessage();
        byte[] accept = acceptor.handleMessage(open);
        byte[] proof = dialler.handleMessage(accept);
        KeyHandshake again = acceptor(keys("a"));
        again.handleMessage(open);
        assertThatThrownBy(() -> again.handleMessage(proof)).isInstanceOf(HandshakeRefusedException.class);
        KeyHandshake next = dialler(keys("a"));
        next.createOpenMessage();
        assertThatThrownBy(() -> next.handleMessage(accept)).isInstanceOf(HandshakeRefusedException.class);
    }

    @Test
    void changedOpeningFailsHandshake() throws Exception {
        byte[] sample = dialler(keys("a", "b")).createOpenMessage();
        for (int bit = 0; bit < sample.length * 8; bit++) {
            KeyHandshake dialler = dialler(keys("a", "b"));
            KeyHandshake acceptor = acceptor(keys("a", "b"));
            byte[] open = dialler.createOpenMessage();
            open[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> acceptor.handleMessage(dialler.handleMessage(acceptor.handleMessage(open))))
                    .as("bit %d", bit)
                    .isInstanceOfAny(HandshakeRefusedException.class, MalformedMessage.class);
        }
    }

    @Test
    void firstCommonKeyOfDiallerIsUsed() throws Exception {
        KeyHandshake dialler = dialler(keys("new", "old"));
        KeyHandshake acceptor = acceptor(keys("old"));
        complete(dialler, acceptor);
        assertThat(dialler.key().id()).isEqualTo("old");
        assertThat(keys("new").containsKeyOf(acceptor)).isFalse();
        assertThat(keys("x", "old").containsKeyOf(acceptor)).isTrue();
        KeyHandshake both = acceptor(keys("old", "new"));
        complete(dialler(keys("new", "old")), both);
        assertThat(both.key().id()).isEqualTo("new");
        assertThatThrownBy(() ->
                        acceptor(keys("old")).handleMessage(dialler(keys("new")).createOpenMessage()))
                .isInstanceOf(HandshakeRefusedException.class)
                .hasMessageContaining("the connecting node has the keys [new], but n1 has [old]");
    }

    @Test
    void otherClusterOrNodeIsRejected() {
        SharedKeys keys = keys("a");
        assertThatThrownBy(() -> KeyHandshake.forAcceptor("others", N1, keys, nonce())
                        .handleMessage(dialler(keys).createOpenMessage()))
                .hasMessageContaining("the other side belongs to the cluster 'toys', but n1 belongs to 'others'");
        assertThatThrownBy(() -> KeyHandshake.forAcceptor("toys", N3, keys, nonce())
                        .handleMessage(dialler(keys).createOpenMessage()))
                .hasMessageContaining("tried to connect to n1, but reached n3");
        assertThatThrownBy(() -> KeyHandshake.forAcceptor("toys", N2, keys, nonce())
                        .handleMessage(KeyHandshake.forDialler("toys", N2, N2, keys, nonce())
                                .createOpenMessage()))
                .hasMessageContaining("both nodes have the id");
    }

    @Test
    void messageOutOfOrderIsRejected() throws Exception {
        SharedKeys keys = keys("a");
        byte[] open = dialler(keys).createOpenMessage();
        KeyHandshake acceptor = acceptor(keys);
        acceptor.handleMessage(open);
        assertThatThrownBy(() -> acceptor.handleMessage(open)).isInstanceOf(MalformedMessage.class);
        // a failed handshake stays failed
        assertThatThrownBy(() -> acceptor.handleMessage(open)).isInstanceOf(MalformedMessage.class);
        KeyHandshake dialler = dialler(keys);
        dialler.createOpenMessage();
        assertThatThrownBy(() -> dialler.handleMessage(open)).isInstanceOf(MalformedMessage.class);
        KeyHandshake fresh = acceptor(keys);
        assertThatThrownBy(() -> fresh.handleMessage(new byte[0])).isInstanceOf(MalformedMessage.class);
        assertThatThrownBy(() -> KeyHandshake.forAcceptor("toys", N1, keys, new byte[31]))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** The first test vector of RFC 5869 has a longer output; its first block is this. */
    @Test
    void keyDerivationMatchesRfc5869() {
        byte[] input = new byte[22];
        Arrays.fill(input, (byte) 0x0b);
        HexFormat hex = HexFormat.of();
        Hkdf hkdf = new Hkdf(hex.parseHex("000102030405060708090a0b0c"), input, hex.parseHex("f0f1f2f3f4f5f6f7f8f9"));
        assertThat(hex.formatHex(hkdf.expand("")))
                .isEqualTo("3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf");
    }
}
