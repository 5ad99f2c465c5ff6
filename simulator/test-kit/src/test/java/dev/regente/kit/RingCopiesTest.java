package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.MessageBoundCheck;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.SourceDefect;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lost acknowledgements do not multiply the messages of a classic ring without bound. */
@Tag("slow")
class RingCopiesTest {

    /** Node 1 hears nobody, so its elections never return, and no other node gets an acknowledgement from its successor. */
    private static Scenario withoutAcknowledgements(String algorithm, int nodes, boolean silent) {
        String cuts = IntStream.range(2, nodes)
                .mapToObj(node -> "- {at: 1s, cut: %d->%d, silent: %s}\n".formatted(node + 1, node, silent))
                .collect(Collectors.joining());
        return ScenarioYaml.read("test", """
                name: no acknowledgements
                until: 6s
                cluster: {algorithm: %s, safety: classic, heartbeat: 100ms, nodes: %d}
                expect: {always: [messages-are-bounded]}
                faults:
                - {at: 1s, cut: any->1, silent: true}
                %s""".formatted(algorithm, nodes, cuts));
    }

    private static String findFailure(Scenario scenario) {
        Checker bound = new MessageBoundCheck(scenario.cluster(), MessageBoundCheck.TIGHT, 0);
        // Unlike the other methods, this one accepts a check that the algorithm list-ring does not have by itself.
        return new ScenarioRun(scenario)
                .run(Choices.unrecorded(1), List.of(), List.of(bound))
                .firstFailure();
    }

    @ParameterizedTest
    @CsvSource({"ring, 5, true", "ring, 5, false", "ring, 8, true", "list-ring, 5, true"})
    void messagesAreBoundedOnlyByTheLimitOnCopies(String algorithm, int nodes, boolean silent) {
        SourceDefect.Trial<String> failure = () -> findFailure(withoutAcknowledgements(algorithm, nodes, silent));
        SourceDefect unlimited =
                SourceDefect.of("nomination/ClassicRing", "countPendingCopies(message) >= MAX_COPIES", "false");

        assertThat(failure.get()).isEqualTo("none");
        assertThat(unlimited.run(failure)).startsWith("messages-are-bounded");
    }
}
