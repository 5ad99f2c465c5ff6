package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class FairComparisonTest extends CommandTest {

    @TempDir
    Path directory;

    private String scenario(String cluster, String fault, String more) throws IOException {
        String text = "{ until: 2s, cluster: { %s }, faults: [{ %s }]%s }".formatted(cluster, fault, more);
        return Files.writeString(directory.resolve("scenario.yaml"), text).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ring          | raft-like   | at: 1s, partition: [[1, 2], [3]]               | true
            ring          | raft-like   | at: 1s, partition: [[1, 2], [3]], silent: true | false
            chang-roberts | raft-like   | when: elected, cut: 3--any                     | true
            bully         | view-change | at: { uniform: [1s, 1.1s] }, crash: leader     | true
            bully         | raft-like   | every: 1s, pick: { split: 1 }, until: 2s       | true
            bully         | raft-like   | at: 1s, pause: leader, for: 1s                 | false
            bully         | list-ring   | at: 1s, crash: leader                          | false
            raft-like     | view-change | at: 1s, crash: leader                          | false
            """)
    void warnsIfOnlyOneSideNoticesClosedConnections(String a, String b, String fault, boolean warns)
            throws IOException {
        String file = scenario(
                "safety: classic, algorithm: " + a,
                fault,
                ", sweep: { cluster.algorithm: [%s, %s], seeds: 1..1 }".formatted(b, a));

        sim("compare", file, file, "--set-b=cluster.algorithm=" + b, "--seeds=1..2");
        assertThat(err.toString().contains("only A notices")).as("%s", err).isEqualTo(warns);
        sim("sweep", file, "--out=" + directory.resolve("out"));
        assertThat(err.toString().contains("only " + a + " notices"))
                .as("%s", err)
                .isEqualTo(warns);
    }

    @Test
    void electionMessagesIncludePreVotes() throws IOException {
        sim("run", scenario("algorithm: ring, nodes: 5", "at: 1s, crash: leader", ""), "--json=-");

        JsonNode report = new ObjectMapper().readTree(out.toString());
        long others = 0;
        for (String type : new String[] {"HEARTBEAT", "ACK", "NACK", "GREETING", "HOP-ACK"}) {
            others += report.at("/messages/" + type + "/sent").asLong();
        }
        long all = report.get("messages").findValues("sent").stream()
                .mapToLong(JsonNode::asLong)
                .sum();
        assertThat(report.at("/messages/PRECHECK/sent").asLong()).isPositive();
        assertThat(report.at("/electionMessages/sent").asLong()).isEqualTo(all - others);
    }
}
