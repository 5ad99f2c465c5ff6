package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.files.RunFiles;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The recordings of all releases run on today's kernels. This module has all the systems that they name. */
@Tag("slow")
class ReleasedRunsTest {
    private static final String RELEASED = "src/test/resources/released";

    static List<Path> listRecordings() throws IOException {
        try (Stream<Path> core = Files.walk(Path.of("../core", RELEASED));
                Stream<Path> sales = Files.walk(Path.of(RELEASED))) {
            return Stream.concat(core, sales)
                    .filter(file -> file.toString().endsWith(".run"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("listRecordings")
    void recordingRunsAndNamesItsReleaseIfTheRunDiffers(Path file) throws IOException {
        RunFile recorded = RunFiles.load(file);

        Replay.Result replay = Replay.replayAndCompare(new ScenarioRun(recorded.scenario()), recorded, List.of());

        String differences = String.join("\n", replay.differences());
        assertThat(recorded.program()).contains(file.getParent().getFileName().toString());
        if (!replay.outcome().fingerprint().equals(recorded.fingerprint())) {
            assertThat(differences).contains("Regente " + recorded.program() + " recorded the run");
        }
        if (replay.outcome().held() && !recorded.violation().equals(RunFile.NO_VIOLATION)) {
            assertThat(differences).contains("the recorded violation no longer occurs: " + recorded.violation());
        }
        if (recorded.violation().equals(RunFile.NO_VIOLATION)) {
            assertThat(replay.outcome().violations()).isEmpty();
        }
    }
}
