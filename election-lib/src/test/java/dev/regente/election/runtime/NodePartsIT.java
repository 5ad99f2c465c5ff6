package dev.regente.election.runtime;

import static dev.regente.election.runtime.ToyElection.received;
import static dev.regente.election.runtime.ToyElection.send;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;

import dev.regente.election.confirmation.Decision;
import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.FoundingAsk;
import dev.regente.election.confirmation.FoundingKernel;
import dev.regente.election.confirmation.FoundingSettings;
import dev.regente.election.confirmation.LeaseKernel;
import dev.regente.election.confirmation.Lineage;
import dev.regente.election.confirmation.Plan;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.confirmation.Voters;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.Address;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.net.ElectionCodec;
import dev.regente.election.net.LeaseTimes;
import dev.regente.election.net.Mesh;
import dev.regente.election.net.MeshException;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.MemoryStore;
import dev.regente.election.platform.Store;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.AckWithLease;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionNotice.LeadUntil;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.SafetyLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node promises to the parts around its event loop: other threads, listeners and the lease store. */
class NodePartsIT {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final AdminRequest.AdminClientIdentity ANYBODY =
            new AdminRequest.AdminClientIdentity(Set.of(), "127.0.0.1");

    private final ToyElection election = new ToyElection("election");
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private ToyNode n1;
    private ToyNode n2;

    @BeforeEach
    void create() throws IOException {
        Map<NodeId, Address> addresses = ToyNode.freeAddresses(2);
        n1 = new ToyNode(1, addresses);
        n2 = new ToyNode(2, addresses);
        n1.moreKernels.add(election.setup);
    }

    @AfterEach
    void stop() {
        unblocked.complete(null);
        n1.stop();
        n2.stop();
    }

    private void connect() throws Exception {
        n1.start();
        n2.start().awaitEvent("up n1");
        n1.awaitEvent("up n2");
    }

    @Test
    void blockedLoopIsReportedAndBoundsWhatWaitsForIt() throws Exception {
        n1.start().node.runOnLoop(unblocked::join);
        assertThat(n1.node.readOnLoop(() -> election.seen.add("late"))).isEmpty();
        await(n1.node::isStalled);
        assertThat(IntStream.range(0, 20_000)
                        .filter(i -> n1.host.request(() -> null))
                        .count())
                .isEqualTo(16_384);
        unblocked.complete(null);
        assertThat(n1.read(() -> n1.host.request(() -> null))).isTrue();
        assertThat(election.seen).containsExactly("started");
        await(() -> !n1.node.isStalled());
    }

    @Test
    void taskRunsOnTheLoopOrGetsAnEmptyResult() throws Exception {
        n1.start();
        assertThat(n1.node.isInEventLoop()).isFalse();
        assertThat(n1.read(() -> n1.node.readOnLoop(n1.node::isInEventLoop))).contains(true);
        n1.node.runOnLoop(() -> {
            unblocked.join();
            throw new IllegalStateException("thrown by a test");
        });
        CompletableFuture<Optional<Integer>> pending = n1.node.submit(() -> 1);
        unblocked.complete(null);
        assertThat(pending.get()).isEmpty();
        assertThat(n1.node.submit(() -> 1).get()).isEmpty();
        assertThat(n1.node.runOnLoop(() -> {})).isFalse();
        assertThat(n1.host.request(() -> null)).isFalse();
        assertThat(n1.node.describeLinks()).isEmpty();
    }

