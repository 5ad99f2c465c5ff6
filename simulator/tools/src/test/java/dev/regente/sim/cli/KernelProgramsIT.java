package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of {@code sim} work on kernels in Python and JavaScript. */
class KernelProgramsIT extends CommandTest {
    private static final Path HOME = Path.of(System.getProperty("regente.home", "../.."));
    private static final String GOSSIP =
            HOME.resolve("simulator/tools/src/test/resources/kernels/gossip.py").toString();
    private static final String BULLY = "bully=node \"" + HOME.resolve("docs/simulator/bully.mjs") + "\"";

    @TempDir
    Path directory;

    @BeforeEach
    void needsPython() {
        Programs.require("python3", "apt-get install python3");
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private String in(String name) {
        return directory.resolve(name).toString();
    }

    private String gossip(String more) throws IOException {
        return write("gossip.yaml", """
                name: gossip
                until: 1s
                cluster: { algorithm: "process:gossip", nodes: 3, heartbeat: off %s }
                network: { latency: { uniform: [1ms, 20ms] } }
                expect: { always: [not two-self-styled-leaders], sometimes: [sent(Tell 1->2)] }
                """.formatted(more));
    }

    private void assertStatus(int expected, String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        int status = sim(arguments);
        assertThat(status).as("%s%n%s%s", List.of(arguments), out, err).isEqualTo(expected);
    }

    private String fingerprint() {
        Matcher found = Pattern.compile("fingerprint\\W+(\\w+)").matcher(out.toString());
        assertThat(found.find()).as(out.toString()).isTrue();
        return found.group(1);
    }

    @Test
    void javaScriptElectsAndIsReplayed() throws IOException {
        Programs.require("node", "apt-get install nodejs");
        String scenario = write("bully.yaml", """
                name: the leader crashes
                until: 5s
                cluster: { algorithm: "process:bully", nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect }
                network: { latency: { uniform: [1ms, 20ms] } }
                faults: [{ at: 1s, crash: 5 }]
                expect: { holds-at: { 900ms: [leads(5), follows(1 5)], 4s: [leads(4), follows(1 4)] } }
                """);
        assertStatus(0, "run", scenario, "-k", BULLY, "--record", in("bully.run"));
        String recorded = fingerprint();
        assertStatus(0, "replay", in("bully.run"), "-k", BULLY);
        assertThat(fingerprint()).isEqualTo(recorded);

        assertThat(Files.readString(Path.of(in("bully.run")))).doesNotContain("bully.mjs");
        assertStatus(2, "replay", in("bully.run"));
        assertThat(err.toString()).contains("add --kernel bully.py, or --kernel \"bully=COMMAND\"");
    }

    /** The number is the same for every version of Python and Java, and on every machine. */
    @Test
    void fingerprintIsFixedAndPrintIsOnThePage() throws IOException {
        assertStatus(0, "run", gossip(""), "-k", GOSSIP, "--html", in("run.html"), "--trace", in("run.jsonl"));
        assertThat(fingerprint()).isEqualTo("2509b535727b4829254ac505035dada5");
        assertThat(Files.readString(Path.of(in("run.jsonl")))).contains("drew ", "Tell{draw=Draw{");
        assertThat(Path.of(in("run.html"))).isNotEmptyFile();
    }

    /** Release 0.4.0 recorded the run, with that kernel. Neither file is generated again. */
    @Test
    void releasedRunOfAPythonKernelReplays() {
        Path released = HOME.resolve("simulator/tools/src/test/resources/released/0.4");
        assertStatus(
                0,
                "replay",
                released.resolve("gossip.run").toString(),
                "-k",
                released.resolve("gossip.py").toString());
        assertThat(fingerprint()).isEqualTo("2ef23a2d5a03471de7ca4b623782ed7c");
    }

    @Test
    void programThatTheScenarioDoesNotUseIsNamed() throws IOException {
        assertStatus(0, "run", write("other.yaml", "until: 1s"), "-k", GOSSIP);
        assertThat(err.toString()).contains("the program gossip of --kernel did not run");
        assertStatus(0, "run", gossip(""), "-k", GOSSIP);
        assertThat(err.toString()).doesNotContain("did not run");
    }

    @Test
    void stateIsSavedCompletely() throws IOException {
        assertStatus(0, "twin", gossip(""), "-k", GOSSIP);
        assertThat(out.toString()).contains("handler twin: nothing differs", "hostile JVM");
    }

    @Test
    void failureIsSweptReplayedShrunkAndExplained() throws IOException {
        String wrong = gossip(", settings: { needed: 2 }");
        assertStatus(1, "sweep", wrong, "-k", GOSSIP, "--seeds", "1..20", "--out", in("sweep"));
        Path run;
        try (Stream<Path> files = Files.walk(directory.resolve("sweep/failures"))) {
            run = files.filter(file -> file.toString().endsWith(".run"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
        assertStatus(1, "replay", run.toString(), "-k", GOSSIP);
        assertThat(out + "" + err)
                .contains("two-self-styled-leaders")
                .doesNotContain("replay differs from the recording");
        sim("shrink", run.toString(), "-k", GOSSIP, "--out", in("small.run"));
        assertThat(out + "" + err).contains("small.run --kernel " + GOSSIP);
        assertStatus(1, "replay", in("small.run"), "-k", GOSSIP);
        assertStatus(0, "why", in("small.run"), "-k", GOSSIP, "--runs", "3", "--points", "3");
    }

    @Test
    void searchIsCompleteOrFindsTheError() throws IOException {
        assertStatus(0, "explore", gossip(""), "-k", GOSSIP, "--failures", in("failures"));
        assertThat(out.toString()).contains("complete").doesNotContain("not complete");
        assertStatus(1, "explore", gossip(", settings: { needed: 2 }"), "-k", GOSSIP, "--failures", in("failures"));
        try (Stream<Path> files = Files.list(directory.resolve("failures"))) {
            assertStatus(1, "replay", files.findFirst().orElseThrow().toString(), "-k", GOSSIP);
        }
    }

    /** Scripts replay a failure to learn whether a fix works, so the status is that of the new run. */
    @Test
    void replayWithFixedKernelHoldsAndNamesTheKernel() throws IOException {
        String fixed = Files.readString(Path.of(GOSSIP));
        String program = write("gossip.py", fixed.replace("== self.id:", "> 0:"));
        assertStatus(1, "run", gossip(""), "-k", program, "--record", in("wrong.run"));
        write("gossip.py", fixed);
        assertStatus(0, "replay", in("wrong.run"), "-k", program);
        assertThat(out.toString())
                .contains("likely cause: your kernel process:gossip has changed", "are those of the new run");
    }

    @Test
    void changedProgramDoesNotContinueSweep() throws IOException {
        String program = write("gossip.py", Files.readString(Path.of(GOSSIP)));
        String[] sweep = {"sweep", gossip(""), "-k", program, "--seeds", "1..2", "--out", in("sweep")};
        assertStatus(0, sweep);
        write("gossip.py", Files.readString(Path.of(GOSSIP)).replace("== self.id:", "> 0:"));
        assertThat(sim(sweep)).isNotZero();
    }

    /** Each program answers {@code hello} and {@code create}, and then writes the line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            debugging                                                  | wrote a line that is not a valid reply: debugging
            {"effects":[{"type":"shout"}]}                             | there is no effect "shout"
            {"effects":[{"type":"send","to":1,"message":0}]}           | a message to self
            {"effects":[{"type":"publish","notice":{"$type":"King"}}]} | there is no $type "King"
            {"effects":[{"type":"choose","label":"a","n":2},{}]}       | must be the last effect
            {"error":"out of luck"}                                    | out of luck; the event was the start
            {}                                                         | ended with status 3
            """)
    void breachOfProtocolIsNamed(String line, String message) throws IOException {
        String program = write("raw.py", """
                import sys
                for reply in ('{"version":1}', '{}', '%s'):
                    sys.stdin.readline()
                    print(reply, flush=True)
                sys.exit(3)
                """.formatted(line));
        assertStatus(1, "run", gossip(""), "-k", "gossip=python3 -I '" + program + "'", "--failures", in("failures"));
        assertThat(out.toString()).contains(message);
    }

    @Test
    void wrongOptionsAreRefused() throws IOException {
        String[][] table = {
            {"gossip=no-such-program", "the program no-such-program cannot be started"},
            {"gossip=true", "ended with status"},
            {"gossip.js", "NAME=COMMAND"},
            {"missing.py", "there is no file missing.py"},
            {"gossip=" + write("typo.py", "import regente\nif True\n"), "typo.py, line 2: SyntaxError"},
            {"gossip=" + write("empty.py", ""), "empty.py needs one class that extends regente.Node"},
        };
        for (String[] row : table) {
            assertStatus(2, "run", gossip(""), "-k", row[0]);
            assertThat(err.toString()).contains(row[1]);
        }
    }
}
