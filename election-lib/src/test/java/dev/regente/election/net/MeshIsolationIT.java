package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that isolation also stops connections that the node had begun to open. */
class MeshIsolationIT {
    private static final class IgnoringListener implements Mesh.Listener {
        @Override
        public void onLinkUp(NodeId peer, String profile) {}

        @Override
        public void onLinkDown(NodeId peer) {}
    }

    private ServerSocket target;
    private EventLoop loop;
    private Mesh mesh;

    @BeforeEach
    void open() throws Exception {
        target = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        loop = new EventLoop("mesh-test", failure -> {});
        // a host name, so that dialling needs the resolver
        MeshConfig config = new MeshConfig(
                "toys",
                NodeId.of(2),
                new Address("127.0.0.1", 0),
                Map.of(NodeId.of(1), new Address("localhost", target.getLocalPort())),
                2,
                2,
                Map.of(),
                "",
                List.of(),
                false,
                Optional.empty(),
                MeshConfig.Times.DEFAULT);
        mesh = new Mesh(loop, config, new SplittableRandom(1), new IgnoringListener());
        mesh.open(true);
        loop.start();
    }

    @AfterEach
    void close() throws Exception {
        onLoop(() -> {
            mesh.close(() -> {});
            return null;
        });
        loop.stop();
        target.close();
    }

    private <T> T onLoop(Supplier<T> what) throws Exception {
        CompletableFuture<T> answer = new CompletableFuture<>();
        loop.execute(() -> answer.complete(what.get()));
        return answer.get(5, TimeUnit.MINUTES);
    }

    @Test
    void isolatedNodeDoesNotDialAfterNameResolution() throws Exception {
        Peer peer = mesh.peers().iterator().next();
        boolean caught = onLoop(() -> {
            mesh.setIsolated(false);
            // as its timer does; the resolver now works in the background
            peer.redial.fire();
            boolean resolving = peer.isResolving();
            mesh.setIsolated(true);
            return resolving;
        });
        assertThat(caught).isTrue();
        while (onLoop(peer::isResolving)) {
            Thread.onSpinWait();
        }
        assertThat(onLoop(() -> mesh.links().size())).isZero();
        target.setSoTimeout(300);
        assertThatThrownBy(target::accept).isInstanceOf(SocketTimeoutException.class);
        onLoop(() -> {
            mesh.setIsolated(false);
            return null;
        });
        target.setSoTimeout(300_000);
        target.accept().close();
    }
}
