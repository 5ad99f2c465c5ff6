package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorProbeTest {
    private static final long MILLISECOND = 1_000_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an idle machine, 3, 0, true",
        "one other thread on the processor, 3, 3, true",
        "one pause of the garbage collector, 40, 45, true",
        "two other threads, 3, 6, false",
        "a container with a tenth of a processor, 10, 90, false",
        "a suspended machine, 1, 3600000, false"
    })
    void findsSpareTimeUnlessTheThreadMostlyWaits(String machine, long runsMillis, long waitsMillis, boolean spare) {
        AtomicLong ran = new AtomicLong();
        long start = Long.MAX_VALUE - 5 * MILLISECOND; // the clock overflows meanwhile
        boolean found = ProcessorProbe.hasSpareTime(() -> {
            long own = ran.addAndGet(1_000);
            return start + own + own / (runsMillis * MILLISECOND) * waitsMillis * MILLISECOND;
        });
        assertThat(found).as(machine).isEqualTo(spare);
        assertThat(ran.get()).as("the probe's own cost").isLessThan((spare ? 61 : 13) * MILLISECOND);
    }
}
