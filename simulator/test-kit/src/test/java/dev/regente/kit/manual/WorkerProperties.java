package dev.regente.kit.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.LeaderElection;
import dev.regente.kit.FaultScenario;
import dev.regente.kit.FaultScenarios;
import dev.regente.kit.Observation;
import dev.regente.kit.SimulatedApplication;
import dev.regente.kit.manual.WorkerProperties.WorkerTest.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.function.LongConsumer;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** The manual's first property fails as the manual says, and passes with a fencing token. */
@Tag("slow")
class WorkerProperties {

    /** Abstract, so that jqwik does not run the property, which fails on purpose. */
    abstract static class WorkerTest {
        record Worker(LeaderElection election, LongConsumer table) {
            void work() {
                election.tryAsLeader(table::accept);
            }
        }

        @Provide
        Arbitrary<FaultScenario> scenarios() {
            return FaultScenarios.ofNodes(3);
        }

        @Property(tries = 100)
        void noFormerLeaderWrites(@ForAll("scenarios") FaultScenario scenario) {
            SimulatedApplication.of(scenario, ArrayList<Long>::new)
                    .onStart(node -> {
                        LongConsumer table = token -> node.write(token, rows -> rows.add(token));
                        node.every(Duration.ofMillis(200), new Worker(node.election(), table)::work);
                    })
                    .invariant(
                            "in-order",
                            rows -> rows.equals(rows.stream().sorted().toList()))
                    .run();
        }
    }

    @Example
    void lateWriteIsExplainedAndItsCommandRepeatsTheRun() {
        FaultScenario scenario = FaultScenarios.ofNodes(3).draw(10);
        WorkerTest test = new WorkerTest() {};

        String message =
                catchThrowable(() -> test.noFormerLeaderWrites(scenario)).getMessage();

        assertThat(message)
                .startsWith("in-order at ")
                .doesNotContain("NOT DETERMINISTIC")
                .containsSubsequence("what happened:", "WriteBegun[1]", "WriteDone[2]", "WriteDone[1]", "Broken:");
        String command = message.lines()
                .filter(line -> line.startsWith("replay it: "))
                .findFirst()
                .orElseThrow();
        System.setProperty("regente.replay", command.replaceAll(".*-Dregente.replay=|['\"]$", ""));
        try {
            assertThatThrownBy(() -> test.noFormerLeaderWrites(scenario))
                    .hasMessage(message.lines().findFirst().orElseThrow());
        } finally {
            System.clearProperty("regente.replay");
        }
    }

    @Provide
    Arbitrary<FaultScenario> scenarios() {
        return FaultScenarios.ofNodes(3);
    }

    @Property(tries = 100, seed = "1")
    void fencingTokenKeepsFormerLeadersOut(@ForAll("scenarios") FaultScenario scenario) {
        SimulatedApplication.of(scenario, ArrayList<Long>::new)
                .onStart(node -> {
                    LongConsumer table =
                            token -> node.write(token, rows -> node.guard().run(token, () -> rows.add(token)));
                    node.every(Duration.ofMillis(200), new Worker(node.election(), table)::work);
                })
                .invariant(
                        "in-order", rows -> rows.equals(rows.stream().sorted().toList()))
                .run()
                .cover(Observation.RESULT_AFTER_FAILOVER, 40);
    }

    @Property(tries = 20, seed = "1")
    void invoicesAreNumberedOnce(@ForAll("scenarios") FaultScenario scenario) {
        SimulatedApplication.of(scenario, ArrayList<Integer>::new)
                .failingCalls()
                .onStart(node -> node.whileLeader(lead -> {
                    int last = node.call("seal and count", rows -> node.guard().call(lead.token(), rows::size));
                    while (!lead.isStopRequested()) {
                        int number = ++last;
                        node.call(number, rows -> node.guard().call(lead.token(), () -> rows.add(number)));
                        node.sleep(Duration.ofMillis(200));
                    }
                }))
                .invariant("unique", rows -> Set.copyOf(rows).size() == rows.size())
                .progress("goes-on", ArrayList::size)
                .run()
                .cover(Observation.RESULT_AFTER_FAILOVER, 40);
    }
}
