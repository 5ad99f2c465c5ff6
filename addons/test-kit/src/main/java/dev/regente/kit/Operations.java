package dev.regente.kit;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** The operations of the clients in one scenario. They follow from its seed, so that a recorded run need not contain them. */
record Operations(List<Timed> all) {

    static final Operations NONE = new Operations(List.of());

    record Timed(long atNanos, Ask operation) {}

    /** @param intervalNanos the mean time between two operations; 0 for none */
    record Source(long intervalNanos, Function<Random, Ask> next) {

        static final Source NONE = new Source(0, random -> null);

        /** Draws the operations of a scenario. Those of a shorter scenario with the same seed are the first of them. */
        Operations draw(Scenario scenario) {
            List<Timed> all = new ArrayList<>();
            Random random = new Random(scenario.seed());
            for (long at = 0; intervalNanos > 0 && at < scenario.untilNanos(); at += intervalNanos) {
                all.add(new Timed(at + random.nextLong(intervalNanos), next.apply(random)));
            }
            return new Operations(all);
        }
    }

    /** Schedules each operation with a choice of its node. The choice zero leaves it out, so that the shrinker can remove it. */
    void schedule(Simulation simulation, SystemRun election) {
        List<NodeId> nodes = simulation.nodes();
        for (Timed each : all) {
            simulation.at(each.atNanos(), now -> {
                int choice = now.choices().choose("operations", 2 * nodes.size() + 1);
                if (choice > 0) {
                    NodeId any = nodes.get((choice - 1) % nodes.size());
                    NodeId node = choice > nodes.size() ? election.leader(now).orElse(any) : any;
                    now.ask(node, SimulatedCluster.SERVER, each.operation());
                }
            });
        }
    }
}
