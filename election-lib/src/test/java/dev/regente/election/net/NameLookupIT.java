package dev.regente.election.net;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 3 dials node 2 by its name, while the look-ups of node 1 hang. No name server is asked. */
class NameLookupIT {
    private static final InetAddress[] HERE = {InetAddress.getLoopbackAddress()};

    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
    private final AtomicInteger hanging = new AtomicInteger();
    private ServerSocket second;
    private EventLoop loop;
    private Mesh mesh;

    @BeforeEach
    void listen() throws Exception {
        second = new ServerSocket(0, 8, HERE[0]);
        second.setSoTimeout(300_000);
        loop = new EventLoop("names", failure -> {});
    }

    @AfterEach
    void close() throws Exception {
        testEnded.complete(null);
        if (mesh == null) {
            loop.close();
        } else {
            loop.execute(() -> mesh.close(loop::stop));
        }
        second.close();
    }

    private InetAddress[] hang() throws UnknownHostException {
        hanging.incrementAndGet();
        testEnded.join();
        throw new UnknownHostException();
    }

    private void dial(PeerDialler.Resolver ofSecond) {
        Map<NodeId, Address> peers = Map.of(
                NodeId.of(1),
                new Address("first.test", 1),
                NodeId.of(2),
                new Address("second.test", second.getLocalPort()));
        MeshConfig config = new MeshConfig(
                "names",
                NodeId.of(3),
                new Address("127.0.0.1", 0),
                peers,
                3,
                3,
                Map.of(),
                "",
                List.of(),
                false,
                Optional.empty(),
                MeshConfig.Times.DEFAULT);
        Mesh.Listener listener = new Mesh.Listener() {
            @Override
            public void onLinkUp(NodeId peer, String profile) {}

            @Override
            public void onLinkDown(NodeId peer) {}
        };
        mesh = new Mesh(
                loop,
                config,
                new SplittableRandom(1),
                listener,
                host -> host.toLowerCase(Locale.ROOT).startsWith("first") ? hang() : ofSecond.resolve(host));
        loop.execute(mesh::start);
        loop.start();
    }

    @Test
    void lastAddressIsKeptWhileLookupsFail() throws Exception {
        AtomicInteger lookups = new AtomicInteger();
        dial(host -> {
            if (lookups.getAndIncrement() > 0) {
                throw new UnknownHostException(host);
            }
            return HERE;
        });
        while (lookups.get() < 3) {
            second.accept().close();
        }
        second.accept().close();
    }

    @Test
    void lookupThatHangsDelaysNoLaterOne() throws Exception {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        dial(host -> isFirst.getAndSet(false) ? hang() : HERE);
        second.accept().close();
        await(() -> hanging.get() >= 2);
    }

    /** Like that of a JVM, this cache keeps the first answer for each spelling. */
    @Test
    void nameThatReturnsIsFoundAlthoughItsFailureIsCached() throws Exception {
        Map<String, Boolean> cache = new ConcurrentHashMap<>();
        AtomicBoolean exists = new AtomicBoolean();
        dial(host -> {
            if (!cache.computeIfAbsent(host, any -> exists.get())) {
                throw new UnknownHostException(host);
            }
            return HERE;
        });
        await(() -> cache.size() >= 2);
        exists.set(true);
        second.accept().close();
    }

    /** Runs in a JVM that reads names from a file, and remembers failures for ever. */
    static final class Respelled {
        private Respelled() {}

        public static void main(String[] args) throws Exception {
            Security.setProperty("networkaddress.cache.negative.ttl", "-1");
            System.out.print(isFound("peer.test"));
            // unlike DNS, this file is compared exactly
            String respelled = PeerAddress.varyLetterCase("peer.test", 1);
            Files.writeString(
                    Path.of(System.getProperty("jdk.net.hosts.file")), "127.0.0.1 peer.test " + respelled + "\n");
            System.out.print(" " + isFound("peer.test") + " " + isFound(respelled));
        }

        private static boolean isFound(String host) {
            try {
                return InetAddress.getAllByName(host).length > 0;
            } catch (UnknownHostException e) {
                return false;
            }
        }
    }

    @Test
    void anotherSpellingPassesTheCacheOfTheJvm(@TempDir Path directory) throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.net.hosts.file=" + Files.createFile(directory.resolve("hosts")),
                        "-cp",
                        locationOf(Respelled.class) + File.pathSeparator + locationOf(PeerAddress.class),
                        Respelled.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(jvm.getInputStream()).hasContent("false false true");
    }

    private static Path locationOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
