package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Round;
import dev.regente.support.Seeds;
import dev.regente.support.Tally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A sweep from new seeds fails for a {@link PlantedDefect}: at once, or by its rate if the election is only slow. */
@Tag("slow")
class PlantedSweepsTest {
    private static final int NEW = 1_000;
    private static final int FIXED = 1;
    private static final Scenario FAILOVER = ScenarioYaml.read("failover", """
            until: 9s
            cluster: { nodes: 3, timeout: 300ms, lease: 400ms }
            faults: [{ at: 3s, crash: leader }]
            """);

    /** The leader crashes after 2 s. */
    private static final FaultScenario DRAWN = FaultScenarios.ofNodes(3)
            .faults(FaultKind.CRASH)
            .lasting(Duration.ofSeconds(5))
            .set("cluster.timeout=300ms", "cluster.lease=400ms")
            .draw(1);

    @TempDir
    Path saved;

    @BeforeAll
    static void shrinkNothing() {
        System.setProperty("regente.shrink", "0s");
    }

    @AfterAll
    static void shrinkAgain() {
        System.clearProperty("regente.shrink");
    }

    private void sweep(int first, Runnable runs) {
        try (Round _ = Round.begin(new Tally(saved), "Planted#sweep", first)) {
            runs.run();
        }
    }

    private static void check(SystemUnderTest system, Scenario scenario) {
        SweptRuns.check(system, scenario, GeneratedRun::check);
    }

    private List<Path> listSaved(String ending) throws IOException {
        try (Stream<Path> files = Files.list(saved)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    @Test
    void electionThatIsSlowInOneRunOfAHundredFailsTheSweep() throws IOException {
        Runnable runs = () -> IntStream.range(Seeds.first(), Seeds.first() + 600)
                .forEach(seed ->
                        check(seed % 100 == 0 ? PlantedDefect.STALLS : PlantedDefect.NONE, FAILOVER.withSeed(seed)));

        assertThatThrownBy(() -> sweep(NEW, runs)).hasMessageContaining("has missed a bound in 6 of 600 runs");
        assertThat(listSaved(".run")).hasSize(6);
    }

    @Test
    void singleSlowElectionIsSavedForAReplay() throws IOException {
        sweep(NEW, () -> check(PlantedDefect.STALLS, FAILOVER));

        String violation = RunFiles.load(listSaved(".run").getFirst()).violation();
        Scenario scenario =
                ScenarioYaml.read("saved", Files.readString(listSaved(".yaml").getFirst()));
        assertThat(violation).containsPattern("^(leader-within-bound|agreed-leader) ");
        assertThat(new ScenarioRun(PlantedDefect.STALLS, scenario).run().firstFailure())
                .isEqualTo(violation);
    }

    @Test
    void slowElectionUnderDrawnFaultsIsSavedWithThem() throws IOException {
        sweep(
                NEW,
                () -> assertThat(SweptRuns.checkDrawn(PlantedDefect.STALLS, DRAWN::check))
                        .isEmpty());

        assertThat(listSaved(".yaml").getFirst()).content().contains("crash");
    }

    /** {@link Excuses} judges what it has seen last. */
    @Test
    void checkersSeeTheContinuedRunLast() {
        AtomicLong lastNanos = new AtomicLong();
        SystemUnderTest system = new CheckedElection(
                Set.of(), () -> List.of(new Alarm("terms-bounded", 5), (_, world) -> lastNanos.set(world.now())));

        sweep(NEW, () -> check(system, FAILOVER));

        assertThat(lastNanos).hasValueGreaterThan(FAILOVER.untilNanos());
    }

    @Test
    void fixedSeedsAllowNoSlowElection() {
        List<Runnable> ways = List.of(
                () -> check(PlantedDefect.STALLS, FAILOVER),
                () -> SweptRuns.checkDrawn(PlantedDefect.STALLS, DRAWN::check),
                () -> SweptRuns.judge(PlantedDefect.STALLS, new ScenarioRun(PlantedDefect.STALLS, FAILOVER).run()),
                () -> SweptRuns.judge(PlantedDefect.NONE, FAILOVER, Optional.of("leader-within-bound")));

        for (Runnable way : ways) {
            assertThatThrownBy(() -> sweep(FIXED, way)).hasMessageFindingMatch("leader-within-bound|agreed-leader");
            assertThatThrownBy(way::run).as("outside a sweep").isInstanceOf(AssertionError.class);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPS_WITHOUT_TIMER", "STOPS_WITH_TIMER"})
    void clusterThatNeverRecoversFailsAtOnce(PlantedDefect defect) {
        assertThatThrownBy(() -> sweep(NEW, () -> check(defect, FAILOVER)))
                .hasMessageStartingWith("the cluster has not recovered");
        assertThatThrownBy(() -> sweep(NEW, () -> SweptRuns.checkDrawn(defect, DRAWN::check)))
                .hasMessageStartingWith("the cluster has not recovered");
    }

    @Test
    void secondLeaderFailsAtOnce() {
        Scenario scenario = ScenarioYaml.read("drift", """
                until: 9s
                cluster: { nodes: 5, lease: 3s }
                faults:
                  - { at: 2s, drift-clock: all, by: 10% }
                  - { at: 2s, drift-clock: 5, by: -10% }
                  - { at: 5s, cut: 5--any, silent: true }
                """);

        assertThatThrownBy(() -> sweep(NEW, () -> check(PlantedDefect.HALF_OF_THE_DRIFT, scenario)))
                .hasMessageStartingWith("one-leader-at-a-time");
    }

    /** The run ends at its first violation, at 5 s, so only running it on shows the second. */
    @ParameterizedTest
    @CsvSource({
        "one-leader-per-term, 7, one-leader-per-term",
        "one-leader-per-term, 20, one-leader-per-term",
        "stable-leader, 80, the cluster has not recovered"
    })
    void missedBoundHidesNothingWorse(String property, long second, String message) {
        SystemUnderTest system = new CheckedElection(
                Set.of(), () -> List.of(new Alarm("terms-bounded", 5), new Alarm(property, second)));

        assertThatThrownBy(() -> sweep(NEW, () -> check(system, FAILOVER))).hasMessageStartingWith(message);
    }

    private static final class Alarm implements Checker {
        private final String property;
        private final long second;
        private boolean isSet;

        Alarm(String property, long second) {
            this.property = property;
            this.second = second;
        }

        @Override
        public void after(Occurrence occurrence, World world) {
            if (!isSet) {
                isSet = true;
                ((Simulation) world).at(second * 1_000_000_000L, later -> later.violation(property, null, "planted"));
            }
        }
    }
}
