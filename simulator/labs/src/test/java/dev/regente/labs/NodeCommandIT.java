package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The class that the tests grade elects a leader among three processes, and another one after a kill. */
class NodeCommandIT {
    private final List<Process> nodes = new ArrayList<>();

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
    void killAll() throws InterruptedException {
        for (Process node : nodes) {
            node.descendants().forEach(ProcessHandle::destroyForcibly);
            node.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @CsvSource({"java, Bully.java", "python, bully.py"})
    void anotherNodeLeadsAfterKill(String language, String file) throws Exception {
        Programs.require("python3", "apt-get install python3");
        Path project = directory.resolve("bully");
        assertThat(new CommandLine(new LabCommand())
                        .setOut(new PrintWriter(new StringWriter()))
                        .execute("new", "bully", project.toString(), "--language", language, "--lang", "en"))
                .isZero();
        try (Stream<Path> files = Files.walk(project)) {
            Files.writeString(
                    files.filter(each -> each.endsWith(file)).findFirst().orElseThrow(), Course.text("/bully/" + file));
        }
        String peers = freePeers();
        for (int id = 1; id <= 3; id++) {
            nodes.add(new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Launcher.class.getName(),
                            "node",
                            project.toString(),
                            "--id=" + id,
                            "--peers=" + peers,
                            "--lang=en")
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(id + ".log").toFile())
                    .start());
        }
        awaitLeader(3);
        nodes.get(2).destroyForcibly().waitFor();
        awaitLeader(2);
    }

    /** Waits until the last leader that node 1 has named is this one. The timeout of the test ends a wait that hangs. */
    private void awaitLeader(int id) throws Exception {
        while (true) {
            String said = Files.readString(directory.resolve("1.log"));
            if (said.lines()
                    .filter(line -> line.matches(".*(follows|LEADS).*"))
                    .reduce("", (before, last) -> last)
                    .endsWith("follows node " + id)) {
                return;
            }
            assertThat(nodes.subList(0, id)).as(said).allMatch(Process::isAlive);
            Thread.sleep(20);
        }
    }

    private static String freePeers() throws IOException {
        StringJoiner peers = new StringJoiner(",");
        List<ServerSocket> sockets = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            peers.add(id + "=127.0.0.1:" + sockets.get(id - 1).getLocalPort());
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return peers.toString();
    }
}
