package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.OnceRing;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.shrink.FailingRunSize;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ShrinkerTest {
    /** The result of shrinking a run, and the smallest size after each attempt; cached for all tests that use it. */
    private record Shrunk(Shrinker.Result result, List<FailingRunSize> sizes) {}

    private static final Map<String, Shrunk> SHRUNK = new ConcurrentHashMap<>();

    private static Shrunk shrunk(FailingRuns.Failing failing) {
        return SHRUNK.computeIfAbsent(failing.name(), name -> {
            List<FailingRunSize> sizes = new ArrayList<>();
            Shrinker.Result result = new Shrinker(failing.system(), failing.file())
                    .withProgressListener(progress -> sizes.add(progress.size()))
                    .shrink();
            return new Shrunk(result, List.copyOf(sizes));
        });
    }

    static List<FailingRuns.Failing> runs() {
        return FailingRuns.all();
    }

    @ParameterizedTest
    @MethodSource("runs")
    void shrunkRunBreaksTheSameAndCannotBeShrunkFurther(FailingRuns.Failing failing) {
        List<FailingRunSize> sizes = shrunk(failing).sizes();
        Shrinker.Result result = shrunk(failing).result();
        assertThat(result.complete()).isTrue();
        assertThat(result.after()).isLessThanOrEqualTo(result.before());
        for (int i = 1; i < sizes.size(); i++) {
            assertThat(sizes.get(i)).isLessThanOrEqualTo(sizes.get(i - 1));
        }

        RunFile shrunk = RunFile.parse(result.shrunk().toText());
        Replay.Result again =
                Replay.replayAndCompare(new ScenarioRun(failing.system(), shrunk.scenario()), shrunk, line -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(again.outcome().firstFailure()).startsWith(result.property());
        assertThat(shrunk.violation()).startsWith(result.property());

        Shrinker.Result second = new Shrinker(failing.system(), shrunk).shrink();
        assertThat(second.shrunk().toText()).isEqualTo(shrunk.toText());
        assertThat(second.after()).isEqualTo(result.after());
    }

    @Test
    void stoppedShrinkingKeepsItsBestRunAndCanContinue() {
        FailingRuns.Failing failing = FailingRuns.all().get(0);
        int[] left = {40};
        Shrinker.Result stopped = new Shrinker(failing.system(), failing.file())
                .continueWhile(() -> left[0]-- > 0)
                .shrink();
        assertThat(stopped.complete()).isFalse();
        assertThat(stopped.tries()).isLessThanOrEqualTo(40);
        assertThat(stopped.after()).isLessThan(stopped.before());
        int[] more = {200};
        Shrinker.Result rest = new Shrinker(failing.system(), stopped.shrunk())
                .continueWhile(() -> more[0]-- > 0)
                .shrink();
        assertThat(rest.before()).isEqualTo(stopped.after());
        assertThat(rest.after()).isLessThan(stopped.after());
    }

    @Test
    void noInitialLeaderIsSetForAKernelThatDoesNotSupportIt() {
        Scenario scenario = ScenarioYaml.read("a crash", """
                until: 3s
                cluster: { algorithm: "class:%s", ids: [1, 3, 2], starters: all, heartbeat: off }
                faults: [{ at: 100ms, crash: 3 }]
                expect: { eventually: { agreed-leader: 1s } }
                """.formatted(OnceRing.class.getName()));
        RunFile file = RunFile.of(new ScenarioRun(scenario).run());
        assertThat(file.violation()).startsWith("not as expected: eventually agreed-leader");

        Scenario shrunk =
                new Shrinker(new ElectionSystem(), file).shrink().shrunk().scenario();
        assertThat(shrunk.cluster().initialLeader()).isNull();
        assertThat(shrunk.faults())
                .as("the crash is why they do not agree; of nodes that do nothing at all there is nothing to learn")
                .hasSize(1);
    }

    /** Each expectation fails because the leader is sticky. It would also fail without the restart, or without other nodes. */
    @ParameterizedTest
    @ValueSource(strings = {"leader-at: { 3s: 3 }", "holds-at: { 3s: [leads(3)] }", "sometimes: [leader-changes(3)]"})
    void expectationThatFollowsFromItsScenarioKeepsThatScenario(String expectation) {
        Scenario scenario = ScenarioYaml.read("a return", """
                until: 3s
                cluster: { nodes: 3, initial-leader: 3 }
                faults: [{ at: 100ms, crash: 3, for: 1s }]
                expect: { %s }
                """.formatted(expectation));

        Shrinker.Result result = new Shrinker(RunFile.of(new ScenarioRun(scenario).run())).shrink();

        assertThat(result.shrunk().scenario()).isEqualTo(scenario);
        assertThat(result.after().unusual()).isLessThan(result.before().unusual());
    }

    /** With other losses nobody leads, which takes fewer steps and misses the expectation too. */
    @Test
    void runWithAWrongLeaderIsNotShrunkToOneWithoutALeader() {
        Scenario scenario = ScenarioYaml.read("losses", """
                until: 600ms
                cluster: { nodes: 3 }
                network: { loss: 20% }
                expect: { leader-at: { 600ms: 1 } }
                """);
        ScenarioRun.Outcome original = new ScenarioRun(scenario).run();
        assertThat(original.report().get("electedAtMillis")).isNotNull();

        RunFile shrunk = new Shrinker(RunFile.of(original)).shrink().shrunk();

        ScenarioRun.Outcome again = new ScenarioRun(shrunk.scenario()).run(Choices.replay(shrunk.choices()));
        assertThat(again.report().get("finalLeader"))
                .isEqualTo(original.report().get("finalLeader"));
    }

    @Test
    void shrunkRunOmitsTheFirstElectionIfPossible() {
        FailingRuns.Failing failing = FailingRuns.named("no-stale-writes");
        Shrinker.Result result = shrunk(failing).result();
        assertThat(failing.file().scenario().cluster().initialLeader()).isNull();
        assertThat(result.shrunk().scenario().cluster().initialLeader()).isNotNull();
        assertThat(result.after().steps())
                .isLessThanOrEqualTo(12)
                .isLessThan(result.before().steps());

        List<String> story = CausalHistory.explainViolation(failing.system(), result.shrunk(), result.property());
        assertThat(story.get(0)).startsWith("      (at the start: ").contains("publishes Elected[token=0]");
        assertThat(story.get(story.size() - 1)).startsWith("      Broken: no-stale-writes at ");
        assertThat(story.stream().filter(line -> line.matches(" *[0-9]+\\. .*")))
                .as("what is counted is what is told")
                .hasSize(result.after().steps());
    }

    @Test
    void runWithoutAViolationIsRejected() {
        Scenario calm = Scenario.of("calm", "election").until(1_000_000_000);
        RunFile file = RunFile.of(new ScenarioRun(calm).run());
        assertThatThrownBy(() -> new Shrinker(file).shrink())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("nothing is violated in this run");
        assertThatThrownBy(() -> new Shrinker(file).withProperty("one-view").shrink())
                .hasMessage("in this run one-view is not broken; the run violates no property at all");
    }

    @Test
    void runWithManualStepsIsRejected() {
        RunFile chosen = FailingRuns.all().get(0).file().withMoves(List.of(Move.parse("1 lose 2")));
        assertThatThrownBy(() -> new Shrinker(chosen).shrink())
                .hasMessage("this run has manual steps (actions that a user took in an interactive run); shrinking"
                        + " works only on runs without them");
    }

    @Test
    void propertyMustBeNamedOnlyIfThereAreSeveralFindings() {
        RunFile several = RunFile.of(FailingRuns.bundled("a-torn-write-takes-the-vote-along"));
        assertThatThrownBy(() -> new Shrinker(several).shrink())
                .hasMessage(
                        "this run breaks several properties; choose one with --property: one-vote-per-term, one-leader-at-a-time,"
                                + " one-leader-per-term");
        assertThatThrownBy(() -> new Shrinker(several).withProperty("one-view").shrink())
                .hasMessage(
                        "in this run one-view is not broken; broken properties: one-vote-per-term, one-leader-at-a-time,"
                                + " one-leader-per-term");
        RunFile found = RunFile.of(FailingRuns.bundled("a-partition-makes-two-leaders"));
        int[] left = {60};
        Shrinker.Result result =
                new Shrinker(found).continueWhile(() -> left[0]-- > 0).shrink();
        assertThat(result.property()).isEqualTo("one-leader-at-a-time");
        assertThat(result.after().nodes()).isEqualTo(2);
        assertThat(result.after().faults()).isEqualTo(1);
        assertThat(new ScenarioRun(new ElectionSystem(), result.shrunk().scenario())
                        .run(Choices.replay(result.shrunk().choices()))
                        .findings())
                .anyMatch(each -> each.property().equals("one-leader-at-a-time"));
    }
}
