package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.internal.NodeRoles;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks the nodes that are too slow for guarantee L1 in {@code docs/concepts/guarantees.md}, or whose disks fail, and
 * decides whether they excuse a failed check of liveness. A node is healthy again when it has been neither for the time
 * that L1 allows for an election. Links whose messages a fault has harmed are treated likewise, and {@link DistantLinks} never count.
 *
 * <p>A starved node that may lead excuses L1 and L2 even beside a healthy majority, because the others may keep deferring to it.
 * It counts like any slow node if a healthy node that could win outranks it.
 */
final class NodeHealth implements Checker {
    private static final long LASTING = Long.MAX_VALUE;
    private static final String OUTSIDE = "not a failure; outside the assumptions: ";
    /** The properties that a preferred leader breaks if it fails to win again and again. */
    private static final Set<String> STABILITY =
            Set.of("stable-leader", "undisturbed-lead", "terms-bounded", "leader-changes-bounded");

    private static final String BOUND = "leader-within-bound";
    private static final Set<String> L1_AND_L2 = Set.of(BOUND, "agreed-leader", "stable-leader");
    /** These counts grow without end if a starved preferred leader keeps taking the leadership and losing its lease. */
    private static final Set<String> COUNTS = Set.of("terms-bounded", "leader-changes-bounded");

    private record Problem(String reason, boolean isSlow, long untilNanos) {
        Problem endedBy(long nanos) {
            return new Problem(reason, isSlow, Math.min(untilNanos, nanos));
        }
    }

    private final Scenario.Cluster cluster;
    private final NodeRoles roles;
    private final Simulation simulation;
    private final SystemRun system;
    private final LeaderView view;
    private final Assumptions assumptions;
    private final long boundNanos;
    private final boolean hasDatabase;
    private final boolean hasPreferredLeader;
    private final DistantLinks distantLinks;
    private final Map<NodeId, Problem> problems = new TreeMap<>();
    private final Map<NodeId, Problem> starvations = new TreeMap<>();
    /** Each slowed node's time for one event: the shortest wait since its speed changed, because a wait includes the queue. */
    private final Map<NodeId, Long> eventNanos = new TreeMap<>();

    private boolean hasSeenFault;

    NodeHealth(Scenario scenario, Simulation simulation, SystemRun system, LeaderView view, Assumptions assumptions) {
        this.cluster = scenario.cluster();
        this.roles = new NodeRoles(cluster::member);
        this.simulation = simulation;
        this.system = system;
        this.view = view;
        this.assumptions = assumptions;
        this.boundNanos = LibrarySettings.agreementBoundNanos(scenario.cluster());
        this.hasDatabase = scenario.cluster().algorithm().equals("database");
        this.hasPreferredLeader = scenario.cluster().preemption().equals("after-stable");
        this.distantLinks = new DistantLinks(scenario);
    }

    /** Returns the claims without the assumptions that this class judges link by link. */
    Map<String, Set<Assumption>> narrow(Map<String, Set<Assumption>> claims) {
        if (!distantLinks.exist() || !claims.containsKey(BOUND)) {
            return claims;
        }
        Set<Assumption> fewer = EnumSet.noneOf(Assumption.class);
        fewer.addAll(claims.get(BOUND));
        fewer.remove(Assumption.ANSWERS_IN_TIME);
        Map<String, Set<Assumption>> narrowed = new TreeMap<>(claims);
        narrowed.put(BOUND, fewer);
        return narrowed;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        hasSeenFault |= occurrence.kind() == Occurrence.Kind.DISK || occurrence.kind() == Occurrence.Kind.NODE;
        NodeId node = occurrence.node();
        if (!hasSeenFault || node == null) {
            return;
        }
        long waitNanos = simulation.impairment(node).eventNanos();
        if (occurrence.kind() == Occurrence.Kind.NODE) {
            eventNanos.put(node, waitNanos);
        } else {
            eventNanos.computeIfPresent(node, (id, before) -> Math.min(before, waitNanos));
        }
        update(problems, node, world.isUp(node) ? diagnose(node) : null);
        update(starvations, node, world.isUp(node) ? diagnoseStarvation(node) : null);
    }

