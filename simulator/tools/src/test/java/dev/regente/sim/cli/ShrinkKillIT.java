package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.files.RunFiles;
import dev.regente.sim.replay.FailingRuns;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A killed {@code shrink} command leaves a complete file. */
class ShrinkKillIT {
    @TempDir
    Path folder;

    @Test
    void killedShrinkLeavesAReplayableFile() throws IOException, InterruptedException {
        Path file = folder.resolve("failing.run");
        RunFile recorded = FailingRuns.named("no-stale-writes").file();
        RunFiles.save(recorded, file);
        Path best = folder.resolve("best.run");
        Process shrinking = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SimCommand.class.getName(),
                        "shrink",
                        file.toString(),
                        "--out",
                        best.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("out.txt").toFile())
                .start();
        try {
            for (int i = 0; i < 6_000 && !Files.exists(best) && shrinking.isAlive(); i++) {
                shrinking.waitFor(10, TimeUnit.MILLISECONDS);
            }
        } finally {
            shrinking.destroyForcibly();
        }
        assertThat(shrinking.waitFor(30, TimeUnit.SECONDS)).isTrue();
        RunFile saved = RunFiles.load(best);
        Replay.Result again = Replay.replayAndCompare(saved, line -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(again.outcome().firstFailure()).startsWith("no-stale-writes");
        assertThat(saved.choices().size())
                .isLessThanOrEqualTo(recorded.choices().size());
        try (Stream<Path> files = Files.list(folder)) {
            List<String> names = files.map(each -> each.getFileName().toString())
                    .filter(name -> name.endsWith(".run"))
                    .toList();
            assertThat(names).containsExactlyInAnyOrder("failing.run", "best.run");
        }
    }
}
