package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.platform.NanoClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClockJumpGraceTest {
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final Lead lead = new Lead(7, NanoClock.nanos() + 10 * HOUR);
    private final List<Long> told = new ArrayList<>();
    private final List<Duration> left = new ArrayList<>();
    private final List<CompletableFuture<Void>> answers = new ArrayList<>();
    private final ClockJumpGrace grace = create((jump, leaseLeft) -> {
        left.add(leaseLeft);
        answers.add(new CompletableFuture<>());
        return answers.get(answers.size() - 1);
    });

    private ClockJumpGrace create(ClockJumpHandler handler) {
        return new ClockJumpGrace(handler, Runnable::run, told::add);
    }

    @Test
    void leadershipEndsAtOnceButKernelIsToldWhenWorkHasStopped() {
        grace.onJump(HOUR, lead);
        assertThat(lead.isValid()).isFalse();
        grace.onJump(2 * HOUR, null);
        assertThat(left.get(0)).isBetween(Duration.ofHours(8), Duration.ofHours(9));
        assertThat(left.get(1)).isBetween(Duration.ofHours(6), Duration.ofHours(7));

        answers.get(0).complete(null);
        assertThat(grace.isWaiting()).isTrue();
        assertThat(told).isEmpty();
        answers.get(1).complete(null);
        assertThat(grace.isWaiting()).isFalse();
        assertThat(told).containsExactly(3 * HOUR);
    }

    @Test
    void jumpBeyondTheLeaseLeavesNoTime() {
        grace.onJump(11 * HOUR, lead);
        assertThat(left).containsExactly(Duration.ZERO);
        assertThat(told).containsExactly(11 * HOUR);
    }

    @Test
    void kernelIsToldAtOnceWithoutLeadershipOrWorkingHandler() {
        grace.onJump(1, null);
        create(null).onJump(2, lead);
        create((jump, leaseLeft) -> {
                    throw new IllegalStateException("a failure that the test provokes");
                })
                .onJump(3, lead);
        assertThat(left).isEmpty();
        assertThat(told).containsExactly(1L, 2L, 3L);
    }
}
