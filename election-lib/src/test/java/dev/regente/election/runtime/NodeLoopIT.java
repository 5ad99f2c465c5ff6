package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.Address;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.net.MeshException;
import dev.regente.election.platform.DataDirectory;
import dev.regente.election.platform.MemoryStore;
import dev.regente.election.platform.Store;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLoopIT {
    private static final long TIMEOUT_SECONDS = 300;

    @TempDir
    Path directory;

    private Map<NodeId, Address> addresses;

    @BeforeEach
    void chooseAddresses() throws IOException {
        addresses = ToyNode.freeAddresses(3);
    }

    private ToyNode node(int id) {
        return new ToyNode(id, addresses);
    }

    @Test
    void nodesConnectExchangeMessagesAndDetectStoppedPeer() throws Exception {
        try (ToyNode n1 = node(1).start();
                ToyNode n2 = node(2).start();
                ToyNode n3 = node(3).start()) {
            n1.awaitEvent("up n2").awaitEvent("up n3");
            n2.awaitEvent("up n1").awaitEvent("up n3");
            n3.awaitEvent("up n1").awaitEvent("up n2");
            n1.ask(Toy.send(3, "good morning"));
            n3.awaitEvent("received good morning from n1");
            n3.ask(Toy.send(1, "good evening"));
            n1.awaitEvent("received good evening from n3");
            assertThat(n1.node.describeLinks()).containsEntry(NodeId.of(2), "connected");
            n3.stop();
            n1.awaitEvent("down n3");
            n2.awaitEvent("down n3");
            try (ToyNode again = node(3).start()) {
                again.awaitEvent("up n1");
                await(() -> n2.seen.lastIndexOf("up n3") > n2.seen.indexOf("down n3"), () -> "n2 " + n2.seen);
            }
        }
    }

    @Test
    void messageSentWhileStoppingArrives() throws Exception {
        try (ToyNode n1 = node(1).start();
                ToyNode n2 = node(2).start()) {
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            n2.node.stop(() -> n2.host.requestNow(Toy.send(1, "farewell")), 0);
            n1.awaitEvent("received farewell from n2").awaitEvent("down n2");
        }
    }

    @Test
    void requestsThatOvertakeTheStartWaitForIt() throws Exception {
        try (ToyNode n1 = node(1)) {
            n1.beforeStart = loop -> {
                n1.host.request(() -> new Toy.Do((toy, host) -> host.publish(new Toy.Saw("request"))));
                var unused = loop.submit(() -> {
                    n1.host.requestNow(new Toy.Do((toy, host) -> host.publish(new Toy.Saw("task"))));
                    return true;
                });
            };
            n1.start().awaitEvent("task").awaitEvent("started with {}");
            assertThat(n1.seen).containsSubsequence("started with {}", "request", "task");
        }
    }

    @Test
    void timersFireOnceUnlessStopped() throws Exception {
        try (ToyNode n1 = node(1).start()) {
            n1.ask(new Toy.Do((toy, host) -> {
                host.startTimer("first", 3_000_000, 5_000_000);
                host.startTimer("never", 1_000_000, 1_000_000);
                host.startTimer("late", 20_000_000, 20_000_000);
                host.startTimer("early", 500_000_000, 500_000_000);
                host.startTimer("early", 0, 0);
                host.stopTimer("never");
                host.stopTimer("unknown");
            }));
            n1.awaitEvent("timer late");
            assertThat(n1.seen)
                    .filteredOn(what -> what.startsWith("timer"))
                    .containsExactly("timer early", "timer first", "timer late");
        }
    }

    @Test
    void recordsAreDurableInOrderAndRestored() throws Exception {
        for (int life = 0; life < 2; life++) {
            try (DataDirectory data = DataDirectory.open(directory, "toys", NodeId.of(1))) {
                ToyNode n1 = node(1);
                n1.stores =
                        Map.of("last", data.openRecordStore("last"), "log", data.openJournal("log", value -> false));
                try (n1) {
                    n1.start();
                    if (life == 0) {
                        n1.awaitEvent("started with {last=[], log=[]}");
                        for (int i = 1; i <= 3; i++) {
                            n1.ask(Toy.persist("last", Value.of(i)));
                            n1.ask(Toy.persist("log", Value.of(10L * i)));
                        }
                        n1.awaitEvent("durable 5").awaitEvent("durable 6");
                        assertThat(n1.seen.indexOf("durable 1")).isLessThan(n1.seen.indexOf("durable 3"));
                        assertThat(n1.seen.indexOf("durable 2")).isLessThan(n1.seen.indexOf("durable 4"));
                    } else {
                        n1.awaitEvent("started with {last=[3], log=[10, 20, 30]}");
                    }
                }
            }
        }
    }

    @Test
    void failedWriteIsReportedToKernel() throws Exception {
        ToyNode n1 = node(1);
        try (DataDirectory data = DataDirectory.open(directory, "toys", NodeId.of(1));
                n1) {
            Store store = data.openRecordStore("last");
            store.close();
            n1.stores = Map.of("last", store);
            n1.start();
            n1.ask(Toy.persist("last", Value.of(1)));
            n1.awaitEvent("failed 1");
        }
    }

    @Test
    void brokenInvariantStopsNodeWithReason() throws Exception {
        try (ToyNode n1 = node(1).start();
                ToyNode n2 = node(2).start()) {
            n1.awaitEvent("up n2");
            n2.ask(Toy.breakInvariant());
            n1.awaitEvent("down n2");
            assertThat(n2.stopReason.get())
                    .contains("invariant toy-is-whole is broken in toy")
                    .contains("asked to break");
            await(() -> !n2.host.request(() -> Toy.send(1, "x")), () -> "n2 still takes requests");
        }
    }

    @Test
    void noticeOfOneKernelCanTriggerRequestToAnother() throws Exception {
        ToyNode n1 = node(1);
        KernelSetup<String> second = n1.toy(
                "second",
                Map.of("last", new MemoryStore()),
                notice -> n1.seen.add("second " + ((Toy.Saw) notice).what()));
        n1.moreKernels.add(second);
        n1.onLoop = notice -> {
            if (notice.equals(new Toy.Saw("timer go"))) {
                n1.node.findHost(second).requestNow(Toy.persist("last", Value.of(1)));
            }
        };
        try (n1) {
            n1.start();
            n1.ask(new Toy.Do((toy, host) -> host.startTimer("go", 1, 1)));
            n1.awaitEvent("second durable 1");
        }
    }

    @Test
    void hangingCallbackDoesNotDelayMessages() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        ToyNode n1 = node(1);
        n1.onCallbackThread = notice -> {
            try {
                release.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
        n1.onLoop = notice -> {
            if (notice.equals(new Toy.Saw("received ping from n2"))) {
                n1.host.requestNow(Toy.send(2, "pong"));
            }
        };
        try (n1;
                ToyNode n2 = node(2).start()) {
            n1.start();
            n2.awaitEvent("up n1");
            n2.ask(Toy.send(1, "ping"));
            n2.awaitEvent("received pong from n1");
            release.countDown();
            n1.awaitEvent("received ping from n2");
        }
    }

    @Test
    void isolatedNodeReconnectsWhenIsolationEnds() throws Exception {
        try (ToyNode n1 = node(1).start();
                ToyNode n2 = node(2).start()) {
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            n2.node.isolate(true);
            n1.awaitEvent("down n2");
            n2.awaitEvent("down n1");
            n1.seen.clear();
            n2.node.isolate(false);
            n1.awaitEvent("up n2");
        }
    }

    @Test
    void unreadableMessageIsDropped() throws Exception {
        try (ToyNode n1 = node(1).start();
                ToyNode n2 = node(2).start()) {
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            n2.ask(Toy.send(1, ""));
            n2.ask(Toy.send(1, Toy.UNREADABLE));
            n2.ask(Toy.send(1, "good"));
            n1.awaitEvent("received good from n2");
            assertThat(n1.stopReason.get()).isNull();
        }
    }

    @Test
    void errorInKernelStopsNodeWithReason() throws Exception {
        try (ToyNode n1 = node(1).start();
                ToyNode n2 = node(2).start()) {
            n1.awaitEvent("up n2");
            n2.ask(new Toy.Do((toy, host) -> {
                throw new StackOverflowError("too deep");
            }));
            n1.awaitEvent("down n2");
            assertThat(n2.stopReason.get()).contains("too deep");
        }
    }

    @Test
    void failedSelectorStopsNodeAndClosesStores() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        ToyNode n2 = node(2);
        n2.stores = Map.of("last", storeOf(() -> {}, closed::countDown));
        try (ToyNode n1 = node(1).start();
                n2) {
            n2.start();
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            n2.node.runOnLoop(() -> {
                try {
                    n2.node.loop().selector().close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            n1.awaitEvent("down n2");
            await(() -> !n2.host.request(() -> Toy.send(1, "x")), () -> "n2 still takes requests");
            assertThat(n2.stopReason.get()).contains("the selector failed");
            assertThat(closed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void storeIsNotClosedDuringHangingWrite() throws Exception {
        CountDownLatch writing = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        CountDownLatch closed = new CountDownLatch(1);
        ToyNode n1 = node(1);
        n1.stores = Map.of(
                "last",
                storeOf(
                        () -> {
                            writing.countDown();
                            try {
                                release.await();
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        },
                        closed::countDown));
        try (ToyNode n2 = node(2).start()) {
            n1.start();
            n2.awaitEvent("up n1");
            n1.ask(Toy.persist("last", Value.of(1)));
            assertThat(writing.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            Thread closing = new Thread(n1::close);
            closing.start();
            n2.awaitEvent("down n1");
            assertThat(closed.getCount()).isOne();
            release.countDown();
            assertThat(closed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            closing.join();
        }
    }

    private static Store storeOf(Runnable onAppend, Runnable onClose) {
        return new Store() {
            @Override
            public List<Value> takeRestored() {
                return List.of();
            }

            @Override
            public void append(List<Value> records) {
                onAppend.run();
            }

            @Override
            public void close() {
                onClose.run();
            }
        };
    }

    // --- refusals

    private void assertRefused(ToyNode refused, ToyNode by, String reason) throws Exception {
        NodeId peer = NodeId.of(by.self);
        await(
                () -> refused.node.describeLinks().getOrDefault(peer, "").contains(reason),
                () -> "n" + refused.self + " says " + refused.node.describeLinks());
        assertThat(refused.seen).doesNotContain("up " + peer);
    }

    @Test
    void nodeOfOtherClusterIsRejected() throws Exception {
        ToyNode stranger = node(2);
        stranger.cluster = "others";
        try (ToyNode n1 = node(1).start();
                stranger) {
            assertRefused(
                    stranger.start(), n1, "the other side belongs to the cluster 'others', but n1 belongs to 'toys'");
        }
    }

    @Test
    void nodeWithOtherLeaseIsRejectedWithBothValues() throws Exception {
        ToyNode other = node(2);
        other.facts = Map.of("lease", "300ms");
        try (ToyNode n1 = node(1).start();
                other) {
            assertRefused(other.start(), n1, "lease is 300ms on node 2, but 500ms on node 1");
        }
    }

    @Test
    void unknownNodeIsRejected() throws Exception {
        ToyNode first = node(1);
        first.addresses = new TreeMap<>(addresses);
        first.addresses.remove(NodeId.of(3));
        try (first;
                ToyNode n3 = node(3).start()) {
            assertRefused(n3, first.start(), "n3 is not among the configured nodes of n1");
        }
    }

    @Test
    void nodeAtAddressOfOtherNodeIsRejected() throws Exception {
        ToyNode lost = node(3);
        lost.addresses = new TreeMap<>(addresses);
        lost.addresses.put(NodeId.of(1), addresses.get(NodeId.of(2)));
        try (ToyNode n2 = node(2).start();
                lost) {
            lost.start();
            await(
                    () -> lost.node
                            .describeLinks()
                            .getOrDefault(NodeId.of(1), "")
                            .contains("tried to connect to n1, but reached n2"),
                    () -> "n3 says " + lost.node.describeLinks());
            lost.awaitEvent("up n2");
            assertThat(n2.stopReason.get()).isNull();
        }
    }

    @Test
    void secondNodeWithSameIdIsRejectedWhileFirstRuns() throws Exception {
        ToyNode second = node(2);
        second.identity = 99;
        second.session = 99;
        second.addresses = new TreeMap<>(addresses);
        second.addresses.put(NodeId.of(2), new Address("127.0.0.1", 0));
        try (ToyNode n1 = node(1).start();
                second) {
            ToyNode first = node(2).start();
            n1.awaitEvent("up n2");
            assertRefused(second.start(), n1, "another process is connected as n2");
            assertThat(n1.seen).doesNotContain("down n2");
            first.close();
            second.awaitEvent("up n1");
        }
    }

    @Test
    void processWithCopiedDirectoryIsRefusedUntilFirstOneEnds() throws Exception {
        ToyNode copy = node(2);
        copy.session = 99;
        copy.addresses = new TreeMap<>(addresses);
        copy.addresses.put(NodeId.of(2), new Address("127.0.0.1", 0));
        try (ToyNode n1 = node(1).start();
                copy) {
            try (ToyNode first = node(2).start()) {
                n1.awaitEvent("up n2");
                first.awaitEvent("up n1");
                assertRefused(copy.start(), n1, "a copy of the data of n2");
                assertThat(n1.seen).doesNotContain("down n2");
            }
            copy.awaitEvent("up n1");
        }
    }

    @Test
    void portInUseIsReported() throws Exception {
        try (ToyNode n1 = node(1).start()) {
            assertThat(n1.node.port()).isEqualTo(addresses.get(NodeId.of(1)).port());
            assertThatThrownBy(() -> node(1).start())
                    .isInstanceOf(MeshException.class)
                    .hasMessageContaining("cannot listen on " + addresses.get(NodeId.of(1)))
                    .hasMessageContaining("is another node or program using the port?");
        }
    }

    @Test
    void plaintextToOtherMachinesNeedsInsecureOption() throws Exception {
        ToyNode open = node(1);
        open.addresses = new TreeMap<>(addresses);
        open.addresses.put(NodeId.of(1), new Address("0.0.0.0", 0));
        assertThatThrownBy(open::start)
                .isInstanceOf(MeshException.class)
                .hasMessageContaining("node 1 is at 0.0.0.0:0, outside this machine")
                .hasMessageContaining("--insecure");
        open.insecure = true;
        open.start().close();
        ToyNode far = node(1);
        far.addresses = new TreeMap<>(addresses);
        far.addresses.put(NodeId.of(3), new Address("192.0.2.1", 7101));
        assertThatThrownBy(far::start).isInstanceOf(MeshException.class).hasMessageContaining("192.0.2.1:7101");
    }

    // --- hostile and broken peers

    private void assertClosedAfter(byte[] bytes) throws IOException {
        Address address = addresses.get(NodeId.of(1));
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(300_000);
            socket.getOutputStream().write(bytes);
            InputStream in = socket.getInputStream();
            try {
                while (in.read() >= 0) {
                    // the node may send a reason first
                }
            } catch (SocketException e) {
                assertThat(e).hasMessageContaining("reset");
            }
        }
    }

    @Test
    void invalidOversizedAndSilentConnectionsAreClosed() throws Exception {
        ToyNode n1 = node(1);
        n1.times = new MeshConfig.Times(ToyNode.SECOND / 10, 60 * ToyNode.SECOND, ToyNode.SECOND);
        try (n1;
                ToyNode n2 = node(2).start()) {
            n1.start();
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            assertClosedAfter("GET / HTTP/1.1\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.UTF_8));
            assertClosedAfter(ByteBuffer.allocate(8).putInt(9000).array());
            assertClosedAfter(new byte[0]);
            n2.ask(Toy.send(1, "still here"));
            n1.awaitEvent("received still here from n2");
            assertThat(n1.seen).doesNotContain("down n2");
        }
    }

    @Test
    void numberOfSilentConnectionsIsLimited() throws Exception {
        ToyNode n1 = node(1);
        n1.times = new MeshConfig.Times(ToyNode.SECOND / 2, 60 * ToyNode.SECOND, ToyNode.SECOND);
        try (n1) {
            n1.start();
            List<Socket> sockets = new java.util.ArrayList<>();
            Address address = addresses.get(NodeId.of(1));
            for (int i = 0; i < 60; i++) {
                Socket socket = new Socket(address.host(), address.port());
                socket.setSoTimeout(300_000);
                sockets.add(socket);
            }
            assertThat(sockets.get(59).getInputStream().read()).isEqualTo(-1);
            try (ToyNode n2 = node(2).start()) {
                n2.awaitEvent("up n1");
            }
            for (Socket socket : sockets) {
                socket.close();
            }
            assertThat(n1.stopReason.get()).isNull();
        }
    }

    @Test
    void oversizedMessageIsDroppedAndOthersArrive() throws Exception {
        try (ToyNode n1 = node(1).start();
                ToyNode n2 = node(2).start()) {
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            n2.ask(Toy.send(1, "x".repeat(1 << 20)));
            String large = "y".repeat((1 << 20) - 1);
            n2.ask(Toy.send(1, large));
            n1.awaitEvent("received " + large + " from n2");
            assertThat(n1.seen).noneMatch(what -> what.startsWith("received x"));
        }
    }

    @Test
    void queueThatOverflowedWithFailingRequestsIsFreeAgain() throws Exception {
        try (ToyNode n1 = node(1).start()) {
            for (int round = 0; round < 2; round++) {
                CompletableFuture<Long> accepted = new CompletableFuture<>();
                CountDownLatch handled = new CountDownLatch(16_384);
                // A request is withdrawn, or its message cannot be delivered. One that throws would stop the node.
                Supplier<Ask> failing = () -> {
                    handled.countDown();
                    return handled.getCount() % 2 == 0 ? null : Toy.send(2, "nobody listens");
                };
                // On the event loop, so that no request leaves the queue meanwhile.
                n1.ask(new Toy.Do((toy, host) -> accepted.complete(IntStream.range(0, 17_000)
                        .filter(i -> n1.host.request(failing))
                        .count())));
                assertThat(accepted.get(5, TimeUnit.MINUTES)).isEqualTo(16_384);
                assertThat(handled.await(5, TimeUnit.MINUTES)).isTrue();
            }
        }
    }
}
