package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.SourceDefect;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two sides cannot reach each other for good, and each has a majority with the voters that both reach. One of them must prevail. */
@Tag("slow")
class SharedVotersTest {
    /** The shared voters return from an outage, and both sides campaign at once. */
    private static Scenario drawReturn(String algorithm, String safety, long seed) {
        Choices.Stream draw = Choices.seeded(seed).stream("sides");
        int nodes = List.of(3, 3, 4, 5).get(draw.choose(4));
        List<Integer> shared =
                new ArrayList<>(IntStream.rangeClosed(1, nodes).boxed().toList());
        List<Integer> left = new ArrayList<>();
        List<Integer> right = new ArrayList<>();
        for (int size = (nodes - 1) / 2; size > 0; size--) {
            left.add(shared.remove(draw.choose(shared.size())));
            right.add(shared.remove(draw.choose(shared.size())));
        }
        List<Integer> sides = new ArrayList<>(left);
        sides.addAll(right);
        long backMillis = draw.between(3_000, 4_000);
        String outage = draw.choose(2) == 0
                ? "partition: [" + shared + ", " + sides + "], heal: " + backMillis + "ms"
                : "crash: " + shared + ", for: " + (backMillis - 2_000) + "ms";
        return ScenarioYaml.read("sides", """
                name: two sides share voters
                system: election
                seed: %s
                until: 16s
                cluster: { algorithm: %s, safety: %s, nodes: %s }
                network: { latency: { uniform: [1ms, %sms] } }
                faults:
                  - { at: 2s, partition: [%s, %s], silent: %s }
                  - { at: 2s, %s }
                """.formatted(
                        seed,
                        algorithm,
                        safety,
                        nodes,
                        List.of(2, 10, 50).get(draw.choose(3)),
                        left,
                        right,
                        draw.choose(2) == 0,
                        outage));
    }

    @ParameterizedTest
    @CsvSource({"bully, tokens", "bully, leased", "ring, tokens", "ring, leased"})
    @Sweep
    void oneLeaderRemains(String algorithm, String safety) {
        IntStream.of(Seeds.of(100, 2_000))
                .parallel()
                .forEach(seed -> SweptRuns.check(
                        new ElectionSystem(), drawReturn(algorithm, safety, seed), GeneratedRun::check));
    }

    /** The highest node returns, and takes over from a node that all reach. Some of the others cannot hear it, or cannot answer. */
    private static Scenario drawTakeover(String algorithm, String safety, long seed) {
        Choices.Stream draw = Choices.seeded(seed).stream("takeover");
        int nodes = 3 + draw.choose(3);
        StringBuilder yaml = new StringBuilder("""
                name: the preferred leader does not reach all nodes
                system: election
                seed: %s
                until: 100s
                cluster: { algorithm: %s, safety: %s, nodes: %s, preemption: { afterStable: %ss } }
                network: { latency: { uniform: [1ms, %sms] } }
                faults:
                  - { at: 2s, crash: %s, for: 2s }
                """.formatted(
                        seed,
                        algorithm,
                        safety,
                        nodes,
                        1 + draw.choose(3),
                        List.of(2, 10, 50).get(draw.choose(3)),
                        nodes));
        for (int cutOff = (nodes - 1) / 2; cutOff > 0; cutOff--) {
            String link = List.of(cutOff + "--" + nodes, cutOff + "->" + nodes, nodes + "->" + cutOff)
                    .get(draw.choose(3));
            yaml.append("  - { at: 2s, cut: %s, silent: %s }\n".formatted(link, draw.choose(2) == 0));
        }
        return ScenarioYaml.read("takeover", yaml.toString());
    }

    @ParameterizedTest
    @CsvSource({"bully, tokens", "bully, leased", "ring, tokens", "ring, leased"})
    @Sweep
    void preferredLeaderIsNotDeposedAgainAndAgain(String algorithm, String safety) {
        IntStream.of(Seeds.of(15, 500))
                .parallel()
                .forEach(seed -> SweptRuns.check(
                        new ElectionSystem(), drawTakeover(algorithm, safety, seed), GeneratedRun::check));
    }

    @ParameterizedTest
    @CsvSource({"bully", "ring"})
    @Tag("slow")
    void bothGeneratorsFindLeadersThatRenewAgainstARival(String algorithm) {
        SourceDefect defect = SourceDefect.of(
                        "confirmation/RenewalCheck", "return !node.settings().isLeased();", "return false;")
                .and("confirmation/RoleChanges", "hasCampaignedAbove = true;", "")
                .and("confirmation/LeadershipTransfers", "return !node.settings().isLeased();", "return false;");
        assertThat(defect.run(() -> findsEndlessChanges(seed -> drawReturn(algorithm, "tokens", seed))))
                .isTrue();
        assertThat(defect.run(() -> findsEndlessChanges(seed -> drawTakeover(algorithm, "tokens", seed))))
                .isTrue();
    }

    private static boolean findsEndlessChanges(IntFunction<Scenario> generator) {
        return IntStream.rangeClosed(1, 100)
                .mapToObj(generator)
                .anyMatch(each -> new ScenarioRun(each).run().firstFailure().startsWith("leader-changes-bounded"));
    }
}
