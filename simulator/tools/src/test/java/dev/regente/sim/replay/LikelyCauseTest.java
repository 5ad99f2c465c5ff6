package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.run.RunFile;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replay that diverges names a version of Regente or Java only if it differs, and the user's kernel first. */
class LikelyCauseTest {
    /** The replay runs on Regente 0.4.0 and Java 21. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            process:mine | 0.4.0 | 21 | your kernel process:mine has changed [^;]*
            class:a.Mine | 0.3.0 | 21 | your kernel class:a.Mine [^;]*; less likely: Regente 0.3.0 recorded the run[^;]*
            bully        | 0.3.0 | 21 | Regente 0.3.0 recorded the run, and this is Regente 0.4.0
            bully        | 0.4.0 | 21 | the simulated code has changed [^;]*
            bully        |       | 17 | the simulated code [^;]*; less likely: Java 17 recorded the run, and this is Java 21
            """)
    void causesAreWhatMayHaveChanged(String algorithm, String version, String jdk, String expected) {
        var scenario = ScenarioYaml.read("test", "cluster: { algorithm: '" + algorithm + "' }");
        RunFile file = new RunFile(scenario, null, null, "none", null, version, jdk, List.of());
        assertThat(Replay.describeLikelyCause(file, "0.4.0", "21")).matches("likely cause: " + expected);
    }
}
