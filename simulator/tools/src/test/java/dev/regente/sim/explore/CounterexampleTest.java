package dev.regente.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.kernel.Counterexample;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.ViolationPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@link Counterexample} has all steps that lead to a finding, with their effects. */
@Tag("slow")
class CounterexampleTest {
    private static final String BROKEN = "terms=3 ticks=3 asks=2 slow-disk=0 without=ended-lead-stays-ended";

    private static KernelModel model(String bounds) {
        return Searches.election("bully", "leased", bounds);
    }

    private static ViolationPath<SystemState> firstFinding(KernelModel model) {
        return Searches.walk(model, ExplorationStrategy.POS, 400_000).findings().get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"multiset", "set"})
    void everyStepStartsFromThePreviousStateOfItsNode(String network) {
        KernelModel model = model(BROKEN + " network=" + network);
        ViolationPath<SystemState> finding = firstFinding(model);
        Counterexample whole = Counterexample.of(model, finding);
        assertThat(whole.turns()).hasSameSizeAs(finding.steps());
        assertThat(whole.violation()).isEqualTo(finding.violation());
        List<NodeState> now = new ArrayList<>(whole.begin());
        Set<Counterexample.NumberedMessage> known = new HashSet<>(whole.underWay());
        Set<Long> received = new HashSet<>();
        long jumps = 0;
        for (Counterexample.ExecutedAction turn : whole.turns()) {
            if (turn.step() == null) {
                jumps++;
                continue;
            }
            int node = whole.nodes().indexOf(turn.step().node());
            assertThat(turn.step().before())
                    .as(turn.words())
                    .usingRecursiveComparison()
                    .ignoringFields("clock") // it jumps in separate turns
                    .isEqualTo(now.get(node));
            now.set(node, turn.step().after());
            assertThat(turn.sent()).hasSameSizeAs(turn.step().sent());
            if (turn.step().kind() == Step.Kind.DELIVER) {
                assertThat(known).contains(turn.received());
                boolean first = received.add(turn.received().number());
                assertThat(first || network.equals("set")).as(turn.words()).isTrue();
            }
            known.addAll(turn.sent());
        }
        Counterexample.ExecutedAction last = whole.turns().get(whole.turns().size() - 1);
        assertThat(last.step().after().clock() - 1_000_000_000_000L).isEqualTo(jumps * 250_000_000L);
        assertThat(whole.turns().stream()
                        .mapToInt(turn -> turn.step() == null
                                ? 0
                                : turn.step().explanations().size())
                        .sum())
                .isPositive();
    }

    @Test
    void fileGivesTheSameCounterexample() {
        KernelModel model = model(BROKEN);
        ViolationPath<SystemState> finding = firstFinding(model);
        CounterexampleFile file = CounterexampleFile.of("any", List.of(), Bounds.NONE, model, finding);
        KernelModel again = model(BROKEN);
        Counterexample whole = Counterexample.of(
                again,
                CounterexampleFile.parse(file.toText())
                        .replay(again, (step, state) -> {})
                        .finding());
        assertThat(whole).isEqualTo(Counterexample.of(model, finding));
        assertThat(file.replay(model("terms=3 ticks=3 asks=2 slow-disk=0"), (step, state) -> {})
                        .finding())
                .isNull();
    }
}
