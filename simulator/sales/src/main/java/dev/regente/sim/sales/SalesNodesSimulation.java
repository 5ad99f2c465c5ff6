package dev.regente.sim.sales;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.election.ElectionChecks;
import dev.regente.sim.scenario.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Simulates complete sales nodes under client load, and checks the guarantees of the replicated log, the application
 * and the election.
 */
final class SalesNodesSimulation extends SalesClusterSimulation {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** The length of the fault-free phase at the end of the run. */
    static final long FAULT_FREE_NANOS = 20 * SECOND;

    /** How soon after the last fault the nodes must agree on a leader and commit a proposal. */
    static final long AGREED_NANOS = 12 * SECOND;

    /**
     * Every node must have applied, by the end of the run, all entries that were committed at least this long before
     * the end. Later entries are exempt: a leadership transfer may commit an entry so late that the nodes have no time
     * to apply it.
     */
    static final long SETTLING_NANOS = SECOND;

    private final ReplicaChecker checker;
    private Choices.Stream draw;
    private long requests;
    private final List<Long> faultFreeRequests = new ArrayList<>();
    private long settled;

    /** Creates a run whose replicas have the given safety rules switched off. */
    SalesNodesSimulation(Scenario scenario, Set<ReplicaRule> removed) {
        super(scenario, removed);
        this.checker = new ReplicaChecker(() -> hasFixedMembers, backups, true);
    }

    @Override
    Application createApplication() {
        return new PositionOnlyApplication();
    }

    @Override
    List<Routed> routeApplicationNotice(Notice notice) {
        return PositionOnlyApplication.routeNotice(notice, REPLICA, world);
    }

    @Override
    public List<Checker> checkers() {
        return List.of(checker, new ElectionChecks(false), new ConvergenceChecker());
    }

    @Override
    public void workload(Simulation simulation) {
        attachTo(simulation);
        draw = simulation.choices().stream("workload/clients");
        simulation.at(0, this::sendClientRequest);
        simulation.at(scenario.untilNanos() - FAULT_FREE_NANOS, this::checkProgress);
        simulation.at(scenario.untilNanos() - SETTLING_NANOS, at -> settled = checker.lastCommittedIndex());
    }

    private void sendClientRequest(Simulation sim) {
        if (sim.now() < scenario.untilNanos() - FAULT_FREE_NANOS) {
            NodeId node = chooseNodeForRequest(sim, draw);
            int kind = draw.choose(32);
            if (kind >= 30) {
                sim.ask(node, REPLICA, new ReplicaRequest.ConfirmRead(++requests));
            } else if (kind == 29) {
                NodeId other = sim.nodes().get(draw.choose(sim.nodes().size()));
                sim.ask(node, REPLICA, new ReplicaRequest.PrepareHandOff(other));
            } else if (kind == 28) {
                sim.ask(node, ELECTION, new ElectionAsk.HandOff(null));
            } else {
                propose(sim, node);
            }
            sim.at(sim.now() + draw.between(1, 100) * MILLI, this::sendClientRequest);
        }
    }

    private void propose(Simulation sim, NodeId node) {
        byte[] payload = ("sale " + ++requests).getBytes(StandardCharsets.UTF_8);
        sim.ask(node, REPLICA, new ReplicaRequest.Propose(requests, Value.of(payload)));
    }

    /**
     * Checks progress after the faults have ended: repeatedly sends a proposal to the leader that all nodes agree on,
     * until one proposal is acknowledged.
     */
    private void checkProgress(Simulation sim) {
        NodeId agreed = ElectionChecks.findAgreedLeader(sim, operator.currentVoters(sim));
        if (agreed != null && findServingNodes(sim).contains(agreed)) {
            propose(sim, agreed);
            faultFreeRequests.add(requests);
        }
        boolean taken = faultFreeRequests.stream().anyMatch(checker.acknowledgedIndexByRequest()::containsKey);
        if (taken) {
            return;
        }
        if (sim.now() >= scenario.untilNanos() - FAULT_FREE_NANOS + AGREED_NANOS) {
            sim.violation(
                    "Agreed",
                    agreed,
                    "no proposal was acknowledged within " + AGREED_NANOS / SECOND + " s after the faults ended"
                            + " (agreed leader: " + (agreed == null ? "none" : agreed.toString())
                            + "; nodes that accept proposals: " + findServingNodes(sim) + "; proposals sent: "
                            + faultFreeRequests.size() + ")");
        }
        sim.at(sim.now() + SECOND / 5, this::checkProgress);
    }

    /**
     * Checks at the end of the run that every voter has applied all entries that were committed at least {@link
     * #SETTLING_NANOS} earlier. A restored node may instead report that it cannot join.
     */
    private final class ConvergenceChecker implements Checker {
        @Override
        public void after(Occurrence occurrence, World seen) {}

        @Override
        public void atEnd(World seen) {
            for (NodeId node : operator.currentVoters(seen)) {
                long applied = seen.kernel(node, PositionOnlyApplication.PART, PositionOnlyApplication.class)
                        .appliedPosition()
                        .index();
                if (settled == 0
                        || (applied < settled && !findReplica(seen, node).isBackupUnconfirmed())) {
                    seen.violation(
                            "Converged",
                            node,
                            settled == 0
                                    ? "the cluster made no progress: one second before the end of the run, no log"
                                            + " entry had been committed yet"
                                    : "the node applied only " + applied + " of the " + settled
                                            + " log entries that were committed one second before the end of the run");
                }
            }
        }
    }
}
