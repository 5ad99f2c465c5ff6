package dev.regente.sim.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the first example of the page on the engine. */
class EngineExampleTest {
    @Test
    void nodeCrashesAndRestarts() {
        List<String> seen = new ArrayList<>();
        Program program = Toys.pingAck(Conditions.calm(3).nodes(), true);
        Checker checker = (occurrence, state) -> seen.add(occurrence.node() + " " + occurrence.kind());

        Conditions world = Conditions.calm(3)
                .with(new Conditions.Network(
                        new Latency.Uniform(500_000, 5_000_000), 10_000, 1_000, 500, 5_000_000_000L, true))
                .with(new Conditions.Clocks(200_000, 50_000_000));
        Simulation run = new Simulation(world, program, Choices.seeded(42)).watch(checker);
        run.at(2_000_000_000L, s -> s.crash(NodeId.of(3), false));
        run.at(4_000_000_000L, s -> s.restart(NodeId.of(3)));
        run.run(10_000_000_000L);
        System.out.println(run.violations() + " " + run.fingerprint());

        assertThat(seen).containsSubsequence("n3 STARTED", "n3 CRASHED", "n3 STARTED");
        assertThat(run.violations()).isEmpty();
    }
}
