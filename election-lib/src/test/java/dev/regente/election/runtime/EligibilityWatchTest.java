package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.platform.ManualTimers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class EligibilityWatchTest {
    private static final long S = 1_000_000_000L;
    private static final LeadershipObjection NOT_YET =
            new LeadershipObjection("its eligibility check has not answered yet", false);
    private static final LeadershipObjection COLD = new LeadershipObjection("cold cache", false);

    private final ManualTimers timers = new ManualTimers();
    /** Calls of the check that no thread has started yet. */
    private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
    /** Results of the calls that the event loop has not handled yet. */
    private final ArrayDeque<Runnable> loop = new ArrayDeque<>();

    private final List<LeadershipObjection> answers = new ArrayList<>();
    private final Runnable recorder = this::recordAnswer;
    private Callable<LeadershipObjection> check = () -> LeadershipObjection.NONE;
    private final EligibilityWatch watch = new EligibilityWatch(
            "n1",
            new EligibilityWatch.Check(() -> check.call(), Duration.ofSeconds(1), Duration.ofSeconds(5)),
            timers,
            threads::add,
            loop::add);

    private void recordAnswer() {
        answers.add(watch.lastResult());
    }

    /** Runs the follower now, and whenever the answer changes. */
    private void follow(Runnable follower) {
        watch.addListener(follower);
        follower.run();
    }

    private void answer(Callable<LeadershipObjection> now) {
        check = now;
        threads.remove().run();
        loop.remove().run();
    }

    @Test
    void checkDoesNotRunWithoutFollowers() {
        timers.advance(10 * S);
        assertThat(threads).isEmpty();
    }

    @Test
    void nodeIsNotEligibleBeforeFirstAnswer() {
        follow(recorder);
        assertThat(answers).containsExactly(NOT_YET);
        assertThat(threads).hasSize(1);
        answer(() -> LeadershipObjection.NONE);
        assertThat(answers).containsExactly(NOT_YET, LeadershipObjection.NONE);
    }

    @Test
    void checkIsRepeatedAndOnlyChangesAreReported() {
        follow(recorder);
        answer(() -> LeadershipObjection.NONE);
        for (int i = 0; i < 3; i++) {
            timers.advance(S - 1);
            assertThat(threads).isEmpty();
            timers.advance(1);
            answer(() -> LeadershipObjection.NONE);
        }
        timers.advance(S);
        answer(() -> COLD);
        assertThat(answers).containsExactly(NOT_YET, LeadershipObjection.NONE, COLD);
    }

    @Test
    void hangingCheckIsAnObjectionAndIsNotStartedAgain() {
        follow(recorder);
        answer(() -> LeadershipObjection.NONE);
        timers.advance(S);
        threads.remove().run(); // its answer does not reach the loop yet
        timers.advance(5 * S - 1);
        assertThat(answers).hasSize(2);
        timers.advance(1);
        assertThat(answers.get(2))
                .isEqualTo(new LeadershipObjection("its eligibility check has not answered within 5000 ms", true));
        timers.advance(100 * S);
        assertThat(threads).isEmpty();
        loop.remove().run();
        assertThat(answers).last().isEqualTo(LeadershipObjection.NONE);
        timers.advance(S);
        assertThat(threads).as("asked again").hasSize(1);
    }

    @Test
    void checkWithoutThreadIsAnObjection() {
        follow(recorder);
        timers.advance(5 * S);
        assertThat(answers)
                .last()
                .isEqualTo(new LeadershipObjection(
                        "its eligibility check got no thread within 5000 ms: too many other checks are blocked", true));
    }

    @Test
    void failedCheckIsAnObjectionWithFirstLineOfError() {
        follow(recorder);
        answer(() -> {
            throw new SQLException("connection refused\nserver=10.0.0.9");
        });
        assertThat(answers)
                .last()
                .isEqualTo(new LeadershipObjection(
                        "its eligibility check failed: java.sql.SQLException: connection refused", true));
        timers.advance(S);
        answer(() -> {
            throw new NoClassDefFoundError("Driver");
        });
        assertThat(answers)
                .last()
                .extracting(LeadershipObjection::reason)
                .asString()
                .endsWith("NoClassDefFoundError: Driver");
        timers.advance(S);
        answer(() -> LeadershipObjection.NONE);
        assertThat(answers).last().isEqualTo(LeadershipObjection.NONE);
    }

    @Test
    void followersShareOneCheck() {
        List<LeadershipObjection> second = new ArrayList<>();
        Runnable other = () -> second.add(watch.lastResult());
        follow(recorder);
        answer(() -> LeadershipObjection.NONE);
        follow(other);
        assertThat(threads).isEmpty();
        assertThat(second).containsExactly(LeadershipObjection.NONE);
        watch.removeListener(recorder);
        timers.advance(S);
        answer(() -> COLD);
        assertThat(answers).hasSize(2);
        assertThat(second).hasSize(2);
    }

    @Test
    void checkStopsWithLastFollower() {
        follow(recorder);
        answer(() -> LeadershipObjection.NONE);
        watch.removeListener(recorder);
        timers.advance(10 * S);
        assertThat(threads).isEmpty();
    }

    /** An election is closed and opened again while its check hangs. */
    @Test
    void nextFollowerWaitsForHangingCall() {
        follow(recorder);
        watch.removeListener(recorder);
        answers.clear();
        follow(recorder);
        assertThat(threads).hasSize(1);
        timers.advance(5 * S);
        assertThat(answers).hasSize(2).first().isEqualTo(NOT_YET);
        answer(() -> LeadershipObjection.NONE);
        assertThat(answers).last().isEqualTo(LeadershipObjection.NONE);
    }

    @Test
    void invalidTimesAreRejected() {
        assertThatThrownBy(() -> new EligibilityWatch.Check(
                        () -> LeadershipObjection.NONE, Duration.ZERO, Duration.ofSeconds(5)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("time between two eligibility checks");
    }
}
