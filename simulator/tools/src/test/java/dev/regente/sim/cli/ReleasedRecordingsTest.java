package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.live.InteractiveRunSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever shows a recording of an earlier release says that the run differs, and which release recorded it. */
@Tag("slow")
class ReleasedRecordingsTest extends CommandTest {
    /** Release 0.9 gave one term to two nodes in this run. */
    private static final String FIXED = "../core/src/test/resources/released/0.9/restore-after-growth.run";

    private static final String[] NOTICE = {
        "Regente 0.9.0+68f6f46d89 recorded the run", "the recorded violation no longer occurs: one-leader-per-term"
    };

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replay FILE",
                "replay FILE --until 1s",
                "export FILE --format mermaid",
                "diff FILE FILE",
                "explore --explore-from FILE@500ms --depth 1"
            })
    void commandSaysThatTheRunDiffers(String command) {
        assertThat(sim(command.replace("FILE", FIXED).split(" "))).as("%s", err).isZero();

        assertThat(out.toString() + err)
                .contains("replay differs from the recording")
                .contains(NOTICE);
    }

    @Test
    void verdictAndTraceSayThatTheViolationIsGone() throws IOException {
        Path trace = folder.resolve("trace.jsonl");

        assertThat(sim("replay", FIXED, "--trace", trace.toString())).isZero();

        assertThat(out.toString().lines())
                .last()
                .asString()
                .contains("held, but the recorded violation no longer occurs");
        assertThat(Files.readAllLines(trace)).last().asString().contains(NOTICE);
    }

    @Test
    void traceOfACounterexampleSaysThatItsViolationComesSooner() throws IOException {
        String recorded = Files.readString(Path.of("src/test/resources/released/0.14/removed-keys.explore"));
        Path file = Files.writeString(folder.resolve("longer.explore"), recorded + "n2 timer LEADER-SILENT\n");
        Path trace = folder.resolve("trace.jsonl");

        assertThat(sim("replay", file.toString(), "--trace", trace.toString())).isOne();

        assertThat(Files.readAllLines(trace))
                .last()
                .asString()
                .contains("differences", "Regente 0.14.0+3a196beddf recorded the run");
    }

    @Test
    void playgroundWarnsThatTheRunDiffers() throws IOException {
        ObjectMapper json = new ObjectMapper();

        String state = new InteractiveRunSession(null, (file, answer) -> "unused.run")
                .openRun(json.writeValueAsString(Map.of("run", Files.readString(Path.of(FIXED)))));

        assertThat(json.readTree(state).path("warning").asText())
                .contains("differs from the recording", "0.9.0", "no longer occurs");
    }

    /** A new run of this scenario is refused, because nothing checks one of its expectations. */
    @Test
    void recordingWithAnImpossibleCheckRunsAndListsIt() {
        assertThat(sim("replay", "src/test/resources/released/0.7/unchecked.run"))
                .isOne();

        assertThat(out.toString())
                .contains("Regente 0.7.0", "NOT CHECKED: always terms-bounded")
                .doesNotContain("as expected: always terms-bounded");
    }

    @Test
    void recordingOfAUsersKernelRuns() {
        assertThat(sim("replay", "src/test/resources/released/0.6/own-kernel-tie.run"))
                .isZero();

        assertThat(out.toString()).contains("Regente 0.6.0");
    }
}
