package dev.regente.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.core.Choices;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.system.ExploreTarget;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Explores the states reachable from a moment of a recorded run. */
class ExploreFromTest {
    @TempDir
    Path folder;

    private Path recorded(String safety) throws IOException {
        Scenario scenario = ScenarioYaml.read("recorded", """
                name: recorded
                system: election
                until: 6s
                cluster: { algorithm: bully, safety: %s, nodes: 3 }
                faults:
                  - { at: 2s, crash: 3, for: 2s }
                """.formatted(safety));
        Path file = folder.resolve(safety + ".run");
        RunFiles.save(RunFile.of(new ScenarioRun(scenario).run(Choices.seeded(scenario.seed()))), file);
        return file;
    }

    private static SearchResult<SystemState> search(ExploreTarget target, int depth) {
        return Searches.all((KernelModel) target.model(), Searches.LIMITS.withDepth(depth));
    }

    private static List<String> start(ExploreTarget target) {
        KernelModel model = (KernelModel) target.model();
        return model.show(model.initial().get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5s", "2.2s", "3s", "5s"})
    void explorationStartsAtTheGivenMoment(String moment) throws IOException {
        ExploreTarget target = ExploreTarget.find(recorded("tokens") + "@" + moment, Bounds.NONE);
        SearchResult<SystemState> result = search(target, 4);
        assertThat(result.findings()).isEmpty();
        assertThat(result.distinct()).isGreaterThan(50);
        List<String> nodes = start(target);
        boolean down = moment.equals("2.2s") || moment.equals("3s");
        assertThat(nodes.stream().anyMatch(line -> line.startsWith("n3 down"))).isEqualTo(down);
        // one term more than the run has reached
        assertThat(target.bounds().get(Bound.TERMS)).isGreaterThanOrEqualTo(2);
    }

    /** At level classic, two leaders are a few steps away from any moment at which one leads. */
    @Test
    void findingIsReplayedFromTheSameMoment() throws IOException {
        String name = recorded("classic") + "@1.5s";
        ExploreTarget target = ExploreTarget.find(name, Bounds.NONE);
        SearchResult<SystemState> result = search(target, 8);
        assertThat(result.findings()).hasSize(1);
        CounterexampleFile file = CounterexampleFile.of(
                name,
                List.of(),
                target.bounds(),
                (KernelModel) target.model(),
                result.findings().get(0));
        CounterexampleFile read = CounterexampleFile.parse(file.toText());
        CounterexampleFile.ReplayResult<SystemState> again =
                read.replay((KernelModel) ExploreTarget.of(read).model(), (step, state) -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(again.finding().violation().property()).isEqualTo("one-leader-at-a-time");
    }

    /** A paused node keeps its timers and the messages sent to it; a clogged link keeps its messages. */
    @Test
    void heldMessagesAndTimersAreKept() throws IOException {
        Scenario scenario = ScenarioYaml.read("recorded", """
                name: held up
                until: 5s
                cluster: { algorithm: bully, safety: tokens, nodes: 3, initial-leader: 3 }
                faults:
                  - { at: 2s, pause: 2, for: 2s }
                  - { at: 3s, clog: 3->1, for: 1s }
                """);
        Path file = folder.resolve("held.run");
        RunFiles.save(RunFile.of(new ScenarioRun(scenario).run()), file);
        ExploreTarget target = ExploreTarget.find(file + "@3.2s", Bounds.NONE.with(Network.MULTISET));
        List<String> shown = start(target);
        assertThat(shown)
                .anyMatch(line -> line.startsWith("n2 ") && line.contains("timers=[LEADER-SILENT]"))
                .anyMatch(line -> line.startsWith("under way: HEARTBEAT n3->n2"))
                .anyMatch(line -> line.startsWith("under way: HEARTBEAT n3->n1"));
    }

    /** Every step would exceed such a bound, and nothing would be explored. */
    @Test
    void boundBelowTheTermOfTheRunIsRejected() throws IOException {
        String name = recorded("tokens") + "@5s";
        assertThatThrownBy(() -> ExploreTarget.find(name, Bounds.NONE.with(Bound.TERMS, 1)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("the recorded run has already reached that election term");
    }

    @Test
    void numberOfNodesOfARecordedRunCannotBeChanged() throws IOException {
        String name = recorded("tokens") + "@1s";
        assertThatThrownBy(() -> ExploreTarget.find(name, Bounds.NONE.with(Bound.NODES, 5)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("recorded run");
    }
}
