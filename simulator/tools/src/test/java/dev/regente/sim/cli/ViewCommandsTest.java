package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --html}, {@code --trace FILE}, {@code export}, {@code view} and {@code serve} on the command line. */
class ViewCommandsTest extends CommandTest {
    @TempDir
    Path folder;

    @Override
    int sim(String... words) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return super.sim(words);
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    @Test
    void runWritesAPageAndATraceThatOtherCommandsRead() throws IOException {
        assertThat(sim("run", "heartbeats", "--html", file("a.html"), "--trace", file("a.jsonl")))
                .isZero();
        assertThat(Files.readString(Path.of(file("a.html")))).contains("<title>heartbeats");
        assertThat(sim("export", file("a.jsonl"), "--format", "mermaid", "--heartbeats", "--to", "500ms"))
                .isZero();
        assertThat(out.toString()).startsWith("sequenceDiagram");
        assertThat(sim("export", file("a.jsonl"), "--format", "shiviz", "--out", file("a.log")))
                .isZero();
        assertThat(Path.of(file("a.log"))).isNotEmptyFile();
        assertThat(sim("view", file("a.jsonl"), "--html", file("b.html"), "--trace", file("b.jsonl")))
                .isZero();
        assertThat(Files.readString(Path.of(file("b.jsonl")))).isEqualTo(Files.readString(Path.of(file("a.jsonl"))));
        assertThat(Path.of(file("b.html"))).isNotEmptyFile();
    }

    @Test
    void invalidInputGivesStatusTwoAndOneLine() throws IOException {
        assertThat(sim("run", "heartbeats", "--html", folder.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("is a directory").hasLineCount(1);
        assertThat(sim("run", "heartbeats", "--trace", file("nowhere/a.jsonl"))).isEqualTo(2);
        assertThat(err.toString()).contains("there is no directory").hasLineCount(1);
        assertThat(sim("view", file("missing.jsonl"), "--html", file("a.html"))).isEqualTo(2);
        assertThat(err.toString()).contains("there is no file").hasLineCount(1);
        Path text = Files.writeString(folder.resolve("text"), "no trace\n");
        assertThat(sim("view", text.toString(), "--html", file("a.html"))).isEqualTo(2);
        assertThat(sim("view", text.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("name an output: --html FILE");
        assertThat(sim("export", text.toString(), "--format", "svg")).isEqualTo(2);
        assertThat(sim("serve", "heartbeats", "--port", "70000")).isEqualTo(2);
        assertThat(err.toString()).contains("--port 70000").hasLineCount(1);
        assertThat(sim("serve", "no such scenario")).isEqualTo(2);
    }

    @Test
    void runWithManualStepsCanOnlyBeReplayedWhole() throws IOException {
        Scenario scenario = ScenarioSource.find("heartbeats").scenario(List.of());
        List<Move> moves = List.of(new Move(20, Move.Action.CRASH, 2, 0));
        RunFile file = RunFile.of(new ScenarioRun(scenario).run(Choices.seeded(scenario.seed()), moves, List.of()))
                .withMoves(moves);
        Path run = folder.resolve("chosen.run");
        RunFiles.save(file, run);
        assertThat(sim("replay", run.toString(), "--html", file("chosen.html"))).isLessThan(2);
        assertThat(out.toString()).contains("the replay is identical to the recording");
        assertThat(Path.of(file("chosen.html"))).isNotEmptyFile();
        assertThat(sim("replay", run.toString(), "--until", "1s")).isEqualTo(2);
        assertThat(err.toString()).contains("this run has manual steps").hasLineCount(1);
        assertThat(sim("shrink", run.toString())).isEqualTo(2);
        assertThat(sim("replay", run.toString(), "--until", "1s", "--html", file("x.html")))
                .isEqualTo(2);
        assertThat(err.toString()).contains("show a whole run");
    }
}
