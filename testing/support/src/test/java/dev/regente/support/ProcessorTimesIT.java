package dev.regente.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ProcessorTimesIT {
    private static Duration readTime(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Returns the processor seconds of this JVM's descendants, with an error of a few ticks. */
    private static double readSecondsOfDescendants() {
        return ProcessorTimes.readProcessorSeconds()
                - readTime(ProcessHandle.current()).toMillis() / 1000.0;
    }

    @Test
    void childCountsWhileItRunsAndAfterItHasExited() throws Exception {
        double before = readSecondsOfDescendants();
        Process child = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
        try {
            Await.await("the child's work", () -> readTime(child.toHandle()).toMillis() >= 500);
            assertThat(readSecondsOfDescendants() - before).isGreaterThan(0.3);
        } finally {
            Programs.kill(child);
        }
        assertThat(readSecondsOfDescendants() - before).isGreaterThan(0.3);
    }
}
