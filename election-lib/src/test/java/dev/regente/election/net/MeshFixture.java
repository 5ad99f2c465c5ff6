package dev.regente.election.net;

import static dev.regente.election.net.FrameFormat.CONTROL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;

/**
 * A mesh among {@linkplain ScriptedPeer scripted peers}. The mesh is node 2: it dials node 1, and node 3 dials it. No
 * limit expires unless a test shortens it.
 */
abstract class MeshFixture {
    static final long NEVER = 3_600_000_000_000L;
    static final long SOON = 50_000_000;
    static final NodeId N1 = NodeId.of(1);
    static final NodeId N2 = NodeId.of(2);
    static final NodeId N3 = NodeId.of(3);
    static final NodeId N4 = NodeId.of(4);
    static final long KNOWN_DISK = 30;
    static final long OTHER_DISK = 31;
    static final String CLONE =
            "another process is connected with the id and a copy of the data of %s: stop one of them";

    final List<String> events = new CopyOnWriteArrayList<>();
    private final List<ScriptedPeer> peers = new ArrayList<>();
    ServerSocketChannel node1;
    ServerSocketChannel node4;
    EventLoop loop;
    Mesh mesh;

    // A test may change these before the start.
    List<String> channels = List.of("chat");
    Optional<CredentialSource> credentials = Optional.empty();
    PeerDialler.Resolver resolver = host -> {
        throw new UnknownHostException(host);
    };

    volatile AdminRequest.AdminClientIdentity lastAsker;
    volatile Runnable afterLinkDown = () -> {};
    final AtomicInteger checks = new AtomicInteger();

    private final class Recorder implements Mesh.Listener {
        @Override
        public Mesh.Disk compareDataDirectory(NodeId peer, long identity) {
            return identity == KNOWN_DISK ? Mesh.Disk.KNOWN : Mesh.Disk.UNKNOWN;
        }

        @Override
        public void onLinkUp(NodeId peer, String profile) {
            events.add("up " + peer + " " + profile);
        }

        @Override
        public void onLinkDown(NodeId peer) {
            events.add("down " + peer);
            afterLinkDown.run();
        }

        @Override
        public void tick() {
            checks.incrementAndGet();
        }

        @Override
        public void onCloneDetected(NodeId toldBy) {
            events.add("clone, says " + toldBy);
        }

        @Override
        public String answerAdminRequest(String question, AdminRequest.AdminClientIdentity asker) {
            lastAsker = asker;
            return question + "!";
        }
    }

    void start() throws Exception {
        start(new MeshConfig.Times(NEVER, NEVER, NEVER));
    }

    void start(MeshConfig.Times times) throws Exception {
        node1 = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        node4 = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Address first = addressOf(node1);
        loop = new EventLoop("mesh-test", failure -> events.add("failed: " + failure));
        MeshConfig config = new MeshConfig(
                "toys",
                N2,
                new Address("127.0.0.1", 0),
                Map.of(N1, first, N3, first),
                2,
                2,
                Map.of(),
                "",
                channels,
                false,
                credentials,
                times);
        mesh = new Mesh(loop, config, new SplittableRandom(1), new Recorder(), resolver);
        mesh.setReceiver("chat", (from, payload) -> {
            if (payload.length == 0) {
                throw new MalformedMessage("an empty message");
            }
            events.add(
                    from + " says " + (payload.length > 100 ? payload.length + " bytes" : new String(payload, UTF_8)));
        });
        mesh.open(true);
        loop.start();
        run(mesh::start);
    }

    @AfterEach
    void stop() throws Exception {
        if (loop == null) {
            return;
        }
        loop.execute(mesh::abandon);
        loop.execute(loop::stop);
        assertThat(loop.awaitStop(300_000)).isTrue();
        node1.close();
        node4.close();
        for (ScriptedPeer peer : peers) {
            peer.close();
        }
        assertThat(events).noneMatch(event -> event.startsWith("failed"));
    }

    static Address addressOf(ServerSocketChannel server) {
        return new Address("127.0.0.1", server.socket().getLocalPort());
    }

    <T> T ask(Supplier<T> question) throws Exception {
        return CompletableFuture.supplyAsync(question, loop::execute).get();
    }

    void run(Runnable task) throws Exception {
        CompletableFuture.runAsync(task, loop::execute).get();
    }

    ScriptedPeer keep(SocketChannel channel) {
        peers.add(new ScriptedPeer(channel));
        return peers.get(peers.size() - 1);
    }

    ScriptedPeer call() throws IOException {
        return keep(SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), mesh.port())));
    }

    ScriptedPeer acceptGreeting() throws Exception {
        ScriptedPeer peer = keep(node1.accept());
        assertThat(peer.next()).isEqualTo("greeting");
        return peer;
    }

    static byte[] greeting(NodeId from, long disk, long session) {
        return greeting(from, disk, session, Map.of(), "chat");
    }

    static byte[] greeting(NodeId from, long disk, long session, Map<String, String> facts, String channel) {
        return ControlFrames.encodeHello(new Hello(
                FrameFormat.PROTOCOL_VERSION,
                "toys",
                from,
                N2,
                disk,
                session,
                facts,
                "process " + session,
                List.of(channel)));
    }

    ScriptedPeer greet(long disk, long session) throws IOException {
        return call().send(CONTROL, greeting(N3, disk, session));
    }

    ScriptedPeer connect(long disk, long session) throws Exception {
        ScriptedPeer peer = greet(disk, session);
        assertThat(peer.catchUp()).containsExactly("greeting");
        return peer;
    }

    /** Does the periodic work of node 3's connection, which is probed after three silent ticks. */
    void tick(int times, long answerNanos) throws Exception {
        run(() -> mesh.peers().stream().filter(peer -> peer.id.equals(N3)).forEach(peer -> {
            for (int i = 0; i < times; i++) {
                peer.link.tick(3, answerNanos);
            }
        }));
    }

    static void answerProbe(ScriptedPeer peer) throws Exception {
        assertThat(peer.next()).isEqualTo("probe");
        assertThat(peer.sendControl(ControlFrames.PROBE_ANSWER).catchUp()).isEmpty();
    }
}