    private void update(Map<NodeId, Problem> known, NodeId node, Problem present) {
        if (present != null) {
            known.put(node, present);
        } else {
            known.computeIfPresent(node, (id, before) -> before.endedBy(simulation.now()));
        }
    }

    private Problem diagnoseStarvation(NodeId node) {
        long roundNanos = simulation.nodes().size() * eventNanos.getOrDefault(node, 0L);
        boolean counts = roundNanos > cluster.heartbeatNanos() * 3 / 2
                && LibrarySettings.usesMajority(cluster)
                && cluster.member(node).role() == Roster.Role.VOTER;
        return counts
                ? new Problem(
                        node + " is starved: one event for each node takes it more than 1.5 heartbeat intervals",
                        true,
                        LASTING)
                : null;
    }

    private Problem diagnose(NodeId node) {
        Simulation.Impairment now = simulation.impairment(node);
        boolean isSlowed = now.eventNanos() > 0 || now.writeNanos() > 0;
        String why = isSlowed
                ? assumptions.explainTooSlow(now.eventNanos(), now.writeNanos(), -distantLinks.excessNanos())
                : null;
        if (why != null) {
            return new Problem(node + " is so slow that " + why, true, LASTING);
        }
        return now.diskFails() ? new Problem("the disk of " + node + " has failed", false, LASTING) : null;
    }

    /**
     * Returns why the library does not promise a property now; null if it does.
     *
     * @param node the node on which the property is broken; null if it concerns no single node
     */
    String excuse(String property, NodeId node) {
        String excuse = excuseByHealth(property, node);
        boolean needsFastNodes = L1_AND_L2.contains(property) || (hasPreferredLeader && COUNTS.contains(property));
        if (excuse != null || !needsFastNodes) {
            return excuse;
        }
        return starvations.keySet().stream()
                .filter(starved -> isStarved(starved) && !isOutrankedByHealthyNode(starved))
                .map(starved -> OUTSIDE + Assumption.ANSWERS_IN_TIME + ": "
                        + starvations.get(starved).reason())
                .findFirst()
                .orElse(null);
    }

    private boolean isStarved(NodeId node) {
        return starvations.containsKey(node) && isRecent(starvations.get(node));
    }

    private boolean isOutrankedByHealthyNode(NodeId node) {
        return simulation.nodes().stream()
                .anyMatch(other -> roles.byRank().compare(other, node) > 0 && !isStarved(other) && couldWin(other));
    }

    private String excuseByHealth(String property, NodeId node) {
        List<NodeId> unhealthy =
                problems.keySet().stream().filter(this::isUnhealthy).toList();
        if (unhealthy.isEmpty()) {
            String harm = assumptions.describeFirstBroken(
                    distantLinks.exist() ? Set.of(Assumption.ANSWERS_IN_TIME) : Set.of(Assumption.NO_MESSAGE_FAULTS));
            return harm != null && property.equals(BOUND) && !hasHealthyQuorum() ? OUTSIDE + harm : null;
        }
        if (STABILITY.contains(property) && hasPreferredLeader && !hasDatabase) {
            for (NodeId each : simulation.nodes()) {
                if (needsSlowVoter(each) && outranksPossibleLeader(each)) {
                    return OUTSIDE + Assumption.ANSWERS_IN_TIME + ": the preferred leader " + each
                            + " reaches a majority only with a slow voter";
                }
            }
        }
        boolean isUnhealthyNode = node != null && isUnhealthy(node);
        boolean hasSlowNode = unhealthy.stream().anyMatch(this::isSlow);
        boolean isPromised = switch (property) {
            case BOUND -> hasHealthyQuorum();
            case "agreed-leader" -> (hasHealthyQuorum() || canFoundCluster()) && !doHealthyNodesAgree();
            case "followed-within-bound", "no-votes-when-cut-off", "warned-before-loss" -> !isUnhealthyNode;
            case "undisturbed-lead", "stable-leader" -> node == null || reachesHealthyQuorum(node);
            case "terms-bounded", "leader-changes-bounded" -> hasHealthyQuorum();
            case "one-leader-once-connected" -> hasHealthyQuorum() && !hasSlowNode;
            default -> true;
        };
        return isPromised
                ? null
                : OUTSIDE + Assumption.ANSWERS_IN_TIME + ": "
                        + problems.get(isUnhealthyNode ? node : unhealthy.get(0))
                                .reason();
    }

