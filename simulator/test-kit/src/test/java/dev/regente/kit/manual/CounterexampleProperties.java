package dev.regente.kit.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.Ask;
import dev.regente.kit.FaultKind;
import dev.regente.kit.FaultScenario;
import dev.regente.kit.FaultScenarios;
import dev.regente.kit.Observation;
import dev.regente.kit.SimulatedCluster;
import dev.regente.kit.manual.InvoiceTest.Invoices;
import dev.regente.kit.manual.InvoiceTest.Issue;
import dev.regente.kit.manual.InvoiceTest.Issued;
import dev.regente.kit.manual.InvoiceTest.Token;
import dev.regente.sim.algorithm.paper.RaftLike;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** The bug that the manual plants is found, and its message explains it. */
@Tag("slow")
class CounterexampleProperties {

    private static List<Ask> alwaysSeriesOne(ElectionEvent event) {
        return event.kind() == ElectionEvent.Kind.ELECTED ? List.of(new Token(1)) : Invoices.fromElection(event);
    }

    private static void runWithBug(FaultScenario scenario) {
        SimulatedCluster.of(scenario)
                .serverWithPeers((self, peers) -> new Invoices(peers))
                .fromElection(CounterexampleProperties::alwaysSeriesOne)
                .invariant(
                        "unique-invoices", Issued.class, all -> Set.copyOf(all).size() == all.size())
                .run();
    }

    private static String after(String prefix, String message) {
        return message.lines()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    @Example
    void messageShowsFaultAndBothInvoicesAndItsCommandRepeatsTheRun() {
        FaultScenario scenario = FaultScenarios.ofNodes(3)
                .faults(FaultKind.CRASH)
                .operations(Arbitraries.just(new Issue()), Duration.ofMillis(200))
                .draw(1);

        String message = catchThrowable(() -> runWithBug(scenario)).getMessage();

        List<String> steps =
                message.lines().filter(line -> line.matches(" +\\d+\\. .*")).toList();
        String invoice = after("      Broken: ", message).replaceAll(".*after ", "");
        assertThat(steps).as(message).hasSizeBetween(3, 15).anyMatch(step -> step.contains("crashes"));
        assertThat(steps).as(message).filteredOn(step -> step.contains(invoice)).hasSize(2);
        assertThat(Path.of(URI.create(after("view it: ", message)))).content().contains("<script");
        String command = after("replay it: ", message);
        assertThat(command).startsWith("mvn test -Dtest=CounterexampleProperties#messageShows");

        System.setProperty("regente.replay", command.replaceAll(".*-Dregente.replay=|['\"]$", ""));
        try {
            assertThatThrownBy(() -> runWithBug(scenario))
                    .hasMessage(message.lines().findFirst().orElseThrow());
        } finally {
            System.clearProperty("regente.replay");
        }
    }

    @Provide
    Arbitrary<FaultScenario> elections() {
        return FaultScenarios.ofNodes(3, 5)
                .kernel(RaftLike.class)
                .faults(FaultKind.CRASH, FaultKind.PARTITION)
                .lasting(Duration.ofSeconds(5))
                .eventually("agreed-leader", Duration.ofSeconds(10));
    }

    @Property(tries = 20, seed = "1")
    void aLeaderIsElectedInTheEnd(@ForAll("elections") FaultScenario scenario) {
        scenario.check().cover(Observation.LEADER_CHANGE, 40);
    }
}
