package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs a scenario for each defect that was found and fixed. The first comment of the file describes the defect. */
class ElectionRegressionTest {
    @TestFactory
    Stream<DynamicTest> fixedDefectsStayFixed() throws IOException {
        List<Path> files;
        try (Stream<Path> found = Files.list(Path.of("src/test/resources/regressions"))) {
            files = found.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
        assertThat(files).isNotEmpty();
        return files.stream()
                .map(file -> DynamicTest.dynamicTest(
                        file.getFileName().toString(),
                        () -> check(ScenarioYaml.read(file.toString(), Files.readString(file)))));
    }

    /** Some of the defects show only if all nodes begin their nominations at once. */
    private static void check(Scenario scenario) {
        GeneratedRun.check(scenario);
        GeneratedRun.check(scenario.with(scenario.cluster().withStagger(false)));
    }
}
