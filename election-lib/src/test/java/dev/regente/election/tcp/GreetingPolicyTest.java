package dev.regente.election.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.wire.FrameFormat;
import dev.regente.election.wire.Hello;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GreetingPolicyTest {
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId PEER = NodeId.of(2);
    private static final Map<String, String> FACTS =
            Map.of("voters", "1, 2, 3", "safety", "leased", "algorithm", "bully", "lease", "500 ms");

    private static String refusal(Map<String, String> theirs) {
        MeshConfig config = new MeshConfig(
                "orders",
                SELF,
                new Address("127.0.0.1", 0),
                Map.of(PEER, new Address("127.0.0.1", 7102)),
                1,
                2,
                FACTS,
                "",
                List.of(),
                false,
                Optional.empty(),
                MeshConfig.Times.DEFAULT);
        return new GreetingPolicy(config)
                .findRefusalReason(
                        new Hello(FrameFormat.PROTOCOL_VERSION, "orders", PEER, SELF, 5, 6, theirs, "", List.of()),
                        null,
                        false);
    }

    private static Map<String, String> factsWith(String... changes) {
        Map<String, String> facts = new TreeMap<>(FACTS);
        for (int i = 0; i < changes.length; i += 2) {
            facts.put(changes[i], changes[i + 1]);
        }
        return facts;
    }

    @Test
    void peerWithSameConfigurationIsAccepted() {
        assertThat(refusal(FACTS)).isNull();
    }

    @Test
    void refusalNamesAllDifferences() {
        assertThat(refusal(factsWith("lease", "400 ms", "voters", "1, 2")))
                .isEqualTo("all nodes must use the same settings: lease is 400 ms on node 2, but 500 ms on node 1;"
                        + " voters is 1, 2 on node 2, but 1, 2, 3 on node 1");
    }

    @Test
    void settingOnOneSideOnlyIsADifference() {
        Map<String, String> tokens = new TreeMap<>(factsWith("safety", "tokens"));
        tokens.remove("lease");
        assertThat(refusal(tokens))
                .isEqualTo("all nodes must use the same settings: lease is not set on node 2, but 500 ms on node 1;"
                        + " safety is tokens on node 2, but leased on node 1");
        assertThat(refusal(factsWith("new in 2.0", "yes")))
                .isEqualTo("all nodes must use the same settings: new in 2.0 is yes on node 2, but not set on node 1");
    }

    @Test
    void lengthOfRefusalIsBounded() {
        Map<String, String> many = new TreeMap<>(FACTS);
        for (int i = 0; i < 28; i++) {
            many.put("x".repeat(1000) + i, "y".repeat(1000));
        }
        assertThat(refusal(many)).hasSizeLessThan(3000).endsWith("; and 20 more");
    }
}
