package dev.regente.election.spring.internal.groups;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A wait needs the stacks of the running work only to find an exit of the process. */
class RunningWorkIT {
    @Test
    void waitOfATransferTakesNoStack() throws Exception {
        RunningWork work = new RunningWork();
        Thread job = new Thread(() -> work.tryBeginWork("report")) {
            @Override
            public StackTraceElement[] getStackTrace() {
                throw new AssertionError("the wait takes a stack");
            }
        };
        job.start();
        job.join();
        work.awaitEnd(Duration.ofMillis(1), Thread.currentThread(), () -> true);
        assertThat(work.runningWorkNames()).containsExactly("report");
    }

    static final class ExitingJob {
        public static void main(String[] arguments) {
            RunningWork work = new RunningWork();
            Runnable shutdown = () -> work.awaitEnd(Duration.ofMinutes(10), Thread.currentThread(), () -> true);
            Runtime.getRuntime().addShutdownHook(new Thread(shutdown));
            work.tryBeginWork("report");
            System.exit(3);
        }
    }

    @Test
    void shutdownDoesNotWaitForTheJobThatExits() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), ExitingJob.class.getName())
                .start();
        try {
            await(() -> !process.isAlive());
            assertThat(process.exitValue()).isEqualTo(3);
        } finally {
            process.destroyForcibly();
        }
    }
}
