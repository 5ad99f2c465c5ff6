package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.LeaseKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.ByteReader;
import dev.regente.election.net.ByteWriter;
import dev.regente.election.net.ElectionCodec;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Elected;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.protocol.SafetyLevel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The events of a running node reach its {@link LeaderLog}. */
class NodeLogIT {
    private static final long SECOND = ToyNode.SECOND;

    private final ToyElection election = new ToyElection("election");
    private CapturedLog log;
    private ToyNode n1;
    private KernelHost<ElectionMessage> host;

    @BeforeEach
    void create() throws Exception {
        log = new CapturedLog(NodeWatch.class, "LEADER");
        n1 = new ToyNode(1, ToyNode.freeAddresses(2));
        n1.moreKernels.add(election.setup);
        // No periodic check writes the lines that a test expects from elsewhere.
        n1.times = new MeshConfig.Times(600 * SECOND, 600 * SECOND, 600 * SECOND);
        enableLog(Duration.ofMillis(300));
    }

    private void enableLog(Duration lease) {
        n1.beforeStart = loop -> loop.enableLeaderLog(
                Roster.of(2), true, 10_000, Duration.ofMinutes(10), new PauseLimits(PauseLimits.NONE, lease.toNanos()));
    }

    @AfterEach
    void stop() throws Exception {
        n1.stop();
        log.close();
    }

    private void start() throws Exception {
        host = n1.start().node.findHost(election.setup);
    }

    private void awaitLine(String part) {
        await(() -> log.has(part), () -> part + " in " + log.lines);
    }

    private LeaderLog findLeaderLog() throws IllegalAccessException {
        return (LeaderLog) CapturedLog.findField(NodeWatch.class, "leaderLog").get(host.node.watch);
    }

    private void letElevenSecondsPass() throws Exception {
        LeaderLog leaderLog = findLeaderLog();
        n1.run(() -> leaderLog.warnOfLastingProblems(host.now() + 11 * SECOND));
    }

    @Test
    void startMissingLeaderAndElectionAreLogged() throws Exception {
        start();
        awaitLine("info: Node 1 has started, and is waiting for node 2.");
        letElevenSecondsPass();
        awaitLine("Node 1 has had no leader for ");
        n1.run(() -> host.publish(new Elected(4)));
        awaitLine("info: Node 1 is now the leader (token 4).");
    }

    @Test
    void lastNoticeIsLoggedWhenTheNodeStops() throws Exception {
        start();
        n1.run(() -> {
            host.publish(new Elected(5));
            host.node.stopWithError("a test");
        });
        awaitLine("Node 1 is now the leader (token 5).");
    }

    @Test
    void changeOfTheMembersIsLogged() throws Exception {
        start();
        n1.run(() -> n1.node.changeMembers(Roster.of(3), Map.of(), true));
        awaitLine("the voters are now nodes 1, 2 and 3");
    }

    @Test
    void namedElectionIsWatchedWhileItIsOpen() throws Exception {
        n1.sharing = new NodeLoop.SharedChannelSettings("elections", SECOND);
        start();
        NamedElectionHost closed = n1.node.createElection(new ToyElection("closed").setup, "");
        n1.node.openElection(closed, () -> {
            closed.publish(new Elected(6));
            n1.node.closeElection(closed);
        });
        n1.node.openElection(n1.node.createElection(new ToyElection("orders").setup, ""), () -> {});
        letElevenSecondsPass();
        awaitLine("is now the leader in 'closed' (token 6)");
        awaitLine("has had no leader in 'orders' for ");
    }

    @Test
    void periodicCheckLogsAWrongWallClock() throws Exception {
        n1.times = new MeshConfig.Times(600 * SECOND, 600 * SECOND, SECOND / 50);
        start();
        try (WirePeer peer = new WirePeer(n1, PeerClocks.CHANNEL)) {
            ByteReader question = new ByteReader(peer.receive(PeerClocks.CHANNEL));
            assertThat(question.readByte()).isEqualTo(1);
            peer.send(
                    PeerClocks.CHANNEL,
                    new ByteWriter()
                            .writeByte(2)
                            .writeSigned(question.readSigned())
                            .writeSigned(0)
                            .toByteArray());
            awaitLine("Check the time service (NTP).");
        }
    }

