package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An election, a sale and the command, in real processes. The quick build leaves out all classes named {@code *IT}. */
class SmokeTest {
    private static final String SALE = "00000000-0000-4000-8000-000000000045";

    @TempDir
    Path dir;

    private record Line(int node, String text) {}

    private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();

    private static List<String> regente(String words, Object... more) {
        List<String> all = new ArrayList<>(List.of(words.split(" ")));
        for (Object word : more) {
            all.add(word.toString());
        }
        return ProcessCluster.java(List.of(), Main.class.getName(), all);
    }

    /** Runs a command to its end, checks its exit status, and returns its output. */
    private static String run(int status, String input, List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    /** Waits for a line with this text from any node but one, and returns the node that printed it. */
    private int await(String text, int notFrom) throws InterruptedException {
        while (true) {
            Line line = lines.poll(5, TimeUnit.MINUTES);
            assertThat(line).as("a line with %s", text).isNotNull();
            if (line.node() != notFrom && line.text().contains(text)) {
                return line.node();
            }
        }
    }

    @Test
    void killedLeaderIsReplaced() throws Exception {
        String node = "node --events json --peers " + FreePorts.peers(3);
        try (ProcessCluster nodes =
                new ProcessCluster(dir, 3, id -> regente(node, "--id", id, "--data", dir.resolve("n" + id)))) {
            nodes.listener((id, text) -> lines.add(new Line(id, text))).startAll();
            int first = await("\"event\":\"elected\"", 0);
            Votes.awaitThree(dir, "n");
            // the lines stay: on a busy machine, another node may have been elected already
            nodes.kill(first);
            assertThat(await("\"event\":\"elected\"", first)).isIn(nodes.ids());
        }
    }

    @Test
    void acknowledgedSaleSurvivesKill() throws Exception {
        List<Integer> ports = FreePorts.find(2);
        String http = "127.0.0.1:" + ports.get(1);
        String server =
                "server --id 1 --demo-data --no-rehearsal --http " + http + " --peers 1=127.0.0.1:" + ports.get(0);
        Object[] client = {"--servers", "http://" + http, "--deadline", "300s", "--session-file", dir.resolve("session")
        };
        try (ProcessCluster nodes = new ProcessCluster(dir, 1, id -> regente(server, "--data", dir.resolve("n1")))) {
            nodes.listener((id, text) -> lines.add(new Line(id, text))).startAll();
            await("Sample data loaded", 0);
            run(0, "demo\n", regente("sales login --cpf 45678901234 --password-stdin", client));
            run(0, "", regente("sales sell --store martins-1 --amount 123,45 --id " + SALE, client));
            nodes.kill(1);
            nodes.start(1);
            assertThat(run(0, "", regente("sales list --json", client)))
                    .containsOnlyOnce(SALE)
                    .contains("123.45");
        }
    }

    @Test
    void commandRunsScenarioAndRefusesWrongOne() throws Exception {
        assertThat(run(0, "", regente("sim run principal-returns --lang en"))).contains("all held");
        Path wrong = Files.writeString(dir.resolve("wrong.yaml"), "cluster: { nodez: 3 }\n");
        assertThat(run(2, "", regente("sim run", wrong))).contains("nodez").doesNotContain("\tat ");
    }
}
