package dev.regente.kit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InvariantMessagesTest {
    private static final FaultScenario SCENARIO =
            FaultScenarios.ofNodes(3).lasting(Duration.ofSeconds(1)).draw(1);

    private record Greet() implements Ask {}

    private record Greeted() implements Notice {}

    /** Sends a plain string to its peers when it is asked to. */
    private record Greeter(List<NodeId> peers) implements Kernel<String> {
        @Override
        public void on(Event<String> event, Host<String> host) {
            if (event instanceof Event.Asked<String>) {
                peers.forEach(peer -> host.send(peer, "hello"));
            } else if (event instanceof Event.Received<String>) {
                host.publish(new Greeted());
            }
        }

        @Override
        public Value save() {
            return Value.rec("greeter");
        }

        @Override
        public void restore(Value saved) {}
    }

    private static SimulatedCluster idle() {
        return SimulatedCluster.of(SCENARIO).serverWithPeers((self, peers) -> new Greeter(peers));
    }

    private static SimulatedCluster greeting() {
        return idle().fromElection(
                        event -> event.kind() == ElectionEvent.Kind.ELECTED ? List.of(new Greet()) : List.of());
    }

    private static String warnings(SimulatedCluster cluster) {
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            cluster.run();
        } finally {
            System.setErr(before);
        }
        return printed.toString(UTF_8);
    }

    @Test
    void warnsOnlyOfAnInvariantThatGotNoNotice() {
        assertThat(warnings(idle().invariant("polite", Greeted.class, all -> true)))
                .contains(
                        "invariant polite; your kernel published no notice",
                        "FaultScenarios.operations",
                        "SimulatedCluster.fromElection");
        assertThat(warnings(greeting().invariant("polite", Greeted.class, all -> true)))
                .isEmpty();
        assertThat(warnings(idle())).isEmpty();
    }

    @Test
    void runsFailIfNoneTestsAnInvariant() {
        SimulatedCluster cluster = SimulatedCluster.of(3)
                .serverWithPeers((self, peers) -> new Greeter(peers))
                .invariant("polite", Greeted.class, all -> true);
        assertThatThrownBy(() -> cluster.runs(2)).hasMessageStartingWith("NOT CHECKED in any run: invariant polite");
        cluster.fromElection(event -> List.of(new Greet())).runs(2);
    }

    @Test
    void counterexampleShowsTheValueOfAMessageThatIsNoRecord() {
        assertThatThrownBy(greeting().invariant("silent", Greeted.class, List::isEmpty)::run)
                .hasMessageContaining("receives String[hello] from");
    }
}
