package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three servers record 50 sales a second, and an operator removes node 3, their principal. */
@Tag("slow")
class CoordinatorRemovalTest {
    private record BusyShop(String name, String description) implements SystemUnderTest {
        @Override
        public SystemRun open(Scenario scenario) {
            return new SteadySalesSimulation(scenario, 50);
        }
    }

    private static final class Removal implements Checker {
        /** The transfers before the change; after it, node 2 takes over as the new principal. */
        int transfers;

        boolean isDone;

        @Override
        public void after(Occurrence occurrence, World world) {
            for (Notice notice : occurrence.notices()) {
                if (notice instanceof ElectionNotice.HandOffEnded transfer && transfer.done() && !isDone) {
                    transfers++;
                } else if (notice instanceof ElectionNotice.MembersChanged change) {
                    isDone |= change.memberList().voters().size() == 2;
                }
            }
        }
    }

    private static Removal run(String fault, String cluster) {
        Scenario scenario = ScenarioYaml.read("removal", """
                until: 15s
                cluster: { safety: tokens, nodes: 3, preemption: { afterStable: 3s }, %s }
                faults: [{ at: 7s, for: 1m, %s }, { at: 8s, members: [1, 2] }]
                """.formatted(cluster, fault));
        Removal removal = new Removal();
        assertThat(new ScenarioRun(new BusyShop("election", "a busy shop"), scenario)
                        .runWithFaultInjector(live -> live.simulation().watch(removal))
                        .violations())
                .isEmpty();
        return removal;
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow-link: 1->any, by: 120ms", "slow-link: 2->any, by: 120ms", "slow-disk: 1, by: 60ms"})
    void removalEndsBesideAFollowerThatIsAlwaysBehind(String fault) {
        Removal removal = run(fault, "timeout: 500ms");
        assertThat(removal.isDone).isTrue();
        assertThat(removal.transfers).isOne();
    }

    /** The timeout is so long that the follower is not yet suspected when the wait ends. */
    @ParameterizedTest
    @ValueSource(strings = {"crash: 1", "pause: 1", "pause: 2"})
    void leadershipStaysBesideAStoppedFollower(String fault) {
        Removal removal = run(fault, "timeout: 5s");
        assertThat(removal.isDone).isFalse();
        assertThat(removal.transfers).isZero();
    }
}
