package dev.regente.sim.explore;

import static dev.regente.sim.explore.Searches.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.PathShrinker;
import dev.regente.sim.explore.search.RandomWalkSearch;
import dev.regente.sim.explore.search.SearchLimits;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.search.ViolationPath;
import dev.regente.sim.explore.system.ScenarioModelFactory;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Explores the unmodified kernels. */
class ExploreKernelsTest {
    private static KernelModel classic() {
        return Searches.election("bully", "classic", "");
    }

    /** The counts are properties of the state space: every correct search gives them. */
    @ParameterizedTest
    @CsvSource({"1", "3"})
    void libraryKernelBreaksNothingInItsFirstSteps(int threads) {
        KernelModel model = Searches.election("bully", "tokens", "network=set crashes=1");
        SearchResult<SystemState> result =
                Searches.all(model, LIMITS.withDepth(6).withThreads(threads));
        assertThat(result.findings()).isEmpty();
        assertThat(result.stopped()).contains("depth of 6");
        assertThat(result.generated()).isEqualTo(35_671);
        assertThat(result.distinct()).isEqualTo(10_223);
    }

    @Test
    void classicBullyHasTwoLeadersWithoutAnyFault() {
        SearchResult<SystemState> result = Searches.all(classic(), LIMITS);
        assertThat(result.findings()).hasSize(1);
        ViolationPath<SystemState> finding = result.findings().get(0);
        assertThat(finding.violation().property()).isEqualTo("one-leader-at-a-time");
        assertThat(finding.steps()).hasSize(3);
    }

    @Test
    void counterexampleFileReplaysTheSameViolation() {
        KernelModel model = classic();
        ViolationPath<SystemState> finding =
                Searches.all(model, LIMITS).findings().get(0);
        CounterexampleFile file = CounterexampleFile.of("any", List.of(), Bounds.NONE, model, finding);
        CounterexampleFile read = CounterexampleFile.parse(file.toText());
        assertThat(read).isEqualTo(file);
        CounterexampleFile.ReplayResult<SystemState> again = read.replay(classic(), (step, state) -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(again.finding().violation()).isEqualTo(finding.violation());
        CounterexampleFile.ReplayResult<SystemState> elsewhere =
                read.replay(Searches.election("bully", "tokens", ""), (step, state) -> {});
        assertThat(elsewhere.finding()).isNull();
        assertThat(elsewhere.differences()).hasSize(2);
        assertThat(elsewhere.differences().get(0)).contains("is not possible here");
    }

    @Test
    void replayComparesThePropertyButNotTheWordingOfAViolation() {
        KernelModel model = classic();
        ViolationPath<SystemState> finding =
                Searches.all(model, LIMITS).findings().get(0);
        String text = CounterexampleFile.of("any", List.of(), Bounds.NONE, model, finding)
                .toText();

        CounterexampleFile reworded =
                CounterexampleFile.parse(text.replace(finding.violation().detail(), "in other words"));
        CounterexampleFile otherProperty =
                CounterexampleFile.parse(text.replace("violation one-leader-at-a-time", "violation other"));

        assertThat(reworded.violation()).endsWith("in other words");
        assertThat(reworded.replay(classic(), (step, state) -> {}).differences())
                .isEmpty();
        assertThat(otherProperty.replay(classic(), (step, state) -> {}).differences())
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"POS", "SWARM", "PORTFOLIO"})
    void randomWalksFindTheSameWithAnyNumberOfThreads(ExplorationStrategy strategy) {
        ViolationPath<SystemState> one = walk(strategy, 1);
        ViolationPath<SystemState> three = walk(strategy, 3);
        assertThat(three.describeSteps(classic())).isEqualTo(one.describeSteps(classic()));
        assertThat(PathShrinker.shrink(classic(), one, 10_000_000_000L).steps()).hasSizeLessThanOrEqualTo(4);
    }

    private static ViolationPath<SystemState> walk(ExplorationStrategy strategy, int threads) {
        SearchLimits limits = LIMITS.withDepth(60).withStates(200_000).withThreads(threads);
        return new RandomWalkSearch<>(classic(), strategy, 1, limits, line -> {})
                .run()
                .findings()
                .get(0);
    }

    /** Without FIFO links, a late candidate overtakes the winner, returns to its sender, and wins too. */
    @Test
    void ringOfStartersNeedsFifoLinks() {
        Scenario.Cluster cluster = Scenario.Cluster.DEFAULT
                .withNodes(3)
                .with("chang-roberts-starters", "classic")
                .withTimes(0, 500_000_000L, 500_000_000L);
        Scenario scenario = Scenario.of("ring", "election").with(cluster);
        KernelModel overtaking = ScenarioModelFactory.createModel(scenario, Bounds.NONE.with(Network.MULTISET));
        assertThat(Searches.all(overtaking, LIMITS).findings()).hasSize(1);
        SearchResult<SystemState> ordered =
                Searches.all(ScenarioModelFactory.createModel(scenario, Bounds.NONE.with(Network.FIFO)), LIMITS);
        assertThat(ordered.findings()).isEmpty();
        assertThat(ordered.isComplete()).isTrue();
    }

    /** R14: otherwise one term could have two leaders after the second change. */
    @Test
    void leaderThatHasPromisedHigherTermChangesNoMembers() {
        assertThat(changesMembersAfter(List.of())).isTrue();
        assertThat(changesMembersAfter(List.of("n1 timer LEADER-SILENT", "n2 receives VOTE from n1")))
                .isFalse();
    }

    private static boolean changesMembersAfter(List<String> steps) {
        KernelModel model = Searches.members(
                3,
                "tokens",
                "terms=2 asks=2 slow-disk=0 network=multiset without=pre-check",
                List.of(List.of(1, 2, 3), List.of(2, 3)));
        List<String> script = new ArrayList<>(Mutants.FIRST_CHANGE);
        // one of the other voters has stored the first change: with the leader, that is a majority
        script.removeAll(List.of("n3 receives HEARTBEAT", "n2 receives ACK from n3"));
        script.addAll(steps);
        script.add("n2 is asked: ChangeMembers");
        return model.show(BehindScript.of(model, script).start()).stream().anyMatch(line -> line.contains("version=1"));
    }

    @Test
    void boundsAreReadAndWritten() {
        Bounds bounds = Bounds.parse("crashes=1 timers=any network=fifo without=pre-check");
        assertThat(bounds.get(Bound.CRASHES)).isEqualTo(1);
        assertThat(bounds.get(Bound.RESTARTS)).isEqualTo(1);
        assertThat(bounds.get(Bound.TIMERS)).isEqualTo(-1);
        assertThat(Bounds.parse(bounds.text())).isEqualTo(bounds);
        assertThatThrownBy(() -> Bounds.parse("crashes")).hasMessageContaining("must look like crashes=1");
        assertThatThrownBy(() -> Bounds.parse("krashes=1")).hasMessageContaining("krashes");
        assertThatThrownBy(() -> Bounds.parse("crashes=many")).hasMessageContaining("many");
    }
}
