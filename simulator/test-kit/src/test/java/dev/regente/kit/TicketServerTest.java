package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TicketServerTest {
    private static final AtomicLong HANDED = new AtomicLong(); // counts over all runs

    /** No number is handed out twice, by any node. */
    private static final class NoNumberTwice implements Checker {
        private final Set<Long> numbers = new HashSet<>();

        @Override
        public void after(Occurrence occurrence, World world) {
            for (Notice notice : occurrence.notices()) {
                if (notice instanceof TicketKernel.Handed handed) {
                    HANDED.incrementAndGet();
                    if (!numbers.add(handed.number())) {
                        world.violation("no-number-twice", occurrence.node(), "number " + handed.number());
                    }
                }
            }
        }
    }

    /** Every 20 ms a client asks some node. */
    private static void client(Simulation simulation) {
        simulation.at(simulation.now() + 20_000_000, s -> {
            NodeId node =
                    s.nodes().get(s.choices().choose("workload/node", s.nodes().size()));
            s.ask(node, SimulatedCluster.SERVER, new TicketKernel.Take(s.now()));
            client(s);
        });
    }

    private static SimulatedCluster cluster(boolean withToken) {
        return SimulatedCluster.of(3)
                .server(node -> new TicketKernel(withToken))
                .fromElection(TicketKernel::fromElection)
                .check(NoNumberTwice::new)
                .clients(TicketServerTest::client);
    }

    @Test
    void numbersAreUniqueDespiteFaults() {
        long before = HANDED.get();
        cluster(true).runs(10);
        cluster(true).safety("tokens").runs(10);
        cluster(true).run(4_711);
        assertThat(HANDED.get() - before).isGreaterThan(2_000);
    }

    @Test
    void duplicateNumbersAreFoundAndTheirRunCanBeReplayed() {
        String message = failure(() -> cluster(false).runs(10));
        assertThat(message)
                .contains(
                        "no-number-twice at ",
                        "mvn test -Dtest=TicketServerTest#duplicateNumbersAreFoundAndTheirRunCanBeReplayed ",
                        "what happened:",
                        "publishes Handed");
        System.setProperty(
                "regente.replay", message.replaceAll("(?s).*-Dregente\\.replay=(.*?\\.run)['\"]?\\R.*", "$1"));
        try {
            assertThat(failure(() -> cluster(false).runs(10))).startsWith("no-number-twice at ");
        } finally {
            System.clearProperty("regente.replay");
        }
    }

    private static String failure(Runnable work) {
        try {
            work.run();
        } catch (AssertionError e) {
            return e.getMessage();
        }
        throw new AssertionError("it held");
    }

    /** This server never answers, and so keeps the lead. */
    @Test
    void serverIsAskedBeforeHandOff() {
        AtomicLong wanted = new AtomicLong();
        cluster(true)
                .afterStable(Duration.ofSeconds(1))
                .asksBeforeHandOff()
                .fromElection(event -> {
                    if (event.kind() == ElectionEvent.Kind.HAND_OFF_WANTED) {
                        wanted.incrementAndGet();
                    }
                    return TicketKernel.fromElection(event);
                })
                .runs(10);
        assertThat(wanted.get()).isPositive();
    }

    @Test
    void clusterWithoutServerIsRejected() {
        assertThatThrownBy(() -> SimulatedCluster.of(3).runs(1)).hasMessageContaining("no server is set");
    }
}
