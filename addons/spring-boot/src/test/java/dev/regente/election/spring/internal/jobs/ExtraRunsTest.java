package dev.regente.election.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.testing.FakeElection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each step takes 200 ms, and the delay is three steps. "call" and "return" are those of the scheduler, and "dropped" is a call that is too early. */
class ExtraRunsTest {
    private long now;
    private ExtraRuns first = new ExtraRuns(Duration.ofMillis(600), () -> now);
    private final FakeElection election = FakeElection.withoutLeader();
    private int runs;
    private int restarts;
    private boolean needsRetry;

    @ParameterizedTest
    @CsvSource({
        "call return lead wait wait, 1",
        "call return wait wait wait wait lead, 1",
        "call return lead follow dropped lead, 1",
        "call return follow wait lead, 1",
        "call return follow wait wait lead, 0",
        "call return follow wait wait call return lead, 0",
        "follow wait wait wait call return lead, 1",
        "lead wait wait, 0",
        "lead call wait, 0",
        "lead call run return wait, 0",
        "call return wait, 0",
        "call return lead dropped dropped dropped call run return call return, 1",
        "lead call run return call locked return dropped dropped dropped call return, 1",
        "call return lead wait wait wait call locked return dropped, 2",
        "daily call return lead dropped dropped dropped dropped dropped call return, 1"
    })
    void skippedMethodRunsOnceOnTheLeader(String steps, int expectedRuns) {
        for (String step : steps.split(" ", -1)) {
            switch (step) {
                case "call" -> assertThat(first.tryBeginSchedulerCall()).isTrue();
                case "dropped" -> assertThat(first.tryBeginSchedulerCall()).isFalse();
                case "locked" -> needsRetry = true;
                case "daily" -> first = new ExtraRuns(Duration.ofDays(1), () -> now);
                case "return" -> first.endSchedulerCall();
                case "run" -> first.markRun();
                case "lead" -> election.lead(election.leadership().term() + 1);
                case "follow" -> election.follow(2);
                default -> assertThat(step).isEqualTo("wait");
            }
            now += Duration.ofMillis(200).toNanos();
            first.runIfDue(election, () -> needsRetry, this::run, () -> restarts++);
        }
        assertThat(runs).isEqualTo(expectedRuns).isEqualTo(restarts);
    }

    private void run() {
        runs++;
        needsRetry = false;
        first.markRun();
        var scheduler = CompletableFuture.supplyAsync(first::tryBeginSchedulerCall, call -> new Thread(call).start());
        assertThat(scheduler.join()).as("the scheduler's call overlaps").isFalse();
    }
}
