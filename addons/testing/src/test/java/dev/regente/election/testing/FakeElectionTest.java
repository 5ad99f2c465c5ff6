package dev.regente.election.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Lead;
import dev.regente.election.NotLeaderException;
import dev.regente.election.RevokeReason;
import dev.regente.election.Service;
import dev.regente.election.kernel.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class FakeElectionTest {
    @Test
    void exceptionOfTheTaskFailsTheGracefulStopEvenInALaterLeadership() throws Exception {
        RuntimeException bug = new IllegalStateException("a bug in the work");
        FakeElection election = FakeElection.leading().whileLeader(lead -> {
            if (lead.token() == FakeElection.TOKEN) {
                throw bug;
            }
        });
        assertThat(election.awaitTaskEnd(Duration.ofMinutes(5))).isTrue();
        election.lead(8);
        assertThatThrownBy(election::stopGracefully)
                .isInstanceOf(AssertionError.class)
                .hasCause(bug);
        assertThat(election.isLeader()).isFalse();
        election.lead(9).stopGracefully();
    }

    private final List<Long> ran = new ArrayList<>();

    @Test
    void taskRunsOnceForEachLeadershipAndNeverBesideAnother() throws Exception {
        BlockingQueue<String> work = new LinkedBlockingQueue<>();
        Semaphore mayReturn = new Semaphore(0);
        FakeElection election = FakeElection.leading().whileLeader(lead -> {
            work.add("begins " + lead.token());
            try {
                new Semaphore(0).acquire();
            } finally {
                mayReturn.acquireUninterruptibly();
                work.add("ends " + lead.token());
            }
        });
        assertThat(work.take()).isEqualTo("begins 7");
        election.lead(8);
        assertThat(election.awaitTaskEnd(Duration.ofMillis(20))).isFalse();
        mayReturn.release(2);
        assertThat(List.of(work.take(), work.take())).containsExactly("ends 7", "begins 8");
        assertThat(election.follow(2).awaitTaskEnd(Duration.ofMinutes(5))).isTrue();
        assertThat(work).containsExactly("ends 8");
    }

    @Test
    void onlyAFailingTaskEndsTheLeadership() throws Exception {
        FakeElection election = FakeElection.leading().whileLeader(lead -> {
            if (lead.token() > FakeElection.TOKEN) {
                throw new IllegalStateException("the work has failed");
            }
        });
        assertThat(election.awaitTaskEnd(Duration.ofMinutes(5)) && election.isLeader())
                .isTrue();
        assertThat(election.lead(8).awaitTaskEnd(Duration.ofMinutes(5)) && !election.isLeader())
                .isTrue();
    }

    @Test
    void failingOnElectedEndsTheLeadership() {
        List<RevokeReason> reasons = new ArrayList<>();
        FakeElection election = FakeElection.leading().onRevoked((lead, reason) -> reasons.add(reason));
        assertThatThrownBy(() -> election.onElected(lead -> {
                    throw new IllegalStateException("cannot open the queue");
                }))
                .hasMessage("cannot open the queue");
        assertThatThrownBy(() -> election.lead(8)).hasMessage("cannot open the queue");
        assertThat(election.isLeader()).isFalse();
        assertThat(reasons).containsExactly(RevokeReason.STEPPED_DOWN, RevokeReason.STEPPED_DOWN);
    }

    @Test
    void callbacksAlternateAndGetTheReason() {
        List<String> calls = new ArrayList<>();
        FakeElection election = FakeElection.leading()
                .onElected(lead -> calls.add("elected " + lead.token()))
                .onRevoked((lead, reason) -> calls.add(reason + " " + lead.token() + " " + lead.isValid()));

        election.lead(8)
                .follow(2)
                .loseLeader()
                .lead(10)
                .loseLeader(RevokeReason.CLOSED)
                .lead(11)
                .loseLeadAfter(0);

        assertThat(election.isLeader()).isFalse();
        assertThat(String.join(", ", calls))
                .isEqualTo("elected 7, RENEWED 7 false, elected 8, SUPERSEDED 8 false, "
                        + "elected 10, CLOSED 10 false, elected 11, QUORUM_LOST 11 false");
    }

    @Test
    void serviceIsThatOfTheLeader() {
        FakeElection election = FakeElection.following().advertise(2, "https://two.example.org");

        assertThat(election.leaderService().map(Service::address)).contains("https://two.example.org");
        assertThat(election.follow(3).leaderService()).isEmpty();
        assertThat(election.loseLeader().leaderService()).isEmpty();
    }

    @Test
    void leaderRunsWork() {
        FakeElection election = FakeElection.leading();
        election.runIfLeader(ran::add);
        assertThat(election.tryAsLeader(ran::add)).isTrue();
        assertThat(ran).containsExactly(7L, 7L);
        assertThat(election.leadership().self()).isTrue();
        assertThat(election.awaitLeader(Duration.ofDays(1)).term()).isEqualTo(7);
    }

    @Test
    void followerDoesNotRunWork() {
        FakeElection election = FakeElection.following();
        assertThat(election.tryAsLeader(ran::add)).isFalse();
        assertThatThrownBy(() -> election.runIfLeader(ran::add)).isInstanceOf(NotLeaderException.class);
        assertThat(ran).isEmpty();
        assertThat(election.leadership().leader()).contains(NodeId.of(2));
        assertThat(FakeElection.withoutLeader().leadership().leader()).isEmpty();
    }

    @Test
    void leadCanBeLostAndWonAgain() {
        FakeElection election = FakeElection.leading();
        Lead first = election.lead().orElseThrow();
        election.follow(3);
        assertThat(first.isValid()).isFalse();
        assertThat(election.leadership().term()).isEqualTo(8);
        assertThatThrownBy(() -> election.lead(8)).hasMessageContaining("larger than the current term 8");
        election.lead(9);
        assertThat(first.isValid()).isFalse();
        assertThat(election.isLeader()).isTrue();
        assertThat(election.loseLeader().leadership().leader()).isEmpty();
    }

    @Test
    void leadEndsAfterGivenNumberOfChecks() {
        FakeElection election = FakeElection.leading().loseLeadAfter(2);
        Lead lead = election.lead().orElseThrow();
        assertThat(lead.isValid()).isTrue();
        assertThat(lead.isValid()).isFalse();
        assertThat(election.tryAsLeader(ran::add)).isFalse();
        assertThat(election.leadership().leader()).isEmpty();
    }

    @Test
    void clockIsAheadAsTheTestSays() {
        FakeElection election = FakeElection.leading();
        assertThat(election.clockOffset()).isEmpty();
        assertThat(election.clockAhead(Duration.ofDays(1)).clockOffset()).contains(Duration.ofDays(1));
    }

    @Test
    void gracefulStopFailsForATaskThatWaitsForTheEndOfItsLeadership() throws Exception {
        FakeElection election = FakeElection.leading().whileLeader(lead -> {
            while (lead.isValid()) {
                Thread.onSpinWait();
            }
        });
        assertThatThrownBy(() -> election.stopGracefully(RevokeReason.CLOSED, Duration.ofMillis(50)))
                .hasMessageContaining("has not returned within 50 ms");
        assertThat(election.awaitTaskEnd(Duration.ofMinutes(5))).isTrue();
    }

    @Test
    void gracefulStopShowsWhatTheCleanUpThrows() {
        IOException failure = new IOException("the last flush has failed");
        FakeElection election = FakeElection.leading().whileLeader(lead -> {
            while (!lead.isStopRequested()) {
                Thread.onSpinWait();
            }
            throw failure;
        });
        assertThatThrownBy(election::stopGracefully)
                .isInstanceOf(AssertionError.class)
                .hasCause(failure);
        assertThat(election.isLeader()).isFalse();
    }

    @Test
    void allHooksRunDespiteAFailureAndALateOneRunsAtOnce() throws Exception {
        Lead lead = FakeElection.leading().lead().orElseThrow();
        lead.onStop(() -> ran.add(1L));
        lead.onStop(() -> Long.parseLong("no number"));
        lead.onStop(() -> ran.add(2L));
        assertThatThrownBy(lead.requestStop()::close).isInstanceOf(NumberFormatException.class);
        assertThatThrownBy(() -> lead.onStop(() -> ran.add(3L))).isInstanceOf(InterruptedException.class);
        assertThat(ran).containsExactly(2L, 1L, 3L);
    }

    @Test
    void onlyAShutdownSetsTheLeavingFlag() throws Exception {
        FakeElection election = FakeElection.leading();
        Lead earlier = election.lead().orElseThrow();
        election.stopGracefully(RevokeReason.HANDED_OFF, Duration.ofMinutes(5));
        assertThat(earlier.isLeaving()).isFalse();
        election.loseLeader(RevokeReason.CLOSED);
        assertThat(earlier.isLeaving()).isTrue();

        BlockingQueue<Boolean> seen = new LinkedBlockingQueue<>();
        election.lead(8).whileLeader(lead -> {
            lead.onStop(() -> seen.add(lead.isLeaving() && lead.isValid()));
            seen.add(lead.isLeaving());
        });
        assertThat(seen.take()).isFalse();
        election.stopGracefully();
        assertThat(seen).containsExactly(true);
    }
}
