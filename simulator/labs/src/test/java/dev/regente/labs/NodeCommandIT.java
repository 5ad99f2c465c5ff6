package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.sim.view.TraceFile;
import dev.regente.sim.view.TraceMerger;
import dev.regente.support.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The class that the tests grade elects a leader among three processes, and another one after a kill. */
class NodeCommandIT {
    private final Map<Integer, Process> nodes = new HashMap<>();

    @TempDir
    Path directory;

    /** Runs {@code regente lab}. */
    static final class Launcher {
        private Launcher() {}

        public static void main(String[] arguments) {
            System.exit(new CommandLine(new LabCommand()).execute(arguments));
        }
    }

    @AfterEach
    void killAll() {
        nodes.values().forEach(Programs::kill);
    }

    @ParameterizedTest
    @CsvSource({"java, Bully.java", "python, bully.py"})
    void anotherNodeLeadsAfterKill(String language, String file) throws Exception {
        Path project = createProject("bully", language, file);
        String peers = LoopbackPorts.peers(3);
        // Bully assumes that each answer comes in time. If node 2 campaigns beside node 3 and stalls, its announcement
        // can be the last that node 1 hears; so node 3 joins when the others have finished.
        start(project, peers, 1);
        start(project, peers, 2);
        await(1, said -> said.contains("node 2 is connected") && said.matches("(?s).*(follows|LEADS).*"));
        await(2, said -> said.contains("node 2 LEADS"));
        startConnected(project, peers, 3);
        await(1, said -> said.contains("node 1 follows node 3"));
        await(1, said -> said.contains("  1 -> 3 Election") && said.contains("  3 -> 1 Coordinator"));
        kill(3);
        await(
                1,
                said -> said.substring(said.lastIndexOf("follows node 3"))
                        .lines()
                        .filter(line -> line.matches(".*(follows|LEADS).*"))
                        .reduce("", (before, last) -> last)
                        .endsWith("follows node 2"));
    }

    /** This ring has no timeouts and starts when all are connected, so no stall can change its result. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot send Ctrl-C there")
    void tracesOfFiveNodesInBothLanguagesShowTheLossOfTheLeader() throws Exception {
        List<Path> projects =
                List.of(createProject("ring", "python", "ring.py"), createProject("ring", "java", "Ring.java"));
        String peers = LoopbackPorts.peers(5).replace("5=", "0=");
        for (int id = 0; id < 5; id++) {
            start(
                    projects.get(id % 2),
                    peers,
                    id,
                    "--ring=4,1,3,0,2",
                    "--timeout=300ms",
                    "--trace=" + directory.resolve(id + ".jsonl"));
        }
        await(4, said -> said.contains("2 -> 4 Leader"));
        awaitFile("4.jsonl", trace -> trace.contains("\"message\":{\"type\":\"Leader\""));
        kill(4);
        List<List<TraceFile>> traces = new ArrayList<>(List.of(TraceFile.readAll(directory.resolve("4.jsonl"))));
        for (int id = 0; id < 4; id++) {
            await(id, said -> said.contains("node 4 is disconnected"));
        }
        for (int id = 0; id < 4; id++) {
            nodes.get(id).destroy();
            nodes.remove(id).waitFor();
            assertThat(Files.readString(directory.resolve(id + ".log")))
                    .containsPattern("messages of node " + id + ": sent \\d+ \\(\\d+ Election.*; received \\d+")
                    .doesNotContain("node 5");
            traces.add(TraceFile.readAll(directory.resolve(id + ".jsonl")));
            traces.get(id + 1).get(0).head().put("wallMillis", id * 3_600_000L);
        }
        assertThat(Files.readString(directory.resolve("3.log"))).contains("3 -> 0 Election");
        TraceFile merged = TraceMerger.mergeTraces(traces);
        assertThat(merged.head().path("nodes")).hasToString("[4,1,3,0,2]");
        assertThat(merged.events())
                .anyMatch(event -> event.path("node").asInt() == 4
                        && event.path("kind").asText().equals("crashed"));
        List<String> sent = new ArrayList<>();
        for (JsonNode event : merged.events()) {
            if (event.has("message")) {
                assertThat(sent).contains(event.at("/message/id").asText());
            }
            sent.addAll(event.path("sent").findValuesAsText("id"));
        }
        assertThat(sent).hasSize(16);
    }

    @Test
    void saleIsReadInTheEncodingOfTheConsole() throws Exception {
        start(
                createProject("log", "java", "Log.java"),
                LoopbackPorts.peers(2),
                1,
                "--trace=" + directory.resolve("1.jsonl"));
        await(1, said -> said.contains("node 1 starts"));

        nodes.get(1).getOutputStream().write("pão de queijo\n".getBytes(Charset.forName("IBM850")));
        nodes.get(1).getOutputStream().flush();

        assertThat(awaitFile("1.jsonl", trace -> trace.contains("de queijo"))).contains("pão de queijo");
    }

    private Path createProject(String lab, String language, String file) throws IOException {
        Programs.require("python3", "apt-get install python3");
        Path project = directory.resolve(language);
        assertThat(new CommandLine(new LabCommand())
                        .setOut(new PrintWriter(new StringWriter()))
                        .execute("new", lab, project.toString(), "--language", language, "--lang", "en"))
                .isZero();
        try (Stream<Path> files = Files.walk(project)) {
            Files.writeString(
                    files.filter(each -> each.endsWith(file)).findFirst().orElseThrow(),
                    Course.text("/" + lab + "/" + file));
        }
        return project;
    }

    private void start(Path project, String peers, int id, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dstdin.encoding=IBM850", // as in a Brazilian console of Windows
                "-cp",
                System.getProperty("java.class.path"),
                Launcher.class.getName(),
                "node",
                project.toString(),
                "--id=" + id,
                "--peers=" + peers,
                "--messages",
                "--lang=en"));
        command.addAll(List.of(options));
        nodes.put(
                id,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(id + ".log").toFile())
                        .start());
    }

    /** A kernel starts without its peers if they take seconds to connect. Its announcement is lost then, and not repeated. */
    private void startConnected(Path project, String peers, int id) throws Exception {
        String begins = "node " + id + " starts";
        while (true) {
            start(project, peers, id);
            String said = await(id, text -> text.contains(begins));
            if (said.substring(0, said.indexOf(begins)).contains("node 1 is connected")) {
                return;
            }
            kill(id);
        }
    }

