package dev.regente.sim.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.run.Move;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trace that skips the first events of an interactive run is the end of its whole trace. */
@Tag("slow")
class SkippedTraceTest {
    /** Node 3 resumes with its old lease, and breaks a rule as it does. */
    private static final String YAML = """
            until: 4s
            cluster: { algorithm: bully, safety: leased, nodes: 3 }
            faults: [{ at: 500ms, suspend: 3, for: 2s }]
            """;

    private static InteractiveRun runWithMoves(boolean brief) {
        InteractiveRun run = new InteractiveRun(ScenarioYaml.read("test", YAML), List.of(), 0, brief, 0);
        run.advanceByEvents(120 - run.simulation().events());
        run.applyMove(Move.Action.CUT, 1, 3);
        run.advanceByTime(4_000_000_000L);
        return run;
    }

    private static void change(InteractiveRun run, long event, long skip) {
        run.rewindToMoment(event, 0, skip);
        run.applyMove(Move.Action.HEAL, 1, 3);
        run.advanceByTime(4_000_000_000L);
    }

    /** Goes back to before, at and after the move, to the pause, and to the last event. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void changeGivesTheSameLaterLinesWhetherItWasPreparedOrNot(boolean brief) {
        long last = runWithMoves(brief).simulation().events() - 1;
        for (long event : new long[] {0, 40, 119, 120, 121, 150, last}) {
            InteractiveRun whole = runWithMoves(brief);
            change(whole, event, 0);
            String expected = whole.trace();
            for (boolean isPrepared : new boolean[] {false, true}) {
                InteractiveRun run = runWithMoves(brief);
                if (isPrepared) {
                    String before = run.trace();
                    assertThat(run.prepareRewind(30, 10)).isEqualTo(9);
                    run.prepareRewind(event, 25);
                    // the cut is two events, 120 and 121
                    assertThat(run.prepareRewind(event, 5000)).isEqualTo(event == 120 ? 121 : event);
                    assertThat(run.trace()).isEqualTo(before);
                }
                change(run, event, event + 1);

                assertThat(run.traceLines() + run.formatClosingLine())
                        .as("after event %d", event)
                        .isEqualTo(expected.substring(expected.indexOf("{\"event\":" + (event + 1) + ",")));
                assertThat(run.moves()).isEqualTo(whole.moves());
                assertThat(run.trace()).isEqualTo(expected);
            }
        }
    }

    @Test
    void changeAtThePresentEventReplaysNothing() {
        InteractiveRun run = runWithMoves(true);
        Simulation before = run.simulation();
        run.rewindToMoment(before.events() - 1, 0, before.events());
        assertThat(run.simulation()).isSameAs(before);
    }

    /** Without heartbeats, the last event comes long before the end of the run. The clients' turns are no events. */
    @Test
    void changeAfterTheLastEventHappensAtItsMomentAndIsRecorded() {
        String yaml = """
                until: 20s
                cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: off, down: [5], starters: all }
                workload: { app: register, clients: 4, rate: 100/s }
                """;
        long moment = 4_801_000_000L;
        InteractiveRun run = new InteractiveRun(ScenarioYaml.read("quiet", yaml), List.of(), 0, true, 0);
        run.advanceByEvents(10_000);
        long events = run.simulation().events();

        run.rewindToMoment(events - 1, moment, events);

        assertThat(run.simulation().now()).isEqualTo(moment);
        assertThat(run.moves()).containsExactly(new Move(events, Move.Action.WAIT, moment, 0));
    }

    @Test
    void openedRunSkipsOnlyEventsThatHaveHappenedAndAnotherWindowGetsThemAll() throws JsonProcessingException {
        ObjectMapper json = new ObjectMapper();
        InteractiveRunSession session = new InteractiveRunSession(null, (file, answer) -> "");
        JsonNode opened = json.readTree(session.openRun(json.createObjectNode()
                .put("yaml", YAML)
                .put("at", 400_000_000L)
                .put("skip", 1_000_000)
                .toString()));
        assertThat(opened.get("skipped")).isEqualTo(opened.get("events"));
        assertThat(opened.get("trace").asText())
                .startsWith("{\"end\":")
                .hasSize(opened.get("closing").asInt());

        JsonNode whole = json.readTree(session.reportState());
        assertThat(whole.get("skipped").asInt()).isZero();
        assertThat(whole.get("trace").asText()).startsWith("{\"format\":").contains("{\"event\":0,");
    }
}
