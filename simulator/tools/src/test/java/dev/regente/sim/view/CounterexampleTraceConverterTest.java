package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.explore.Searches;
import dev.regente.sim.explore.kernel.Counterexample;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.ViolationPath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The trace of a counterexample has each of its steps. */
@Tag("slow")
class CounterexampleTraceConverterTest {
    private static Counterexample findCounterexample(String bounds) {
        KernelModel model = Searches.election("bully", "leased", bounds);
        ViolationPath<SystemState> finding = Searches.walk(model, ExplorationStrategy.POS, 400_000)
                .findings()
                .get(0);
        return Counterexample.of(model, finding);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "terms=3 ticks=3 asks=2 slow-disk=0 without=ended-lead-stays-ended network=multiset losses=3"
                        + " duplicates=3",
                "terms=3 ticks=3 asks=2 crashes=1 slow-disk=1 without=ended-lead-stays-ended network=set",
            })
    void everyStepIsAnEventWithItsEffects(String bounds) {
        Counterexample whole = findCounterexample(bounds);
        TraceFile trace = CounterexampleTraceConverter.of("wrong", whole);
        int before = whole.nodes().size();
        assertThat(trace.events()).hasSize(before + whole.turns().size());
        Set<Long> known = new HashSet<>();
        Map<Integer, String> leads = new HashMap<>();
        for (int i = 0; i < trace.events().size(); i++) {
            ObjectNode event = trace.events().get(i);
            assertThat(event.path("event").asInt()).isEqualTo(i);
            if (event.has("role")) {
                leads.put(event.path("node").asInt(), event.path("role").asText());
            }
            if (event.has("message")) {
                assertThat(known)
                        .as("it was sent before: %s", event)
                        .contains(event.at("/message/id").asLong());
                JsonNode sender = trace.events().get(event.path("cause").asInt());
                assertThat(sender.path("sent").findValuesAsText("id"))
                        .contains(event.at("/message/id").asText());
            }
            event.path("sent").forEach(sent -> known.add(sent.path("id").asLong()));
            if (i >= before) {
                assertSameStep(event, whole.turns().get(i - before));
            } else {
                assertThat(event.path("state").size()).isPositive();
                assertThat(event.path("role").asText())
                        .isEqualTo(event.path("node").asInt() == 3 ? "leader" : "follower");
            }
        }
        JsonNode violation = trace.rest().get(0);
        assertThat(violation.path("violation").asText()).isEqualTo("tokens-only-grow");
        assertThat(violation.path("event").asInt()).isEqualTo(trace.events().size() - 1);
        assertThat(leads).containsValue("leader");
    }

    private static void assertSameStep(ObjectNode event, Counterexample.ExecutedAction turn) {
        if (turn.step() == null) {
            assertThat(event.path("kind").asText()).isEqualTo("network");
            assertThat(event.path("what").asText()).isEqualTo(turn.words());
            return;
        }
        assertThat(event.path("node").asInt()).isEqualTo(turn.step().node().number());
        assertThat(event.path("sent")).hasSize(turn.sent().size());
        assertThat(event.path("wrote")).hasSize(turn.step().written().size());
        assertThat(event.path("explained")).hasSize(turn.step().explanations().size());
        assertThat(event.path("notices")).hasSize(turn.step().notices().size());
        assertThat(event.path("kind").asText().equals("dropped"))
                .isEqualTo(turn.step().kind() == Step.Kind.DROP);
        assertThat(event.has("change") || event.has("state"))
                .as("%s", turn.words())
                .isEqualTo(turn.step().after().kernel() != null
                        && !turn.step()
                                .after()
                                .kernel()
                                .equals(turn.step().before().kernel()));
    }
}
