package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.runtime.CapturedLog;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class WarmUpIT {
    /** A warm-up without a failover would warm up nothing, and nobody would notice. */
    @ParameterizedTest
    @EnumSource
    void electsOneLeaderAfterTheOther(Algorithm algorithm) throws Exception {
        await(() -> new JvmWarmUp(Duration.ofMillis(150), () -> true).runPracticeFailovers(algorithm) >= 3);
    }

    @Test
    void explicitWarmUpElectsLeadersAndStopsItsThreads() throws Exception {
        // other test classes may have run in this JVM
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        await(() -> ElectionControl.rehearse(Duration.ofMillis(200)) > 0);
        // one that took too long ends after its call
        await(
                () -> Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> !before.contains(thread))
                        .noneMatch(thread -> thread.getName().matches(".*-(loop|warm-up)")),
                () -> "the end of " + Thread.getAllStackTraces().keySet());
    }

    @Test
    void automaticWarmUpWaitsForSpareProcessorTime() throws Exception {
        AtomicInteger probes = new AtomicInteger();
        JvmWarmUp untilSecondProbe = new JvmWarmUp(Duration.ofMillis(1), () -> probes.get() < 2);
        assertThat(untilSecondProbe.runWhenIdle(Algorithm.BULLY, Duration.ZERO, () -> probes.incrementAndGet() < 0))
                .as("leaders on a machine that stays busy")
                .isZero();
        assertThat(probes).hasValue(2);

        await(() -> new JvmWarmUp(Duration.ofMillis(1), () -> true)
                        .runWhenIdle(Algorithm.BULLY, Duration.ZERO, () -> probes.incrementAndGet() > 3)
                > 0);
    }

    @ParameterizedTest
    @CsvSource({"6, 0", "7, 1", "50, 1"})
    void warmUpThatKeepsWaitingSaysSoOnce(int busyProbes, int lines) throws Exception {
        AtomicInteger probes = new AtomicInteger();
        try (CapturedLog log = new CapturedLog(JvmWarmUp.class, "LOG")) {
            new JvmWarmUp(Duration.ofMillis(1), () -> probes.get() < busyProbes)
                    .runWhenIdle(Algorithm.BULLY, Duration.ZERO, () -> probes.incrementAndGet() < 0);
            assertThat(log.lines)
                    .filteredOn(line -> line.startsWith("info: the JVM warm-up is still waiting"))
                    .hasSize(lines);
        }
    }

    @Test
    void warmUpThatIsNoLongerWantedEndsQuietly() {
        assertThat(new JvmWarmUp(Duration.ofMillis(1), () -> false).runPracticeFailovers(Algorithm.BULLY))
                .isZero();
    }
}
