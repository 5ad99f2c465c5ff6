package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import dev.regente.sales.domain.CommandCodec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerMessagingKernelTest {
    private static final NodeId N2 = NodeId.of(2);
    private static final String HERE = "http://127.0.0.1:8101";

    private static final String ADDRESS =
            "n2 <- Address[http=" + HERE + ", layout=" + CommandCodec.NEWEST + ", process=5, state=]";

    private final List<String> effects = new ArrayList<>();
    private final PeerMessagingKernel kernel = new PeerMessagingKernel(HERE, 5);

    private final Host<PeerMessage> host = new Host<>() {
        @Override
        public long now() {
            return 0;
        }

        @Override
        public void send(NodeId to, PeerMessage message) {
            effects.add(to + " <- " + message);
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            effects.add("timer " + timer);
        }

        @Override
        public void stopTimer(String timer) {
            effects.add("stop " + timer);
        }

        @Override
        public long persist(String store, Value record) {
            throw new AssertionError("it keeps nothing");
        }

        @Override
        public int choose(String label, int n) {
            throw new AssertionError("it chooses nothing");
        }

        @Override
        public void publish(Notice notice) {
            effects.add("publish " + notice);
        }

        @Override
        public void explain(Explanation explanation) {
            effects.add("explain " + explanation.key());
        }
    };

    private List<String> on(Event<PeerMessage> event) {
        effects.clear();
        kernel.on(event, host);
        return List.copyOf(effects);
    }

    @Test
    void addressIsSentUntilAcknowledged() {
        assertThat(on(new Event.Started<>(Restored.NOTHING, 1))).containsExactly("timer contact");
        assertThat(on(new Event.LinkUp<>(N2))).containsExactly(ADDRESS, "publish Link[peer=n2, up=true]");
        assertThat(on(new Event.TimerFired<>("contact")))
                .containsExactly(ADDRESS, "n2 <- LogEnd[lastIndex=0]", "timer contact");
        assertThat(on(new Event.Received<>(N2, new PeerMessage.AddressReceived())))
                .isEmpty();
        assertThat(on(new Event.Asked<>(new PeerMessagingRequest.ReportLogEnd(7))))
                .isEmpty();
        for (int i = 0; i < 2; i++) {
            assertThat(on(new Event.TimerFired<>("contact")))
                    .as("again, as a message may be lost")
                    .containsExactly("n2 <- LogEnd[lastIndex=7]", "timer contact");
        }
        assertThat(on(new Event.LinkDown<>(N2))).containsExactly("publish Link[peer=n2, up=false]");
        assertThat(on(new Event.TimerFired<>("contact"))).containsExactly("timer contact");
        assertThat(on(new Event.LinkUp<>(N2)))
                .as("a peer that restarted has forgotten")
                .contains(ADDRESS);
    }

    @Test
    void messagesOfPeersArePublished() {
        assertThat(on(new Event.Received<>(N2, new PeerMessage.Address("http://h:1", 1, 5, ""))))
                .containsExactly(
                        "n2 <- AddressReceived[]",
                        "publish Received[from=n2, message=Address[http=http://h:1, layout=1, process=5, state=]]");
        assertThat(on(new Event.Received<>(N2, new PeerMessage.LogEnd(5))))
                .containsExactly("publish Received[from=n2, message=LogEnd[lastIndex=5]]");
        assertThat(on(new Event.Received<>(N2, new PeerMessage.Address("h".repeat(600), 1, 5, ""))))
                .containsExactly("explain ignored-address");
    }

    @Test
    void changedStateIsSentAtOnce() {
        on(new Event.LinkUp<>(N2));
        on(new Event.Received<>(N2, new PeerMessage.AddressReceived()));
        assertThat(on(new Event.Asked<>(new PeerMessagingRequest.ReportState("its disk is full"))))
                .containsExactly(ADDRESS.replace("state=", "state=its disk is full"));
    }

    /** A node of 0.15 cannot decode an address without this field. */
    @Test
    void addressNamesTheLayout() {
        byte[] sent = new PeerMessageCodec().encode(new PeerMessage.Address("http://h:1", 3, 5, ""));
        assertThat(((Value.Rec) ValueCodec.decode(sent)).num("layout")).isEqualTo(3);
    }

    @Test
    void commandsOfOperatorsAreSentAndPublished() {
        Value.Bytes payload = Value.of(new byte[] {1});
        assertThat(on(new Event.Asked<>(new PeerMessagingRequest.Send(N2, new PeerMessage.OperatorCommand(payload)))))
                .containsExactly("n2 <- " + new PeerMessage.OperatorCommand(payload));
        assertThat(on(new Event.Received<>(N2, new PeerMessage.OperatorCommand(payload))))
                .containsExactly(
                        "publish " + new PeerMessagingNotice.Received(N2, new PeerMessage.OperatorCommand(payload)));
    }

    @Test
    void stateAndMessagesSurviveEncoding() throws Exception {
        on(new Event.LinkUp<>(N2));
        on(new Event.Received<>(N2, new PeerMessage.AddressReceived()));
        on(new Event.Asked<>(new PeerMessagingRequest.ReportLogEnd(3)));
        on(new Event.TimerFired<>("contact"));
        PeerMessagingKernel other = new PeerMessagingKernel(HERE, 5);
        other.restore(kernel.save());
        assertThat(other.save()).isEqualTo(kernel.save());
        PeerMessageCodec codec = new PeerMessageCodec();
        for (PeerMessage message : List.of(
                new PeerMessage.Address("http://h:1", 1, 5, ""),
                new PeerMessage.AddressReceived(),
                new PeerMessage.LogEnd(9),
                new PeerMessage.OperatorCommand(Value.of(new byte[] {1, 2})))) {
            assertThat(codec.decode(codec.encode(message))).isEqualTo(message);
        }
    }
}
