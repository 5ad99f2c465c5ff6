package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the nodes that are too slow for guarantee L1 in {@code docs/concepts/guarantees.md}, or whose disks fail, and
 * decides whether they excuse a failed check of liveness. A node is healthy again when it has been neither for the time
 * that L1 allows for an election.
 */
final class NodeHealth implements Checker {
    private static final long LASTING = Long.MAX_VALUE;

    private record Problem(String reason, boolean isSlow, long untilNanos) {
        Problem endedBy(long nanos) {
            return new Problem(reason, isSlow, Math.min(untilNanos, nanos));
        }
    }

    private final Simulation simulation;
    private final SystemRun system;
    private final LeaderView view;
    private final Assumptions assumptions;
    private final long boundNanos;
    private final boolean hasDatabase;
    private final Map<NodeId, Problem> problems = new TreeMap<>();
    private boolean hasSeenFault;

    NodeHealth(Scenario scenario, Simulation simulation, SystemRun system, LeaderView view, Assumptions assumptions) {
        this.simulation = simulation;
        this.system = system;
        this.view = view;
        this.assumptions = assumptions;
        this.boundNanos = LibrarySettings.agreementBoundNanos(scenario.cluster());
        this.hasDatabase = scenario.cluster().algorithm().equals("database");
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        hasSeenFault |= occurrence.kind() == Occurrence.Kind.DISK || occurrence.kind() == Occurrence.Kind.NODE;
        NodeId node = occurrence.node();
        if (!hasSeenFault || node == null) {
            return;
        }
        Problem problem = world.isUp(node) ? diagnose(node) : null;
        if (problem != null) {
            problems.put(node, problem);
        } else {
            problems.computeIfPresent(node, (id, before) -> before.endedBy(world.now()));
        }
    }

    private Problem diagnose(NodeId node) {
        Simulation.Impairment now = simulation.impairment(node);
        boolean isSlowed = now.eventNanos() > 0 || now.writeNanos() > 0;
        String why = isSlowed ? assumptions.explainTooSlow(now.eventNanos(), now.writeNanos()) : null;
        if (why != null) {
            return new Problem(node + " is so slow that " + why, true, LASTING);
        }
        return now.diskFails() ? new Problem("the disk of " + node + " has failed", false, LASTING) : null;
    }

    /** Returns why the library does not promise the property that the current event has broken; null if it does. */
    String excuse(String property) {
        List<NodeId> unhealthy =
                problems.keySet().stream().filter(this::isUnhealthy).toList();
        if (unhealthy.isEmpty()) {
            return null;
        }
        NodeId node = simulation.last().node();
        boolean isUnhealthyNode = node != null && isUnhealthy(node);
        boolean isPromised =
                switch (property) {
                    case "leader-within-bound" -> hasHealthyQuorum();
                    case "agreed-leader" -> hasHealthyQuorum() && !doHealthyNodesAgree();
                    case "followed-within-bound", "no-votes-when-cut-off", "warned-before-loss" -> !isUnhealthyNode;
                    case "undisturbed-lead" -> node == null || reachesHealthyQuorum(node);
                    case "terms-bounded", "leader-changes-bounded", "one-leader-once-connected" ->
                        hasHealthyQuorum()
                                && unhealthy.stream()
                                        .noneMatch(id -> problems.get(id).isSlow());
                    default -> true;
                };
        return isPromised
                ? null
                : "not a failure; outside the assumptions: " + Assumption.ANSWERS_IN_TIME + ": "
                        + problems.get(isUnhealthyNode ? node : unhealthy.get(0))
                                .reason();
    }

    private boolean isUnhealthy(NodeId node) {
        Problem problem = problems.get(node);
        return problem != null && problem.untilNanos() >= simulation.now() - boundNanos;
    }

    private boolean isAvailable(NodeId node) {
        return simulation.isUp(node) && !simulation.isPaused(node) && !isUnhealthy(node);
    }

    private boolean hasHealthyQuorum() {
        return simulation.nodes().stream().anyMatch(this::reachesHealthyQuorum);
    }

    /** Returns whether the node is healthy, and has links with a healthy majority of the voters or a healthy database. */
    private boolean reachesHealthyQuorum(NodeId node) {
        List<NodeId> nodes = simulation.nodes();
        List<NodeId> voters = hasDatabase ? List.of(nodes.get(nodes.size() - 1)) : system.voters(simulation);
        long reached = voters.stream()
                .filter(voter -> isAvailable(voter) && (voter.equals(node) || simulation.connected(node, voter)))
                .count();
        return isAvailable(node) && !(hasDatabase && voters.contains(node)) && 2 * reached > voters.size();
    }

    private boolean doHealthyNodesAgree() {
        NodeId leader = view.leader(simulation);
        return leader != null
                && simulation.nodes().stream()
                        .filter(this::isAvailable)
                        .allMatch(node -> leader.equals(view.follows(node)));
    }
}
