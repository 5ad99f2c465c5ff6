package dev.regente.sim.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;

/**
 * Elects {@code cluster.initial-leader} before time zero at the levels with tokens, where a leader needs promises of a
 * majority. The same kernels hold the election, in a calm network and with a single candidate. So terms, promises,
 * barriers and leases at time zero are those of a real election.
 */
final class InitialLeader {
    private static final long MOST_NANOS = 60_000_000_000L;

    private final NodeId chosen;
    private final Scenario.Cluster cluster;
    private boolean othersEligible;

    InitialLeader(Scenario.Cluster cluster) {
        this.cluster = cluster;
        this.chosen = cluster.initialLeader();
    }

    void settle(Simulation simulation) {
        simulation.at(0, s -> {
            s.restart(chosen); // even a node that is down at time zero: it leads until then
            makeOthersEligible(s, false);
        });
        if (!simulation.settle(world -> settled(simulation), MOST_NANOS)) {
            throw new ScenarioException("cluster.initial-leader " + chosen.number()
                    + " cannot be elected before the run, even in a network without faults (" + down(cluster.down())
                    + " of " + cluster.ids().size()
                    + " nodes down); keep a majority of the nodes up, and check the heartbeat, timeout and lease");
        }
        if (cluster.down().contains(chosen)) {
            simulation.at(0, s -> s.crash(chosen, false));
        }
    }

    /** Makes the others eligible once all follow the leader. Returns true when they know it: time zero can begin. */
    private boolean settled(Simulation simulation) {
        if (!chosen.equals(ElectionChecks.agreedLeader(simulation))) {
            return false;
        }
        boolean known = othersEligible;
        if (!known) {
            othersEligible = true;
            makeOthersEligible(simulation, true);
        }
        return known;
    }

    private static String down(List<NodeId> down) {
        return down.isEmpty() ? "none" : Integer.toString(down.size());
    }

    private void makeOthersEligible(Simulation simulation, boolean eligible) {
        for (NodeId node : simulation.nodes()) {
            if (!node.equals(chosen)) {
                simulation.ask(node, ElectionProgram.PART, new ElectionAsk.Eligible(eligible, "initial-leader"));
            }
        }
    }
}
