package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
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
        return policy(FACTS, ownProfile).findRefusalReason(hello("orders", 2, 1, theirs, theirProfile), null, false);
    }

    private static GreetingPolicy policy(Map<String, String> facts, String profile) {
        return new GreetingPolicy(new MeshConfig(
                "orders",
                SELF,
                new Address("127.0.0.1", 0),
                Map.of(PEER, new Address("127.0.0.1", 7102)),
                1,
                2,
                facts,
                profile,
                List.of(),
                false,
                Optional.empty(),
                MeshConfig.Times.DEFAULT));
    }

    private static Hello hello(
            String cluster, int from, int to, Map<String, String> facts, String profile, String... channels) {
        return new Hello(
                FrameFormat.PROTOCOL_VERSION,
                cluster,
                NodeId.of(from),
                NodeId.of(to),
                5,
                6,
                facts,
                profile,
                List.of(channels));
    }

    private static Map<String, String> factsWith(String... changes) {
        Map<String, String> facts = new TreeMap<>(FACTS);
        for (int i = 0; i < changes.length; i += 2) {
            facts.put(changes[i], changes[i + 1]);
        }
        return facts;
    }

    @Test
    void peerWithSameMemberListIsAccepted() {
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
                .isEqualTo(
                        "all nodes must use the same settings: lease is not set on node 2, but 500 ms on node 1;"
                                + " safety is tokens on node 2, but leased on node 1. Correct the node that has the wrong --safety or --algorithm. Only if you want to change them for the whole cluster, stop all nodes first");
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

    /** A refusal is expected, and not logged, if it is about the cluster that one of the nodes is still looking for. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders | 2 | 1 | 1, 2, 3 | a |                                    | false
            orders | 2 | 1 | 1, 2, 3 |   |                                    | false
            orders | 2 | 1 | 1, 2, 3 | b | two clusters of the same name      | true
            orders | 2 | 1 | 1, 2    | a | voters is 1, 2 on node 2           | true
            orders | 4 | 1 | 1, 2, 3 | a | n4 is not among the configured     | true
            orders | 4 | 3 | 1, 2, 3 | a | tried to connect to n3             | false
            sales  | 4 | 1 | 1, 2, 3 | a | belongs to the cluster             | false
            orders | 1 | 1 | 1, 2, 3 | a | both nodes have the id n1          | true
            """)
    void greetingOfAStrangerIsRefused(
            String cluster, int from, int to, String voters, String lineage, String reason, boolean isExpected) {
        GreetingPolicy policy = policy(FACTS, "");
        assertThat(policy.replaceLineage("a")).isFalse();
        String channel = "regente-lineage=" + (lineage == null ? "" : lineage);
        Hello hello = hello(cluster, from, to, factsWith("voters", voters), "", channel);
        assertThat(String.valueOf(policy.findRefusalReason(hello, null, false))).contains(String.valueOf(reason));
        assertThat(policy.isRefusalExpected(hello)).isFalse();
        assertThat(policy.isRefusalExpected(hello(cluster, from, to, hello.facts(), "", channel, "regente-undecided")))
                .isEqualTo(isExpected);
        policy.isUndecided = true;
        assertThat(policy.isRefusalExpected(hello)).isEqualTo(isExpected);
    }

    /** This node's lineage is c, and was a and b. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a | regente-undecided     | n2 still has the voters from before an edit
            e | regente-earlier=b,c,d | n1 still has the voters from before an edit
            e | regente-earlier=a,b   | two clusters of the same name
            e | regente-undecided     | two clusters of the same name
            """)
    void nodeThatLagsBehindAnEditIsNoSecondCluster(String lineage, String channel, String reason) {
        GreetingPolicy policy = policy(FACTS, "");
        policy.replaceLineage("c");
        policy.earlierLineages = List.of("a", "b");
        Hello hello = hello("orders", 2, 1, FACTS, "", "regente-lineage=" + lineage, channel);
        assertThat(policy.findRefusalReason(hello, null, false)).contains(reason);
        assertThat(policy.createGreeting(hello.from()).channels()).contains("regente-earlier=a,b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            algorithm | ring  | voters | 3, 1, 2 | false
            algorithm | ring  | voters | 1, 2, 3 | true
            register  | table | lease  | 9 s     | true
            """)
    void settingDecidesWhetherAnotherMayDiffer(String setting, String value, String other, String theirs, boolean may) {
        Hello hello = hello("orders", 2, 1, factsWith(setting, value, other, theirs), "");
        assertThat(policy(factsWith(setting, value), "").findRefusalReason(hello, null, false) == null)
                .isEqualTo(may);
    }

    @Test
    void votersAreNotComparedOnceEitherSideHasChangedTheMembers() {
        GreetingPolicy policy = policy(FACTS, "");
        Hello stranger = hello("orders", 4, 1, factsWith("voters", "1, 4"), "");
        assertThat(policy.findRefusalReason(stranger, null, true)).contains("voters is 1, 4");
        assertThat(refusal(factsWith("voters", "1, 4", "members", "changed"))).isNull();
        policy.markMembersChanged();
        assertThat(policy.findRefusalReason(stranger, null, true)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "voters, '1, 2, 3', chat, runs release 0.6 or earlier",
        "voters, '1, 2', chat, runs release 0.6 or earlier",
        "voters, '1, 2, 3', regente-lineage=, accepted",
        "safety, none, chat, safety is none",
        "register, table, chat, register is table"
    })
    void voterWithoutALineageIsRefused(String fact, String value, String channel, String expected) {
        GreetingPolicy policy = policy(FACTS, "");
        policy.replaceLineage("");

        String refusal =
                policy.findRefusalReason(hello("orders", 2, 1, factsWith(fact, value), "", channel), null, false);

        assertThat(refusal == null ? "accepted" : refusal).contains(expected);
    }

    @Test
    void otherProtocolVersionIsRefused() {
        Hello hello = new Hello(FrameFormat.PROTOCOL_VERSION + 1, "orders", PEER, SELF, 5, 6, FACTS, "", List.of());

        assertThat(policy(FACTS, "").findRefusalReason(hello, null, false)).startsWith("it speaks protocol version");
    }
}
