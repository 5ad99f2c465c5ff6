package dev.regente.bench.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.sales.history.SaleCall;
import dev.regente.sim.sales.history.SaleCall.Answer;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChaosTestRunnerTest {

    @Test
    void longestGapIsMeasuredWithinGivenPeriod() {
        List<SaleCall> calls = LongStream.of(10, 20, 90, 100)
                .mapToObj(endNanos ->
                        SaleCall.ofRecord("a client", "s" + endNanos, 5, Answer.DONE, endNanos - 1, endNanos))
                .toList();
        assertThat(ChaosTestRunner.findLongestOutageNanos(calls, 15, 95)).isEqualTo(70);
        assertThat(ChaosTestRunner.findLongestOutageNanos(calls, 0, 15)).isEqualTo(10);
        assertThat(ChaosTestRunner.findLongestOutageNanos(calls, 100, 400)).isEqualTo(300);
    }
}
