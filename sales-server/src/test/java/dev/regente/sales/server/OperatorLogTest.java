package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the log lines for events. */
class OperatorLogTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);

    private final List<String> lines = new ArrayList<>();
    private final OperatorLog log = new OperatorLog(N1, (level, line) -> lines.add(level + " " + line), () -> {});

    private void on(ElectionEvent.Kind kind, NodeId node, long term, String reason) {
        log.logEvent(new ElectionEvent(kind, node, term, false, reason, null, 0, 0));
    }

    @Test
    void followerLogsCoordinatorAndWhyItChanged() {
        on(ElectionEvent.Kind.LEADER, N3, 1, "heard");
        on(ElectionEvent.Kind.SUSPECT, N3, 0, "connection-closed");
        on(ElectionEvent.Kind.LEADER, null, 0, "connection-closed");
        log.linkChanged(N3, false);
        on(ElectionEvent.Kind.LEADER, N2, 2, "heard");
        log.linkChanged(N3, true);
        assertThat(lines)
                .containsExactly(
                        "INFO n3 coordinates from now on, under term 1",
                        "WARN n1 knows no coordinator at this moment: n3 no longer answers: its process ended or is paused,"
                                + " or the network broke",
                        "WARN n3 is gone: the connection with it ended",
                        "INFO n2 coordinates from now on, under term 2",
                        "INFO n3 is here: connected");
    }

    @Test
    void endOfLeadIsLoggedOnceWithReason() {
        on(ElectionEvent.Kind.LEADER, N1, 4, "elected");
        on(ElectionEvent.Kind.REVOKED, N1, 4, "quorum-lost");
        on(ElectionEvent.Kind.LEADER, null, 0, "quorum-lost");
        assertThat(lines)
                .containsExactly(
                        "INFO n1 (this node) coordinates from now on, under term 4",
                        "WARN n1 is no longer coordinator (term 4): no majority of nodes answered in time");
    }

    /** To explain an outage, operators need to know whether a node died or was paused, and what it reported before. */
    @Test
    void returningNodeIsLoggedAsRestartedOrPaused() {
        log.peerReported(N2, 7, "");
        log.linkChanged(N2, false);
        log.peerReported(N2, 7, "");
        log.peerReported(N2, 7, "its disk is full");
        log.linkChanged(N2, false);
        log.peerReported(N2, 8, "");
        assertThat(lines)
                .containsExactly(
                        "WARN n2 is gone: the connection with it ended",
                        "INFO n2 is the same process as before: it was paused, or cut off",
                        "WARN n2 says of itself: its disk is full",
                        "WARN n2 is gone: the connection with it ended",
                        "INFO n2 was started anew",
                        "INFO n2 says of itself: all is well");
    }

    /** On slow links the leadership is at risk after every heartbeat. */
    @Test
    void riskIsLoggedOncePerMinuteAndTerm() {
        for (long millis = 0; millis < 90_000; millis += 100) {
            log.logEvent(new ElectionEvent(ElectionEvent.Kind.AT_RISK, N1, 4, false, "", null, millis * 1_000_000, 0));
        }
        assertThat(lines).hasSize(2).allMatch(line -> line.startsWith("WARN no majority of nodes answers n1"));
        log.logEvent(new ElectionEvent(ElectionEvent.Kind.AT_RISK, N1, 5, false, "", null, 90_000_000_000L, 0));
        assertThat(lines).hasSize(3);
    }

    @Test
    void stoppingNodeDoesNotLogOthersAsGone() {
        on(ElectionEvent.Kind.LEADER, N3, 1, "heard");
        lines.clear();
        log.markStopping();
        log.linkChanged(N3, false);
        on(ElectionEvent.Kind.LEADER, null, 0, "closed");
        assertThat(lines).isEmpty();
    }
}
