package dev.regente.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.labs.LabCommand;
import dev.regente.sim.cli.SimCommand;
import dev.regente.sim.run.SystemUnderTest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Each command that judges exits with 0 if its input was tested and held, 1 after a violation, and 2 if it tested nothing. */
class ExitStatusIT {
    private static final String BASE = "until: 2s\ncluster: { safety: tokens }\nsweep: { seeds: 0..1 }\n";
    private static final List<String> SCENARIOS = List.of(
            "expect: { always: [up(1)] }",
            "expect: { always: [not up(1)] }",
            "faults: [{ at: 1s, match: HEARTBAET, do: drop }]");

    @TempDir
    Path folder;

    private final StringWriter output = new StringWriter();

    /** The status is that of the last command. FILE is the scenario, and DIR an empty directory. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run FILE --failures=DIR
            run FILE --record=DIR/a.run; replay DIR/a.run
            sweep FILE --out=DIR
            sweep FILE --out=DIR --shard=0/2; sweep FILE --out=DIR --shard=1/2; merge DIR
            compare FILE FILE --seeds=0..1 --set-b=nodes=4
            validate FILE
            """)
    void scenarioThatHoldsViolatesOrTestsNothing(String commands) throws IOException {
        for (int status = 0; status < SCENARIOS.size(); status++) {
            assertThat(sim(commands, BASE + SCENARIOS.get(status)))
                    .as("%s", output)
                    .isEqualTo(status);
        }
        assertThat(output.toString()).contains("HEARTBAET");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | complete:     | --network=fifo
            1 | VIOLATED      | --network=multiset
            2 | no verdict    | --network=fifo --states=2
            0 | NOT COMPLETE  | --network=fifo --depth=2
            0 | NOT COMPLETE  | --network=fifo --states=50 --strategy=pos
            """)
    void search(int status, String words, String options) throws IOException {
        String ring = "cluster: { algorithm: chang-roberts-starters, nodes: 3, starters: [2, 3], heartbeat: off }";
        assertThat(sim("explore FILE --failures=DIR " + options, ring))
                .as("%s", output)
                .isEqualTo(status);
        assertThat(output.toString()).contains(words);
    }

    @ParameterizedTest
    @CsvSource({"0, solution", "1, starter", "2, no Java"})
    void labTest(int status, String kind) throws IOException {
        Path project = folder.resolve("ring");
        assertThat(execute(new CommandLine(new LabCommand()), "new", "ring", project.toString(), "--lang=en"))
                .isZero();
        Path source = project.resolve("src/main/java/Ring.java");
        assertThat(source).exists();
        if (!kind.equals("starter")) {
            Path solution = Path.of(
                    System.getProperty("regente.home", ".."), "simulator/labs/src/test/resources/ring/Ring.java");
            Files.writeString(source, kind.equals("solution") ? Files.readString(solution) : "class Ring {");
        }
        assertThat(execute(new CommandLine(new LabCommand()), "test", project.toString(), "--test=1"))
                .as("%s", output)
                .isEqualTo(status);
    }

    /** A line is idle in a sweep if it acts at none of the points that have it, however the sweep is split. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | --vary=until=500ms,2s
            2 | --vary=until=500ms,600ms
            2 | --vary=faults.0.match=HEARTBEAT,HEARTBAET
            """)
    void shardsEndAsTheWholeSweepDoes(int status, String options) throws IOException {
        String scenario = BASE + "faults: [{ at: 1s, match: HEARTBEAT, nth: 1, do: drop }]";
        String sweep = "sweep FILE --out=DIR --seeds=0..0 " + options;
        assertThat(sim(sweep, scenario)).as("%s", output).isEqualTo(status);
        assertThat(sim(sweep + " --shard=0/2; " + sweep + " --shard=1/2; merge DIR", scenario))
                .as("%s", output)
                .isEqualTo(status);
    }

    static Stream<String> listSystems() {
        return SystemUnderTest.all().stream().map(SystemUnderTest::name);
    }

    @ParameterizedTest
    @MethodSource("listSystems")
    void everySystemCanBeSwept(String system) throws IOException {
        String scenario =
                "system: " + system + (system.matches("replicas|sales-nodes") ? "\nworkload: { app: mixed }" : "");
        assertThat(sim("sweep FILE --out=DIR --seeds=0..0", scenario))
                .as("%s", output)
                .isZero();
        assertThat(output.toString()).contains("1 runs, 0 failed");
    }

    private int sim(String commands, String scenario) throws IOException {
        Path directory = Files.createTempDirectory(folder, "out");
        Path file = Files.writeString(folder.resolve("scenario.yaml"), scenario);
        int status = -1;
        for (String command : commands.split("; ", -1)) {
            status = execute(
                    SimCommand.createCommandLine(),
                    Stream.of(command.split(" "))
                            .map(word ->
                                    word.equals("FILE") ? file.toString() : word.replace("DIR", directory.toString()))
                            .toArray(String[]::new));
        }
        return status;
    }

    private int execute(CommandLine command, String... words) {
        return command.setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(words);
    }
}
