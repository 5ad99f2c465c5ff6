package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.ControlFrames;
import dev.regente.election.net.FrameFormat;
import dev.regente.election.net.Hello;
import dev.regente.election.net.SharedKeyFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends damaged data to a running node over hundreds of connections: none of it may reach the kernel. */
class HostilePeersIT {
    private static final int CONNECTIONS =
            Boolean.parseBoolean(System.getProperty("regente.long", "false")) ? 20_000 : 100;

    @TempDir
    Path directory;

    /** The bytes that a real peer would send: its greeting and a message. */
    private static byte[] conversation() throws IOException {
        Hello hello = new Hello(
                FrameFormat.PROTOCOL_VERSION,
                "toys",
                NodeId.of(3),
                NodeId.of(1),
                3,
                3,
                Map.of("lease", "500ms"),
                "hello",
                List.of("toy"));
        FrameFormat.Queue queue = new FrameFormat.Queue(1 << 20);
        queue.add(FrameFormat.CONTROL, ControlFrames.encodeHello(hello));
        queue.add(1, "believe me".getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        queue.drainTo(Channels.newChannel(out));
        return out.toByteArray();
    }

    private static byte[] damaged(byte[] real, Random random) {
        byte[] bytes = real.clone();
        switch (random.nextInt(3)) {
            case 0 -> random.nextBytes(bytes);
            case 1 -> bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length - 1));
            default -> bytes[random.nextInt(bytes.length - 20)] ^= (byte) (1 << random.nextInt(8));
        }
        return bytes;
    }

    private void sendDamagedData(SharedKeyFile key) throws Exception {
        Map<NodeId, Address> addresses = ToyNode.freeAddresses(3);
        ToyNode n1 = new ToyNode(1, addresses);
        ToyNode n2 = new ToyNode(2, addresses);
        n1.credentials = key;
        n2.credentials = key;
        byte[] real = conversation();
        Random random = new Random(5);
        try (n1;
                n2) {
            n1.start();
            n2.start();
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            List<Socket> open = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(),
                        addresses.get(NodeId.of(1)).port());
                // a node with a key must also reject undamaged data without a proof of the key
                byte[] bytes = key != null && i % 10 == 0 ? real : damaged(real, random);
                try {
                    socket.getOutputStream().write(bytes);
                } catch (IOException e) {
                    // the node has closed already
                    assertThat(e.getMessage()).isNotNull();
                }
                open.add(socket);
                if (open.size() > 20) {
                    open.remove(0).close();
                }
            }
            for (Socket socket : open) {
                socket.close();
            }
            n2.ask(Toy.send(1, "still here"));
            n1.awaitEvent("received still here from n2");
            assertThat(n1.stopReason.get()).isNull();
            assertThat(n1.seen).doesNotContain("received believe me from n3", "down n2");
            if (key != null) {
                assertThat(n1.seen).doesNotContain("up n3");
            }
        }
    }

    @Test
    void nodeWithoutKeyRejectsDamagedFrames() throws Exception {
        sendDamagedData(null);
    }

    @Test
    void nodeWithKeyRejectsPeersWithoutKey() throws Exception {
        SharedKeyFile key = new SharedKeyFile(directory.resolve("key"));
        key.create();
        sendDamagedData(key);
    }
}
