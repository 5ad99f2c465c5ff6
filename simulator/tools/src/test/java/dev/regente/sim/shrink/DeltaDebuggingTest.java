package dev.regente.sim.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeltaDebuggingTest {
    @ParameterizedTest
    @CsvSource({"0, 1024", "1, 1024", "2, 512", "3, 256", "1000, 2"})
    void returnsTheSmallestFailingListWhenItsBudgetEnds(int budget, int size) {
        AtomicInteger tries = new AtomicInteger();

        List<Integer> left = DeltaDebugging.minimize(
                IntStream.range(0, 1024).boxed().toList(),
                some -> tries.incrementAndGet() > 0 && some.containsAll(List.of(3, 100)),
                () -> tries.get() < budget);

        assertThat(tries.get()).isLessThanOrEqualTo(budget);
        assertThat(left).contains(3, 100).hasSize(size);
    }
}
