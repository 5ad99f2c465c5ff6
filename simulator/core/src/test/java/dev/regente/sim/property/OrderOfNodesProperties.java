package dev.regente.sim.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** With a fixed latency, and no or total loss, the order in which the nodes are listed changes no verdict and no time. */
class OrderOfNodesProperties {
    private static final List<Integer> ASCENDING = List.of(1, 2, 3, 4, 5);
    private static final List<Integer> DESCENDING = List.of(5, 4, 3, 2, 1);

    private static ScenarioRun.Outcome run(List<Integer> ids, boolean lost, String more) {
        String yaml = """
                until: 1s
                cluster: { algorithm: bully, safety: classic, ids: %s, heartbeat: off, timeout: 50ms }
                network: { latency: 10ms, loss: %s }
                %s
                """.formatted(ids, lost ? "100%" : "0%", more);
        return new ScenarioRun(ScenarioYaml.read("order", yaml)).run();
    }

    private static List<Object> verdictsAndTimes(ScenarioRun.Outcome outcome) {
        return Arrays.asList(
                outcome.held(),
                outcome.expectations(),
                outcome.report().get("electedAtMillis"),
                outcome.report().get("agreedAtMillis"),
                outcome.report().get("finalLeader"));
    }

    @Provide
    Arbitrary<List<Integer>> orders() {
        return Arbitraries.shuffle(ASCENDING);
    }

    @Provide
    Arbitrary<String> expectations() {
        return Arbitraries.of(
                        "agreed-leader",
                        "agreed-leader(5)",
                        "no-leader",
                        "up(3)",
                        "leads(5)",
                        "leaderless(2)",
                        "one-view")
                .flatMap(what -> Arbitraries.of(what, "not " + what))
                .flatMap(what -> Arbitraries.of(
                        "expect: { always: [" + what + "] }",
                        "expect: { sometimes: [" + what + "] }",
                        "expect: { eventually: { " + what + ": 5ms } }",
                        "expect: { leads-to: [{ from: " + what + ", to: agreed-leader, within: 5ms }] }"));
    }

    @Property(tries = 300, seed = "1")
    void orderChangesNothing(
            @ForAll("orders") List<Integer> ids, @ForAll boolean lost, @ForAll("expectations") String expect) {
        assertThat(verdictsAndTimes(run(ids, lost, expect))).isEqualTo(verdictsAndTimes(run(ASCENDING, lost, expect)));
    }

    @Example
    void highestNodeAloneIsNoAgreement() {
        assertThat(run(DESCENDING, false, "").report()).containsEntry("agreedAtMillis", 10.0);
    }

    @Example
    void nodesThatHearNothingNeverAgreeAlsoWhenAllRestartTogether() {
        StringBuilder restart = new StringBuilder("faults:\n");
        DESCENDING.forEach(id -> restart.append("  - { at: 0ms, crash: " + id + ", for: 200ms }\n"));
        for (String faults : List.of("", restart.toString())) {
            ScenarioRun.Outcome outcome = run(
                    DESCENDING,
                    true,
                    faults + "expect: { eventually: { agreed-leader: 500ms }, sometimes: [agreed-leader] }");
            assertThat(outcome.expectations()).hasSize(2).noneMatch(Expectations.Result::held);
        }
    }
}
