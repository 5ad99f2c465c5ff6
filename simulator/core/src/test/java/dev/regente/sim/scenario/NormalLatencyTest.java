package dev.regente.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Latency;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NormalLatencyTest {
    /** Cut off at its mean, the distribution is half-normal, with a mean of 0.798 deviations. Zeros would halve that. */
    @Test
    void negativeDrawIsRepeated() {
        Choices.Stream stream = Choices.unrecorded(1).stream("latency");
        Latency latency = new Latency.Normal(0, 1_000_000);
        LongSummaryStatistics drawn =
                LongStream.generate(() -> latency.draw(stream)).limit(10_000).summaryStatistics();
        assertThat(drawn.getMin()).isPositive();
        assertThat(drawn.getAverage()).isBetween(760_000.0, 840_000.0);
    }
}
