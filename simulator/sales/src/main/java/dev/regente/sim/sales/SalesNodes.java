package dev.regente.sim.sales;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sales.replica.ReplicaAsk;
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

/** Complete sales nodes with busy clients. Checks the promises of replica, application and election. */
final class SalesNodes extends NodesRun {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** Faults end this long before the end of the run. */
    static final long CALM_NANOS = 20 * SECOND;

    /** Time after the last fault within which an agreed leader serves and takes a proposal. */
    static final long AGREED_NANOS = 12 * SECOND;

    /** Entries committed this long before the end are applied everywhere by then; a hand-off may commit later ones. */
    static final long SETTLING_NANOS = SECOND;

    private final ReplicaChecker checker;
    private Choices.Stream draw;
    private long requests;
    private final List<Long> calmRequests = new ArrayList<>();
    private long settled;

    /** @param removed the rules that the replicas break */
    SalesNodes(Scenario scenario, Set<ReplicaRule> removed) {
        super(scenario, removed);
        this.checker = new ReplicaChecker(() -> hasFixedMembers);
    }

    @Override
    Application application() {
        return new EmptyApplication();
    }

    @Override
    List<Routed> routeApplication(Notice notice) {
        return EmptyApplication.route(notice, REPLICA, world);
    }

    @Override
    public List<Checker> checkers() {
        return List.of(checker, new ElectionChecks(false), new AtEnd());
    }

    @Override
    public void workload(Simulation simulation) {
        world = simulation;
        draw = simulation.choices().stream("workload/clients");
        simulation.at(0, this::client);
        simulation.at(scenario.untilNanos() - CALM_NANOS, this::calm);
        simulation.at(scenario.untilNanos() - SETTLING_NANOS, at -> settled = checker.lastCommitted());
    }

    private void client(Simulation sim) {
        if (sim.now() < scenario.untilNanos() - CALM_NANOS) {
            NodeId node = chooseNode(sim, draw);
            int kind = draw.choose(32);
            if (kind >= 30) {
                sim.ask(node, REPLICA, new ReplicaAsk.ConfirmRead(++requests));
            } else if (kind == 29) {
                NodeId other = sim.nodes().get(draw.choose(sim.nodes().size()));
                sim.ask(node, REPLICA, new ReplicaAsk.PrepareHandOff(other));
            } else if (kind == 28) {
                sim.ask(node, ELECTION, new ElectionAsk.HandOff(null));
            } else {
                propose(sim, node);
            }
            sim.at(sim.now() + draw.between(1, 100) * MILLI, this::client);
        }
    }

    private void propose(Simulation sim, NodeId node) {
        byte[] payload = ("sale " + ++requests).getBytes(StandardCharsets.UTF_8);
        sim.ask(node, REPLICA, new ReplicaAsk.Propose(requests, Value.of(payload)));
    }

    /** Proposes where an agreed leader serves, in the time without faults, until one proposal is acknowledged. */
    private void calm(Simulation sim) {
        NodeId agreed = ElectionChecks.agreedLeader(sim, operator.voters(sim));
        if (agreed != null && serving(sim).contains(agreed)) {
            propose(sim, agreed);
            calmRequests.add(requests);
        }
        boolean taken = calmRequests.stream().anyMatch(checker.acknowledged()::containsKey);
        if (taken) {
            return;
        }
        if (sim.now() >= scenario.untilNanos() - CALM_NANOS + AGREED_NANOS) {
            sim.violation(
                    "Agreed",
                    agreed,
                    "elections name " + agreed + ", " + serving(sim) + " serve, none of " + calmRequests.size()
                            + " proposals is acknowledged");
        }
        sim.at(sim.now() + SECOND / 5, this::calm);
    }

    private final class AtEnd implements Checker {
        @Override
        public void after(Occurrence occurrence, World seen) {}

        @Override
        public void atEnd(World seen) {
            for (NodeId node : operator.voters(seen)) {
                long applied = seen.kernel(node, EmptyApplication.PART, EmptyApplication.class)
                        .position()
                        .index();
                if (settled == 0 || applied < settled) {
                    seen.violation(
                            "Converged",
                            node,
                            "applied " + applied + " of " + settled + " that stood a second before the end");
                }
            }
        }
    }
}