    private boolean isUnhealthy(NodeId node) {
        return problems.containsKey(node) && isRecent(problems.get(node));
    }

    private boolean isRecent(Problem problem) {
        return problem.untilNanos() >= simulation.now() - boundNanos;
    }

    private boolean isSlow(NodeId node) {
        return isUnhealthy(node) && problems.get(node).isSlow();
    }

    private boolean isRunning(NodeId node) {
        return simulation.isUp(node) && !simulation.isPaused(node);
    }

    private boolean isAvailable(NodeId node) {
        return isRunning(node) && !isUnhealthy(node);
    }

    /** Returns whether a majority answers the probes of this healthy node, but cannot vote for it in time. */
    private boolean needsSlowVoter(NodeId node) {
        return !reachesHealthyQuorum(node)
                && reachesQuorum(node, id -> isAvailable(id) || (isRunning(id) && isSlow(id)));
    }

    private boolean outranksPossibleLeader(NodeId node) {
        return !roles.isWitness(node)
                && simulation.nodes().stream()
                        .anyMatch(other -> roles.byRank().compare(other, node) < 0 && couldWin(other));
    }

    private boolean hasHealthyQuorum() {
        return simulation.nodes().stream().anyMatch(this::couldWin);
    }

    private boolean couldWin(NodeId node) {
        return reachesHealthyQuorum(node) && !roles.isWitness(node);
    }

    /** Before the cluster is founded no node has a vote, so a healthy majority counts without votes. */
    private boolean canFoundCluster() {
        List<NodeId> nodes = simulation.nodes().stream()
                .filter(node -> cluster.member(node).role() != Roster.Role.OBSERVER)
                .toList();
        return !nodes.stream().filter(this::isAvailable).allMatch(roles::isWitness)
                && assumptions.holds(Assumption.NO_DISK_LOSS)
                && nodes.stream().filter(simulation::isUp).noneMatch(node -> system.hasRegainedVote(node, simulation))
                && 2 * nodes.stream().filter(this::isAvailable).count() > nodes.size();
    }

    /** Returns whether the node is healthy, and has links with a healthy majority of the voters or a healthy database. */
    private boolean reachesHealthyQuorum(NodeId node) {
        return reachesQuorum(node, this::isAvailable);
    }

    private boolean reachesQuorum(NodeId node, Predicate<NodeId> counts) {
        if (!isAvailable(node)) {
            return false;
        }
        List<NodeId> nodes = simulation.nodes();
        if (hasDatabase) {
            NodeId database = nodes.get(nodes.size() - 1);
            return !node.equals(database) && counts.test(database) && reaches(node, database);
        }
        List<NodeId> voters = system.votersKnownTo(node, simulation);
        List<NodeId> reached = voters.stream()
                .filter(voter -> counts.test(voter) && reaches(node, voter))
                .filter(voter -> system.hasRegainedVote(voter, simulation))
                .toList();
        return reached.contains(node) && 2 * reached.size() > voters.size();
    }

    private boolean reaches(NodeId node, NodeId other) {
        return other.equals(node)
                || (simulation.connected(node, other)
                        && !distantLinks.contains(node, other)
                        && !assumptions.isLinkHarmed(node, other, simulation.now()));
    }

    private boolean doHealthyNodesAgree() {
        NodeId leader = view.leader(simulation);
        return leader != null
                && simulation.nodes().stream()
                        .filter(this::isAvailable)
                        .allMatch(node -> leader.equals(view.follows(node)));
    }
}
