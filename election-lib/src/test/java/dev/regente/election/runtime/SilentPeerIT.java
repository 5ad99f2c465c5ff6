package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.ControlFrames;
import dev.regente.election.net.FrameFormat;
import dev.regente.election.net.Hello;
import dev.regente.election.net.MeshConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a node whose peer greets correctly and then misbehaves. */
class SilentPeerIT {
    private static final long SHORT_TIMEOUT = ToyNode.SECOND / 20;
    private static final long LONG_TIMEOUT = 600 * ToyNode.SECOND;

    private static final int TOY_CHANNEL = 1;

    /** What n1 sends to n2 in the same turn as an event, so that no probe can come between them. */
    private Map<String, String> replies = Map.of();

    private ToyNode n1;
    private SocketChannel peer;
    private final FrameFormat.Queue out = new FrameFormat.Queue(1 << 20);
    private final FrameFormat.Reader in = new FrameFormat.Reader(1 << 21);

    /** Connects as n2 to a node that waits this long for the answer of a silent peer. */
    private void connectPeer(long answerNanos) throws Exception {
        n1 = new ToyNode(1, ToyNode.freeAddresses(3));
        n1.onLoop = notice -> {
            String reply = replies.get(((Toy.Saw) notice).what());
            if (reply != null) {
                n1.host.requestNow(Toy.send(2, reply));
            }
            if (notice.equals(new Toy.Saw("received pass it on from n2"))) {
                n1.host.requestNow(Toy.send(3, "passed on"));
            }
        };
        n1.times = new MeshConfig.Times(60 * ToyNode.SECOND, answerNanos, ToyNode.SECOND / 20);
        n1.start();
        peer = dial(2);
        assertThat(receiveFrame()[0]).isEqualTo((byte) ControlFrames.HELLO);
        n1.awaitEvent("up n2");
    }

    private SocketChannel dial(int id) throws IOException {
        Address address = n1.addresses.get(NodeId.of(1));
        SocketChannel channel = SocketChannel.open(new InetSocketAddress(address.host(), address.port()));
        Hello hello = new Hello(
                FrameFormat.PROTOCOL_VERSION,
                "toys",
                NodeId.of(id),
                NodeId.of(1),
                id,
                id,
                Map.of("lease", "500ms"),
                "hello",
                List.of("other", "toy"));
        FrameFormat.Queue first = new FrameFormat.Queue(1 << 20);
        assertThat(first.add(FrameFormat.CONTROL, ControlFrames.encodeHello(hello)))
                .isTrue();
        assertThat(first.drainTo(channel)).isTrue();
        return channel;
    }

    @AfterEach
    void close() throws IOException {
        peer.close();
        n1.close();
    }

    private void sendFrame(int channel, byte[] payload) throws IOException {
        assertThat(out.add(channel, payload)).isTrue();
        assertThat(out.drainTo(peer)).isTrue();
    }

    /** Returns the next frame of the control channel or of the toy; n1 also asks for the wall clock of its peer. */
    private byte[] receiveFrame() throws Exception {
        byte[] payload = in.nextPayload();
        while (payload == null || in.channel() > TOY_CHANNEL) {
            if (payload == null) {
                assertThat(in.readFrom(peer)).as("bytes of n1").isPositive();
            }
            payload = in.nextPayload();
        }
        return payload;
    }

    @Test
    void channelsAreMatchedByNameAndUnknownOnesIgnored() throws Exception {
        connectPeer(LONG_TIMEOUT);
        sendFrame(1, new byte[] {'x'});
        sendFrame(3, new byte[] {'y'});
        sendFrame(2, new byte[] {'z'});
        n1.awaitEvent("received z from n2");
        assertThat(n1.seen).doesNotContain("received x from n2", "received y from n2");
    }

