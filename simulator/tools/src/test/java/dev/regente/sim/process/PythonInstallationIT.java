package dev.regente.sim.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Python package names each mistake that would break a replay, and accepts what does not. */
class PythonInstallationIT {
    /** The statement under test is in line 14. */
    private static final String KERNEL = """
            import copy, random, sys, time
            from datetime import datetime
            from regente import Node
            from helper import count, NAMES
            seen = []
            class Mine(Node):
                votes = set()
                flag = False
                def on_start(self):
                    self.send_to_others("hi")
                def remember(self, items=[]):
                    items.append(1)
                def on_message(self, sender, message):
                    %s
            """;

    private static final String HELPER = """
            NAMES = {"ana", "bia", "caio", "davi", "eva", "gil"}
            calls = 0
            def count():
                global calls
                calls += 1
            """;

    @TempDir
    Path directory;

    private List<String> warnings;

    /** Returns why a run fails; null if it holds. A second run in the same process must end in the same way. */
    private String failure(String statement) throws IOException {
        Programs.require("python3", "apt-get install python3");
        Files.writeString(directory.resolve("helper.py"), HELPER);
        Path file = Files.writeString(directory.resolve("mine.py"), KERNEL.formatted(statement));
        try (KernelProgramRegistry programs = KernelProgramRegistry.open(List.of(file.toString()))) {
            ScenarioRun run = new ScenarioRun(ScenarioYaml.read(
                    "test", "{name: t, until: 1s, cluster: {algorithm: \"process:mine\", nodes: 2, heartbeat: off}}"));
            ScenarioRun.Outcome first = run.run(Choices.seeded(1), List.of());
            if (!statement.endsWith("pass")) { // which takes seconds
                assertThat(run.run(Choices.seeded(1), List.of()).fingerprint()).isEqualTo(first.fingerprint());
            }
            warnings = programs.warnings();
            return first.held() ? null : first.firstFailure();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}[sender]                              | mine.py, line 14: KeyError: 1; the event was hi from n1
            sys.exit(1)                             | mine.py, line 14: SystemExit: 1
            self.on_message(sender, message)        | mine.py, line 14: RecursionError
            while True: pass                        | mine.py, line 14: an endless loop
            while True: self.send(sender, 1)        | mine.py, line 14: an endless loop
            time.time()                             | mine.py, line 14: uses time.time; use self.now
            datetime.now()                          | uses datetime.datetime.now; use self.now
            random.choice([1, 2])                   | mine.py, line 14: uses random.choice; use self.choose
            open("mine.py")                         | uses open;
            self.votes.add(sender)                  | line 7: shared state: Mine.votes has changed, and all nodes share it
            Mine.flag = True                        | Mine.flag has changed
            seen.append(sender)                     | mine.py, line 5: shared state: seen has changed
            count()                                 | helper.py, line 2: shared state: calls has changed
            self.remember()                         | line 11: shared state: a default argument of Mine.remember has changed
            self.first = list(NAMES)                | depends on the order of a set
            [self.persist("s", x) for x in NAMES]   | depends on the order of a set
            self.leader = sender                    | self.leader is set by Regente: call self.lead()
            self.send(self.id, 1)                   | line 14: ValueError: node 2 sends a message to itself
            self.send(sender, 2 ** 63)              | does not fit into 64 bits
            self.start_timer("t", 1)                | has no method on_timer
            """)
    void mistakeIsNamed(String statement, String message) throws IOException {
        assertThat(failure(statement)).contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            self.key = lambda x: x                                  | self.key cannot be saved
            self.table = {"hi": self.remember}                      | self.table cannot be saved
            import logging; self.log = logging.getLogger()          | self.log cannot be saved
            self.start_timer("t", 0.5); self.stop_timer("t")        | line 14: a timer of 0.5 ns runs out at once
            """)
    void habitIsNamedInAWarningAndFailsNoRun(String statement, String warning) throws IOException {
        assertThat(failure(statement)).isNull();
        assertThat(warnings).singleElement().asString().contains(warning);
    }

    @Test
    void restoringWhatWasSavedGivesTheSameGraphOrSavingIsRefused() throws Exception {
        Programs.require("python3", "apt-get install python3");
        Files.writeString(directory.resolve(PythonInstallation.PACKAGE), PythonInstallation.readModuleSource());
        try (InputStream script = PythonInstallationIT.class.getResourceAsStream("/kernels/saved_graphs.py")) {
            Files.copy(script, directory.resolve("saved_graphs.py"));
        }
        Process python = new ProcessBuilder(
                        PythonInstallation.find().executable().toString(), "saved_graphs.py", "4000")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        String output = String.join("\n", python.inputReader().lines().toList());

        assertThat(python.waitFor()).as(output).isZero();
        assertThat(output).contains("shared", "trees", "refused");
    }

    @Test
    void harmlessCodeIsAccepted() throws IOException {
        assertThat(failure("print(NAMES, self, '{}', file=sys.stderr); sys.__stdout__.write('\\n');"
                        + " sys.__stdout__.flush(); self.flag = True; self.names = set(NAMES);"
                        + " self.first = sorted(NAMES); copy.copy(self);"
                        + " import logging; logging.basicConfig(filename='no/such/folder.log'); logging.error('x')"))
                .isNull();
        assertThat(warnings).isEmpty();
    }
}
