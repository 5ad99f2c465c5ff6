package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A search triggers the failure detector of a wrong kernel, or names the option that would. */
@Tag("slow")
class ExploreDetectorTest extends CommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        detector: perfect                    | --crashes=1            | 1 | VIOLATED
        detector: perfect                    | --wipes=1              | 1 | VIOLATED
        detector: perfect, down: [3]         | --crashes=0            | 1 | VIOLATED
        detector: { eventually-perfect: 1s } | --crashes=0            | 1 | VIOLATED
        detector: perfect                    | --crashes=1 --links=0  | 2 | leave --links out
        detector: perfect                    | --crashes=0            | 0 | add --crashes 1
        detector: timeout                    | --crashes=1            | 0 | add --ticks 3
        detector: timeout                    | --crashes=1 --timers=0 | 0 | raise --timers
        detector: timeout                    | --crashes=1 --ticks=3  | 1 | VIOLATED
        """)
    void wrongKernelIsNotCleared(String cluster, String options, int status, String text, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(
                folder.resolve("a.yaml"), "cluster: { algorithm: class:edu.example.Usurps, " + cluster + " }");
        Path failures = folder.resolve("failures");
        assertThat(sim(Stream.concat(
                                Stream.of("explore", file.toString(), "--failures=" + failures),
                                Stream.of(options.split(" ")))
                        .toArray(String[]::new)))
                .isEqualTo(status);
        assertThat(out.toString() + err).contains(text).doesNotContain("all held");
        if (status == 1) {
            try (Stream<Path> saved = Files.list(failures)) {
                assertThat(sim("replay", saved.findFirst().orElseThrow().toString()))
                        .isEqualTo(1);
                assertThat(out.toString()).contains("the same as recorded");
            }
        }
    }
}
