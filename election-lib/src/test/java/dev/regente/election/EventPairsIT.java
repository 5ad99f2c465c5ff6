package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.ElectionEvent.Kind;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each lead has one elected and one revoked event, and the same callbacks, whatever ends it. */
class EventPairsIT {
    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    private final Map<Integer, List<ElectionEvent>> events = new TreeMap<>();
    private final Map<Integer, List<String>> calls = new TreeMap<>();

    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("pairs", directory, 3);
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.configure(this::record);
    }

    private void record(int id, ElectionBuilder node) {
        List<ElectionEvent> seen = new CopyOnWriteArrayList<>();
        List<String> called = new CopyOnWriteArrayList<>();
        events.put(id, seen);
        calls.put(id, called);
        node.listener(seen::add)
                .onElected(lead -> called.add("+" + (lead.hasToken() ? lead.token() : 0)))
                .onRevoked((lead, why) -> called.add("-" + (lead.hasToken() ? lead.token() : 0)));
    }

    private void awaitNoLead(int id) throws Exception {
        List<String> called = calls.get(id);
        awaitState(
                cluster.node(id),
                node -> !called.isEmpty() && called.get(called.size() - 1).startsWith("-"));
    }

    /** Repeats the hand-off until it succeeds: one follower was isolated, and the other has just stepped down. */
    private void handOff(int leader) throws Exception {
        awaitState(cluster.node(leader), node -> node.handOff(0).join().done() || !node.isLeader());
    }

    @ParameterizedTest
    @EnumSource(
            value = Safety.class,
            names = {"TOKENS", "LEASED"})
    void everyLeadHasOneElectedAndOneRevokedEvent(Safety safety) throws Exception {
        cluster.configure((_, node) -> node.safety(safety));
        int first = cluster.startAll();
        cluster.node(first).control().isolate(true);
        awaitNoLead(first);
        int second = cluster.awaitLeader(cluster.others(first));
        cluster.node(first).control().isolate(false);
        cluster.node(second).stepDown(Duration.ofSeconds(2));
        int third = cluster.awaitLeader(cluster.others(second));
        handOff(third);
        // the target must still win the election, and may fail
        cluster.awaitLeader();
        cluster.stopAll();

        TreeSet<String> reasons = new TreeSet<>();
        TreeSet<Long> tokens = new TreeSet<>();
        for (int id = 1; id <= 3; id++) {
            List<ElectionEvent> seen = events.get(id);
            assertPaired(id, seen, tokens);
            seen.stream().filter(event -> event.kind() == Kind.REVOKED).forEach(end -> reasons.add(end.reason()));
            assertThat(seen)
                    .filteredOn(event ->
                            event.kind() == Kind.REVOKED || event.kind() == Kind.SUSPECT || event.kind() == Kind.LEADER)
                    .allSatisfy(event -> assertThat(event.reason()).matches("[a-z][a-z0-9-]*"));
            assertThat(seen).isSortedAccordingTo((a, b) -> Long.signum(a.nanos() - b.nanos()));
        }
        assertThat(reasons).contains("quorum-lost", "stepped-down");
    }

    /** Checks that leads do not overlap, that events and callbacks agree, and that no token occurs twice. */
    private void assertPaired(int id, List<ElectionEvent> seen, Set<Long> tokens) {
        List<String> pairs = new ArrayList<>();
        long open = 0;
        for (ElectionEvent event : seen) {
            if (event.kind() == Kind.ELECTED) {
                assertThat(open).as("node %d: a lead is open at %s", id, event).isZero();
                open = event.term();
                assertThat(tokens.add(open))
                        .as("token %d for the first time", open)
                        .isTrue();
                pairs.add("+" + open);
            } else if (event.kind() == Kind.REVOKED) {
                assertThat(event.term()).as("node %d: what ends", id).isEqualTo(open);
                pairs.add("-" + open);
                open = 0;
            }
        }
        assertThat(open).as("node %d: open at the end", id).isZero();
        assertThat(calls.get(id)).isEqualTo(pairs);
    }

    @Test
    void explanationContainsQuorumAndLatestExplanation() throws Exception {
        cluster.start(1);
        awaitExplanation(cluster.node(1), "lately=");
        assertThat(cluster.node(1).explain().toString())
                .startsWith("no-leader, ")
                .contains("voters=3, needed=2, reachable=1, n2=", ", n3=", "lately=(", "latelyMillisAgo=");
    }
}
