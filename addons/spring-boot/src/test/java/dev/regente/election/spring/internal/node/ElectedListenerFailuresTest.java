package dev.regente.election.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Lead;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "fails" and "works" are elections. A number is a delay in minutes, which passes at "waits". */
class ElectedListenerFailuresTest {
    private final List<String> events = new ArrayList<>();
    private CompletableFuture<Void> timer = new CompletableFuture<>();
    private boolean leads;
    private final ElectedListenerFailures failures =
            new ElectedListenerFailures(() -> events.add("steps-down"), () -> {}, delay -> {
                events.add(Long.toString(delay.toMinutes()));
                timer = new CompletableFuture<>();
                return timer;
            });

    @ParameterizedTest
    @CsvSource({
        "works waits, ''",
        "fails, throws",
        "fails fails waits fails waits fails, throws 1 steps-down 2 steps-down 4",
        "fails fails fails works waits fails fails, throws 1 2 throws 1",
        "fails fails expires waits, throws 1",
        "fails fails works waits, throws 1"
    })
    void stepsDownAtOnceAndThenAfterAGrowingDelay(String steps, String expected) {
        for (String step : steps.split(" ", -1)) {
            switch (step) {
                case "waits" -> timer.complete(null);
                case "expires" -> leads = false;
                default -> elect(step.equals("fails"));
            }
        }
        assertThat(String.join(" ", events)).isEqualTo(expected);
    }

    @Test
    void delayEndsAtOneDay() {
        for (int i = 0; i < 15; i++) {
            elect(true);
        }
        assertThat(events).endsWith("1024", "1440", "1440", "1440");
    }

    private void elect(boolean fails) {
        failures.onRevoked();
        leads = true;
        try {
            failures.callListeners(Lead.of(1, () -> leads), () -> {
                if (fails) {
                    throw new LinkageError("no chat\nservice");
                }
            });
        } catch (LinkageError e) {
            events.add("throws");
        }
        assertThat(failures.describeFailure().orElse("")).isEqualTo(fails ? "java.lang.LinkageError: no chat" : "");
    }
}
