package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionRequest;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Program;
import dev.regente.sim.scenario.Scenario;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that a server's functions work in virtual time as in production. */
class ElectionWithServerSystemTest {
    private static final NodeId SELF = NodeId.of(1);

    private record Wants(ElectionRequest request) implements Notice {}

    private final List<ElectionEvent> events = new ArrayList<>();
    private final Program program = program();

    private Program program() {
        ElectionWithServerSystem system = new ElectionWithServerSystem(
                (node, peers) -> new TicketKernel(true),
                ElectionWithServerSystem.ElectionRouter.ofEvents(event -> {
                    events.add(event);
                    return List.of();
                }),
                notice -> List.of(((Wants) notice).request()),
                false,
                Set.of(),
                Optional.empty(),
                List.of(),
                simulation -> {},
                ClientOperations.NONE);
        return system.open(Scenario.of("simulated-cluster", system.name())).program();
    }

    private Ask askOf(ElectionRequest request) {
        return program.route(SELF, SimulatedCluster.SERVER, new Wants(request))
                .get(0)
                .ask();
    }

    @Test
    void serverRequestsReachElection() {
        assertThat(askOf(new ElectionRequest.Replace(true))).isEqualTo(new ElectionAsk.Replace(true));
        assertThat(askOf(new ElectionRequest.StepDown(ChronoUnit.FOREVER.getDuration(), "for good")))
                .isInstanceOf(ElectionAsk.StepDown.class);
        assertThat(askOf(new ElectionRequest.TermFloor(7))).isEqualTo(new ElectionAsk.TermFloor(7));
    }

    @Test
    void eventsContainReasons() {
        program.route(SELF, "election", new ElectionNotice.Revoked(7, ElectionNotice.Reason.HANDED_OFF));
        program.route(SELF, "election", new ElectionNotice.HandOffEnded(SELF, false, "does-not-lead"));
        assertThat(events).extracting(ElectionEvent::reason).containsExactly("handed-off", "not-done: does-not-lead");
    }
}
