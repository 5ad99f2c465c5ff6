package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.labs.source.PythonSource;
import dev.regente.sim.cli.SimCommand;
import dev.regente.support.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What the commands tell a student about a solution in its project. */
@Tag("slow")
class StudentCommandsTest {
    @TempDir
    Path project;

    private static String run(Object command, String... arguments) {
        StringWriter said = new StringWriter();
        new CommandLine(command)
                .setOut(new PrintWriter(said))
                .setErr(new PrintWriter(said))
                .execute(arguments);
        return said.toString();
    }

    private Path solve(String lab) throws IOException {
        Programs.require("python3", "apt-get install python3");
        run(new LabCommand(), "new", lab, project.toString(), "--language=python");
        String file = PythonSource.fileNameOf(Course.lab(lab).kernel());
        return Files.writeString(project.resolve(file), Course.text("/" + lab + "/" + file));
    }

    private String runFirstTest(String language) {
        return run(new LabCommand(), "test", project.toString(), "--test=1", "--lang=" + language);
    }

    @ParameterizedTest
    @CsvSource({"bully, bully.py, Round", "ring, ring.py, Lap", "list-ring, ring.py, Lap", "ring, other.py, Round"})
    void labSaysWhetherItsSolutionIsARing(String lab, String file, String panel) throws IOException {
        Path kernel = Files.move(solve(lab), project.resolve(file));
        Path exercise = Files.writeString(
                project.resolve("a.yaml"),
                "until: 1s\ncluster: { algorithm: \"process:own\", nodes: 3, heartbeat: off }");
        Path figure = project.resolve("a.svg");
        run(new SimCommand(), "run", exercise.toString(), "--kernel=own=" + kernel, "--svg=" + figure, "--lang=en");
        assertThat(Files.readString(figure)).contains(panel + " 1");
    }

    @Test
    void ownHeartbeatsAreNamedAndExplained() throws IOException {
        Path file = solve("bully");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("self.lead()", "self.lead(); self.start_timer('ANSWER', self.heartbeat)"));
        assertThat(runFirstTest("en"))
                .contains(
                        "which is too many; the most frequent message is Coordinator (",
                        "the lab detector teaches them");
        assertThat(runFirstTest("pt"))
                .contains("a mensagem mais frequente é Coordinator (", "o laboratório detector")
                .doesNotContain("must always");
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "python"})
    void shortTimerIsNamedBeforeItsTestEndsAndEachResultIsShownAtOnce(String language) throws IOException {
        if (language.equals("python")) {
            Path file = solve("bully");
            Files.writeString(file, Files.readString(file).replace("self.timeout", "300"));
        } else {
            run(new LabCommand(), "new", "bully", project.toString());
            Files.writeString(
                    project.resolve("src/main/java/Bully.java"),
                    Course.solution("bully").replace("setting.timeoutNanos()", "300"));
        }
        List<String> shown = new ArrayList<>();
        StringWriter console = new StringWriter() {
            @Override
            public void flush() {
                shown.add(toString());
                getBuffer().setLength(0);
            }
        };

        new CommandLine(new LabCommand())
                .setOut(new PrintWriter(console))
                .execute("test", project.toString(), "--test=1", "--lang=en");

        assertThat(shown.get(0)).contains("runs out at once").hasLineCount(1);
        assertThat(String.join("", shown).lines()).doesNotHaveDuplicates();
        assertThat(shown)
                .filteredOn(part -> part.contains("1. all start"))
                .singleElement()
                .asString()
                .as("the result, before the total is printed")
                .doesNotContainPattern("(?m)^\\d+ of \\d+ points");
    }

    @Test
    void nodeThatIsFollowedTooEarlyIsNotCalledTheWinner() throws IOException {
        Path file = solve("ring");
        Files.writeString(
                file, Files.readString(file).replaceFirst("def on_message.*", "$0\n        self.follow(sender)"));
        assertThat(runFirstTest("en")).contains("which has not won").doesNotContain("already won");
        assertThat(runFirstTest("pt")).contains("que não venceu");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --ring=3,1     | must list each node of --peers once
            --ring=3,1,1,2 | must list each node of --peers once
            --timeout=5    | like 500ms or 2s, not "5"
            --timeout=0s   | from 10ms to 1h
            --trace=.      | cannot be written
            """)
    void wrongOptionOfNodeIsNamed(String option, String message) throws IOException {
        solve("bully");
        assertThat(run(new LabCommand(), "node", project.toString(), "--id=1", "--lang=en", option))
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            static final class Answer                    | ''                             | true
            record Answer(Object id)                     | self                           | true
            record Answer(java.util.Deque<NodeId> ids)   | new java.util.ArrayDeque<>()   | true
            record Answer(java.util.List<NodeId> ids)    | setting.nodes()                | false
            record Answer(NodeId[] ids, String text)     | new NodeId[] {self}, null      | false
            """)
    void messageThatCannotBeSentGetsAWarning(String declaration, String arguments, boolean warns) throws IOException {
        run(new LabCommand(), "new", "bully", project.toString());
        Files.writeString(
                project.resolve("src/main/java/Bully.java"),
                Course.solution("bully")
                        .replace("record Answer()", declaration)
                        .replace("new Answer()", "new Answer(" + arguments + ")"));
        String said = runFirstTest("en");
        assertThat(said).containsPattern("\\b([1-9][0-9]*) of \\1 ");
        assertThat(said.contains("Bully.Answer cannot be sent")).as(said).isEqualTo(warns);
    }
}
