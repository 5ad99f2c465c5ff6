package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SupervisedThreadTest {
    private static final long LIMIT_MILLIS = 300_000;

    /** Each failure of a step reaches the handler once, before the next step; a handler that fails is called again. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "1, 1", "1, 5", "3, 2"})
    void failuresReachHandlerAndWorkGoesOn(int stepFailures, int handlerFailures) throws Exception {
        for (Failures kind : Failures.values()) {
            List<String> log = new CopyOnWriteArrayList<>();
            List<Integer> left = new ArrayList<>(List.of(1, 2, 3).subList(0, stepFailures));
            List<Integer> ofHandler = new ArrayList<>();
            SupervisedThread thread = new SupervisedThread(
                    "test",
                    () -> {
                        ofHandler.clear();
                        ofHandler.addAll(List.of(1, 2, 3, 4, 5).subList(0, handlerFailures));
                        kind.whileAny(left);
                        log.add("step");
                        return log.size() < stepFailures + 2;
                    },
                    e -> {
                        kind.whileAny(ofHandler);
                        log.add(e.getMessage());
                    });
            thread.start();
            assertThat(thread.awaitEnd(LIMIT_MILLIS)).isTrue();
            List<String> expected = new ArrayList<>(List.of("thrown by a test", "thrown by a test", "thrown by a test")
                    .subList(0, stepFailures));
            expected.addAll(List.of("step", "step"));
            assertThat(log).as(kind.name()).isEqualTo(expected);
        }
    }

    /** Only a lack of memory passes: all else would fail again, and for ever. */
    @ParameterizedTest
    @EnumSource(Failures.class)
    void taskIsCalledAgainOnlyWithoutMemory(Failures kind) {
        List<Integer> left = new ArrayList<>(List.of(1, 2, 3));
        Runnable insisting = () -> SupervisedThread.retryOnOutOfMemory(Long.MAX_VALUE, () -> kind.whileAny(left));
        if (kind == Failures.NO_MEMORY) {
            insisting.run();
            assertThat(left).isEmpty();
        } else {
            assertThatThrownBy(insisting::run).hasMessage("thrown by a test");
            assertThat(left).hasSize(2);
        }
    }
}
