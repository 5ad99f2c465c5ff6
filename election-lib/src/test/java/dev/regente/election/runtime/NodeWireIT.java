package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.BundleReader;
import dev.regente.election.net.BundleWriter;
import dev.regente.election.net.ElectionCodec;
import dev.regente.election.net.RoundKind;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.MemberList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node puts on the wire: rounds of heartbeats, and lists of members. */
class NodeWireIT {
    private static final NodeId N2 = NodeId.of(2);
    private static final String SHARED = "elections";
    private static final long PERIOD = 10_000_000;

    private final BundleReader reader = new BundleReader();
    private final BundleWriter writer = new BundleWriter();
    private ToyNode n1;
    private WirePeer peer;

    @BeforeEach
    void create() throws IOException {
        n1 = new ToyNode(1, ToyNode.freeAddresses(2));
        n1.sharing = new NodeLoop.SharedChannelSettings(SHARED, PERIOD);
    }

    @AfterEach
    void stop() throws IOException {
        if (peer != null) {
            peer.close();
        }
        n1.stop();
        assertThat(n1.stopReason).hasNullValue();
    }

    /** Sends a heartbeat when a timer fires, acknowledges heartbeats, and records the time of each event. */
    private final class Beating extends ToyElection {
        final NamedElectionHost host = n1.node.createElection(setup, "voter");
        volatile long lastNanos;

        Beating(String name) throws Exception {
            super(name);
            n1.node.openElection(host, () -> {});
            assertThat(readBundle()).containsExactly("opened " + name);
            writer.writeElectionOpened(host.number(), name, "voter");
            sendBundle();
            awaitSeen(new Event.LinkUp<>(N2));
        }

        @Override
        public void on(Event<ElectionMessage> event, Host<ElectionMessage> effects) {
            lastNanos = effects.now();
            ToyNode.pause(0);
            super.on(event, effects);
            if (event instanceof Event.TimerFired) {
                effects.send(N2, heartbeat(effects.now()));
            } else if (event instanceof Event.Received<ElectionMessage> it
                    && it.message().body() instanceof Heartbeat beat) {
                effects.send(N2, new ElectionMessage(1, 1, new HeartbeatAck(1, 1, beat.stampNanos(), true)));
            }
        }
    }

    private static ElectionMessage heartbeat(long stamp) {
        return new ElectionMessage(1, 1, new Heartbeat(1, stamp, true, null));
    }

    private void connect(String... channels) throws Exception {
        peer = new WirePeer(n1.start(), channels);
        n1.awaitEvent("up n2");
    }

    private void sendBundle() throws IOException {
        peer.send(SHARED, writer.takeBundles().get(0));
    }

    private List<String> readBundle() throws Exception {
        List<String> items = new ArrayList<>();
        reader.read(peer.receive(SHARED), new BundleReader.Listener() {
            @Override
            public void onElectionOpened(int number, String name, String profile) {
                items.add("opened " + name);
            }

            @Override
            public void onElectionClosed(int number) {
                items.add("closed " + number);
            }

            @Override
            public void onRoundBegin(RoundKind kind, long stampNanos) {
                items.add(kind.name());
            }

            @Override
            public void onRoundEnd() {
                items.add("end");
            }

            @Override
            public void onMessage(int number, ElectionMessage message) {
                items.add("for " + number);
            }
        });
        return items;
    }

    @Test
    void heartbeatsOfManyElectionsTravelAsOneRound() throws Exception {
        connect(SHARED);
        List<Beating> both = List.of(new Beating("orders"), new Beating("bills"));
        n1.run(() -> n1.host.node.events.runWithFrozenClock(
                () -> both.forEach(each -> each.host.startTimer("beat", PERIOD, PERIOD))));
        assertThat(readBundle()).containsExactly("HEARTBEATS", "for 0", "for 1", "end");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "10000000, 10000001"})
    void timerWithAnotherDelayJoinsNoRound(long atLeast, long atMost) throws Exception {
        connect(SHARED);
        Beating orders = new Beating("orders");
        n1.run(() -> orders.host.startTimer("beat", atLeast, atMost));
        assertThat(readBundle()).containsExactly("for 0");
    }

    @Test
    void roundIsHandledAtOneTimeAndAcknowledgedAsARound() throws Exception {
        connect(SHARED);
        Beating orders = new Beating("orders");
        Beating bills = new Beating("bills");
        Beating later = new Beating("later");
        writer.beginRound(RoundKind.HEARTBEATS, 77);
        writer.add(0, heartbeat(77));
        writer.add(1, heartbeat(77));
        writer.endRound();
        writer.add(2, heartbeat(77));
        sendBundle();
        assertThat(readBundle()).containsExactly("ACKNOWLEDGEMENTS", "for 0", "for 1", "end", "for 2");
        assertThat(orders.lastNanos).isEqualTo(bills.lastNanos);
        assertThat(later.lastNanos - bills.lastNanos).isPositive();
    }

    @Test
    void closedElectionIsAnnouncedOnlyIfItHadStarted() throws Exception {
        connect(SHARED);
        Beating orders = new Beating("orders");
        ToyElection brief = new ToyElection("brief");
        NamedElectionHost host = n1.node.createElection(brief.setup, "voter");
        n1.node.openElection(host, () -> n1.node.closeElection(host));
        n1.run(() -> n1.node.closeElection(orders.host));
        assertThat(readBundle()).containsExactly("closed 0");
        writer.writeElectionClosed(0);
        new Beating("next");
        assertThat(brief.seen).isEmpty();
    }

    @Test
    void malformedBundleEndsTheConnection() throws Exception {
        connect(SHARED);
        Beating orders = new Beating("orders");
        peer.send(SHARED, new byte[] {99});
        orders.awaitSeen(new Event.LinkDown<>(N2));
        assertThat(n1.read(() -> n1.host.node.shared.isOpenOn(N2, "orders"))).isFalse();
        assertThat(n1.read(() -> orders.host.isLinked(N2))).isFalse();
    }

    @Test
    void membersAreSentWithTheirHistory() throws Exception {
        ToyElection election = new ToyElection("election");
        n1.moreKernels.add(election.setup);
        connect("election");
        List<MemberList.Member> members = List.of(new MemberList.Member(N2, Roster.Role.VOTER, 0, "host:1", 2));
        NewMembers news = new NewMembers(new MemberList(1, 0, members).createNextVersion(1, members, List.of()), 7);
        n1.node.findHost(election.setup).request(() -> ToyElection.send(2, news));
        assertThat(new ElectionCodec().decode(peer.receive("election")).body()).isEqualTo(news);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", Toy.UNREADABLE})
    void malformedMessageIsLogged(String text) throws Exception {
        try (CapturedLog log = new CapturedLog(KernelHost.class, "LOG")) {
            n1.start().run(() -> n1.host.onMessage(N2, Toy.CODEC.encode(text)));
            await(() -> log.has("dropped a malformed message from n2 on channel toy"));
        }
    }
}