    private void kill(int id) throws InterruptedException {
        nodes.remove(id).destroyForcibly().waitFor();
    }

    /** Waits for a node's output, and returns it. The timeout of the test ends a wait that hangs. */
    private String await(int id, Predicate<String> condition) throws Exception {
        return awaitFile(id + ".log", condition);
    }

    private String awaitFile(String name, Predicate<String> condition) throws Exception {
        while (true) {
            String said = Files.readString(directory.resolve(name));
            if (condition.test(said)) {
                return said;
            }
            assertThat(nodes.values()).as(said).allMatch(Process::isAlive);
            Thread.sleep(20);
        }
    }

    @Test
    void receivedIdsAndStringsAreTheSameObjectsAsInTheSimulator() throws Exception {
        Path project = createProject("bully", "java", "Bully.java");
        Files.writeString(
                project.resolve("src/main/java/Bully.java"),
                Course.solution("bully")
                        .replace("public record Answer", """
                    public record Hello(java.util.List<NodeId> ids, String text) implements Message {}
                    public void linkUp(NodeId peer, Host<Message> current) {
                        host.send(peer, new Hello(java.util.List.of(peer), "hello"));
                    }
                    public record Answer""")
                        .replace("if (message instanceof Election)", """
                    if (message instanceof Hello hello) {
                        System.out.println("same: " + (hello.ids().get(0) == self && hello.text() == "hello"));
                    } else if (message instanceof Election)"""));
        String peers = LoopbackPorts.peers(2);
        start(project, peers, 2);
        start(project, peers, 1);
        assertThat(await(1, said -> said.matches("(?s).*same: (true|false).*"))).contains("same: true");
    }

    @ParameterizedTest
    @CsvSource({
        "java, src/main/java/Bully.java, lead();, while (self != null) {}, Bully.java:",
        "python, bully.py, self.lead(), while True: pass, 'bully.py, line '"
    })
    void handlerThatNeverReturnsIsReportedWithItsLine(
            String language, String path, String call, String loop, String place) throws Exception {
        Path project =
                createProject("bully", language, Path.of(path).getFileName().toString());
        String source = Files.readString(project.resolve(path));
        Files.writeString(project.resolve(path), source.replace(call, loop));
        start(project, LoopbackPorts.peers(1), 1);
        assertThat(nodes.get(1).waitFor()).isEqualTo(LabCommand.FAILED);
        long line = source.substring(0, source.indexOf(call)).lines().count();
        assertThat(directory.resolve("1.log")).content().contains("not return", place + line);
    }

    @Test
    void handlerThatSendsWithoutEndIsStoppedBeforeItFillsTheHeap() throws Exception {
        Path project = createProject("bully", "java", "Bully.java");
        Files.writeString(
                project.resolve("src/main/java/Bully.java"),
                Course.solution("bully")
                        .replace("lead();", "while (self != null) host.send(NodeId.of(1), new Answer());"));
        start(project, LoopbackPorts.peers(2), 2);
        assertThat(nodes.get(2).waitFor()).isEqualTo(LabCommand.FAILED);
        assertThat(directory.resolve("2.log")).content().contains("not return after sending", "Bully.java:");
    }

    /** An idle connection is probed after 11 s, and with the default timeout it is dropped 5 s later. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no SIGSTOP")
    void pauseShorterThanTheTimeoutDropsNoConnection() throws Exception {
        Path project = createProject("bully", "python", "bully.py");
        String peers = LoopbackPorts.peers(2);
        start(project, peers, 2, "--timeout=1h");
        start(project, peers, 1, "--timeout=1h");
        await(1, said -> said.contains("node 2 is connected"));
        assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + nodes.get(2).pid())
                        .start()
                        .waitFor())
                .isZero();
        Thread.sleep(18_000);
        assertThat(directory.resolve("1.log")).content().doesNotContain("disconnected");
        kill(2);
        await(1, said -> said.contains("node 2 is disconnected"));
    }
}
