package dev.regente.sim.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Python package names each mistake that would break a replay, and accepts what does not. */
class PythonIT {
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

    /** Returns why a run fails; null if it holds. A second run in the same process must end in the same way. */
    @SuppressWarnings("try") // the scenario finds the program while it is open
    private String failure(String statement) throws IOException {
        Programs.require("python3", "apt-get install python3");
        Files.writeString(directory.resolve("helper.py"), HELPER);
        Path file = Files.writeString(directory.resolve("mine.py"), KERNEL.formatted(statement));
        try (NamedPrograms programs = NamedPrograms.open(List.of(file.toString()))) {
            ScenarioRun run = new ScenarioRun(ScenarioYaml.read(
                    "test", "{name: t, until: 1s, cluster: {algorithm: \"process:mine\", nodes: 2, heartbeat: off}}"));
            ScenarioRun.Outcome first = run.run(Choices.seeded(1), List.of());
            if (!statement.endsWith("pass")) { // which takes seconds
                assertThat(run.run(Choices.seeded(1), List.of()).fingerprint()).isEqualTo(first.fingerprint());
            }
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
            self.votes.add(sender)                  | Mine.votes has changed, and all nodes share it
            Mine.flag = True                        | Mine.flag has changed
            seen.append(sender)                     | seen has changed
            count()                                 | calls has changed
            self.remember()                         | a default argument of Mine.remember has changed
            self.first = list(NAMES)                | depends on the order of a set
            [self.persist("s", x) for x in NAMES]   | depends on the order of a set
            self.key = lambda x: x                  | self.key: a function cannot be saved
            self.leader = sender                    | self.leader is set by Regente: call self.lead()
            self.send(self.id, 1)                   | line 14: ValueError: node 2 sends a message to itself
            self.send(sender, 2 ** 63)              | does not fit into 64 bits
            self.start_timer("t", 1)                | has no method on_timer
            """)
    void mistakeIsNamed(String statement, String message) throws IOException {
        assertThat(failure(statement)).contains(message);
    }

    @Test
    void harmlessCodeIsAccepted() throws IOException {
        assertThat(failure("print(NAMES, self, '{}', file=sys.stderr); sys.__stdout__.write('\\n');"
                        + " sys.__stdout__.flush(); self.flag = True; self.names = set(NAMES);"
                        + " self.first = sorted(NAMES); copy.copy(self)"))
                .isNull();
    }
}
