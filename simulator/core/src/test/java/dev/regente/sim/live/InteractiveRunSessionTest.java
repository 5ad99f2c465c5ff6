package dev.regente.sim.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.run.RunFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the JSON requests with which a web page controls an interactive run. */
@Tag("slow")
class InteractiveRunSessionTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String YAML = "name: \"small \\u00e9\"\nuntil: 9s\ncluster: { algorithm: bully, nodes: 3 }\n";

    private final InteractiveRunSession session = new InteractiveRunSession(null, (file, answer) -> "small.run");
    private String trace = "";
    private JsonNode state;

    @BeforeEach
    void open() throws JsonProcessingException {
        applyAnswer(session.openRun(JSON.createObjectNode()
                .put("yaml", YAML)
                .put("at", 4_000_000_000L)
                .toString()));
    }

    /** Does what the page does: keeps the beginning of its trace and appends the new text. */
    private void applyAnswer(String answer) throws JsonProcessingException {
        state = JSON.readTree(answer);
        trace = trace.substring(0, state.get("from").asInt())
                + state.get("trace").asText();
    }

    private void act(String action) throws JsonProcessingException {
        ObjectNode ask = (ObjectNode) JSON.readTree(action);
        ask.put("have", trace.length()).set("version", state.get("version"));
        applyAnswer(session.performAction(ask.toString()));
        assertThat(trace).isEqualTo(session.run().trace());
    }

    @Test
    void pageLearnsTheLineOfAnIgnoredDistributionAndOfAnUnknownAlgorithm() throws JsonProcessingException {
        assertThat(state.hasNonNull("warning")).isFalse();
        ObjectNode ask = JSON.createObjectNode();
        ask.put("yaml", YAML + "network: { latency: { uniform: [1ms, 5ms], exponential: 9ms } }");
        applyAnswer(session.openRun(ask.toString()));
        assertThat(state.get("warning").asText()).contains("line 4", "\"exponential\" is ignored");
        ask.put("yaml", YAML.replace("bully", "paxos"));
        assertThatThrownBy(() -> session.openRun(ask.toString())).hasMessageContainingAll("line 3", "no algorithm");
    }

    @Test
    void pageReceivesOnlyTheNewPartOfTheTrace() throws JsonProcessingException {
        assertThat(state.get("scenario").asText()).isEqualTo("small é");
        int before = trace.length();
        act("{\"do\":\"next\",\"what\":5}");
        assertThat(state.get("from").asInt()).isBetween(before / 2, before);
        act("{\"do\":\"undo\"}");
        assertThat(trace).hasSize(before);
        act("{\"do\":\"pass\",\"what\":60000}");
        assertThat(state.get("over").asBoolean()).isTrue();
        assertThat(trace)
                .endsWith("\"expectations\":[]}\n")
                .contains(state.get("fingerprint").asText());
    }

    @Test
    void groupedMovesAreAtomicAndUndoneTogether() throws JsonProcessingException {
        String before = trace;
        act(
                "{\"all\":[{\"do\":\"branch\",\"what\":20},{\"do\":\"cut\",\"what\":1,\"other\":3},{\"do\":\"cut\",\"what\":2,\"other\":3}]}");
        assertThat(state.get("cuts")).hasToString("[{\"a\":1,\"b\":3},{\"a\":2,\"b\":3}]");
        assertThat(state.get("choices")).hasToString("[\"21 cut 1 3\",\"23 cut 2 3\"]");
        act("{\"do\":\"undo\"}");
        assertThat(trace).isEqualTo(before);
        assertThatThrownBy(() -> act("{\"all\":[{\"do\":\"crash\",\"what\":1},{\"do\":\"crash\",\"what\":9}]}"))
                .hasMessage("there is no node 9");
        assertThat(session.run().trace()).isEqualTo(before);
        act("{\"do\":\"next\",\"what\":1}");
    }

    @Test
    void runReopensFromItsChoicesAndFromItsFile() throws JsonProcessingException {
        act("{\"do\":\"crash\",\"what\":3}");
        act("{\"do\":\"pass\",\"what\":60000}");
        String fingerprint = state.get("fingerprint").asText();
        act("{\"do\":\"save\"}");
        String file = state.get("file").get("text").asText();
        assertThat(state.get("file").get("name").asText()).isEqualTo("small.run");
        assertThat(RunFile.parse(file).fingerprint()).hasToString(fingerprint);
        ObjectNode again = JSON.createObjectNode().put("yaml", YAML).put("at", 9_000_000_000L);
        again.set("choices", state.get("choices"));
        for (ObjectNode ask : new ObjectNode[] {again, JSON.createObjectNode().put("run", file)}) {
            applyAnswer(session.openRun(ask.toString()));
            assertThat(state.get("fingerprint").asText()).isEqualTo(fingerprint);
        }
    }

    @Test
    void scenarioTextIsDescribedOrItsErrorReported() throws JsonProcessingException {
        JsonNode known = JSON.readTree(InteractiveRunSession.describe(YAML));
        assertThat(known.get("name").asText()).isEqualTo("small é");
        assertThat(JSON.readTree(
                        InteractiveRunSession.describe(known.get("yaml").asText())))
                .isEqualTo(known);
        assertThat(JSON.readTree(InteractiveRunSession.describe("seed: 1\nsede: 2\n"))
                        .get("problem")
                        .asText())
                .contains("line 2, column 1", "did you mean \"seed\"?");
        assertThat(JSON.readTree(InteractiveRunSession.describe("system: unheard-of"))
                        .get("problem")
                        .asText())
                .contains("there is no system");
    }
}
