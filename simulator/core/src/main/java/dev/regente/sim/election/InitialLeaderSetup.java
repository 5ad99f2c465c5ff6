package dev.regente.sim.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;

/**
 * Elects the scenario's {@code cluster.initial-leader} before the simulated run begins at time zero, at the safety
 * levels where a leader needs the votes of a majority. The library's real protocol code holds this election, in a
 * fault-free network and with a single candidate, so terms, votes and leases at time zero are those of a real election.
 */
final class InitialLeaderSetup {
    private static final long MAX_SETUP_NANOS = 60_000_000_000L;

    private final NodeId leader;
    private final Scenario.Cluster cluster;
    private boolean othersEligible;

    InitialLeaderSetup(Scenario.Cluster cluster) {
        this.cluster = cluster;
        this.leader = cluster.initialLeader();
    }

    void electInitialLeader(Simulation simulation) {
        simulation.at(0, s -> {
            s.restart(leader); // a leader that is listed as down must run to be elected; it is crashed below
            setOthersEligible(s, false);
        });
        if (!simulation.settle(world -> advanceSetup(simulation), MAX_SETUP_NANOS)) {
            throw new ScenarioException("cluster.initial-leader " + leader.number()
                    + " cannot be elected before the run, even in a network without faults ("
                    + formatDownCount(cluster.down())
                    + " of " + cluster.ids().size()
                    + " nodes down); keep a majority of the nodes up, and check the heartbeat, timeout and lease");
        }
        if (cluster.down().contains(leader)) {
            simulation.at(0, s -> s.crash(leader, false));
        }
    }

    /**
     * Moves the setup on by one step, and returns whether it is complete. This method is called once per virtual
     * millisecond. When all nodes first agree on the initial leader, it allows the other nodes to be candidates again.
     * It returns true only at a later call, when those nodes have processed that change.
     */
    private boolean advanceSetup(Simulation simulation) {
        if (!leader.equals(ElectionChecks.findAgreedLeader(simulation))) {
            return false;
        }
        boolean known = othersEligible;
        if (!known) {
            othersEligible = true;
            setOthersEligible(simulation, true);
        }
        return known;
    }

    private static String formatDownCount(List<NodeId> down) {
        return down.isEmpty() ? "none" : Integer.toString(down.size());
    }

    private void setOthersEligible(Simulation simulation, boolean eligible) {
        for (NodeId node : simulation.nodes()) {
            if (!node.equals(leader)) {
                simulation.ask(node, ElectionProgram.PART, new ElectionAsk.Eligible(eligible, "initial-leader"));
            }
        }
    }
}
