package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.runtime.AdviceLog.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class AdviceLogTest {
    private static final Map<String, Advice> ABSENT = Map.of("absent", Advice.routine("waits", "is stuck"));

    private final List<String> lines = new ArrayList<>();
    private int second;
    private final AdviceLog log = new AdviceLog((level, line) -> lines.add(second + " " + level + " " + line));

    private boolean runFor(int seconds, IntFunction<Map<String, Advice>> present) {
        boolean isBusy = false;
        for (int end = second + seconds; second < end; second++) {
            isBusy = log.update(present.apply(second), second * 1_000_000_000L);
        }
        return isBusy;
    }

    @Test
    void lastingStateIsLoggedOnceAndWarnedOfOnce() {
        runFor(600, any -> ABSENT);
        assertThat(lines).containsExactly("2 INFO waits", "60 WARN is stuck");
    }

    @Test
    void passingStatesAreNotLogged() {
        runFor(1, any -> ABSENT);
        assertThat(runFor(20, any -> Map.of())).isFalse();
        assertThat(lines).isEmpty();
    }

    @Test
    void restartsThatAreApartGetNoWarning() {
        runFor(600, now -> now % 60 < 45 ? ABSENT : Map.of());
        assertThat(lines).isNotEmpty().noneMatch(line -> line.contains("WARN"));
    }

    @Test
    void flappingLinkDoesNotPostponeTheWarning() {
        runFor(600, now -> now % 7 < 4 ? Map.of("absent", Advice.routine("waits " + now, "is stuck")) : Map.of());
        assertThat(lines).containsExactly("63 WARN is stuck");
    }

    @Test
    void urgentAdviceKeepsItsLevel() {
        runFor(600, any -> Map.of("hold", Advice.urgent(AdviceLog.Level.ERROR, "stopped")));
        assertThat(lines).containsExactly("2 ERROR stopped");
    }
}
