package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.ControlFrames;
import dev.regente.election.net.FrameAuthenticator;
import dev.regente.election.net.FrameFormat;
import dev.regente.election.net.Hello;
import dev.regente.election.net.KeyHandshake;
import dev.regente.election.net.MeshException;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.net.SharedKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes with a shared key over real sockets. */
class SharedKeyIT {
    @TempDir
    Path directory;

    private Map<NodeId, Address> addresses;
    private Path keyFile;

    @BeforeEach
    void prepare() throws Exception {
        addresses = ToyNode.freeAddresses(3);
        keyFile = directory.resolve("good");
        new SharedKeyFile(keyFile).create();
    }

    private ToyNode node(int id, Path key) {
        ToyNode node = new ToyNode(id, addresses);
        node.credentials = key == null ? null : new SharedKeyFile(key);
        return node;
    }

    private static void assertRefused(ToyNode node, int peer, String reason) throws Exception {
        await(
                () -> node.node
                        .describeLinks()
                        .getOrDefault(NodeId.of(peer), "")
                        .contains(reason),
                () -> "n" + node.self + " says " + node.node.describeLinks());
        assertThat(node.seen).doesNotContain("up n" + peer);
    }

    @Test
    void nodesWithSameKeyExchangeMessages() throws Exception {
        try (ToyNode n1 = node(1, keyFile).start();
                ToyNode n2 = node(2, keyFile).start();
                ToyNode n3 = node(3, keyFile).start()) {
            n3.awaitEvent("up n1").awaitEvent("up n2");
            n1.awaitEvent("up n2").awaitEvent("up n3");
            n3.ask(Toy.send(1, "good morning"));
            String large = "y".repeat((1 << 20) - 1);
            n1.ask(Toy.send(2, large));
            n1.awaitEvent("received good morning from n3");
            n2.awaitEvent("received " + large + " from n1");
        }
    }

    @Test
    void nodeWithOtherKeyIsRejected() throws Exception {
        Path other = directory.resolve("other");
        new SharedKeyFile(other).create();
        try (ToyNode n1 = node(1, keyFile).start();
                ToyNode n2 = node(2, other).start()) {
            assertRefused(
                    n2,
                    1,
                    "but n1 has ["
                            + new SharedKeyFile(keyFile).load().keyNames().get(0) + "]");
            assertRefused(n1, 2, "no shared key");
        }
    }

    @Test
    void otherKeyWithSameNameIsRejected() throws Exception {
        Path forged = directory.resolve("forged");
        new SharedKeyFile(forged).create();
        String goodId = new SharedKeyFile(keyFile).load().keyNames().get(0);
        String text = Files.readString(forged);
        Files.writeString(forged, goodId + text.substring(text.indexOf(' ')));
        try (ToyNode n1 = node(1, keyFile).start();
                ToyNode n2 = node(2, forged).start()) {
            assertRefused(n2, 1, "its key " + goodId + " differs from the key " + goodId + " of n2");
            assertThat(n1.seen).doesNotContain("up n2");
        }
    }

    @Test
    void nodeWithoutKeyIsRejectedWithReason() throws Exception {
        try (ToyNode n1 = node(1, keyFile).start();
                ToyNode n2 = node(2, null).start();
                ToyNode n3 = node(3, keyFile).start()) {
            assertRefused(n2, 1, "n1 requires the shared key, but the other side has none");
            assertRefused(n3, 2, "the other side requires a shared key, but n2 has no key");
            n3.awaitEvent("up n1");
            assertThat(n1.stopReason.get()).isNull();
        }
    }

    @Test
    void keyCanBeReplacedWhileNodesRun() throws Exception {
        Path[] files = {directory.resolve("k1"), directory.resolve("k2")};
        for (Path file : files) {
            Files.copy(keyFile, file, java.nio.file.StandardCopyOption.COPY_ATTRIBUTES);
        }
        try (ToyNode n1 = node(1, files[0]).start();
                ToyNode n2 = node(2, files[1]).start()) {
            n1.awaitEvent("up n2");
            String old = Files.readString(keyFile);
            new SharedKeyFile(files[0]).add();
            String both = Files.readString(files[0]);
            Files.writeString(files[1], both);
            // the connection ends only when the old key is deleted
            String fresh = both.substring(0, both.length() - old.length());
            n2.awaitEvent("up n1");
            assertThat(n1.seen).doesNotContain("down n2");
            Files.writeString(files[0], fresh);
            n1.awaitEvent("down n2");
            Files.writeString(files[1], "damaged");
            Files.writeString(files[1], fresh);
            await(() -> n1.seen.lastIndexOf("up n2") > n1.seen.lastIndexOf("down n2"), () -> "n1 saw " + n1.seen);
        }
    }

