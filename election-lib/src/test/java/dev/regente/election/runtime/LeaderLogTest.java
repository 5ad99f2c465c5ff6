package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.platform.PauseHistory;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the log lines of node 1 in a cluster of three. */
class LeaderLogTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String REFUSED =
            " (connection refused). The cluster tolerates one failure fewer until that node or the link to it is back.";
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);

    private final Map<NodeId, String> links = new TreeMap<>(Map.of(N2, "connected", N3, "connected"));
    private final List<String> lines = new ArrayList<>();
    private String nonVotingReason;
    private Optional<NodeId> hearsay = Optional.empty();
    private boolean waitsForUnknownHolder;
    private Optional<String> clockProblem = Optional.empty();
    private Optional<String> storeProblem = Optional.empty();
    private Optional<String> slowness = Optional.empty();
    /** Far from 0, as a monotonic clock may be, and about to overflow. */
    private long now = Long.MAX_VALUE - 100 * SECOND;

    private final PauseHistory pauses = new PauseHistory();
    private PauseLimits limits = new PauseLimits(SECOND / 2, SECOND / 2);

    private final LeaderLog log = new LeaderLog(
            N1,
            Roster.of(3),
            10_000,
            new LeaderLog.NodeStateView() {
                @Override
                public Map<NodeId, String> describeLinks() {
                    return links;
                }

                @Override
                public String nonVotingReason() {
                    return nonVotingReason;
                }

                @Override
                public Optional<NodeId> findLeaderKnownByHearsay() {
                    return hearsay;
                }

                @Override
                public Optional<String> describeClockProblem() {
                    return clockProblem;
                }

                @Override
                public Optional<String> describeRenewalFailure() {
                    return storeProblem;
                }

                @Override
                public Optional<String> describeStoreProblem() {
                    return storeProblem;
                }

                @Override
                public Optional<String> describeTimingProblem() {
                    return slowness;
                }

                @Override
                public Optional<PauseLimits.Starvation> findStarvation() {
                    return limits.findStarvation(pauses, now);
                }

                @Override
                public Optional<String> describeShortLease() {
                    return limits.describeShortLease();
                }

                @Override
                public boolean waitsForUnknownHolder(String election) {
                    return waitsForUnknownHolder;
                }

                @Override
                public String describeState(String election) {
                    return "No leader: no node has been elected yet.";
                }
            },
            line -> lines.add("INFO " + line),
            line -> lines.add("WARN " + line));

    private void publish(String election, ElectionNotice notice) {
        log.queueNotice(election, notice, now);
    }

    private void advanceSeconds(long seconds) {
        for (long i = 0; i < seconds; i++) {
            now += SECOND;
            log.warnOfLastingProblems(now);
        }
        log.flush();
    }

    private void advanceMinutes(int minutes) {
        for (int i = 0; i < minutes; i++) {
            now += 60 * SECOND;
            log.warnOfLastingProblems(now);
        }
    }

    private void assertLogged(String... expected) {
        assertThat(lines).containsExactly(expected);
        lines.clear();
    }

    @Test
    void lastingHearsayIsLoggedOnceWithTheLinkToCheck() {
        hearsay = Optional.of(N3);
        advanceSeconds(1);
        assertLogged();
        advanceSeconds(30);
        assertLogged(
                "WARN Node 1 gets nothing from node 3, and knows that leader only through other nodes (by hearsay)."
                        + " Check the link between this node and node 3.");
    }

    @Test
    void leaderIsLoggedOnceWithToken() {
        log.onElectionOpened("", now);
        publish("", new LeaderChanged(N3, 4, true, "heard"));
        publish("", new LeaderChanged(N3, 4, false, "heard"));
        advanceSeconds(1);
        assertLogged("INFO Node 1 follows node 3 (term 4).");
        publish("", new LeaderChanged(null, 0, false, "silent"));
        publish("", new LeaderChanged(N1, 5, false, "won"));
        publish("", new Elected(5));
        advanceSeconds(1);
        assertLogged("INFO Node 1 is now the leader (token 5).");
        publish("", new Revoked(5, ElectionNotice.Reason.QUORUM_LOST));
        publish("", new LeaderChanged(null, 0, false, "quorum-lost"));
        publish("", new LeaderChanged(N3, 6, false, "heard"));
        advanceSeconds(3);
        assertLogged(
                "INFO Node 1 is no longer the leader (token 5): a majority of the voters did not answer in time.",
                "INFO Node 1 follows node 3 (term 6).");
    }

    @Test
    void slownessIsReportedWhenItLasts() {
        log.onElectionOpened("", now);
        slowness = Optional.of("too slow");
        advanceSeconds(10);
        assertLogged("WARN Node 1 has had no leader for 10 s: no node has been elected yet.");
        publish("", new LeaderChanged(N3, 4, false, "heard"));
        advanceSeconds(600);
        assertLogged(
                "INFO Node 1 follows node 3 (term 4).", "WARN Node 1 may fail to become or stay the leader: too slow.");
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
    void removedNodeMissesNoLeader() {
        log.onElectionOpened("", now);
        Roster others = new Roster(List.of(
                new Roster.Member(N2, Roster.Role.VOTER, 0),
                new Roster.Member(N3, Roster.Role.VOTER, 0),
                new Roster.Member(N1, Roster.Role.OBSERVER, 0)));
        log.changeMembers(others, true);
        log.changeMembers(others, true);
        log.changeMembers(others, false);
        advanceSeconds(100);
        assertLogged("INFO Node 1: the voters are now nodes 2 and 3.");
    }

    @Test
    void sameChangeOfManyElectionsIsOneLine() {
        for (int i = 1; i <= 7; i++) {
            log.onElectionOpened("duty-" + i, now);
            publish("duty-" + i, i == 7 ? new Elected(9) : new LeaderChanged(N2, i, false, "heard"));
        }
        advanceSeconds(1);
        assertLogged(
                "INFO Node 1 follows node 2 in 'duty-1', 'duty-2', 'duty-3', 'duty-4', 'duty-5' and 1 more.",
                "INFO Node 1 is now the leader in 'duty-7' (token 9).");
    }

    @Test
    void closedElectionIsNotReportedAsLeaderless() {
        log.onElectionOpened("duty", now);
        publish("duty", new LeaderChanged(N1, 1, false, "won"));
        publish("duty", new Elected(1));
        publish("duty", new Revoked(1, ElectionNotice.Reason.CLOSED));
        publish("duty", new LeaderChanged(null, 0, false, "closed"));
        log.onElectionClosed("duty");
        advanceSeconds(100);
        assertLogged(
                "INFO Node 1 is now the leader in 'duty' (token 1).",
                "INFO Node 1 is no longer the leader in 'duty' (token 1): it has left that election.");
        log.onElectionOpened("duty", now);
        advanceSeconds(10);
        assertThat(lines).singleElement().asString().startsWith("WARN Node 1 has had no leader in 'duty' for 10 s");
    }

    @Test
    void startingNodeWaitsOneMinuteForItsPeersAndThenWarnsRarely() {
        log.onElectionOpened("", now);
        links.put(N2, "connection refused");
        links.put(N3, "refused: it belongs to the cluster 'others'");
        advanceSeconds(9);
        assertLogged();
        advanceSeconds(1);
        assertLogged("INFO Node 1 has had no leader for 10 s: no node has been elected yet.");
        advanceSeconds(59);
        assertLogged();
        advanceSeconds(1);
        assertLogged("WARN Node 1 has had no leader for 70 s: no node has been elected yet.");
        advanceMinutes(24 * 60);
        assertThat(lines).hasSizeBetween(20, 30).last().asString().contains("for 23 h");
        lines.clear();
        publish("", new LeaderChanged(N2, 1, false, "heard"));
        advanceSeconds(1);
        assertLogged("INFO Node 1 follows node 2 (term 1).");
        publish("", new LeaderChanged(null, 0, false, "silent"));
        advanceSeconds(9);
        assertLogged();
        advanceSeconds(1);
        assertThat(lines).singleElement().asString().startsWith("WARN Node 1 has had no leader for 10 s");
    }

    @ParameterizedTest
    @CsvSource({"connection refused, INFO", "connected, WARN"})
    void startingNodeWaitsOneMinuteForTheLastPeerToo(String link, String level) {
        links.put(N3, link);
        log.onElectionOpened("", now);
        advanceSeconds(70);
        assertLogged(
                level + " Node 1 has had no leader for 10 s: no node has been elected yet.",
                "WARN Node 1 has had no leader for 70 s: no node has been elected yet.");
    }

    @Test
    void waitForAnUnknownHolderIsAWarningOnlyAfterALeaderWasKnown() {
        waitsForUnknownHolder = true;
        log.onElectionOpened("", now);
        advanceSeconds(70);
        assertLogged(
                "INFO Node 1 has had no leader for 10 s: no node has been elected yet.",
                "INFO Node 1 has had no leader for 70 s: no node has been elected yet.");
        publish("", new LeaderChanged(N2, 1, false, "heard"));
        advanceSeconds(1);
        publish("", new LeaderChanged(null, 0, false, "holder-unknown"));
        advanceSeconds(10);
        assertLogged(
                "INFO Node 1 follows node 2 (term 1).",
                "WARN Node 1 has had no leader for 10 s: no node has been elected yet.");
    }

    @Test
    void missingPeerIsReportedAfterMinuteAndThenDaily() {
        publish("", new LeaderChanged(N2, 1, false, "heard"));
        log.flush();
        lines.clear();
        links.put(N3, "connection refused");
        advanceSeconds(60);
        assertLogged();
        advanceSeconds(1);
        assertLogged("WARN Node 1: node 3 has been unavailable for 60 s" + REFUSED);
        advanceMinutes(2 * 24 * 60);
        assertLogged(
                "WARN Node 1: node 3 has been unavailable for 24 h" + REFUSED,
                "WARN Node 1: node 3 has been unavailable for 2 days" + REFUSED);
        links.put(N3, "connected");
        advanceSeconds(100);
        assertLogged("INFO Node 1 is connected to node 3 again.");
    }

    @Test
    void nodeWithoutVoteIsReportedWithRemedy() {
        publish("", new LeaderChanged(N2, 1, false, "heard"));
        log.flush();
        lines.clear();
        nonVotingReason = "another disk was node 1 before: run node replace";
        advanceSeconds(11);
        assertLogged("WARN Node 1 cannot vote, so the cluster tolerates one failure fewer: " + nonVotingReason + ".");
        publish("", new LeaderChanged(null, 0, false, "silent"));
        advanceSeconds(10);
        assertLogged("WARN Node 1 has had no leader for 10 s: no node has been elected yet.");
        nonVotingReason = null;
        publish("", new LeaderChanged(N2, 2, false, "heard"));
        advanceSeconds(100);
        assertLogged("INFO Node 1 follows node 2 (term 2).");
    }

    @Test
    void silentDatabaseIsNamedAsCause() {
        log.onElectionOpened("", now);
        publish("", new LeaderChanged(N1, 5, false, "won"));
        publish("", new Elected(5));
        advanceSeconds(1);
        assertLogged("INFO Node 1 is now the leader (token 5).");
        storeProblem = Optional.of("the database has not answered for 3 s");
        publish("", new Revoked(5, ElectionNotice.Reason.QUORUM_LOST));
        advanceSeconds(2);
        assertLogged(
                "INFO Node 1 is no longer the leader (token 5): the database has not answered for 3 s.",
                "WARN Node 1: the database has not answered for 3 s");
        storeProblem = Optional.empty();
        advanceSeconds(2);
        assertLogged("INFO Node 1: the lease store is available again.");
    }

    @Test
    void wrongWallClockIsReportedAtOnceAndThenHourly() {
        clockProblem = Optional.of("the wall clock of n1 is 24 h ahead of the cluster's time");
        advanceSeconds(1);
        assertLogged("WARN Node 1: " + clockProblem.get() + ". Check the time service (NTP).");
        advanceMinutes(59);
        assertLogged();
        advanceMinutes(1);
        assertLogged("WARN Node 1: " + clockProblem.get() + ". Check the time service (NTP).");
        clockProblem = Optional.empty();
        advanceSeconds(10);
        assertLogged("INFO Node 1: the wall clocks of all nodes agree again.");
    }

    @ParameterizedTest
    @CsvSource({"100, ''", "99, ''", "97, 3.0 % slower", "103, 3.0 % faster"})
    void leaderWhoseClockRunsTooFastOrTooSlowlyIsReportedOnce(long percent, String drift) {
        for (long tenth = 0; tenth < 200; tenth++) {
            log.onHeartbeat(N2, tenth * percent * SECOND / 1_000, now + tenth * SECOND / 10);
        }
        assertThat(lines)
                .hasSize(drift.isEmpty() ? 0 : 1)
                .allMatch(line -> line.startsWith("WARN Node 1: the clock of node 2 has been running " + drift
                        + " than this node's clock. A difference above 2.0 %"));
    }

    @Test
    void onlyTheFirstLoggedNoticeAsksForAFlush() {
        assertThat(log.queueNotice("", new ElectionNotice.Trusted(N2), now)).isFalse();
        assertThat(log.queueNotice("", new Elected(1), now)).isTrue();
        assertThat(log.queueNotice("", new Elected(2), now)).isFalse();
        log.flush();
        assertThat(log.queueNotice("", new Elected(3), now)).isTrue();
    }

    @Test
    void transferNamesTheTargetThatTookOverInThatElection() {
        publish("duty", new Revoked(5, ElectionNotice.Reason.HANDED_OFF));
        publish("other", new ElectionNotice.HandOffEnded(N2, true, ""));
        publish("duty", new ElectionNotice.HandOffEnded(N2, false, "timeout"));
        publish("duty", new ElectionNotice.HandOffEnded(N3, true, ""));
        log.flush();
        assertLogged("INFO Node 1 is no longer the leader in 'duty' (token 5): it transferred leadership to node 3.");
    }

    @Test
    void restoredDirectoryOfAPeerIsNoWarningBecauseAMoveLooksTheSame() {
        publish("", new ElectionNotice.DiskReturned(N2));
        log.flush();
        assertThat(lines)
                .singleElement()
                .asString()
                .startsWith("INFO Node 1: the data directory of node 2 may have been restored");
    }

    @Test
    void onlyPresentVotersAreMissed() {
        links.put(N3, "connection refused");
        log.changeMembers(Roster.of(2), true);
        advanceMinutes(3);
        assertLogged("INFO Node 1: the voters are now nodes 1 and 2.");
        log.changeMembers(Roster.of(3), true);
        advanceMinutes(2);
        assertThat(lines).endsWith("WARN Node 1: node 3 has been unavailable for 60 s" + REFUSED);
    }

    /** The last two rows are slow starts. */
    @ParameterizedTest
    @CsvSource({"600, 600, 1", "15, 15, 1", "9, 9, 0", "40, 5, 0"})
    void pausesThatKeepCostingLeadersGetOneWarningThatBlamesNoLink(int pausing, int losing, int warnings) {
        for (int second = 0; second < pausing; second++) {
            pauses.observe(now - SECOND / 2, now);
            hearsay = second >= 2 ? Optional.of(N3) : Optional.empty();
            if (second < losing) {
                publish("", new LeaderChanged(null, 0, false, "silent"));
                publish("", new LeaderChanged(N3, second + 1, false, "heard"));
            }
            advanceSeconds(1);
        }
        hearsay = Optional.empty();
        advanceSeconds(100);
        assertThat(lines)
                .filteredOn(line -> line.startsWith("WARN"))
                .hasSize(warnings)
                .allMatch(line -> line.contains("this process was paused") && line.contains("raise the timeout"));
    }

    @Test
    void endOfALeaseBelowTheTimeoutIsExplainedOnce() {
        limits = new PauseLimits(3 * SECOND, SECOND / 2);
        for (int token = 1; token <= 2; token++) {
            publish("", new ElectionNotice.Revoked(token, ElectionNotice.Reason.QUORUM_LOST));
            advanceSeconds(1);
        }
        assertThat(lines)
                .filteredOn(line -> line.startsWith("WARN"))
                .singleElement()
                .asString()
                .contains("shorter than both the timeout (3000 ms) and the lease (500 ms)");
    }

    @Test
    void pausesThatCostNoLeaderHideNoOtherWarning() {
        for (int second = 0; second < 30; second++) {
            pauses.observe(now - SECOND / 5, now);
            if (second == 5) {
                hearsay = Optional.of(N3);
                slowness = Optional.of("a round trip takes 2000 ms");
            }
            advanceSeconds(1);
        }
        assertThat(lines)
                .hasSize(2)
                .anyMatch(line -> line.contains("Check the link"))
                .anyMatch(line -> line.contains("a round trip"));
    }
}
