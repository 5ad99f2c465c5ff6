package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.platform.ManualTimers;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailureBackOffTest {
    private static final long MILLI = 1_000_000;

    private final ManualTimers timers = new ManualTimers();
    private String objection;
    private final FailureBackOff backOff = new FailureBackOff(timers, reason -> objection = reason);

    private void failWithPause(int seconds) {
        backOff.begin(
                new FailureBackOff.Failure("whileLeader", "java.io.IOException: 503", Duration.ofSeconds(seconds)));
    }

    private void pass(int millis, boolean hasLeader) {
        backOff.onLeaderChanged(hasLeader);
        timers.advance(millis * MILLI);
    }

    private void assertEndsAfter(int millis, boolean hasLeader) {
        pass(millis - 1, hasLeader);
        assertThat(objection).isEqualTo("whileLeader has failed");
        timers.advance(MILLI);
        assertThat(objection).isNull();
    }

    @Test
    void waitLastsWhileAnotherNodeLeads() {
        failWithPause(60);
        pass(100, false);
        assertEndsAfter(59_900, true);
    }

    @Test
    void waitEndsEarlyWithoutALeaderEvenIfOthersLeadBriefly() {
        failWithPause(60);
        pass(3_000, false);
        pass(50, true);
        assertEndsAfter(1_000, false);
    }

    @Test
    void shortWaitCountsFromTheEndOfTheLeadership() {
        failWithPause(1);
        timers.advance(10_000 * MILLI);
        assertEndsAfter(1_000, false);
    }

    @Test
    void explanationNamesTheExceptionAndTheTimeLeft() {
        Explanation follows = Explanation.of("follows", "leader", "n2", "term", 5);
        failWithPause(60);
        pass(1_500, false);
        assertThat(backOff.addDetails(follows).detail("backOffMillis")).contains("2500");
        pass(500, true);
        assertThat(backOff.addDetails(follows).toSentence())
                .endsWith(
                        "Its whileLeader task threw java.io.IOException: 503. Its wait after that failure ends in 58000 ms.");
        pass(58_000, true);
        assertThat(backOff.addDetails(follows)).isEqualTo(follows);
    }
}
