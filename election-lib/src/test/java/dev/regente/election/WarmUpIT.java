package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
    void warmUpThatIsNoLongerWantedEndsQuietly() {
        assertThat(new JvmWarmUp(Duration.ofMillis(1), () -> false).runPracticeFailovers(Algorithm.BULLY))
                .isZero();
    }
}
