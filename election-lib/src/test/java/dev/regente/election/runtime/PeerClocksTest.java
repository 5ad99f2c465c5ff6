package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.ClockComparison;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.ByteWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes compare their clocks over a network without delay, in virtual time. */
class PeerClocksTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);
    private static final Duration DAY = Duration.ofDays(1);
    private static final long NOON = 1_773_144_000_000L;

    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final List<Message> network = new ArrayList<>();
    /** The true time since the start. */
    private long millis;

    @SuppressWarnings("ArrayRecordComponent") // messages are never compared
    private record Message(NodeId from, NodeId to, byte[] bytes) {}

    private final class Node {
        private final PeerClocks clocks;
        private long wallError;
        /** How long the monotonic clock was stopped. */
        private long stopped;

        Node(NodeId id) {
            clocks = new PeerClocks(
                    id,
                    // about to overflow, as a monotonic clock may be
                    () -> Long.MAX_VALUE - 3_000_000_000L + (millis - stopped) * 1_000_000,
                    () -> NOON + millis + wallError,
                    (to, bytes) -> network.add(new Message(id, to, bytes)));
        }

        ClockComparison compare() {
            return clocks.compare(Duration.ofSeconds(10));
        }
    }

    @BeforeEach
    void connectAll() {
        for (NodeId id : List.of(N1, N2, N3)) {
            nodes.put(id, new Node(id));
        }
        nodes.forEach((id, node) ->
                nodes.keySet().stream().filter(peer -> !peer.equals(id)).forEach(node.clocks::onLinkUp));
        deliver();
    }

    private void deliver() {
        while (!network.isEmpty()) {
            Message next = network.remove(0);
            try {
                nodes.get(next.to()).clocks.onMessage(next.from(), next.bytes());
            } catch (MalformedMessage e) {
                throw new AssertionError(e);
            }
        }
    }

    private void advance(long seconds) {
        for (int i = 0; i < seconds; i++) {
            millis += 1_000;
            nodes.values().forEach(node -> node.clocks.refreshOldReadings());
            deliver();
        }
    }

    /** The node loses a peer, and the peer loses it. */
    private void disconnect(NodeId a, NodeId b) {
        nodes.get(a).clocks.onLinkDown(b);
        nodes.get(b).clocks.onLinkDown(a);
    }

    @Test
    void roundTripIsThatOfTheQuickestMajority() {
        PeerClocks clocks = nodes.get(N1).clocks;
        for (NodeId peer : List.of(N2, N3)) {
            clocks.onLinkUp(peer);
            millis += 100L * peer.number();
            deliver();
        }
        assertThat(clocks.majorityRoundTripNanos(Roster.of(3))).isEqualTo(200_000_000);
        disconnect(N1, N2);
        assertThat(clocks.majorityRoundTripNanos(Roster.of(3))).isEqualTo(300_000_000);
        disconnect(N1, N3);
        assertThat(clocks.majorityRoundTripNanos(Roster.of(3))).isZero();
    }

    /** Its wall clock runs on. */
    private void suspendN3(Duration time) {
        millis += time.toMillis();
        nodes.get(N3).stopped = time.toMillis();
    }

    @Test
    void nodeWhoseClockIsSetKnowsAtOnceAndOthersWithinTenSeconds() {
        advance(60);
        nodes.forEach(
                (id, node) -> assertThat(node.compare().problem()).as("%s", id).isEmpty());
        nodes.get(N3).wallError = DAY.toMillis();
        assertThat(nodes.get(N3).compare().correction()).isEqualTo(DAY);
        assertThat(nodes.get(N1).compare().problem()).isEmpty();
        advance(10);
        for (Node node : nodes.values()) {
            assertThat(node.compare().problem()).contains("the wall clock of n3 is 24 h ahead of the cluster's time");
        }
        nodes.get(N3).wallError = 0;
        assertThat(nodes.get(N3).compare().correction()).isZero();
        advance(10);
        assertThat(nodes.get(N1).compare().problem()).isEmpty();
    }

    @Test
    void clockOfLostPeerStillCounts() {
        disconnect(N3, N1);
        advance(3_600);
        nodes.get(N3).wallError = DAY.toMillis();
        assertThat(nodes.get(N3).compare().correction()).isEqualTo(DAY);
        disconnect(N3, N2);
        assertThat(nodes.get(N3).compare().correction()).isEqualTo(DAY);
    }

    @Test
    void stoppedMonotonicClockMakesNoOtherClockLookWrong() {
        disconnect(N3, N1);
        suspendN3(DAY);
        nodes.get(N3).clocks.onMonotonicClockStopped();
        assertThat(nodes.get(N3).compare().offset()).isEmpty();
        deliver();
        assertThat(nodes.get(N3).compare().offset()).contains(Duration.ZERO);
    }

    /** As when a virtual machine is continued: no clock of its own shows that it stood still. */
    @Test
    void unnoticedStopOfAllClocksIsNotBlamedOnPeer() {
        disconnect(N3, N1);
        suspendN3(DAY);
        nodes.get(N3).wallError = -DAY.toMillis();
        advance(10);
        assertThat(nodes.get(N3).compare().problem().orElseThrow())
                .startsWith("the wall clock of n2 is 24 h ahead of that of n3; too few clocks are known");
        nodes.get(N3).clocks.onLinkUp(N1);
        deliver();
        assertThat(nodes.get(N3).compare().correction()).isEqualTo(DAY.negated());
    }

    @Test
    void slowAnswerDoesNotReplaceBetterReading() throws MalformedMessage {
        advance(1);
        nodes.get(N1).clocks.onLinkUp(N2);
        Message question = network.remove(0);
        millis += 60_000;
        nodes.get(N2).clocks.onMessage(N1, question.bytes());
        deliver();
        assertThat(nodes.get(N1).compare().offsets().get(N2)).isZero();
    }

    @Test
    void answersThatWereNotAskedForAreIgnoredAndImpossibleOnesRefused() throws MalformedMessage {
        Node node = nodes.get(N1);
        node.clocks.onMessage(
                N2, new ByteWriter().writeByte(2).writeSigned(5).writeSigned(0).toByteArray());
        node.clocks.onMessage(N2, new byte[] {9, 1, 1});
        assertThat(node.compare().problem()).isEmpty();
        byte[] impossible = new ByteWriter()
                .writeByte(2)
                .writeSigned(5)
                .writeSigned(Long.MIN_VALUE)
                .toByteArray();
        assertThatThrownBy(() -> node.clocks.onMessage(N2, impossible)).isInstanceOf(MalformedMessage.class);
    }

    /** Lets n1 ask n2 for its time, which n2 reads after {@code there} ms; the answer takes {@code back} ms. */
    private void measure(long there, long back) throws MalformedMessage {
        nodes.get(N1).clocks.onLinkUp(N2);
        millis += there;
        nodes.get(N2).clocks.onMessage(N1, network.remove(0).bytes());
        millis += back;
        deliver();
    }

    @ParameterizedTest
    @CsvSource({"400, 400, 0", "800, 0, 400", "0, 800, -400"})
    void peerIsAssumedToAnswerInTheMiddleOfTheRoundTrip(long there, long back, long error) throws MalformedMessage {
        nodes.get(N2).wallError = 60_000;
        measure(there, back);
        assertThat(nodes.get(N1).compare().offsets().get(N2)).hasMillis(60_000 + error);
    }

    /** The first reading has an error of 1 ms, which grows by 1 ms a second; the second has one of 101 ms. */
    @ParameterizedTest
    @CsvSource({"0, 0, 0", "99, 0, 0", "100, 0, 100", "0, 2, 0", "0, 3, 103", "50, 52, 0", "50, 53, 153"})
    void oldReadingStaysWhileItIsMoreExactAndExplainsTheNewOne(long ageSeconds, long step, long offset)
            throws MalformedMessage {
        millis += ageSeconds * 1_000;
        nodes.get(N2).wallError = step;
        measure(200, 0);
        assertThat(nodes.get(N1).compare().offsets().get(N2)).hasMillis(offset);
    }

    @ParameterizedTest
    @CsvSource({"1002, true", "1003, false"})
    void stepOfAClockDropsTheReadingsOfLostPeers(long step, boolean isKept) throws MalformedMessage {
        disconnect(N1, N3);
        nodes.get(N2).wallError = step;
        measure(0, 0);
        assertThat(nodes.get(N1).compare().offsets().containsKey(N3)).isEqualTo(isKept);
    }

    @Test
    void peersAreAskedEveryTenSeconds() {
        millis += 9_999;
        nodes.get(N1).clocks.refreshOldReadings();
        assertThat(network).isEmpty();
        millis += 1;
        nodes.get(N1).clocks.refreshOldReadings();
        assertThat(network).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {253_402_300_799_999L, -253_402_300_799_999L})
    void clockUpToTheYear9999IsAReading(long wallMillis) throws MalformedMessage {
        nodes.get(N2).wallError = wallMillis - NOON;
        measure(0, 0);
        assertThat(nodes.get(N1).compare().offsets().get(N2)).hasMillis(wallMillis - NOON);
    }

    @Test
    void clockCountsWhileItsNodeIsAMemberOrConnected() {
        Node node = nodes.get(N1);
        node.clocks.onLinkDown(N2);
        node.clocks.setMembers(N2::equals);
        assertThat(node.compare().offsets()).containsKeys(N2, N3);
        node.clocks.onLinkDown(N3);
        assertThat(node.compare().offsets()).containsKey(N2).doesNotContainKey(N3);
        node.clocks.setMembers(peer -> false);
        assertThat(node.compare().offsets()).doesNotContainKey(N2);
    }
}
