package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.fail;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.net.Address;
import dev.regente.election.net.CredentialSource;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.net.MeshException;
import dev.regente.election.platform.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A node over real sockets that runs a {@link Toy}. Tests set its fields before they start it. */
final class ToyNode implements AutoCloseable {
    static final long SECOND = 1_000_000_000;

    final List<String> seen = new CopyOnWriteArrayList<>();
    final AtomicReference<String> stopReason = new AtomicReference<>();
    String cluster = "toys";
    int self;
    long identity = 1;
    long session = 1;
    Map<NodeId, Address> addresses;
    Map<String, String> facts = Map.of("lease", "500ms");
    Map<String, Store> stores = Map.of();
    String profile = "hello";
    NodeLoop.SharedChannelSettings sharing;
    LeaseStoreLink leaseStore = LeaseStoreLink.NONE;
    Consumer<NodeLoop> beforeStart = loop -> {};
    Runnable beforeKernels = () -> {};
    boolean insecure;
    CredentialSource credentials;
    /** A short period between checks, and timeouts that disconnect no slow peer. */
    MeshConfig.Times times = new MeshConfig.Times(60 * SECOND, 60 * SECOND, SECOND / 20);

    /** Receives each notice of the toy on the event loop; the next one, on the callback thread. */
    Consumer<Notice> onLoop = notice -> {};

    Consumer<Notice> onCallbackThread = notice -> {};
    /** The methods of its owner that the node has called, and what each does before. */
    final List<String> ownerCalls = new CopyOnWriteArrayList<>();

    final Map<String, Runnable> onOwnerCall = new TreeMap<>();
    final List<KernelSetup<?>> moreKernels = new ArrayList<>();
    volatile Optional<Path> deletedFile = Optional.empty();
    final CallbackThread callbacks = new CallbackThread();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    NodeLoop node;
    KernelHost<String> host;

    ToyNode(int self, Map<NodeId, Address> addresses) {
        this.self = self;
        this.session = self * 1000L;
        this.identity = self;
        this.addresses = addresses;
    }

    /** Addresses for nodes 1 to n on ports that are free now. */
    static Map<NodeId, Address> freeAddresses(int n) throws IOException {
        List<Integer> ports = LoopbackPorts.find(n);
        Map<NodeId, Address> addresses = new TreeMap<>();
        for (int i = 1; i <= n; i++) {
            addresses.put(NodeId.of(i), new Address("127.0.0.1", ports.get(i - 1)));
        }
        return addresses;
    }

    ToyNode start() throws MeshException {
        Map<NodeId, Address> peers = new TreeMap<>(addresses);
        Address bind = peers.remove(NodeId.of(self));
        MeshConfig config = new MeshConfig(
                cluster,
                NodeId.of(self),
                bind,
                peers,
                identity,
                session,
                facts,
                profile,
                List.of(),
                insecure,
                Optional.ofNullable(credentials),
                times);
        KernelSetup<String> toy = toy("toy", stores, notice -> {
            onLoop.accept(notice);
            callbacks.add("the toy", () -> {
                seen.add(((Toy.Saw) notice).what());
                onCallbackThread.accept(notice);
            });
        });
        List<KernelSetup<?>> kernels = new ArrayList<>(List.of(toy));
        kernels.addAll(moreKernels);
        node = new NodeLoop(config, kernels, sharing, leaseStore, new Owner(), callbacks);
        host = node.findHost(toy);
        beforeStart.accept(node);
        try {
            node.listen();
        } catch (MeshException e) {
            node.abandon();
            ended.complete(null);
            throw e;
        }
        callbacks.start(NodeId.of(self));
        node.start(beforeKernels);
        return this;
    }

    /** Records the node's calls of its owner. */
    final class Owner implements NodeLoop.Owner {
        private void called(String method) {
            onOwnerCall.getOrDefault(method, () -> {}).run();
            ownerCalls.add(method);
        }

        @Override
        public void endLeadershipNow() {
            called("suspend");
        }

        @Override
        public void onStopped(String reason, boolean hasFailed) {
            stopReason.set(reason);
            called("stopped");
        }

        @Override
        public Optional<Path> findDeletedFile() {
            return deletedFile;
        }

        @Override
        public void closeStores() {
            stores.values().forEach(Store::close);
            called("closeStores");
        }

        @Override
        public void onEnded(boolean hasFailed) {
            called(hasFailed ? "failed" : "ended");
            callbacks.stop();
            ended.complete(null);
        }
    }

    KernelSetup<String> toy(String name, Map<String, Store> itsStores, Consumer<Notice> listener) {
        return new KernelSetup<>(
                name,
                new Toy(),
                Toy.CODEC,
                itsStores,
                new KernelSetup.Listener() {
                    @Override
                    public void onNotice(Notice notice, long nanos) {
                        listener.accept(notice);
                    }

                    @Override
                    public void onExplanation(Explanation explanation, long nanos) {
                        seen.add("explained " + explanation);
                    }
                },
                null,
                null);
    }

    /** Returns the result of a task on the event loop. */
    <T> T read(Supplier<T> task) {
        return node.submit(task).join().orElseThrow();
    }

    void run(Runnable task) {
        read(() -> {
            task.run();
            return true;
        });
    }

    /** Ends the node by an error on its event loop, even if its kernels have stopped already. */
    void crash() {
        node.runOnLoop(() -> {
            throw new IllegalStateException("thrown by a test");
        });
        stop();
    }

    /** Returns when the timers that are due now have fired. */
    void awaitDueTimers() {
        CompletableFuture<Void> fired = new CompletableFuture<>();
        run(() -> node.timers().createTimer(() -> fired.complete(null)).start(1_000_000));
        await(fired::isDone);
    }

    /** Keeps the calling thread busy for at least this long. */
    static void pause(long nanos) {
        long start = System.nanoTime();
        await(() -> System.nanoTime() - start > nanos);
    }

    void ask(Ask ask) {
        if (!host.request(() -> ask)) {
            fail("the node takes no requests");
        }
    }

    ToyNode awaitEvent(String what) throws Exception {
        await(() -> seen.contains(what), () -> "n" + self + " did not see '" + what + "' but " + seen);
        return this;
    }

    @Override
    public void close() {
        stop();
    }

    void stop() {
        if (node != null) {
            node.stop(() -> {}, 0);
            ended.orTimeout(5, TimeUnit.MINUTES).join();
            callbacks.awaitQueued();
        }
    }
}