    /** This peer has no channel for parts. */
    @Test
    void attachedKernelWaitsForTheAnswersToProbesAndThePeerGetsWholeMessages() throws Exception {
        String large = "x".repeat(100_000);
        replies = Map.of("up n2", large, "received more from n2", "behind the window");
        connectPeer(LONG_TIMEOUT);
        assertThat(new String(receiveFrame(), StandardCharsets.UTF_8)).isEqualTo(large);
        assertThat(receiveFrame()).isEqualTo(ControlFrames.encodeKindOnly(ControlFrames.PROBE));

        sendFrame(2, "more".getBytes(StandardCharsets.UTF_8));
        n1.awaitEvent("received more from n2");
        sendFrame(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE));
        assertThat(receiveBesideProbes())
                .as("overtakes the toy")
                .isEqualTo(ControlFrames.encodeKindOnly(ControlFrames.PROBE_ANSWER));
        sendFrame(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE_ANSWER));
        assertThat(new String(receiveBesideProbes(), StandardCharsets.UTF_8)).isEqualTo("behind the window");
    }

    private byte[] receiveBesideProbes() throws Exception {
        byte[] payload = receiveFrame();
        while (Arrays.equals(payload, ControlFrames.encodeKindOnly(ControlFrames.PROBE))) {
            payload = receiveFrame();
        }
        return payload;
    }

    @Test
    void peerThatDoesNotAnswerProbeIsDisconnected() throws Exception {
        replies = Map.of("up n2", "are you there");
        connectPeer(SHORT_TIMEOUT);
        assertThat(new String(receiveFrame(), StandardCharsets.UTF_8)).isEqualTo("are you there");
        assertThat(receiveFrame()).isEqualTo(ControlFrames.encodeKindOnly(ControlFrames.PROBE));
        n1.awaitEvent("down n2");
    }

    @Test
    void peerThatAnswersProbesStaysConnected() throws Exception {
        replies = Map.of("up n2", "one", "received next from n2", "two");
        connectPeer(LONG_TIMEOUT);
        receiveFrame();
        assertThat(receiveFrame()).isEqualTo(ControlFrames.encodeKindOnly(ControlFrames.PROBE));
        assertThat(out.add(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE_ANSWER)))
                .isTrue();
        sendFrame(2, "next".getBytes(StandardCharsets.UTF_8));
        receiveFrame();
        assertThat(receiveFrame()).isEqualTo(ControlFrames.encodeKindOnly(ControlFrames.PROBE));
        assertThat(n1.seen).doesNotContain("down n2");
    }

    @Test
    void peerThatNeverReadsDoesNotBlockNode() throws Exception {
        connectPeer(SHORT_TIMEOUT);
        String large = "y".repeat((1 << 20) - 1);
        for (int i = 0; i < 40; i++) {
            n1.ask(Toy.send(2, large));
        }
        n1.ask(new Toy.Do((toy, host) -> host.publish(new Toy.Saw("alive"))));
        n1.awaitEvent("alive");
        assertThat(n1.stopReason.get()).isNull();
        n1.awaitEvent("down n2");
    }

    @Test
    void unknownControlFrameEndsConnection() throws Exception {
        connectPeer(LONG_TIMEOUT);
        sendFrame(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(99));
        n1.awaitEvent("down n2");
        // n1 may have asked for the time, and probed, before it closed the connection
        assertThat(peer.socket().getInputStream().readNBytes(1_000)).hasSizeLessThan(1_000);
    }

    @Test
    void connectionResetDuringWriteDoesNotStopNode() throws Exception {
        connectPeer(LONG_TIMEOUT);
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        try (SocketChannel third = dial(3)) {
            n1.awaitEvent("up n3");
            // then both connections are ready in one round of the loop: one causes the write, one is reset
            n1.node.runOnLoop(() -> {
                held.countDown();
                try {
                    release.await(5, TimeUnit.MINUTES);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            assertThat(held.await(5, TimeUnit.MINUTES)).isTrue();
            sendFrame(2, "pass it on".getBytes(StandardCharsets.UTF_8));
            third.setOption(StandardSocketOptions.SO_LINGER, 0);
        }
        release.countDown();
        n1.awaitEvent("received pass it on from n2").awaitEvent("down n3");
        n1.ask(Toy.send(2, "still here"));
        byte[] frame = receiveFrame();
        while (in.channel() == FrameFormat.CONTROL) {
            frame = receiveFrame(); // n1 probes its silent peer
        }
        assertThat(new String(frame, StandardCharsets.UTF_8)).isEqualTo("still here");
        assertThat(n1.stopReason.get()).isNull();
    }
}
