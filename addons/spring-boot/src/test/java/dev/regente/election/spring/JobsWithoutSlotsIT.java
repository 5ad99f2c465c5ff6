package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests which jobs may start although their runs cannot be recorded. */
class JobsWithoutSlotsIT {
    static class NotScheduling {
        @Scheduled(cron = "0 0 2 * * *")
        @LeaderOnly
        public void run() {}
    }

    @EnableScheduling
    static class Nightly extends NotScheduling {}

    @EnableScheduling
    static class Delayed {
        @Scheduled(fixedDelay = 60_000)
        @LeaderOnly
        public void run() {}
    }

    @EnableScheduling
    static class Mixed {
        @Scheduled(cron = "0 0 2 * * *")
        @Scheduled(fixedDelay = 60_000)
        @LeaderOnly
        public void run() {}
    }

    @EnableScheduling
    static class Split extends Delayed {
        @Scheduled(cron = "0 0 2 * * *")
        @LeaderOnly
        public void runAtNight() {}
    }

    @ParameterizedTest
    @CsvSource({
        // the job, the number of peers, whether there is a store; the remedy if the start is refused
        "Nightly, 3, false, set regente.slots",
        "Nightly, 3, true,",
        "Nightly, 1, false,",
        "NotScheduling, 3, false,",
        "Delayed, 3, false,",
        "Mixed, 3, true, split it into two methods",
        "Mixed, 1, true,",
        "Split, 3, true,"
    })
    void startIsRefusedIfAChangeOfTheLeaderCouldCostARun(
            String job, int peers, boolean hasStore, String remedy, @TempDir Path directory) throws Exception {
        Class<?> beans = Class.forName(JobsWithoutSlotsIT.class.getName() + "$" + job);
        String[] properties = {
            "regente.database=false",
            "regente.peers=" + LoopbackPorts.peers(peers),
            "regente.data=" + directory.resolve("data"),
            (hasStore ? "regente.slots=" : "unused=") + directory.resolve("slots")
        };
        try (Instances instances = new Instances()) {
            Throwable refusal = catchThrowable(() -> instances.start("a", List.of(beans), properties));
            if (remedy == null) {
                assertThat(refusal).isNull();
            } else {
                assertThat(refusal).hasMessageContainingAll("run could miss or repeat a run", remedy);
            }
        }
    }
}
