package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Checks every configuration that is rejected before a socket is opened, with the exact message. */
class ConfigRefusalsTest {
    private static final String PEERS = "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103";

    private record Row(String message, UnaryOperator<ElectionBuilder> change) {}

    private static ElectionBuilder valid() {
        return Election.builder("orders").node(1).peers(PEERS).volatileData();
    }

    private static Row row(String message, UnaryOperator<ElectionBuilder> change) {
        return new Row(message, change);
    }

    private static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }

    private static ElectionBuilder named(String cluster) {
        return Election.builder(cluster).node(1).volatileData();
    }

    @TestFactory
    Stream<DynamicTest> invalidMemberListIsRejectedWithExactMessage() {
        return Stream.of(times(), preemptions(), places(), peers(), others())
                .flatMap(rows -> rows)
                .map(row -> DynamicTest.dynamicTest(
                        row.message(),
                        () -> assertThatThrownBy(
                                        () -> row.change().apply(valid()).build())
                                .isInstanceOf(IllegalArgumentException.class)
                                .hasMessage(row.message())));
    }

    private static Stream<Row> times() {
        return Stream.of(
                row(
                        "the heartbeat must be greater than 0 and at most an hour, not 0 ms",
                        b -> b.heartbeat(Duration.ZERO)),
                row("the heartbeat must be greater than 0 and at most an hour, not -5 ms", b -> b.heartbeat(ms(-5))),
                row(
                        "the lease must be greater than 0 and at most an hour, not 2562047788015215 h",
                        b -> b.lease(ChronoUnit.FOREVER.getDuration())),
                row("the heartbeat (999999 ns) must be at least 1 ms", b -> b.heartbeat(Duration.ofNanos(999_999))),
                row(
                        "the timeout must be greater than 0 and at most an hour, not 7200000 ms",
                        b -> b.timeout(Duration.ofHours(2))),
                row(
                        "the lease must be greater than 0 and at most an hour, not 3600001 ms",
                        b -> b.lease(ms(3_600_001))),
                row(
                        "the timeout (199 ms) must be at least twice the heartbeat (100 ms)",
                        b -> b.timeout(ms(199)).lease(ms(1000))),
                row("the lease (300 ms) must be longer than three heartbeats (100 ms each)", b -> b.lease(ms(300))),
                row(
                        "the lease (600 ms) must be longer than three heartbeats (200 ms each)",
                        b -> b.lease(ms(600)).heartbeat(ms(200)).timeout(ms(2000))),
                row(
                        "the lease (500 ms) leaves a leader less than one heartbeat after the drift (500000 ppm) and the"
                                + " margin (1 ms)",
                        b -> b.lease(ms(500)).maxClockDriftPpm(500_000).heartbeat(ms(166))),
                row("the clock drift must be 0 to 500000 millionths, not 500001", b -> b.maxClockDriftPpm(500_001)),
                row("the clock drift must be 0 to 500000 millionths, not -1", b -> b.maxClockDriftPpm(-1)));
    }

    private static Stream<Row> preemptions() {
        return Stream.of(
                row(
                        "the wait before a preferred node takes over (afterStable) must be positive, not 0 ns",
                        b -> b.preemption(Preemption.afterStable(Duration.ZERO))),
                row(
                        "the wait before a preferred node takes over (afterStable) must be at most 365 days, not"
                                + " 36500. To turn preemption off, use the policy manual or sticky",
                        b -> b.preemption(Preemption.afterStable(ChronoUnit.FOREVER.getDuration()))),
                row(
                        "the wait before a preferred node takes over (afterStable, 500 ms) must be longer than the"
                                + " timeout (500 ms)",
                        b -> b.preemption(Preemption.afterStable(ms(500)))),
                row(
                        "the wait before a preferred node takes over (afterStable, 2000 ms) must be longer than the"
                                + " lease (2000 ms)",
                        b -> b.lease(ms(2000)).preemption(Preemption.afterStable(ms(2000)))),
                row(
                        "the wait before a preferred node takes over (afterStable, 400 ms) must be longer than the"
                                + " timeout (500 ms)",
                        b -> b.safety(Safety.TOKENS).preemption(Preemption.afterStable(ms(400)))));
    }

    private static Stream<Row> places() {
        return Stream.of(
                row(
                        "this node needs a data directory: data(...), or volatileData() to store no votes, as in a test",
                        b -> Election.builder("orders").node(1).peers(PEERS)),
                row(
                        "a node cannot both have a data directory and be volatile (store nothing on disk): remove one"
                                + " of the two settings",
                        b -> b.data(Path.of("data"))),
                row(
                        "the path of the data directory is empty: is a shell variable unset?",
                        b -> Election.builder("orders").node(1).peers(PEERS).data(Path.of(""))),
                row("'nowhere' is not an address like 127.0.0.1:7101", b -> b.bind("nowhere")),
                row(
                        "'0.0.0.0:70000' is not an address like 127.0.0.1:7101: the port is a number from 1 to 65535",
                        b -> b.bind("0.0.0.0:70000")));
    }

    private static final String NO_NODE_ZERO = "the peers list a node 0, but node ids begin at 1. For the pods of a"
            + " StatefulSet, add 1 to each ordinal: 1=orders-0.orders:7101,2=orders-1.orders:7101";

    private static Stream<Row> peers() {
        return Stream.of(
                row("the id of this node must be 1 or more, not 0", b -> b.node(0)),
                row(NO_NODE_ZERO, b -> named("orders").peers("0=a:1,1=b:1")),
                row(NO_NODE_ZERO, b -> named("orders").peers(Map.of(0, "a:1"))),
                row("node 7 is not among the peers [1, 2, 3]: list this node too", b -> b.node(7)),
                row("node 1 is listed twice", b -> b.peers("1=127.0.0.1:9")),
                row("node 2 is listed twice", b -> named("orders").peers("1=a:1,2=b:1,2=c:1")),
                row(
                        "nodes 1 and 2 have the same address, a:7101: each node needs its own",
                        b -> named("orders").peers("1=a:7101,2=a:7101")),
                row(
                        "the port of node 2 is 0: give the port on which that node listens",
                        b -> named("orders").peers("1=a:7101,2=b:0")),
                row(
                        "'2' is not a peer like 1=127.0.0.1:7101 (several are separated by commas)",
                        b -> named("orders").peers("1=a:1,2")),
                row(
                        "'b' is not an address like 127.0.0.1:7101",
                        b -> named("orders").peers(Map.of(1, "b"))),
                row(
                        "'king' is not a role: voter, witness or observer",
                        b -> named("orders").peers("1=a:1/king")),
                row(
                        "'high' in '1=a:1/priority=high' is not a priority: use a whole number or 'never'",
                        b -> named("orders").peers("1=a:1/priority=high")),
                row("a cluster needs at least one voter", b -> named("orders").peers("1=a:1/witness,2=b:1/observer")),
                row(
                        "a cluster needs at least one voter",
                        b -> named("orders").peers("1=a:1").role(Role.WITNESS)),
                row("the list of peers has more than 64 nodes, which is the limit", b -> {
                    ElectionBuilder many = named("orders");
                    for (int id = 1; id <= 65; id++) {
                        many.member(id, "a:" + id, Role.VOTER, 0);
                    }
                    return many;
                }));
    }

    private static Stream<Row> others() {
        return Stream.of(
                row(
                        "a cluster name has 1 to 64 characters, none of them a control character",
                        b -> named("").peers(PEERS)),
                row(
                        "a cluster name has 1 to 64 characters, none of them a control character",
                        b -> named("x".repeat(65)).peers(PEERS)),
                row(
                        "a cluster name has 1 to 64 characters, none of them a control character",
                        b -> named("a\nb").peers(PEERS)),
                row(
                        "an attachment's name has 1 to 20 lower-case letters, digits and hyphens and is not 'election';"
                                + " this one is 'Bad Name'",
                        b -> b.attach(Attachment.of("Bad Name", null, null))));
    }

    @Test
    void questionableMemberListIsAllowedWithAdvice() {
        assertThat(advice("1=a:1,2=b:1,3=c:1")).isEmpty();
        assertThat(advice("1=a:1"))
                .containsExactly(
                        "the cluster has only 1 voter, so it stops when that node fails: list at least 3 for production");
        assertThat(advice("1=a:1,2=b:1"))
                .containsExactly(
                        "a cluster of 2 voters stops when either of them fails: add a third, which may be a witness");
        assertThat(advice("1=a:1,2=b:1,3=c:1,4=d:1"))
                .containsExactly(
                        "4 voters tolerate only 1 failure, the same as 3 voters: add a voter, or make one an observer");
        assertThat(advice("1=a:1,2=b:1,3=c:1/witness,4=d:1/observer")).isEmpty();
        assertThat(advice("1=a:1,2=a:2,3=a:3,4=a:4,5=a:5,6=a:6,7=a:7,8=a:8,9=a:9,10=a:10"))
                .containsExactly(
                        "10 voters tolerate only 4 failures, the same as 9 voters: add a voter, or make one an observer",
                        "10 voters are more than the 9 that this library is tested with: make the others observers");
        assertThat(advice("1=127.0.0.1:7101,2=10.0.0.2:7101,3=localhost:7101"))
                .containsExactly(
                        "2 of 3 addresses are loopback; other machines cannot reach them: give addresses that all nodes"
                                + " reach");
        assertThat(valid().timeout(ms(250)).build().config().advice())
                .containsExactly("the timeout (250 ms) is less than three heartbeats (100 ms each): one late heartbeat"
                        + " starts an election");
    }

    private static java.util.List<String> advice(String peers) {
        return named("orders").peers(peers).build().config().advice();
    }

    @Test
    void factsContainSettingsThatMustBeEqualOnAllNodes() {
        ElectionConfig config =
                valid().lease(Duration.ofNanos(500_000_001)).build().config();
        assertThat(new NetworkSettings(config).collectSharedSettings())
                .isEqualTo(Map.of(
                        "voters",
                        "1, 2, 3",
                        "safety",
                        "leased",
                        "algorithm",
                        "bully",
                        "lease",
                        "500000001 ns",
                        "clock drift",
                        "100000 ppm"));
        assertThat(new NetworkSettings(valid().safety(Safety.TOKENS).build().config()).collectSharedSettings())
                .doesNotContainKey("lease");
    }
}
