package dev.regente.election.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.wire.FrameFormat;
import dev.regente.election.wire.Hello;
import dev.regente.election.wire.LeaseTimes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GreetingPolicyTest {
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId PEER = NodeId.of(2);
    private static final Map<String, String> FACTS =
            Map.of("voters", "1, 2, 3", "safety", "leased", "algorithm", "bully", "lease", "500 ms");

    private static String refusal(Map<String, String> theirs) {
        return refusal("", theirs, "");
    }

    private static String refusal(String ownProfile, Map<String, String> theirs, String theirProfile) {
        MeshConfig config = new MeshConfig(
                "orders",
                SELF,
                new Address("127.0.0.1", 0),
                Map.of(PEER, new Address("127.0.0.1", 7102)),
                1,
                2,
                FACTS,
                ownProfile,
                List.of(),
                false,
                Optional.empty(),
                MeshConfig.Times.DEFAULT);
        return new GreetingPolicy(config)
                .findRefusalReason(
                        new Hello(
                                FrameFormat.PROTOCOL_VERSION,
                                "orders",
                                PEER,
                                SELF,
                                5,
                                6,
                                theirs,
                                theirProfile,
                                List.of()),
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
    void orderOfTheVotersDoesNotMatterToBully() {
        assertThat(refusal(factsWith("voters", "3, 1, 2"))).isNull();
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
                        + " safety is tokens on node 2, but leased on node 1. Safety and algorithm cannot change node by node: stop all"
                        + " nodes, and then start them with the same settings");
        assertThat(refusal(factsWith("new in 2.0", "yes")))
                .isEqualTo("all nodes must use the same settings: new in 2.0 is yes on node 2, but not set on node 1");
    }

    private static String profile(long heartbeatMillis, long leaseMillis, long driftPpm) {
        return "VOTER 0 address=a "
                + new LeaseTimes(heartbeatMillis * 1_000_000, leaseMillis * 1_000_000, driftPpm).format();
    }

    /** This node has a heartbeat of 100 ms, a lease of 500 ms and a drift of 1 %. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 | 5000 | 10000 |
            100 | 301 | 10000 |
            100 | 500 | 100000 |
            166 | 5000 | 10000 |
            50 | 300 | 10000 | the lease of node 2 (300 ms, with a clock drift of 10000 ppm) is too short for the heartbeat of node 1 (100 ms)
            167 | 5000 | 10000 | the lease of node 1 (500 ms, with a clock drift of 10000 ppm) is too short for the heartbeat of node 2 (167 ms)
            166 | 5000 | 500000 | the lease of node 1 (500 ms, with a clock drift of 500000 ppm) is too short for the heartbeat of node 2 (166 ms)
            """)
    void leasesMayDifferIfEachOutlastsBothHeartbeats(long heartbeat, long lease, long drift, String expected) {
        Map<String, String> theirs = factsWith("lease", lease + " ms", "clock drift", drift + " ppm");

        String refusal = refusal(profile(100, 500, 10_000), theirs, profile(heartbeat, lease, drift));

        assertThat(refusal == null ? null : refusal.split("\\. ", -1)[0]).isEqualTo(expected);
    }

    @Test
    void olderReleaseNeedsTheSameLease() {
        assertThat(refusal(profile(100, 500, 10_000), FACTS, "VOTER 0")).isNull();
        assertThat(refusal(profile(100, 500, 10_000), factsWith("lease", "1 s"), "VOTER 0"))
                .contains("lease is 1 s on node 2", "Node 2 runs release 0.6 or older: upgrade all nodes before");
    }

    @ParameterizedTest
    @CsvSource({"safety, tokens", "algorithm, ring", "elections, many"})
    void refusalSaysWhenAllNodesMustStop(String fact, String value) {
        assertThat(refusal(factsWith(fact, value))).contains("stop all nodes");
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
