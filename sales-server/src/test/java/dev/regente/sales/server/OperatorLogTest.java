package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the log lines for events. */
class OperatorLogTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);

    private final List<String> lines = new ArrayList<>();
    private final Set<NodeId> members = new HashSet<>(Set.of(N1, N2, N3));
    private Map<NodeId, String> names = Map.of();
    private long nanos;
    private final OperatorLog log = createLog(List.of(N1, N2, N3));

    private OperatorLog createLog(List<NodeId> voters) {
        return new OperatorLog(
                N1,
                voters,
                Duration.ofSeconds(1),
                (level, line) -> lines.add(level + " " + line),
                () -> {},
                members::contains,
                () -> names,
                () -> nanos);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos += 1_000_000_000L;
            log.warnOfLastingProblems();
        }
    }

    /** Closes the connection, and waits for longer than a reconnection takes. */
    private void lose(NodeId peer) {
        log.onLinkChanged(peer, false);
        pass(5);
        lines.remove("INFO The connection to node " + peer.number() + " has closed.");
    }

    private List<String> listWarnings() {
        return lines.stream().filter(line -> line.startsWith("WARN")).toList();
    }

    private void reconnect(NodeId peer, long process) {
        log.onLinkChanged(peer, false);
        pass(1);
        log.onLinkChanged(peer, true);
        log.onPeerReported(peer, process, "");
    }

    private void on(ElectionEvent.Kind kind, NodeId node, long term, String reason) {
        log.logEvent(new ElectionEvent(kind, node, term, false, reason, null, 0, 0));
    }

    @Test
    void firstStartOfTheOnlyVoterNamesNoPeers() {
        OperatorLog alone = createLog(List.of(N1));
        alone.onEligibilityChanged(false, "not-admitted");
        alone.onEligibilityChanged(true, "admitted");
        assertThat(lines)
                .containsExactly(
                        "INFO Node 1 cannot become the coordinator for now: its data directory is new. This is normal on a first start.",
                        "INFO Node 1 can now become the coordinator: it is the only voter.");
    }

    @Test
    void coordinatorsAndLostNodesAppearByName() {
        names = Map.of(N1, "north", N3, "south");
        on(ElectionEvent.Kind.LEADER, N3, 1, "");
        lose(N3);
        on(ElectionEvent.Kind.LEADER, null, 1, "");
        on(ElectionEvent.Kind.LEADER, N1, 2, "");
        on(ElectionEvent.Kind.REVOKED, N1, 2, "released");
        on(ElectionEvent.Kind.LEADER, N2, 3, "");
        assertThat(lines)
                .containsExactly(
                        "INFO Node 3 [south] is now the coordinator (term 1).",
                        "WARN Lost the connection to node 3 [south]. Check that it is running and reachable.",
                        "INFO Node 3 [south] is no longer the coordinator. Waiting for a new one.",
                        "INFO Node 1 [north] (this node) is now the coordinator (term 2).",
                        "INFO Node 1 [north] is no longer the coordinator (term 2): it stepped down.",
                        "INFO Node 2 is now the coordinator (term 3).");
    }

    @Test
    void followerLogsCoordinatorAndWhyItChanged() {
        on(ElectionEvent.Kind.LEADER, N3, 1, "heard");
        on(ElectionEvent.Kind.SUSPECT, N3, 0, "connection-closed");
        on(ElectionEvent.Kind.LEADER, null, 0, "connection-closed");
        lose(N3);
        on(ElectionEvent.Kind.LEADER, N2, 2, "heard");
        log.onLinkChanged(N3, true);
        assertThat(lines)
                .containsExactly(
                        "INFO Node 3 is now the coordinator (term 1).",
                        "WARN Node 3 is no longer the coordinator: its connection closed, so it may have crashed or been"
                                + " cut off. Waiting for a new one.",
                        "WARN Lost the connection to node 3. Check that it is running and reachable.",
                        "INFO Node 2 is now the coordinator (term 2).",
                        "INFO Connected to node 3.");
    }

    @Test
    void endOfLeadIsLoggedOnceWithReason() {
        on(ElectionEvent.Kind.LEADER, N1, 4, "elected");
        on(ElectionEvent.Kind.REVOKED, N1, 4, "quorum-lost");
        on(ElectionEvent.Kind.LEADER, null, 0, "quorum-lost");
        assertThat(lines)
                .containsExactly(
                        "INFO Node 1 (this node) is now the coordinator (term 4).",
                        "WARN Node 1 is no longer the coordinator (term 4): a majority of the nodes did not answer in time, or it was paused.");
    }

    /** Servers that start together may win two elections in quick succession, although nothing has failed. */
    @ParameterizedTest
    @CsvSource({"1, 999, INFO", "1, 1000, WARN", "2, 999, INFO", "2, 1000, WARN"})
    void replacedCoordinatorIsAWarningOnlyAfterATimeout(int coordinator, long millis, String level) {
        long elected = 7_000_000_000L;
        long replaced = elected + millis * 1_000_000;
        log.logEvent(
                new ElectionEvent(ElectionEvent.Kind.LEADER, NodeId.of(coordinator), 1, false, "", null, elected, 0));
        if (coordinator == 1) {
            log.logEvent(new ElectionEvent(ElectionEvent.Kind.REVOKED, N1, 1, false, "superseded", null, replaced, 0));
        }
        log.logEvent(new ElectionEvent(ElectionEvent.Kind.LEADER, null, 0, false, "", null, replaced, 0));
        assertThat(lines).hasSize(2).last().asString().startsWith(level + " Node " + coordinator + " is no longer");
    }

    /** To explain an outage, operators need to know whether a node died or was paused, and what it reported before. */
    @Test
    void returningNodeIsLoggedAsRestartedOrPaused() {
        log.onPeerReported(N2, 7, "");
        lose(N2);
        log.onPeerReported(N2, 7, "");
        log.onPeerReported(N2, 7, "its disk is full");
        lose(N2);
        log.onPeerReported(N2, 8, "");
        assertThat(lines)
                .containsExactly(
                        "WARN Lost the connection to node 2. Check that it is running and reachable.",
                        "INFO Node 2 is back without a restart, so it was paused or cut off.",
                        "WARN Node 2 reports that it cannot become the coordinator for now: its disk is full.",
                        "WARN Lost the connection to node 2. Check that it is running and reachable.",
                        "INFO Node 2 has restarted.",
                        "INFO Node 2 is healthy.");
    }

    /** The state comes from another node, and must not be able to forge a log line or control a terminal. */
    @Test
    void controlCharactersInPeerStateAreReplacedBySpaces() {
        log.onPeerReported(N2, 7, "line\nescape\u001Bnext\u0085csi\u009Boverride\u202Eisolate\u2066end");
        assertThat(lines)
                .containsExactly("WARN Node 2 reports that it cannot become the coordinator for now:"
                        + " line escape next csi override isolate end.");
    }

    /** On slow links the leadership is at risk after every heartbeat. */
    @Test
    void riskIsLoggedOncePerMinuteAndTerm() {
        for (long millis = 0; millis < 90_000; millis += 100) {
            log.logEvent(new ElectionEvent(ElectionEvent.Kind.AT_RISK, N1, 4, false, "", null, millis * 1_000_000, 0));
        }
        assertThat(lines)
                .hasSize(2)
                .allMatch(line -> line.startsWith("WARN Node 1 gets no timely answer from a majority"));
        log.logEvent(new ElectionEvent(ElectionEvent.Kind.AT_RISK, N1, 5, false, "", null, 90_000_000_000L, 0));
        assertThat(lines).hasSize(3);
    }

    @Test
    void gracefulShutdownOfPeerIsNoWarningButItsNextCrashIs() {
        on(ElectionEvent.Kind.LEADER, N3, 1, "heard");
        log.onPeerReported(N3, 7, OperatorLog.SHUTTING_DOWN);
        on(ElectionEvent.Kind.SUSPECT, N3, 0, "connection-closed");
        on(ElectionEvent.Kind.LEADER, null, 0, "connection-closed");
        log.onLinkChanged(N3, false);
        log.onPeerReported(N3, 8, "");
        lose(N3);
        assertThat(lines)
                .containsExactly(
                        "INFO Node 3 is now the coordinator (term 1).",
                        "INFO Node 3 is shutting down.",
                        "INFO Node 3 is no longer the coordinator: it is shutting down. Waiting for a new one.",
                        "INFO Node 3 has shut down.",
                        "INFO Node 3 has restarted.",
                        "INFO Node 3 is healthy.",
                        "WARN Lost the connection to node 3. Check that it is running and reachable.");
    }

    @Test
    void reconnectionIsNoWarningUnlessItRepeats() {
        log.onPeerReported(N2, 7, "");
        for (int i = 0; i < 3; i++) {
            reconnect(N2, 7);
            pass(10);
        }
        assertThat(listWarnings()).isEmpty();
        reconnect(N2, 7);
        assertThat(listWarnings()).singleElement().asString().contains("Lost the connection to node 2");
    }

    @Test
    void crashIsAWarningEvenIfTheNodeIsBackAtOnce() {
        log.onPeerReported(N2, 7, "");
        reconnect(N2, 8);
        assertThat(listWarnings()).singleElement().asString().contains("Lost the connection to node 2");
    }

    @Test
    void nodesThatAreNoMembersOweEachOtherNoAnswer() {
        members.remove(N2);
        lose(N2);
        members.remove(N1);
        on(ElectionEvent.Kind.LEADER, N3, 1, "heard");
        on(ElectionEvent.Kind.SUSPECT, N3, 0, "silent");
        on(ElectionEvent.Kind.LEADER, null, 0, "silent");
        lose(N3);
        assertThat(listWarnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"learner", "returned-from-copy"})
    void waitForAllVotersIsAWarningOnlyAfterAMinute(String reason) {
        log.onLinkChanged(N2, true);
        log.onEligibilityChanged(false, reason);
        log.onPeerReported(N2, 7, log.ineligibleReason());
        pass(59);
        assertThat(listWarnings()).isEmpty();
        pass(600);
        assertThat(listWarnings()).hasSize(2).allMatch(line -> line.contains(log.ineligibleReason()));
    }

    @Test
    void stoppingNodeDoesNotLogOthersAsGone() {
        on(ElectionEvent.Kind.LEADER, N3, 1, "heard");
        lines.clear();
        log.markStopping();
        log.onLinkChanged(N3, false);
        on(ElectionEvent.Kind.LEADER, null, 0, "closed");
        assertThat(lines).isEmpty();
    }
}