    @Test
    void nodeKnowsItsPeerWhileItIsConnected() throws Exception {
        connect();
        Supplier<List<Object>> facts =
                () -> List.of(n1.node.isConnected(N2), n1.node.getPeerDirectoryId(N2), n1.node.getPeerSessionId(N2));
        assertThat(n1.read(facts)).containsExactly(true, 2L, 2_000L);
        assertThat(election.seen).containsExactly("started", "n2 is hello", new Event.LinkUp<>(N2));
        assertThat(n1.node.port()).isEqualTo(n1.addresses.get(N1).port());
        n2.stop();
        n1.awaitEvent("down n2");
        assertThat(n1.read(facts)).containsExactly(false, 0L, 0L);
        n1.run(() -> n1.node.changeMembers(Roster.of(1), Map.of(), true));
        assertThat(n1.read(n1.host::describeLinks)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {500_000_000, 900_000_000})
    void acknowledgementCarriesTheLeaseOfItsConnectionIfThatDiffers(long lease) throws Exception {
        ToyElection voter = new ToyElection("election");
        n2.moreKernels.add(voter.setup);
        n1.profile = new LeaseTimes(100_000_000, 500_000_000, 10).format();
        n2.profile = new LeaseTimes(100_000_000, lease, 10).format();
        connect();
        HeartbeatAck ack = new HeartbeatAck(1, 1, 5, true);
        n2.node.findHost(voter.setup).request(() -> send(1, ack));
        await(() -> election.seen.size() == 4);
        assertThat(election.seen).endsWith(received(2, lease == 500_000_000 ? ack : new AckWithLease(ack, lease, 10)));
    }

    @Test
    void adminRequestGoesToTheFirstListenerThatAnswers() throws Exception {
        RunningNode node = n1.start().host.node;
        assertThat(n1.read(() -> node.answerAdminRequest("election", ANYBODY))).isEqualTo("here");
        assertThat(n1.read(() -> node.answerAdminRequest("other", ANYBODY))).startsWith("refused n1 does not support");
        assertThat(n1.read(() -> node.answerAdminRequest(FoundingHost.REQUEST, ANYBODY)))
                .isEqualTo(FoundingHost.NO_REPORT);
        n1.run(() -> node.onCloneDetected(N2));
        assertThat(election.seen).endsWith("clone, says n2");
    }

    @ParameterizedTest
    @CsvSource({"sends to itself, to its own node", "writes elsewhere, has not declared"})
    void mistakeOfAKernelEndsTheNodeAndIsNamed(String mistake, String reason) throws Exception {
        n1.start().ask(mistake.startsWith("sends") ? Toy.send(1, "hello") : Toy.persist("unknown", Value.of(1)));
        await(() -> n1.ownerCalls.contains("failed"));
        assertThat(n1.stopReason.get()).contains(reason);
        assertThat(n1.ownerCalls).containsExactly("suspend", "stopped", "closeStores", "failed");
    }

    @Test
    void timerFiresAtARandomTimeOfItsRange() throws Exception {
        n1.start().ask(new Toy.Do((toy, host) -> {
            host.startTimer("spread", 0, 100_000_000 * ToyNode.SECOND);
            host.startTimer("fixed", 1, 1);
        }));
        assertThat(n1.awaitEvent("timer fixed").seen).doesNotContain("timer spread");
    }

    @Test
    void meterSeesNoticesMessagesWritesAndLateTimers() throws Exception {
        ElectionMeter.Listener measured = mock(ElectionMeter.Listener.class);
        ToyElection toy = new ToyElection("measured");
        ElectionMeter meter = new ElectionMeter(measured, ToyNode.SECOND);
        KernelSetup<ElectionMessage> setup = new KernelSetup<>(
                "measured", toy, new ElectionCodec(), Map.of("last", new MemoryStore()), toy, meter, null);
        n1.moreKernels.add(setup);
        KernelHost<ElectionMessage> host = n1.start().node.findHost(setup);
        n1.run(() -> {
            host.publish(new LeadUntil(1, host.now() + 3_600 * ToyNode.SECOND));
            host.publish(new LeadUntil(1, host.now() + 7_200 * ToyNode.SECOND));
            host.receive(N2, new ElectionMessage(2, 1, new HeartbeatAck(1, 1, host.now(), true)));
            host.persist("last", Value.of(1));
            host.startTimer("late", 0, 0);
            ToyNode.pause(ToyNode.SECOND / 10);
        });
        toy.awaitSeen(new Event.Durable<>(1));
        toy.awaitSeen(new Event.TimerFired<>("late"));
        assertThat(mockingDetails(measured).getInvocations())
                .extracting(call -> call.getMethod().getName())
                .containsOnly("onLeadershipExtended", "onHeartbeatAcknowledged", "onRecordDurable", "onProcessPaused");
    }

    @Test
    void kernelChoosesAmongAllAlternatives() throws Exception {
        n1.start();
        assertThat(n1.read(() -> IntStream.range(0, 200)
                        .map(i -> n1.host.choose("any", 3))
                        .toArray()))
                .containsOnly(0, 1, 2);
    }

    private KernelSetup<ElectionMessage> addRealElection() {
        ElectionKernel kernel =
                new ElectionKernel(ElectionSettings.of(N1, Roster.of(2), SafetyLevel.LEASED), BullyNominator::new);
        Map<String, Store> stores = Map.of(TermRecord.STORE, new MemoryStore());
        KernelSetup<ElectionMessage> setup =
                new KernelSetup<>("real", kernel, new ElectionCodec(), stores, election, null, kernel);
        n1.moreKernels.add(setup);
        return setup;
    }

    private void awaitWrites() throws Exception {
        CompletableFuture<Void> written = new CompletableFuture<>();
        n1.run(() -> n1.host.node.disk.runAfterWrites(() -> written.complete(null)));
        written.get();
    }

    @Test
    void otherKernelsDoNotHearAPeerThatTheElectionIgnores() throws Exception {
        KernelSetup<ElectionMessage> setup = addRealElection();
        KernelHost<ElectionMessage> real = n1.start().node.findHost(setup);
        awaitWrites();
        for (long session = 1; session <= 2; session++) {
            Ask connected = new ElectionAsk.Session(N2, session);
            byte[] message = Toy.CODEC.encode("process " + session);
            n1.run(() -> {
                real.requestNow(connected);
                real.receive(N2, new ElectionMessage(2, 1, new PreVote(1, null)));
                n1.host.onMessage(N2, message);
            });
        }
        n1.stop();
        assertThat(n1.seen).contains("received process 1 from n2").doesNotContain("received process 2 from n2");
    }

    @Test
    void timingProblemNeedsSettingsThatTheRoundTripExceeds() throws Exception {
        connect();
        await(() -> n1.node.compareClocks(Duration.ofHours(1)).offsets().containsKey(N2));
        ElectionSettings patient = ElectionSettings.of(N1, Roster.of(2), SafetyLevel.TOKENS)
                .withTimes(ToyNode.SECOND, 3_600 * ToyNode.SECOND, 3_600 * ToyNode.SECOND);
        assertThat(n1.read(() -> n1.node.describeTimingProblem(patient, Roster.of(2))))
                .isEmpty();
        assertThat(n1.read(() -> n1.node.describeTimingProblem(patient.withTimes(100, 400, 400), Roster.of(2))))
                .hasValueSatisfying(text -> assertThat(text).contains("raise the timeout"));
    }

    @Test
    void nodeThatCouldNotStartHasEnded() throws Exception {
        n1.start();
        n2.addresses = Map.of(N2, n1.addresses.get(N1));
        assertThatThrownBy(n2::start).isInstanceOf(MeshException.class);
        assertThat(n2.node.isRunning()).isFalse();
        assertThat(n2.node.submit(() -> 1).get()).isEmpty();
    }

    @Test
    void nodeThatLingersAfterItsStopAsksNoListener() throws Exception {
        n1.start().node.stop(() -> {}, 3_600 * ToyNode.SECOND);
        RunningNode node = n1.host.node;
        await(() -> !n1.read(node::isRunning));
        assertThat(n1.read(() -> node.answerAdminRequest("election", ANYBODY))).contains("shutting down");
        n1.crash();
    }

    /** Negative identities belong to processes without a data directory. */
    @ParameterizedTest
    @CsvSource({"0, 5, FIRST", "5, 5, KNOWN", "5, 6, UNKNOWN", "5, -6, UNKNOWN", "-5, 6, UNKNOWN", "-5, -6, FIRST"})
    void diskOfAPeerIsComparedWithTheOneThatTheElectionKnows(long known, long greeted, Mesh.Disk disk)
            throws Exception {
        KernelSetup<ElectionMessage> setup = addRealElection();
        RunningNode node = n1.start().host.node;
        awaitWrites();
        if (known != 0) {
            n1.run(() -> n1.node.findHost(setup).receive(N2, new ElectionMessage(known, 1, new PreVote(1, null))));
        }
        assertThat(n1.read(() -> node.compareDataDirectory(N2, greeted))).isEqualTo(disk);
    }

    /** A lease store that answers each request with itself, and that does not stop in time. */
    private static final class SlowStore implements LeaseStoreLink {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Override
        public void start(EventLoop loop, Supplier<Address> ownAddress, Consumer<Map<NodeId, Address>> onCandidates) {
            calls.add("start at " + ownAddress.get());
        }

        @Override
        public void send(String election, byte[] message, Consumer<byte[]> onAnswer) {
            onAnswer.accept(message);
        }

        @Override
        public String describeProblem() {
            return "slow";
        }

        @Override
        public String describeRenewalFailure() {
            return "too slow";
        }

        @Override
        public void stop() {
            calls.add("stop");
        }

        @Override
        public boolean awaitStop(long millis) {
            calls.add("await");
            return false;
        }

        @Override
        public void abandon() {
            calls.add("abandon");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, stop await abandon", "true, abandon"})
    void leaseStoreGetsTimeToFinishUnlessTheNodeHasFailed(boolean fails, String calls) throws Exception {
        SlowStore store = new SlowStore();
        n1.leaseStore = store;
        n1.start().ask(Toy.send(LeaseKernel.STORE.number(), "renew"));
        n1.awaitEvent("received renew from " + LeaseKernel.STORE);
        NodeWatch watch = n1.host.node.watch;
        assertThat(List.of(watch.describeStoreProblem(), watch.describeRenewalFailure()))
                .containsExactly(Optional.of("slow"), Optional.of("too slow"));
        if (fails) {
            n1.ask(Toy.send(1, "to itself"));
        }
        n1.stop();
        assertThat(String.join(" ", store.calls)).isEqualTo("start at " + n1.addresses.get(N1) + " " + calls);
    }

    @Test
    void reasonsForTheLogComeFromTheKernelThatHasThem() throws Exception {
        n1.moreKernels.add(
                new ToyElection("troubled") {
                    @Override
                    public String describeNonVoting() {
                        return "a new disk";
                    }

                    @Override
                    public String describeLeaderlessState() {
                        return "no majority";
                    }
                }.setup);
        NodeWatch watch = n1.start().host.node.watch;
        assertThat(n1.read(watch::nonVotingReason)).isEqualTo("a new disk");
        assertThat(n1.read(() -> watch.describeState(""))).isEqualTo("no majority");
        assertThat(n1.read(() -> watch.describeState("another election"))).isEmpty();
        assertThat(n1.read(() -> watch.waitsForUnknownHolder(""))).isFalse();
        assertThat(n1.read(watch::describeLinks)).containsOnlyKeys(N2);
    }

    /** A node that is looking for its cluster, with the voters 1 and 2. */
    private static final class Founder extends ToyElection implements FoundingHost.Owner {
        final FoundingKernel kernel;
        FoundingHost host;
        private final ToyNode node;

        Founder(ToyNode node) {
            super("founding");
            this.node = node;
            List<MemberList.Member> members = node.addresses.entrySet().stream()
                    .map(each -> new MemberList.Member(
                            each.getKey(), Roster.Role.VOTER, 0, each.getValue().toString(), 0))
                    .toList();
            kernel = new FoundingKernel(new FoundingSettings(
                    NodeId.of(node.self),
                    members,
                    false,
                    FoundingSettings.Changes.BY_LEADER,
                    false,
                    FoundingSettings.Disk.ORDINARY,
                    false,
                    3_600 * ToyNode.SECOND,
                    0));
            Map<String, Store> stores = Map.of(FoundingKernel.STORE, new MemoryStore());
            node.beforeStart = loop -> host =
                    loop.enableFounding(new KernelSetup<>("founding", kernel, null, stores, this, null, null), this);
        }

        /** Returns what the kernel has recorded about its peers. */
        Value.Rec peers() {
            return node.read(() -> ((Value.Rec) kernel.save()).rec("peers"));
        }

        boolean hasDecided(Plan.Hold hold) {
            return seen.stream()
                    .anyMatch(each -> each instanceof Decision it && it.plan().hold() == hold);
        }

        @Override
        public void beforeStart() {
            seen.add("before the start");
        }

        @Override
        public FoundingAsk.Progress readProgress() {
            return new FoundingAsk.Progress(seen.contains("elected") ? N2 : null, false, Voters.UNKNOWN, 0);
        }
    }

    @Test
    void reportsTravelBothWaysThoughOnlyOneNodeReachesTheOther() throws Exception {
        n2.addresses = Map.of(N1, ToyNode.freeAddresses(1).get(N1), N2, n1.addresses.get(N2));
        Founder first = new Founder(n1);
        Founder second = new Founder(n2);
        n1.start();
        n2.start();
        // Only an answer from the address that it has dialled lets a node found a cluster.
        await(() -> first.hasDecided(Plan.Hold.NONE) && second.hasDecided(Plan.Hold.AWAITS_FOUNDERS));
        await(() -> first.peers().seq("reports").size() == 1);
        assertThat(first.seen).startsWith("before the start");
        first.seen.add("elected");
        assertThat(n1.read(() -> n1.host.node.answerAdminRequest(FoundingHost.REQUEST + "damaged", ANYBODY)))
                .contains("\nleader 2\n");
    }

    @Test
    void certificateReportsOnlyForItsOwnNode() throws Exception {
        Founder first = new Founder(n1);
        Founder second = new Founder(n2);
        n2.cluster = "apart";
        String request =
                FoundingHost.REQUEST + n2.start().read(second.kernel::report).encode();
        n2.stop();
        n1.start();
        for (NodeId certified : List.of(NodeId.of(3), N2)) {
            n1.run(() -> first.host.answerReport(request, new AdminRequest.AdminClientIdentity(Set.of(certified), "")));
            assertThat(first.hasDecided(Plan.Hold.AWAITS_FOUNDERS)).isEqualTo(certified.equals(N2));
        }
    }

    @Test
    void connectionsFollowThePlan() throws Exception {
        Founder first = new Founder(n1);
        connect();
        n1.run(() -> List.of(0xaL, 0xbL).forEach(step -> first.host.setLineage(new Lineage(List.of(step)), false)));
        n1.awaitEvent("down n2");
        n1.run(() -> first.host.changeVoters(Roster.of(1), Map.of()));
        assertThat(n1.read(n1.host::describeLinks)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void peerThatIsDownOrHasNoReportCountsAsTried(boolean runs) throws Exception {
        Founder first = new Founder(n1);
        if (runs) {
            n2.start();
        }
        n1.start();
        await(() -> first.peers().nodes("untried").isEmpty()
                && first.peers().seq("reports").isEmpty());
    }

    @Test
    void foundingFollowsTheConnectionsAndTheElections() throws Exception {
        Founder first = new Founder(n1);
        connect();
        await(() -> first.peers().nodes("connected").contains(N2));
        first.seen.add("elected");
        n2.stop();
        await(() -> first.peers().nodes("connected").isEmpty());
        assertThat(n1.read(first.kernel::report).leader()).isEqualTo(N2);
    }

    @Test
    void reportInTheOwnNameOrWithABadAddressIsIgnored() throws Exception {
        Founder first = new Founder(n1);
        String own =
                FoundingHost.REQUEST + n1.start().read(first.kernel::report).encode();
        String other = own.replace("node 1", "node 2");
        for (String request : List.of(own, other.replace(":" + n1.node.port(), ":99999"), other)) {
            assertThat(n1.read(() -> {
                        first.host.answerReport(request, ANYBODY);
                        return ((Value.Rec) first.kernel.save()).rec("peers").seq("reports");
                    }))
                    .hasSize(request.equals(other) ? 1 : 0);
        }
    }

    @Test
    void greetingSaysThatTheNodeIsUndecided() throws Exception {
        Founder first = new Founder(n1);
        n1.start().run(() -> first.host.setLineage(new Lineage(List.of(0xaL)), true));
        try (WirePeer peer = new WirePeer(n1)) {
            assertThat(peer.greeting.channels()).contains("regente-lineage=a", "regente-undecided");
        }
    }

    @Test
    void timersOfAStoppedNodeReachNoMeter() throws Exception {
        ElectionMeter.Listener measured = mock(ElectionMeter.Listener.class);
        KernelSetup<ElectionMessage> setup = new KernelSetup<>(
                "measured", election, new ElectionCodec(), Map.of(), election, new ElectionMeter(measured, 1), null);
        n1.moreKernels.add(setup);
        n1.start().run(() -> {
            n1.node.findHost(setup).startTimer("any", 0, 0);
            n1.host.node.stop();
            ToyNode.pause(ToyNode.SECOND / 15);
        });
        n1.awaitDueTimers();
        n1.crash();
        assertThat(mockingDetails(measured).getInvocations()).isEmpty();
    }

    @Test
    void lostPeerNoLongerCountsAsSlow() throws Exception {
        connect();
        ElectionSettings hasty =
                ElectionSettings.of(N1, Roster.of(2), SafetyLevel.TOKENS).withTimes(100, 400, 400);
        Supplier<Optional<String>> problem = () -> n1.node.describeTimingProblem(hasty, Roster.of(2));
        await(() -> n1.read(problem).isPresent());
        n2.stop();
        n1.awaitEvent("down n2");
        assertThat(n1.read(problem)).isEmpty();
    }
}
