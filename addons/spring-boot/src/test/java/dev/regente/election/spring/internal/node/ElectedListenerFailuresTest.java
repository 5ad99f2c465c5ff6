package dev.regente.election.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Lead;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "fails" and "works" are elections. A number is a delay in seconds, which passes at "waits". */
class ElectedListenerFailuresTest {
    private final List<String> events = new ArrayList<>();
    private CompletableFuture<Void> timer = new CompletableFuture<>();
    private boolean leads;
    private boolean hasComponents;
    private final ElectedListenerFailures failures =
            new ElectedListenerFailures(() -> events.add("steps-down"), () -> hasComponents, () -> {}, delay -> {
                events.add(Long.toString(delay.toSeconds()));
                timer = new CompletableFuture<>();
                return timer;
            });

    @ParameterizedTest
    @CsvSource({
        "works waits, ''",
        "fails, throws",
        "fails fails waits fails waits fails, throws 2 steps-down 4 steps-down 8",
        "fails fails waits fails works waits fails fails, throws 2 steps-down 4 throws 2",
        "fails fails fails expires waits fails, throws 2 2 2",
        "fails fails expires waits, throws 2",
        "fails fails works waits, throws 2"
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

    @ParameterizedTest
    @CsvSource({"false, throws 2 4 8 16 32 60 60, 60 60", "true, throws 60 120 240, 61440 86400 86400 86400"})
    void delayEndsAtOneMinuteOrWithComponentsAtOneDay(boolean withComponents, String first, String last) {
        hasComponents = withComponents;
        for (int i = 0; i < 15; i++) {
            elect(true);
            timer.complete(null);
        }
        assertThat(String.join(" ", events).replace(" steps-down", ""))
                .startsWith(first)
                .endsWith(last);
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
