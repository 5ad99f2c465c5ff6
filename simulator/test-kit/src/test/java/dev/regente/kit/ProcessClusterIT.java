package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests a cluster of real processes that run a small program. */
class ProcessClusterIT {
    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    /** Prints its number, and then copies its input to its output until its parent ends. */
    static final class Echo {
        private Echo() {}

        public static void main(String[] args) throws IOException {
            System.out.println("here is " + args[0]);
            System.in.transferTo(System.out);
            System.err.println("the parent has ended");
        }
    }

    private ProcessCluster cluster(int size) throws IOException {
        return new ProcessCluster(
                        directory.resolve("logs"),
                        size,
                        id -> ProcessCluster.java(List.of("-Xmx16m"), Echo.class.getName(), List.of("" + id)))
                .listener((node, line) -> output.add(node + ": " + line));
    }

    private void awaitLine(String line) throws InterruptedException {
        assertThat(output.poll(5, TimeUnit.MINUTES)).isEqualTo(line);
    }

    /**
     * Linux takes the ids of threads and of processes from one range, which has only 32,768 numbers on many machines. This
     * test uses them up, which could confuse tests that run beside it.
     */
    @Test
    @EnabledOnOs(OS.LINUX)
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void clusterClosesAfterTheIdOfAKilledNodeWasGivenOutAgain() throws Exception {
        long ids = Long.parseLong(
                Files.readAllLines(Path.of("/proc/sys/kernel/pid_max")).get(0));
        assumeTrue(ids <= 65_536, "it would take too long to use up the process ids of this machine");
        ProcessCluster cluster = cluster(1);
        cluster.start(1);
        cluster.kill(1);
        Path reused = Path.of("/proc", Long.toString(cluster.process(1).pid()));
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            for (int i = 0; i < 3 * ids && !Files.exists(reused); i++) {
                Thread thread = new Thread(() -> {
                    if (Files.exists(reused)) {
                        end.join();
                    }
                });
                thread.start();
                thread.join(100);
            }
            assumeTrue(Files.exists(reused), "another process had the id, and has ended");

            assertThatThrownBy(() -> cluster.resume(1)).hasMessageContaining("node 1 is not running");
            CompletableFuture.runAsync(cluster::close, Thread.ofPlatform()::start)
                    .get(1, TimeUnit.MINUTES);
        } finally {
            end.complete(null);
        }
    }

    @Test
    void nodesAreStartedKilledPausedAndResumed() throws Exception {
        ProcessCluster cluster = cluster(2);
        try (cluster) {
            assertThat(cluster.ids()).containsExactly(1, 2);
            assertThat(cluster.runs(2)).isFalse();
            cluster.start(2);
            awaitLine("2: here is 2");
            assertThatThrownBy(() -> cluster.start(2)).isInstanceOf(IllegalStateException.class);
            ProcessHandle first = cluster.process(2);
            cluster.kill(2);
            assertThat(first.isAlive()).isFalse();
            assertThat(cluster.runs(2)).isFalse();
            cluster.startAll();
            assertThat(List.of(output.take(), output.take())).containsExactlyInAnyOrder("1: here is 1", "2: here is 2");
            if (ProcessCluster.canPause()) {
                cluster.pause(2);
                cluster.tell(2, "are you there?");
                cluster.tell(1, "and you?");
                awaitLine("1: and you?");
                cluster.resume(2);
                awaitLine("2: are you there?");
            }
            assertThat(cluster.lastLines(2)).startsWith("here is 2\nhere is 2");
        }
        assertThat(cluster.runs(1)).isFalse();
        assertThatThrownBy(() -> cluster.start(1)).isInstanceOf(IOException.class);
        cluster.deleteFiles();
        assertThat(directory.resolve("logs")).doesNotExist();
    }

    /** Waits until its parent ends. */
    static final class Orphan {
        private Orphan() {}

        public static void main(String[] args) throws InterruptedException {
            ProcessCluster.endWithParent();
            System.out.println("here");
            Thread.currentThread().join();
        }
    }

    @Test
    void serverEndsWithItsParent() throws Exception {
        List<String> command = ProcessCluster.java(List.of("-Xmx16m"), Orphan.class.getName(), List.of());
        Process process = new ProcessBuilder(command).start();
        assertThat(process.inputReader().readLine()).isEqualTo("here");
        // as the operating system does when the parent ends
        process.getOutputStream().close();
        assertThat(process.waitFor()).isEqualTo(1);
    }

    @Test
    void nodeCanBeStoppedAndUnstartedNodeIsReported() throws IOException, InterruptedException {
        try (ProcessCluster cluster = cluster(2)) {
            assertThatThrownBy(() -> cluster.process(2)).hasMessage("node 2 was never started");
            cluster.kill(2); // does nothing
            cluster.start(1);
            awaitLine("1: here is 1");
            cluster.stop(1);
            cluster.awaitEnd(1);
            assertThat(cluster.runs(1)).isFalse();
            if (ProcessCluster.canPause()) {
                assertThatThrownBy(() -> cluster.pause(1))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("kill -STOP");
            }
            cluster.deleteFiles();
            cluster.deleteFiles(); // nothing is left
        }
    }

    @Test
    void missingProgramIsReportedByName() throws IOException {
        try (ProcessCluster cluster = new ProcessCluster(directory, 1, id -> List.of("no-such-program"))) {
            assertThatThrownBy(() -> cluster.start(1)).hasMessageContaining("no-such-program");
            assertThat(cluster.lastLines(1)).isEmpty();
        }
    }

    @Test
    void javaCommandInheritsJvmOptionsAndAddsItsOwn() {
        List<String> command = ProcessCluster.java(List.of("-Xmx64m"), "Main", List.of("a"));
        assertThat(command).endsWith("-cp", System.getProperty("java.class.path"), "-Xmx64m", "Main", "a");
        assertThat(command.indexOf("-Xmx64m")).isGreaterThan(command.indexOf("-Xmx256m"));
        assertThat(command).noneMatch(word -> word.startsWith("-javaagent"));
    }
}
