package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitVoters;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.ElectionEvent.Kind;
import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each lead has one elected and one revoked event, and the same callbacks, whatever ends it. */
class EventPairsIT {
    @TempDir
    Path directory;

    private final Map<Integer, Election> nodes = new TreeMap<>();
    private final Map<Integer, List<ElectionEvent>> events = new TreeMap<>();
    private final Map<Integer, List<String>> calls = new TreeMap<>();

    @AfterEach
    void closeAll() {
        nodes.values().forEach(Election::close);
    }

    private void start(int id, String peers, Safety safety) throws ElectionStartException {
        List<ElectionEvent> seen = new CopyOnWriteArrayList<>();
        List<String> called = new CopyOnWriteArrayList<>();
        events.put(id, seen);
        calls.put(id, called);
        nodes.put(
                id,
                Election.builder("pairs")
                        .node(id)
                        .peers(peers)
                        .safety(safety)
                        .heartbeat(Duration.ofMillis(50))
                        .timeout(Duration.ofMillis(300))
                        .lease(Duration.ofMillis(300))
                        .data(directory.resolve("n" + id))
                        .listener(seen::add)
                        .onElected(lead -> called.add("+" + (lead.hasToken() ? lead.token() : 0)))
                        .onRevoked((lead, why) -> called.add("-" + (lead.hasToken() ? lead.token() : 0)))
                        .build()
                        .start());
    }

    private int awaitLeader(int except) throws Exception {
        List<Integer> leaders = new ArrayList<>();
        await(
                () -> {
                    nodes.keySet().stream()
                            .filter(id -> id != except && nodes.get(id).isLeader())
                            .forEach(leaders::add);
                    return !leaders.isEmpty();
                },
                () -> "nobody leads but " + except);
        return leaders.get(0);
    }

    private void awaitNoLead(int id) throws Exception {
        List<String> called = calls.get(id);
        awaitState(
                nodes.get(id),
                node -> !called.isEmpty() && called.get(called.size() - 1).startsWith("-"));
    }

    /** Repeats the hand-off until it succeeds: one follower was isolated, and the other has just stepped down. */
    private void handOff(int leader) throws Exception {
        awaitState(nodes.get(leader), node -> node.handOff(0).join().done() || !node.isLeader());
    }

    @ParameterizedTest
    @EnumSource(
            value = Safety.class,
            names = {"TOKENS", "LEASED"})
    void everyLeadHasOneElectedAndOneRevokedEvent(Safety safety) throws Exception {
        String peers = LoopbackPorts.peers(3);
        for (int id = 1; id <= 3; id++) {
            start(id, peers, safety);
        }
        awaitVoters(List.copyOf(nodes.values()));
        int first = awaitLeader(0);
        nodes.get(first).control().isolate(true);
        awaitNoLead(first);
        int second = awaitLeader(first);
        nodes.get(first).control().isolate(false);
        nodes.get(second).stepDown(Duration.ofSeconds(2));
        int third = awaitLeader(second);
        handOff(third);
        // the target must still win the election, and may fail
        awaitLeader(0);
        nodes.values().forEach(Election::close);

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
        String peers = LoopbackPorts.peers(3);
        start(1, peers, Safety.LEASED);
        awaitExplanation(nodes.get(1), "lately=");
        assertThat(nodes.get(1).explain().toString())
                .startsWith("no-leader, ")
                .contains("voters=3, needed=2, reachable=1, n2=", ", n3=", "lately=(", "latelyMillisAgo=");
    }
}
