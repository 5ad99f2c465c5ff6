package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Elected;
import dev.regente.election.protocol.ElectionNotice.LeaderChanged;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the log lines of node 1 in a cluster of three. */
class LeaderLogTest {
    private static final long SECOND = 1_000_000_000L;
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);

    private final Map<NodeId, String> links = new TreeMap<>(Map.of(N2, "connected", N3, "connected"));
    private final List<String> lines = new ArrayList<>();
    private String whyMute;
    private Optional<String> clockProblem = Optional.empty();
    private Optional<String> storeProblem = Optional.empty();
    private Optional<String> slowness = Optional.empty();
    /** Far from 0, as a monotonic clock may be, and about to overflow. */
    private long now = Long.MAX_VALUE - 100 * SECOND;

    private final LeaderLog log = new LeaderLog(
            N1,
            Roster.of(3),
            0,
            new LeaderLog.View() {
                @Override
                public Map<NodeId, String> links() {
                    return links;
                }

                @Override
                public String whyMute() {
                    return whyMute;
                }

                @Override
                public Optional<String> clockProblem() {
                    return clockProblem;
                }

                @Override
                public Optional<String> whyNotRenewed() {
                    return storeProblem;
                }

                @Override
                public Optional<String> storeProblem() {
                    return storeProblem;
                }

                @Override
                public Optional<String> slowness() {
                    return slowness;
                }

                @Override
                public String state(String election) {
                    return "campaigns";
                }
            },
            line -> lines.add("INFO " + line),
            line -> lines.add("WARN " + line));

    private void publish(String election, ElectionNotice notice) {
        log.add(election, notice, now);
    }

    private void advanceSeconds(long seconds) {
        for (long i = 0; i < seconds; i++) {
            now += SECOND;
            log.checkProblems(now);
        }
        log.write();
    }

    private void advanceMinutes(int minutes) {
        for (int i = 0; i < minutes; i++) {
            now += 60 * SECOND;
            log.checkProblems(now);
        }
    }

    private void assertLogged(String... expected) {
        assertThat(lines).containsExactly(expected);
        lines.clear();
    }

    @Test
    void leaderIsLoggedOnceWithToken() {
        log.opened("", now);
        publish("", new LeaderChanged(N3, 4, true, "heard"));
        publish("", new LeaderChanged(N3, 4, false, "heard"));
        advanceSeconds(1);
        assertLogged("INFO follows n3, term 4");
        publish("", new LeaderChanged(null, 0, false, "silent"));
        publish("", new LeaderChanged(N1, 5, false, "won"));
        publish("", new Elected(5));
        advanceSeconds(1);
        assertLogged("INFO leads, token 5");
        publish("", new Revoked(5, ElectionNotice.Reason.QUORUM_LOST));
        publish("", new LeaderChanged(null, 0, false, "quorum-lost"));
        publish("", new LeaderChanged(N3, 6, false, "heard"));
        advanceSeconds(3);
        assertLogged("INFO leads no more, because of quorum-lost, token 5", "INFO follows n3, term 6");
    }

    @Test
    void slownessIsNamedWithoutLeaderAndWhenItLasts() {
        log.opened("", now);
        slowness = Optional.of("too slow");
        advanceSeconds(10);
        assertLogged("WARN has known no leader for 10 s: too slow; 2 of 3 votes are needed, and 3 are here; campaigns");
        publish("", new LeaderChanged(N3, 4, false, "heard"));
        advanceSeconds(600);
        assertLogged("INFO follows n3, term 4", "WARN may fail to become or stay the leader: too slow");
    }

    @Test
    void oneSlowMeasurementIsNotLogged() {
        slowness = Optional.of("too slow");
        advanceSeconds(11);
        slowness = Optional.empty();
        advanceSeconds(60);
        assertLogged();
    }

    @Test
    void removedNodeSaysSoOnceAndMissesNoLeader() {
        log.opened("", now);
        Roster others = new Roster(List.of(
                new Roster.Member(N2, Roster.Role.VOTER, 0),
                new Roster.Member(N3, Roster.Role.VOTER, 0),
                new Roster.Member(N1, Roster.Role.OBSERVER, 0)));
        log.changeMembers(others, true);
        log.changeMembers(others, true);
        log.changeMembers(others, false);
        advanceSeconds(100);
        assertLogged(
                "INFO the voters are [n2, n3] now",
                "WARN is no member of the cluster, in which [n2, n3] vote: add it, or stop it");
    }

    @Test
    void sameChangeOfManyElectionsIsOneLine() {
        for (int i = 1; i <= 7; i++) {
            log.opened("duty-" + i, now);
            publish("duty-" + i, i == 7 ? new Elected(9) : new LeaderChanged(N2, i, false, "heard"));
        }
        advanceSeconds(1);
        assertLogged(
                "INFO follows n2 in 'duty-1', 'duty-2', 'duty-3', 'duty-4', 'duty-5' and 1 more",
                "INFO leads in 'duty-7', token 9");
    }

    @Test
    void closedElectionIsNotReportedAsLeaderless() {
        log.opened("duty", now);
        publish("duty", new LeaderChanged(N1, 1, false, "won"));
        publish("duty", new Elected(1));
        publish("duty", new Revoked(1, ElectionNotice.Reason.CLOSED));
        publish("duty", new LeaderChanged(null, 0, false, "closed"));
        log.closed("duty");
        advanceSeconds(100);
        assertLogged("INFO leads in 'duty', token 1", "INFO leads no more in 'duty', because of closed, token 1");
        log.opened("duty", now);
        advanceSeconds(10);
        assertThat(lines).singleElement().asString().startsWith("WARN has known no leader in 'duty' for 10 s");
    }

    @Test
    void missingLeaderIsReportedAfterTenSecondsAndThenRarely() {
        log.opened("", now);
        links.put(N2, "connection refused");
        links.put(N3, "refused: it belongs to the cluster 'others'");
        advanceSeconds(9);
        assertLogged();
        advanceSeconds(1);
        assertLogged(
                "WARN has known no leader for 10 s: 2 of 3 votes are needed, and 1 is here; missing: n2 (connection refused), n3"
                        + " (refused: it belongs to the cluster 'others')");
        advanceSeconds(59);
        assertLogged();
        links.put(N2, "connected");
        advanceSeconds(1);
        assertLogged(
                "WARN has known no leader for 70 s: 2 of 3 votes are needed, and 2 are here; missing: n3 (refused: it belongs to"
                        + " the cluster 'others'); campaigns");
        advanceMinutes(24 * 60);
        assertThat(lines).hasSizeBetween(20, 30).last().asString().contains("for 23 h");
        lines.clear();
        publish("", new LeaderChanged(N2, 1, false, "heard"));
        advanceSeconds(1);
        assertLogged("INFO follows n2, term 1");
        publish("", new LeaderChanged(null, 0, false, "silent"));
        advanceSeconds(9);
        assertLogged();
        advanceSeconds(1);
        assertThat(lines).hasSize(1);
    }

    @Test
    void missingPeerIsReportedAfterMinuteAndThenDaily() {
        publish("", new LeaderChanged(N2, 1, false, "heard"));
        log.write();
        lines.clear();
        links.put(N3, "connection refused");
        advanceSeconds(60);
        assertLogged();
        advanceSeconds(1);
        assertLogged("WARN n3 has been missing for 60 s: connection refused");
        advanceMinutes(2 * 24 * 60);
        assertLogged(
                "WARN n3 has been missing for 24 h: connection refused",
                "WARN n3 has been missing for 2 days: connection refused");
        links.put(N3, "connected");
        advanceSeconds(100);
        assertLogged("INFO n3 is back");
    }

    @Test
    void nodeWithoutVoteIsReportedWithRemedy() {
        publish("", new LeaderChanged(N2, 1, false, "heard"));
        log.write();
        lines.clear();
        whyMute = "another disk was node 1 before: run node replace";
        advanceSeconds(11);
        assertLogged("WARN has no vote, so that the cluster survives one failure less: " + whyMute);
        publish("", new LeaderChanged(null, 0, false, "silent"));
        advanceSeconds(10);
        assertLogged("WARN has known no leader for 10 s: 2 of 3 votes are needed, and this node has none: " + whyMute);
        whyMute = null;
        publish("", new LeaderChanged(N2, 2, false, "heard"));
        advanceSeconds(100);
        assertLogged("INFO follows n2, term 2");
    }

    @Test
    void silentDatabaseIsNamedAsCause() {
        log.opened("", now);
        publish("", new LeaderChanged(N1, 5, false, "won"));
        publish("", new Elected(5));
        advanceSeconds(1);
        assertLogged("INFO leads, token 5");
        storeProblem = Optional.of("the database has not answered for 3 s");
        publish("", new Revoked(5, ElectionNotice.Reason.QUORUM_LOST));
        advanceSeconds(2);
        assertLogged(
                "INFO leads no more, because the database has not answered for 3 s, token 5",
                "WARN the database has not answered for 3 s");
        storeProblem = Optional.empty();
        advanceSeconds(2);
        assertLogged("INFO the lease store answers again");
    }

    @Test
    void wrongWallClockIsReportedAtOnceAndThenHourly() {
        clockProblem = Optional.of("the wall clock of n1 is 24 h ahead of the cluster's time");
        advanceSeconds(1);
        assertLogged("WARN " + clockProblem.get() + ": check the time service (NTP)");
        advanceMinutes(59);
        assertLogged();
        advanceMinutes(1);
        assertLogged("WARN " + clockProblem.get() + ": check the time service (NTP)");
        clockProblem = Optional.empty();
        advanceSeconds(10);
        assertLogged("INFO the wall clocks of the nodes agree again");
    }
}
