package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidateCommandIT extends CommandTest {
    private static final Path DOCS = Path.of(System.getProperty("regente.home", "../.."), "docs");
    private static final Path EXAMPLE = DOCS.resolve("spec/example");

    @TempDir
    private Path folder;

    /** The page shows this output, and the files of the example. */
    @Test
    void exampleOfThePageIsAcceptedAndItsMistakeRejected() throws IOException {
        String source = EXAMPLE.resolve("Voter.java").toString();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", folder.toString(), source))
                .isZero();
        String scenario = EXAMPLE.resolve("vote.yaml").toString();
        String mapping = "--mapping=" + EXAMPLE.resolve("VoteTrace.tla");
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader own = new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
            thread.setContextClassLoader(own);
            assertThat(sim("validate", scenario, mapping, "--seeds=1..100"))
                    .as("%s%s", out, err)
                    .isZero();
            assertThat(sim("validate", scenario, mapping, "--set=cluster.settings.votes-twice=true"))
                    .isEqualTo(1);
        } finally {
            thread.setContextClassLoader(before);
        }
        String page = Files.readString(DOCS.resolve("simulator/trace-validation.md"));
        assertThat(out.toString().lines()).allSatisfy(line -> assertThat(page).contains(line));
        List<String> module = Files.readAllLines(EXAMPLE.resolve("VoteTrace.tla"));
        assertThat(page).contains(String.join("\n", module));
    }

    @Test
    void recordedRunIsCheckedUpToAFaultThatTheModelLacks() throws IOException {
        Path scenario = Files.writeString(folder.resolve("wipe.yaml"), """
                until: 3s
                cluster: { safety: tokens }
                faults: [{ at: 1s, crash: 1 }, { at: 1.5s, wipe: 1 }, { at: 2s, restart: 1 }]
                """);
        String run = folder.resolve("wipe.run").toString();
        sim("run", scenario.toString(), "--record", run);
        Path kept = folder.resolve("kept");
        assertThat(sim("validate", run, "--out=" + kept)).isEqualTo(2);
        assertThat(out.toString())
                .contains("at 2.000000 s on n1: a disk lost a record that was already synced, which the TLA+ model"
                        + " cannot represent")
                .contains("0 of 1 runs accepted, 0 rejected, 1 not checked to the end");
        assertThat(kept.resolve("Validation.tla")).content().contains("\"Activate\"");
    }

    /** Validates a short run with a model that counts, and a mapping whose further lines are separated by semicolons. */
    private int validateCounter(String lines, String configuration) throws IOException {
        Files.writeString(folder.resolve("Counter.tla"), """
                ---- MODULE Counter ----
                EXTENDS Naturals
                VARIABLE n
                vars == n
                Init == n = 0
                (* a comment (* with another *) has no
                Next == FALSE *)
                ====
                """);
        Files.writeString(
                folder.resolve("Ones.tla"), "---- MODULE Ones ----\nEXTENDS Counter\nNext == n' = n + 1\n====");
        Files.writeString(folder.resolve("Mine.cfg"), configuration);
        Path mapping = Files.writeString(
                folder.resolve("Mine.tla"),
                "---- MODULE Mine ----\n" + lines.replace("; ", "\n") + "\nShow(e) == n\n====");
        Path scenario = Files.writeString(
                folder.resolve("short.yaml"),
                "{ until: 1ms, cluster: { algorithm: chang-roberts, nodes: 2, heartbeat: off }, network: { latency: 5ms } }");
        return sim("validate", scenario.toString(), "--mapping=" + mapping);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            Ones    # n' = n + 1 # k = 1 #                                           # 0 # match these runs: 2
            Ones    # n' = n + 2 # k = 1 #                                           # 1 # Next action does not allow
            Ones    # n' = n + 2 # k = 1 # ExtraSteps(e, k) == [Two |-> n' = n + 2]  # 0 # the mapping declares: Two
            Ones    # n' = n + 1 # TRUE  #                                           # 2 # 0 of 1 runs accepted
            Ones    # n' = n     # k = 1 #                                           # 2 # 0 of 1 runs accepted
            Counter # n' = n + 2 # k = 1 #                                           # 0 # warning: the model has no action named Next
            """)
    void verdictIsNeverEmptyInSilence(String model, String step, String matches, String extra, int status, String said)
            throws IOException {
        String lines = "EXTENDS %s; Step(e, k) == k = 1 /\\ %s; Matches(e, k) == %s; %s"
                .formatted(model, step, matches, extra == null ? "" : extra);

        assertThat(validateCounter(lines, "\\* no CONSTRAINT here"))
                .as("%s%s", out, err)
                .isEqualTo(status);

        assertThat(out + "" + err).contains(said);
        assertThat(err.toString()).contains("warning: the mapping never compares the kernel's state");
        assertThat(err.toString().contains("warning: the model matches the runs without taking a step"))
                .isEqualTo(status == 2);
        assertThat(err.toString().contains("warning: the model has no")).isEqualTo(said.contains("warning"));
    }

    @ParameterizedTest
    @CsvSource({
        "CONSTRAINT Small, CONSTRAINT",
        "ACTION_CONSTRAINTS Small, ACTION_CONSTRAINTS",
        "SYMMETRY All, SYMMETRY",
        "VIEW Part, VIEW",
        "SPECIFICATION Spec, SPECIFICATION",
        "CONSTANT Next <- Any, Next"
    })
    void configurationThatWouldFalsifyTheVerdictIsRefused(String configuration, String name) throws IOException {
        assertThat(validateCounter("EXTENDS Ones", configuration)).isEqualTo(2);
        assertThat(err.toString()).contains("Mine.cfg sets " + name + ",");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void longCheckShowsProgressAndLeavesNoFilesWhenItIsStopped() throws Exception {
        Path mapping = Files.writeString(folder.resolve("Grow.tla"), """
                ---- MODULE Grow ----
                EXTENDS Sequences
                VARIABLE vars
                Init == vars = <<>>
                Next == \\E x \\in {0, 1} : vars' = Append(vars, x)
                Step(e, k) == Next
                Matches(e, k) == TRUE
                Show(e) == 0
                ====
                """);
        Files.writeString(folder.resolve("Grow.cfg"), "");
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dpicocli.ansi=true",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Launcher.class.getName(),
                        "validate",
                        "principal-returns",
                        "--set=until=1s",
                        "--set=faults=[]",
                        "--mapping=" + mapping)
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(command.inputReader().lines().anyMatch(line -> line.contains("states, at event")))
                    .isTrue();
            assertThat(temporary).isNotEmptyDirectory();
        } finally {
            command.toHandle().destroy();
            command.waitFor();
        }

        assertThat(temporary).isEmptyDirectory();
    }

    /** Runs {@code sim} in a process of its own. */
    static final class Launcher {
        private Launcher() {}

        public static void main(String[] arguments) {
            System.exit(SimCommand.createCommandLine().execute(arguments));
        }
    }

    @Test
    void errorInAMappingIsShownAndIsNoVerdict() throws IOException {
        Path mapping = Files.writeString(folder.resolve("Wrong.tla"), """
                ---- MODULE Wrong ----
                VARIABLE vars
                Init == vars = 0
                Step(e, k) == FALSE
                Matches(e, k) == e.state.noSuchField = 1
                Show(e) == vars
                ====
                """);
        Files.writeString(folder.resolve("Wrong.cfg"), "");
        assertThat(sim("validate", "principal-returns", "--set=until=1s", "--set=faults=[]", "--mapping=" + mapping))
                .isEqualTo(2);
        assertThat(err.toString()).contains("TLC has reached no verdict", "noSuchField");
        assertThat(out.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster: { safety: classic } | --seed=1 | for another model pass a mapping file with --mapping",
                "cluster: { algorithm: raft-like } | --seed=1 | for another model pass a mapping file with --mapping",
                "cluster: { initial-leader: 2 } | --seed=1 | initial-leader",
                "faults: [{ at: 1s, restart: 1, as: 2 }] | --seed=1 | under the id of another",
                "cluster: { algorithm: database } | --set=clocks.drift=100ppm | represent clock drift",
                "until: 1s | --tlc=no-such.jar | mvn dependency:get",
                "until: 1s | --mapping=NoSuch.tla | there is no file or directory NoSuch.tla",
                "until: 1s | --seeds=5..4 | from a smaller to a larger"
            })
    void whatCannotBeValidatedIsRefused(String yaml, String option, String message) throws IOException {
        Path scenario = Files.writeString(folder.resolve("refused.yaml"), yaml);
        assertThat(sim("validate", scenario.toString(), option)).isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }
}