    /** An attacker on the path has seen the whole handshake, and controls the connection. */
    @Test
    void changedByteEndsAuthenticatedConnection() throws Exception {
        SharedKeys keys = new SharedKeyFile(keyFile).load();
        try (ToyNode n1 = node(1, keyFile).start();
                SocketChannel channel = SocketChannel.open(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        addresses.get(NodeId.of(1)).port()))) {
            KeyHandshake handshake = KeyHandshake.forDialler(
                    "toys", NodeId.of(2), NodeId.of(1), keys, new byte[KeyHandshake.NONCE_BYTES]);
            sendFrame(channel, FrameFormat.CONTROL, handshake.createOpenMessage());
            sendFrame(channel, FrameFormat.CONTROL, handshake.handleMessage(receiveFrame(channel)));
            FrameAuthenticator authenticator = handshake.outgoing();
            sendFrame(
                    channel,
                    FrameFormat.CONTROL,
                    authenticator.sign(FrameFormat.CONTROL, ControlFrames.encodeHello(hello(2))));
            n1.awaitEvent("up n2");
            sendFrame(channel, 1, authenticator.sign(1, "true".getBytes(StandardCharsets.UTF_8)));
            n1.awaitEvent("received true from n2");
            byte[] changed = authenticator.sign(1, "false".getBytes(StandardCharsets.UTF_8));
            changed[0] ^= 1;
            sendFrame(channel, 1, changed);
            n1.awaitEvent("down n2");
            assertThat(n1.seen).filteredOn(what -> what.startsWith("received")).hasSize(1);
        }
    }

    /** A caller connects before its key is removed from the node, and proves it only afterwards. */
    @Test
    void removedKeyIsRejectedOnConnectionOpenedBefore() throws Exception {
        SharedKeys old = new SharedKeyFile(keyFile).load();
        Path file = directory.resolve("k1");
        Files.copy(keyFile, file, java.nio.file.StandardCopyOption.COPY_ATTRIBUTES);
        ToyNode n1 = node(1, file);
        try (n1;
                ToyNode n2 = node(2, keyFile).start()) {
            n1.start().awaitEvent("up n2");
            n2.awaitEvent("up n1");
            try (SocketChannel channel = SocketChannel.open(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    addresses.get(NodeId.of(1)).port()))) {
                KeyHandshake handshake = KeyHandshake.forDialler(
                        "toys", NodeId.of(3), NodeId.of(1), old, new byte[KeyHandshake.NONCE_BYTES]);
                Path fresh = directory.resolve("fresh");
                new SharedKeyFile(fresh).create();
                Files.writeString(file, Files.readString(fresh));
                n1.awaitEvent("down n2");
                sendFrame(channel, FrameFormat.CONTROL, handshake.createOpenMessage());
                sendFrame(channel, FrameFormat.CONTROL, handshake.handleMessage(receiveFrame(channel)));
                byte[] hello = handshake.outgoing().sign(FrameFormat.CONTROL, ControlFrames.encodeHello(hello(3)));
                assertThat(isAnswered(channel, hello)).isFalse();
            }
        }
    }

    private static boolean isAnswered(SocketChannel channel, byte[] payload) {
        try {
            sendFrame(channel, FrameFormat.CONTROL, payload);
            return channel.read(ByteBuffer.allocate(1)) > 0;
        } catch (IOException e) {
            // the node closed the connection before it had read everything
            return false;
        }
    }

    private static Hello hello(int from) {
        return new Hello(
                FrameFormat.PROTOCOL_VERSION,
                "toys",
                NodeId.of(from),
                NodeId.of(1),
                from,
                from,
                Map.of("lease", "500ms"),
                "hello",
                List.of("toy"));
    }

    private static byte[] receiveFrame(SocketChannel channel) throws Exception {
        FrameFormat.Reader in = new FrameFormat.Reader(FrameFormat.MAX_HELLO_FRAME);
        byte[] answer = in.nextPayload();
        while (answer == null) {
            assertThat(in.readFrom(channel)).isPositive();
            answer = in.nextPayload();
        }
        return answer;
    }

    private static void sendFrame(SocketChannel channel, int number, byte[] payload) throws IOException {
        FrameFormat.Queue queue = new FrameFormat.Queue(1 << 16);
        assertThat(queue.add(number, payload)).isTrue();
        assertThat(queue.drainTo(channel)).isTrue();
    }

    @Test
    void startFailsWithoutKeyFile() {
        assertThatThrownBy(() -> node(1, directory.resolve("none")).start())
                .isInstanceOf(MeshException.class)
                .hasMessageContaining("the key file")
                .hasMessageContaining("does not exist");
    }

    @Test
    void unencryptedTrafficToOtherMachinesIsRejectedDespiteKey() {
        ToyNode far = node(1, keyFile);
        far.addresses = new TreeMap<>(addresses);
        far.addresses.put(NodeId.of(3), new Address("192.0.2.1", 7101));
        assertThatThrownBy(far::start)
                .isInstanceOf(MeshException.class)
                .hasMessageContaining(
                        "a shared key authenticates the traffic, but does not encrypt it: use certificates");
    }
}
