package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.Address;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.net.Mesh;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.platform.Store;
import dev.regente.election.protocol.ElectionMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a node starts and ends, and the limits that end it. */
class NodeLimitsIT {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);

    private final ToyElection election = new ToyElection("election");
    private final CompletableFuture<Void> writing = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Store hanging = new Store() {
        @Override
        public List<Value> takeRestored() {
            return List.of();
        }

        @Override
        public void append(List<Value> records) {
            writing.complete(null);
            released.join();
        }

        @Override
        public void close() {}
    };
    private ToyNode n1;
    private ToyNode n2;

    @BeforeEach
    void create() throws IOException {
        Map<NodeId, Address> addresses = ToyNode.freeAddresses(2);
        n1 = new ToyNode(1, addresses);
        n2 = new ToyNode(2, addresses);
        n1.moreKernels.add(election.setup);
        n1.stores = Map.of("last", hanging);
    }

    @AfterEach
    void stop() {
        released.complete(null);
        n1.stop();
        n2.stop();
    }

    @Test
    void firstTaskRunsBeforeTheKernelsAndTheListenerHearsOfEachEvent() throws Exception {
        ToyElection counted = new ToyElection("counted") {
            @Override
            public void afterEvent(long nanos) {
                seen.add("after");
            }
        };
        n1.moreKernels.add(counted.setup);
        n1.beforeKernels = () -> counted.seen.add("first");
        n1.start().awaitDueTimers();
        assertThat(counted.seen).containsExactly("first", "started", "after");
    }

    @Test
    void timersWithFixedDelaysFireInTheirOrderAndARangeBeginsAtItsLeast() throws Exception {
        KernelHost<ElectionMessage> host = n1.start().node.findHost(election.setup);
        n1.run(() -> IntStream.range(0, 20).forEach(i -> {
            host.startTimer("far " + i, 3_600 * ToyNode.SECOND, 100_000_000 * ToyNode.SECOND);
            host.startTimer("near " + i, 5_000_000 + i, 5_000_000 + i);
        }));
        election.awaitSeen(new Event.TimerFired<>("near 19"));
        assertThat(election.seen.subList(1, election.seen.size()))
                .isEqualTo(IntStream.range(0, 20)
                        .mapToObj(i -> new Event.TimerFired<>("near " + i))
                        .toList());
    }

    @Test
    void taskThatItsCallerHasGivenUpDoesNotRun() throws Exception {
        n1.start().node.runOnLoop(released::join);
        n1.node.submit(() -> election.seen.add("ran")).complete(Optional.empty());
        released.complete(null);
        n1.awaitDueTimers();
        assertThat(election.seen).containsExactly("started");
    }

    @Test
    void deletedDirectoryIsReportedAlsoToAnElectionThatOpensLater() throws Exception {
        n1.sharing = new NodeLoop.SharedChannelSettings("elections", ToyNode.SECOND);
        ToyElection early = new ToyElection("early");
        n1.start().node.openElection(n1.node.createElection(early.setup, ""), () -> {});
        early.awaitSeen("started");
        n1.deletedFile = Optional.of(Path.of("term.record"));
        early.awaitSeen("directory gone");
        ToyElection late = new ToyElection("late");
        n1.node.openElection(n1.node.createElection(late.setup, ""), () -> {});
        late.awaitSeen("directory gone");
    }

    @Test
    void secondElectionOfOneNameEndsTheNode() throws Exception {
        n1.sharing = new NodeLoop.SharedChannelSettings("elections", ToyNode.SECOND);
        n1.start();
        for (int i = 0; i < 2; i++) {
            n1.node.openElection(n1.node.createElection(new ToyElection("orders").setup, ""), () -> {});
        }
        n1.stop();
        assertThat(n1.stopReason.get()).contains("election orders is open already");
    }

    @Test
    void nodeWithNamedElectionsAndVotersSaysThatItsMembersAreFixed() throws Exception {
        n1.sharing = new NodeLoop.SharedChannelSettings("elections", ToyNode.SECOND);
        n1.facts = Map.of("voters", "1, 2");
        RunningNode node = n1.start().host.node;
        assertThat(n1.read(() -> node.answerAdminRequest("add", new AdminRequest.AdminClientIdentity(Set.of(), ""))))
                .contains("are fixed by its list of peers");
    }

    @Test
    void tooManyWaitingCallbacksStopTheNode() throws Exception {
        n1.start().callbacks.add("hangs", released::join);
        n1.run(() -> {
            for (int i = 0; i < 270_000; i++) {
                n1.callbacks.add("waits", () -> {});
            }
            n1.host.node.tick();
        });
        assertThat(n1.stopReason.get()).contains("a callback of the application has not returned");
    }

    @Test
    void moreThanAMillionWaitingWritesStopTheNode() throws Exception {
        n1.start().ask(Toy.persist("last", Value.of(1)));
        await(writing::isDone);
        DiskThread disk = n1.host.node.disk;
        Value record = Value.of(2);
        for (int i = 0; i < 1_000_000; i++) {
            disk.write(hanging, record, failure -> {});
        }
        n1.run(() -> n1.host.persist("last", record));
        disk.abandon();
        assertThat(n1.stopReason.get()).contains("the disk is too slow");
    }

    @Test
    void failedNodeClosesItsConnectionsAndStores() throws Exception {
        n1.start();
        n2.start().awaitEvent("up n1");
        List<Boolean> closedOnLoop = new CopyOnWriteArrayList<>();
        n1.onOwnerCall.put("closeStores", () -> closedOnLoop.add(n1.node.isInEventLoop()));
        n1.crash();
        assertThat(n1.host.node.isRunning()).isFalse();
        assertThat(closedOnLoop).containsExactly(true);
        n2.awaitEvent("down n1");
    }

    @Test
    void abandonedNodeFreesItsPortAndItsLeaseStore() throws Exception {
        List<String> calls = new ArrayList<>();
        LeaseStoreLink store = new LeaseStoreLink() {
            @Override
            public void abandon() {
                calls.add("abandon");
            }
        };
        MeshConfig config = new MeshConfig(
                "toys",
                N1,
                n1.addresses.get(N1),
                Map.of(),
                1,
                1,
                Map.of(),
                "",
                List.of(),
                false,
                Optional.empty(),
                n1.times);
        NodeLoop abandoned = new NodeLoop(config, List.of(), null, store, n1.new Owner(), new CallbackThread());
        abandoned.listen();
        abandoned.abandon();
        assertThat(calls).containsExactly("abandon");
        assertThat(n1.start().node.port()).isEqualTo(config.bind().port());
    }

    @Test
    void nodeThatDialsAllPeersConnectsToAHigherId() throws Exception {
        n2.addresses = Map.of(N1, ToyNode.freeAddresses(1).get(N1), N2, n1.addresses.get(N2));
        n1.beforeStart = NodeLoop::dialAllPeers;
        n2.beforeKernels = () -> n2.node.changeMembers(Roster.of(2), Map.of(N1, n2.addresses.get(N1)), true);
        n2.start();
        n1.start().awaitEvent("up n2");
    }

    @Test
    void leaseStoreLearnsWhetherTheNodeIsAlone() throws Exception {
        n1.leaseStore = new LeaseStoreLink() {
            @Override
            public Explanation addProblemDetails(Explanation state, String name, boolean isAlone) {
                return Explanation.of(isAlone ? "alone" : "accompanied");
            }
        };
        n1.start();
        assertThat(Stream.of(Map.<NodeId, String>of(), Map.of(N2, Mesh.CONNECTED), Map.of(N2, "refused"))
                        .map(links -> n1.node.addStoreDetails(Explanation.of("state"), "", links)))
                .containsExactly(Explanation.of("accompanied"), Explanation.of("accompanied"), Explanation.of("alone"));
    }
}
