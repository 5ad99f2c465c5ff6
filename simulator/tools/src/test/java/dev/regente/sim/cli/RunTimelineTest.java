package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The timeline that a run prints first: leaders, faults, and why there is no leader. */
@Tag("slow")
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
        assertThat(sim("shrink", record, "--time", "1h"))
                .contains("nobody leads at the end: ")
                .contains("are needed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 5 | { at: 2s, cut: leader--any }, { at: 4s, cut: leader--any, for: 1s } | 2.000 s  the network splits: [[1, 2, 3, 4], [5]] (the leader is node 5); 4.000 s  the network splits: [[1, 2, 3], [4], [5]] (the leader is node 4); 5.000 s  links are repaired: 1--4, 2--4, 3--4
            nodes: 3 | { at: 2s, partition: [[3], [1, 2]] }, { at: 3s, crash: 3, for: 1s }, { at: 5s, heal: all } | 2.000 s  the network splits: [[1, 2], [3]]; 5.000 s  the partition heals
            nodes: 3 | { at: 2s, cut: leader->any, for: 1s }          | 2.000 s  links are cut in one direction: 3->any (the leader is node 3); 3.000 s  links are repaired in one direction: 3->any
            nodes: 3 | { at: 2s, cut: any->1 }, { at: 3s, cut: 3->2 } | 2.000 s  links are cut in one direction: any->1; 3.000 s  links are cut in one direction: 3->2
            nodes: 3 | { at: 0s, partition: [[1], [2]] }, { at: 2s, cut: 1--2, for: 1s }, { at: 6s, heal: all } | 0.000 s  links are cut: 1--2; 6.000 s  links are repaired: 1--2
            nodes: 3 | { at: 1s, heal: all }, { at: 2s, clog: 1--2, for: 1s }, { at: 4s, cut: 1--3 } | 4.000 s  links are cut: 1--3
            ids: [0, 1, 2], safety: classic | { at: 2s, cut: leader->0 } | 2.000 s  links are cut in one direction: 2->0 (the leader is node 2)
            """)
    void eachChangeOfTheLinksHasOneLineInBothLanguages(String cluster, String faults, String lines) throws IOException {
        String scenario = Files.writeString(
                        folder.resolve("links.yaml"),
                        "until: 6s\ncluster: { %s }\nfaults: [%s]".formatted(cluster, faults))
                .toString();
        String[] expected = lines.split("; ", -1);

        assertThat(sim("run", scenario).lines().map(String::strip))
                .filteredOn(line -> line.matches("\\S+ s  (?!node).*"))
                .containsExactly(expected);
        assertThat(sim("run", scenario, "--lang=pt").lines())
                .filteredOn(line -> line.matches(" *\\S+ s  (?!o nó).*"))
                .hasSameSizeAs(expected)
                .noneMatch(line -> line.matches(".*(the|links|node) .*"));
    }

    @Test
    void timelineShowsTwoLeadersAtOnce() {
        assertThat(sim("run", "a-partition-makes-two-leaders")).contains("node 2 leads, at the same time as node 5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leased  | 2s   | pause: all, for: 9s | nobody leads: no node is running; the run ends at 4.000 s, before the last fault is over
            leased  | 1ms  | pause: all, for: 2s | final leader: 3; at the deadline, 3.001 s: no node leads; it became true too late, at 3.
            leased  | 2s   | crash: [2, 3] | but only 1 is running; at the deadline, 3.000 s: no node leads
            leased  | 9s   | partition: [[1], [2], [3]] | none can reach another; before the deadline, 10.000 s; at the end, 4.000 s: no node leads
            leased  | 10ms | crash: 3 | final leader: 2; at the deadline, 1.010 s: no node leads; it became true too late, at 1.
            leased  | 2s   | partition: [[1], [2, 3]] | n3 leads, but n1 does not name it as the leader
            classic | 2s   | partition: [[1, 2], [3]] | n2 leads, and so does n3
            classic | 2s   | crash: 1 | n3 leads, and all running nodes follow it
            """)
    void unmetEventuallyIsExplainedInBothLanguages(String safety, String within, String fault, String parts)
            throws IOException {
        Path scenario = Files.writeString(folder.resolve("late.yaml"), """
                cluster: { nodes: 3, safety: %s }
                until: 4s
                faults: [{ at: 1s, %s }]
                expect: { eventually: { agreed-leader: %s, leads(1): 2s } }
                """.formatted(safety, fault, within));
        String record = "--record=" + folder.resolve("late.run");
        assertThat(sim("run", scenario.toString(), record)).containsSubsequence(parts.split("; ", -1));
        assertThat(sim("run", scenario.toString(), record, "--lang=pt"))
                .contains("lidera")
                .doesNotContain(" the ", " leads", "paused", "late,");
    }
}
