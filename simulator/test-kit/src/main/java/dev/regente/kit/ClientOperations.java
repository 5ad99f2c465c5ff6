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

/**
 * The client requests of one simulation scenario. They are derived from the scenario's seed, so a recorded run need not
 * contain them.
 */
record ClientOperations(List<TimedOperation> all) {

    static final ClientOperations NONE = new ClientOperations(List.of());

    /** A generated value of any type, as a request. */
    record Call(Object value) implements Ask {
        @Override
        public String toString() {
            return String.valueOf(value);
        }
    }

    /** A request, and the virtual time at which a client sends it. */
    record TimedOperation(long atNanos, Ask operation) {}

    /**
     * Generates the requests of a scenario.
     *
     * @param intervalNanos the mean time between two operations, or 0 to generate none
     */
    record Generator(long intervalNanos, Function<Random, Ask> next) {

        static final Generator NONE = new Generator(0, random -> null);

        /**
         * Generates the operations of a scenario. A shorter scenario with the same seed gets a prefix of the same list.
         */
        ClientOperations generate(Scenario scenario) {
            List<TimedOperation> all = new ArrayList<>();
            Random random = new Random(scenario.seed());
            for (long at = 0; intervalNanos > 0 && at < scenario.untilNanos(); at += intervalNanos) {
                all.add(new TimedOperation(at + random.nextLong(intervalNanos), next.apply(random)));
            }
            return new ClientOperations(all);
        }
    }

    /**
     * Schedules each operation in the simulation. At its time, a random choice decides whether it goes to the leader,
     * goes to some other given node, or is skipped. The simulator records that choice. The value 0 means skipping, so
     * that the shrinker, which simplifies a failed run, can remove operations.
     */
    void schedule(Simulation simulation, SystemRun election) {
        List<NodeId> nodes = simulation.nodes();
        for (TimedOperation each : all) {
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
