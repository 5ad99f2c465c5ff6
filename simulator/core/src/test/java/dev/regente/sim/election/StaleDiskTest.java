package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests rule R15 under random schedules: it stops the node with the stale disk, and no other. */
@Tag("slow")
class StaleDiskTest {
    private static final int SEEDS = Integer.getInteger("regente.schedules", 30);

    private static ElectionKernel kernel(World world, NodeId node) {
        return world.kernel(node, ElectionProgram.PART, ElectionKernel.class);
    }

    @Test
    void othersKeepTheirMembersAndHaveTheOnlyLeader() {
        int stopped = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Scenario scenario = MutantSchedules.STALE_DISK.scenario(seed);
            Simulation world = new ScenarioRun(new ElectionSystem(), scenario).prepare(Choices.seeded(seed));
            world.run(scenario.untilNanos());
            assertThat(world.violations())
                    .as("seed %s", seed)
                    .noneMatch(each -> each.property().equals("one-leader-once-connected"));
            NodeId first = scenario.firstVoters().get(0);
            List<NodeId> others =
                    world.nodes().stream().filter(each -> !each.equals(first)).toList();
            for (NodeId node : others) {
                assertThat(kernel(world, node).isStale())
                        .as("seed %s, %s", seed, node)
                        .isFalse();
                assertThat(kernel(world, node).memberList().voters())
                        .as("seed %s, %s", seed, node)
                        .containsExactlyInAnyOrderElementsOf(world.nodes());
            }
            if (kernel(world, first).isStale()) {
                stopped++;
                assertThat(kernel(world, first).token()).isZero();
                assertThat(ElectionChecks.findAgreedLeader(world, others))
                        .as("seed %s", seed)
                        .isNotNull();
            }
        }
        assertThat(stopped)
                .as("runs in which the disk was a majority by itself")
                .isGreaterThan(SEEDS / 4);
    }

    /** Lost changes, late messages and leaders that are cut off must never look like a disk that has forgotten. */
    @Test
    void intactDisksNeverIgnoreEachOther() {
        for (long seed = 2; seed <= SEEDS / 3; seed += 2) {
            long drawn = seed;
            ScenarioRun run = new ScenarioRun(
                    new ElectionSystem(),
                    ElectionScenarios.withOtherMembers(
                            NominationAlgorithm.BULLY,
                            seed % 4 == 0 ? "leased" : "tokens",
                            3 + (int) (seed % 3),
                            seed));
            Checker nobodyIsIgnored = new Checker() {
                @Override
                public void after(Occurrence occurrence, World world) {
                    NodeId node = occurrence.node();
                    if (node != null && world.isUp(node)) {
                        ElectionKernel kernel = kernel(world, node);
                        if (world.nodes().stream().anyMatch(kernel::ignores)) {
                            throw new AssertionError("seed " + drawn + ": " + node + " ignores a peer");
                        }
                    }
                }
            };
            assertThat(run.run(Choices.seeded(seed), List.of(nobodyIsIgnored)).violations())
                    .isEmpty();
        }
    }
}
