package dev.regente.election.net;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes that join and leave while others run. */
class ChangingPeersIT {
    @TempDir
    Path directory;

    private SharedKeyFile key;
    private final List<Node> nodes = new ArrayList<>();

    @BeforeEach
    void createKey() throws Exception {
        key = new SharedKeyFile(directory.resolve("cluster.key"));
        key.create();
    }

    @AfterEach
    void close() throws Exception {
        for (Node node : nodes) {
            node.close();
        }
    }

    /** A node that only connects. */
    private final class Node implements Mesh.Listener {
        final NodeId id;
        final EventLoop loop;
        final Mesh mesh;
        final List<String> seen = new CopyOnWriteArrayList<>();
        private boolean closed;

        Node(int number, SharedKeyFile itsKey) throws Exception {
            id = NodeId.of(number);
            loop = new EventLoop("peers-test-" + number, failure -> seen.add("failed: " + failure));
            MeshConfig config = new MeshConfig(
                    "toys",
                    id,
                    new Address("127.0.0.1", 0),
                    Map.of(),
                    number,
                    nodes.size() + 1,
                    Map.of(),
                    "",
                    List.of(),
                    false,
                    Optional.ofNullable(itsKey),
                    MeshConfig.Times.DEFAULT);
            mesh = new Mesh(loop, config, new SplittableRandom(1), this);
            mesh.open(true);
            loop.start();
            run(mesh::start);
            nodes.add(this);
        }

        @Override
        public void onLinkUp(NodeId peer, String profile) {
            seen.add("+" + peer);
        }

        @Override
        public void onLinkDown(NodeId peer) {
            seen.add("-" + peer);
        }

        Address address() {
            return new Address("127.0.0.1", mesh.port());
        }

        void run(Runnable work) throws Exception {
            CompletableFuture<Void> done = new CompletableFuture<>();
            loop.execute(() -> {
                try {
                    work.run();
                    done.complete(null);
                } catch (RuntimeException e) {
                    done.completeExceptionally(e);
                }
            });
            done.get(5, TimeUnit.MINUTES);
        }

        void list(Node... listed) throws Exception {
            Map<NodeId, Address> peers = new TreeMap<>();
            for (Node node : listed) {
                peers.put(node.id, node.address());
            }
            run(() -> mesh.changePeers(peers));
        }

        void close() throws Exception {
            if (!closed) {
                closed = true;
                CompletableFuture<Void> done = new CompletableFuture<>();
                loop.execute(() -> mesh.close(() -> done.complete(null)));
                done.get(5, TimeUnit.MINUTES);
                loop.stop();
            }
        }
    }

    /** Whoever joins connects to all others at once, although their lists are older than it. */
    @Test
    void nodesJoinAndLeave() throws Exception {
        Node two = new Node(2, key);
        two.list(two);
        Node three = new Node(3, key);
        three.list(two, three);
        await(() -> two.seen.contains("+n3") && three.seen.contains("+n2"));
        Node one = new Node(1, key);
        one.list(one, two, three);
        await(() -> one.seen.size() == 2 && two.seen.contains("+n1") && three.seen.contains("+n1"));

        // an old list ends no connection
        two.list(two);
        two.run(() -> assertThat(two.mesh.describeLinks().values()).containsOnly("connected"));

        three.close();
        await(() -> one.seen.contains("-n3") && two.seen.contains("-n3"));
        two.list(one, two);
        two.run(() -> assertThat(two.mesh.describeLinks()).containsOnlyKeys(one.id));

        // another process takes the free number, at another address
        Node next = new Node(3, key);
        next.list(one, two, next);
        await(() -> next.seen.containsAll(List.of("+n1", "+n2")) && two.seen.size() >= 4);
        assertThat(two.seen).containsExactly("+n3", "+n1", "-n3", "+n3");
    }

    /** All read the same list, so that every pair dials from both sides. */
    @Test
    void nodesThatJoinAtOnceHaveOneConnection() throws Exception {
        Node[] all = {new Node(1, key), new Node(2, key), new Node(3, key), new Node(4, key)};
        for (Node node : all) {
            node.list(all);
        }
        for (Node node : all) {
            await(() -> node.seen.size() >= 3);
        }
        for (Node node : all) {
            node.run(() -> assertThat(node.mesh.describeLinks().values()).containsOnly("connected"));
        }
    }

    @Test
    void strangerWithoutTheKeyIsRefused() throws Exception {
        Node two = new Node(2, key);
        two.list(two);
        SharedKeyFile other = new SharedKeyFile(directory.resolve("other.key"));
        other.create();
        Node stranger = new Node(3, other);
        stranger.list(two, stranger);
        await(() -> stranger.mesh.describeLinks().toString().contains("refused"));
        assertThat(two.seen).isEmpty();

        Node open = new Node(4, null);
        assertThatThrownBy(() -> open.list(two)).hasMessageContaining("a key is needed");
    }
}
