package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The timeline that a run prints first: leaders, faults, and why there is no leader. */
class RunTimelineTest {
    @TempDir
    Path folder;

    private String sim(String... words) {
        StringWriter out = new StringWriter();
        CommandLine command = CommandTest.createEnglishCommandLine();
        command.setOut(new PrintWriter(out));
        command.setErr(new PrintWriter(new StringWriter()));
        command.execute(words);
        return out.toString();
    }

    @Test
    void timelineExplainsWhyThereIsNoLeader() throws IOException {
        Path scenario = Files.writeString(folder.resolve("never.yaml"), """
                cluster: { nodes: 5, safety: tokens }
                until: 20s
                faults: [{ at: 5s, crash: 5 }, { at: 5s, partition: [[1, 2], [3, 4]] }]
                expect: { eventually: { agreed-leader: 2s } }
                """);
        String record = folder.resolve("never.run").toString();
        assertThat(sim("run", scenario.toString(), "--record", record).lines().skip(1))
                .startsWith("    0.014 s  node 5 leads", "    5.000 s  node 5 crashes")
                .contains(
                        "    5.000 s  the network splits: [[1, 2], [3, 4]]",
                        "   at the end  nobody leads: 3 of 5 nodes are needed, 4 are running, and at most 2 of them can reach each other");
        assertThat(sim("shrink", record, "--time", "2s"))
                .contains("nobody leads at the end: ")
                .contains("are needed");
    }

    @Test
    void timelineShowsTwoLeadersAtOnce() {
        assertThat(sim("run", "a-partition-makes-two-leaders")).contains("node 2 leads, at the same time as node 5");
    }
}