    @ParameterizedTest
    @CsvSource({"300, its own process was paused for about", "3600000, a majority of the voters did not answer"})
    void pauseIsBlamedForALostLeadershipIfItIsLongForTheLease(long leaseMillis, String reason) throws Exception {
        enableLog(Duration.ofMillis(leaseMillis));
        start();
        n1.run(() -> {
            n1.node
                    .timers()
                    .createTimer(() -> host.publish(new Revoked(7, ElectionNotice.Reason.QUORUM_LOST)))
                    .start(0);
            ToyNode.pause(SECOND / 8);
        });
        awaitLine("is no longer the leader (token 7): " + reason);
    }

    @Test
    void timingProblemIsAskedOfTheElection() throws Exception {
        ElectionKernel kernel = new ElectionKernel(
                ElectionSettings.of(NodeId.of(1), Roster.of(2), SafetyLevel.LEASED), BullyNominator::new);
        ToyElection slow = new ToyElection("slow") {
            @Override
            public Optional<String> describeTimingProblem() {
                return Optional.of("too slow");
            }
        };
        n1.moreKernels.add(new KernelSetup<>("slow", slow, new ElectionCodec(), Map.of(), slow, null, kernel));
        start();
        assertThat(n1.read(() -> host.node.watch.describeTimingProblem())).contains("too slow");
        assertThat(n1.read(() -> host.node.watch.nonVotingReason() == null)).isTrue();
    }

    /** The test supplies the earlier heartbeats of a clock that stands still, and a message completes the measurement. */
    @Test
    void stampOfAHeartbeatIsComparedWithTheOwnClock() throws Exception {
        start();
        LeaderLog leaderLog = findLeaderLog();
        byte[] beat = new ElectionCodec().encode(new ElectionMessage(2, 1, new Heartbeat(1, 0, true, null)));
        n1.run(() -> {
            for (int ago = 6; ago > 0; ago--) {
                leaderLog.onHeartbeat(NodeId.of(2), 0, host.now() - ago * SECOND);
            }
            host.onMessage(NodeId.of(2), beat);
        });
        awaitLine("the clock of node 2 has been running 100.0 % slower");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, false"})
    void waitForALeaseIsExpectedOnlyIfItsHolderIsUnknown(int holder, boolean isUnknown) throws Exception {
        ElectionSettings settings = ElectionSettings.of(NodeId.of(1), Roster.of(1), SafetyLevel.LEASED)
                .withTimes(SECOND, 3_600 * SECOND, 3_600 * SECOND);
        LeaseKernel kernel = new LeaseKernel(settings, LeaseKernel.STORE, BullyNominator::new, Set.of());
        ElectionCodec codec = new ElectionCodec();
        CompletableFuture<byte[]> asked = new CompletableFuture<>();
        n1.leaseStore = new LeaseStoreLink() {
            @Override
            public void send(String name, byte[] message, Consumer<byte[]> onAnswer) {
                asked.complete(message);
            }
        };
        KernelSetup<ElectionMessage> setup = new KernelSetup<>("leased", kernel, codec, Map.of(), election, null, null);
        n1.moreKernels.add(setup);
        start();
        long request = ((ChangeRow) codec.decode(asked.get()).body()).request();
        LeaseRow row = new LeaseRow(7, holder == 0 ? null : NodeId.of(holder), 99, 1);
        n1.run(() -> n1.node
                .findHost(setup)
                .receive(LeaseKernel.STORE, new ElectionMessage(9, 1, new RowAnswer(request, row))));
        assertThat(n1.read(() -> host.node.watch.waitsForUnknownHolder(""))).isEqualTo(isUnknown);
    }
}
