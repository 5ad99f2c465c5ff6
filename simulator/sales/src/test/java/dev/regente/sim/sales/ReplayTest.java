package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays recorded runs: those that once failed ({@code src/test/resources/regressions}), and the one that {@code
 * -Dregente.run=FILE} names, whose trace goes to {@code FILE.trace}.
 */
@Tag("slow")
class ReplayTest {

    @TestFactory
    List<DynamicTest> recordedRunsBreakNothing() throws IOException, URISyntaxException {
        List<DynamicTest> tests = new ArrayList<>();
        Path regressions = Path.of(
                        ReplayTest.class.getResource("/regressions/README.md").toURI())
                .getParent();
        try (Stream<Path> files = Files.list(regressions)) {
            files.filter(file -> file.toString().endsWith(".run")).sorted().forEach(file -> tests.add(replay(file)));
        }
        String named = System.getProperty("regente.run");
        if (named != null) {
            tests.add(replay(Path.of(named)));
        }
        tests.add(DynamicTest.dynamicTest("a fresh run replays to the last bit", ReplayTest::freshRunReplays));
        return tests;
    }

    private static void freshRunReplays() {
        RunFile file = RunFile.of(GeneratedRun.check(new ReplicaSystem(), SalesScenarios.replicas("mixed", 3, 7)));
        Replay.Result again = Replay.replayAndCompare(file, line -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(again.outcome().violations()).isEmpty();
    }

    private static DynamicTest replay(Path file) {
        return DynamicTest.dynamicTest(file.getFileName().toString(), () -> {
            List<String> trace = new ArrayList<>();
            Replay.Result result = Replay.replayAndCompare(RunFiles.load(file), trace::add);
            if (file.toString().equals(System.getProperty("regente.run"))) {
                Files.write(Path.of(file + ".trace"), trace);
            }
            assertThat(result.outcome().violations())
                    .as("%s", result.differences())
                    .isEmpty();
        });
    }

    /** Files recorded with the released versions must replay in every later build. */
    @Test
    void runsHaveTheFingerprintsOfReleases() {
        // has messages of classes that were renamed since
        assertThat(fingerprint(new ReplicaSystem(), SalesScenarios.replicas("returns", 3, 2)))
                .isEqualTo("e36a43858eb578d3a465a7bf5a233599");
        // of 0.5.0: the copy of an empty log returns, which earlier releases wrongly allowed to vote at once
        assertThat(fingerprint(new ReplicaSystem(), SalesScenarios.replicas("returns", 3, 1)))
                .isEqualTo("90aeea3110b1301c51c047204c371ac7");
        assertThat(fingerprint(new ReplicaSystem(), SalesScenarios.replicas("mixed", 3, 1)))
                .isEqualTo("980d19e20cd60d66a2b1147927bc1668");
        assertThat(fingerprint(new SalesNodeSystem(), SalesScenarios.nodes(3, 1, Choices.seeded(1))))
                .isEqualTo("504e8ec5f25c1f055afbaedcc6169045");
        assertThat(fingerprint(new SalesServiceSystem(), SalesScenarios.service(1)))
                .isEqualTo("7e5cb5ce2141721760fa03501743f2c7");
    }

    private static String fingerprint(SystemUnderTest system, Scenario scenario) {
        Scenario released = scenario.with(scenario.cluster()
                .withStagger(false)
                .withFixedResend(true)
                .withSetting(LibrarySettings.LEGACY_0_9, "true"));
        return new ScenarioRun(system, released).run().fingerprint().toString();
    }
}
