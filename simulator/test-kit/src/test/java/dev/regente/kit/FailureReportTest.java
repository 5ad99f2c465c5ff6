package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a server learns in a {@link SimulatedCluster}, and what the report of its failure shows if it is not shrunk. */
@Tag("slow")
class FailureReportTest {
    private static final FaultScenario SCENARIO = FaultScenarios.ofNodes(3)
            .faults(FaultKind.CLOCK_DRIFT)
            .lasting(Duration.ofSeconds(1))
            .draw(1);

    private record Sell(int seat, int customer) implements Ask {}

    private record Sold(int seat, int customer) implements Notice {}

    private record Told(long nanos) implements Ask {}

    private record Stateless(BiConsumer<Event<Integer>, Host<Integer>> handler) implements Kernel<Integer> {
        @Override
        public void on(Event<Integer> event, Host<Integer> host) {
            handler.accept(event, host);
        }

        @Override
        public Value save() {
            return Value.rec("stateless");
        }

        @Override
        public void restore(Value saved) {}
    }

    @BeforeEach
    void turnShrinkingOff() {
        System.setProperty("regente.shrink", "0");
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty("regente.shrink");
        System.clearProperty("regente.replay");
    }

    private static SimulatedCluster cluster(BiConsumer<Event<Integer>, Host<Integer>> server) {
        return SimulatedCluster.of(SCENARIO).server(node -> new Stateless(server));
    }

    /** Sells the seats 100 to 139, and then seat 102 again. */
    private static SimulatedCluster selling() {
        return cluster((event, host) -> {
                    if (event instanceof Event.Asked<Integer> asked && asked.ask() instanceof Sell sell) {
                        host.publish(new Sold(sell.seat(), sell.customer()));
                    }
                })
                .clients(simulation -> {
                    for (int i = 0; i <= 40; i++) {
                        Sell sell = i == 40 ? new Sell(102, 1) : new Sell(100 + i, i == 2 ? 7 : 1);
                        simulation.at((i + 1) * 10_000_000L, it -> it.ask(NodeId.of(1), SimulatedCluster.SERVER, sell));
                    }
                });
    }

    private static void sellEachSeatOnce() {
        selling()
                .invariant(
                        "sold-once",
                        Sold.class,
                        all -> all.stream().map(Sold::seat).distinct().count() == all.size())
                .run();
    }

    @Test
    void showsTheNoticesThatBreakAnInvariantAlthoughTheyShareNoValue() {
        SimulatedCluster cluster = selling()
                .invariant("apart", Sold.class, all -> !all.containsAll(List.of(new Sold(102, 7), new Sold(139, 1))));

        assertThatThrownBy(cluster::run)
                .hasMessageContainingAll(
                        "publishes Sold[seat=102, customer=7]", "publishes Sold[seat=139, customer=1]");
    }

    @Test
    void showsTheNoticeThatSharesARareValueIfACheckerFails() {
        SimulatedCluster cluster = selling().check(() -> {
            Set<Integer> seats = new HashSet<>();
            return (o, world) -> o.notices().forEach(notice -> {
                if (notice instanceof Sold sold && !seats.add(sold.seat())) {
                    world.violation("sold-once", o.node(), "again");
                }
            });
        });

        assertThatThrownBy(cluster::run)
                .hasMessageContainingAll(
                        "publishes Sold[seat=102, customer=7]", "publishes Sold[seat=102, customer=1]");
    }

    @Test
    void runThatWasNotShrunkSaysSoAndItsCommandShrinksIt() {
        String message = catchThrowable(FailureReportTest::sellEachSeatOnce).getMessage();
        assertThat(message).contains("not shrunk: regente.shrink is 0");

        String command = message.lines()
                .filter(line -> line.startsWith("shrink it: mvn test"))
                .findFirst()
                .orElseThrow();
        System.setProperty(
                "regente.replay", command.replaceAll(".*-Dregente.replay=|['\"]? ['\"]?-Dregente.shrink.*", ""));
        System.setProperty("regente.shrink", command.replaceAll(".*-Dregente.shrink=|['\"]$", ""));

        assertThatThrownBy(FailureReportTest::sellEachSeatOnce)
                .hasMessageContaining("shrunk: 1 node, 0 faults")
                .hasMessageNotContaining("shrink it");
    }

    @Test
    void eventsOfTheElectionCarryTheTimeOfTheirNode() {
        List<Long> ages = new ArrayList<>();

        cluster((event, host) -> {
                    if (event instanceof Event.Asked<Integer> asked) {
                        ages.add(host.now() - ((Told) asked.ask()).nanos());
                    }
                })
                .fromElection(event -> List.of(new Told(event.nanos())))
                .run();

        assertThat(ages).isNotEmpty().allMatch(age -> age >= 0 && age < 1_000_000);
    }

    @Test
    void receiverGetsWhatTheCodecCarries() {
        Set<Integer> received = new HashSet<>();
        MessageCodec<Integer> oneByte = new MessageCodec<>() {
            @Override
            public byte[] encode(Integer number) {
                return new byte[] {number.byteValue()};
            }

            @Override
            public Integer decode(byte[] bytes) throws MalformedMessage {
                return (int) bytes[0];
            }
        };

        cluster((event, host) -> {
                    if (event instanceof Event.LinkUp<Integer> up) {
                        host.send(up.peer(), 257);
                    } else if (event instanceof Event.Received<Integer> got) {
                        received.add(got.message());
                    }
                })
                .codec(oneByte)
                .run();

        assertThat(received).containsExactly(1);
    }
}
