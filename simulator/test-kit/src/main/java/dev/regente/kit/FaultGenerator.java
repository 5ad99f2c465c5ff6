package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.sim.core.Choices;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LinkPattern;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Generates the random details of a fault whose time and target node are already chosen: the affected links, the
 * partition groups and the duration.
 */
final class FaultGenerator {

    private static final long MS = 1_000_000;

    private final Scenario.Cluster cluster;
    private final List<NodeId> nodes;
    private final Choices.Stream draw;

    /**
     * The only node whose disk may be lost or reset to an older copy. Limiting this to one node ensures that a majority
     * of the nodes keep their data.
     */
    private final NodeId diskLossNode;

    FaultGenerator(Scenario scenario, Choices.Stream draw) {
        this.cluster = scenario.cluster();
        this.nodes = cluster.ids();
        this.draw = draw;
        this.diskLossNode =
                scenario.firstVoters().get(draw.choose(scenario.firstVoters().size()));
    }

    NodeId randomNode() {
        return nodes.get(draw.choose(nodes.size()));
    }

    /**
     * Generates a fault of the given kind that begins at the time {@code at} and ends by {@code endNanos}. It usually
     * affects {@code node}. The result is a list, because some kinds consist of several steps, such as a crash and the
     * loss of a disk.
     */
    List<Fault> generate(FaultKind kind, NodeId node, long at, long endNanos) {
        long lasting = Math.min(endNanos - at, randomDuration());
        long downtime = draw.choose(2) == 0 ? Math.min(lasting, randomWholeMillis(MS, 60 * MS)) : lasting;
        Target target = Target.of(node);
        return switch (kind) {
            case CRASH ->
                List.of(new Fault.Crash(
                        at, draw.choose(12) == 0 ? Target.Then.ALL : target, randomBoolean(), downtime));
            case PAUSE -> List.of(new Fault.Pause(at, target, lasting));
            case PARTITION -> generatePartition(node, at, lasting);
            case ONE_WAY_CUT -> List.of(new Fault.Cut(at, randomOneWayLink(node), lasting, randomBoolean()));
            case SLOW_LINK ->
                List.of(
                        randomBoolean()
                                ? new Fault.Clog(at, randomOneWayLink(node), lasting)
                                : new Fault.SlowLink(
                                        at,
                                        randomOneWayLink(node),
                                        randomWholeMillis(MS, cluster.leaseNanos()),
                                        lasting));
            case SLOW_DISK ->
                List.of(new Fault.SlowDisk(at, target, randomWholeMillis(MS, cluster.timeoutNanos()), lasting));
            case FAILING_DISK ->
                List.of(new Fault.FailDisk(at, target), new Fault.Crash(at + lasting - MS / 2, target, true, MS / 2));
            case LOST_DISK ->
                List.of(
                        new Fault.Crash(at, Target.of(diskLossNode), randomBoolean(), downtime),
                        new Fault.Wipe(at, Target.of(diskLossNode)));
            case RESTORED_DISK ->
                List.of(new Fault.Restore(at, Target.of(diskLossNode), randomWholeMillis(MS, Math.max(MS, at)), false));
            case MEMBER_CHANGE ->
                List.of(new Fault.Members(at, withCandidate(cluster, randomNodes((int)
                        draw.between(2, nodes.size())))));
            case UNRELIABLE_NETWORK, CLOCK_DRIFT, LEADERSHIP_TRANSFER ->
                throw new IllegalArgumentException(
                        kind + " applies to a whole run, and cannot be injected as a single fault");
        };
    }

    /**
     * Returns a random duration that is shorter than the election timeout, close to that timeout or to the lease
     * duration, or longer than a failover.
     */
    private long randomDuration() {
        long timeout = cluster.timeoutNanos();
        long lease = cluster.leaseNanos();
        return switch (draw.choose(6)) {
            case 0 -> randomWholeMillis(MS, timeout);
            case 1 -> randomWholeMillis(timeout - cluster.heartbeatNanos(), timeout + cluster.heartbeatNanos());
            case 2 -> randomWholeMillis(lease - cluster.heartbeatNanos(), lease + cluster.heartbeatNanos());
            default -> randomWholeMillis(Math.max(timeout, lease), 2 * (timeout + lease));
        };
    }

    private List<Fault> generatePartition(NodeId node, long at, long lasting) {
        if (nodes.size() < 2) {
            return List.of();
        }
        return switch (draw.choose(6)) {
            case 0 ->
                List.of(new Fault.Cut(at, new LinkPattern(node, randomPeer(node), true), lasting, randomBoolean()));
            // Replace any existing partition with a new one at the same instant, so that a node joins the other group
            // while its state is still outdated or lost.
            case 1, 2 -> healAndRepartition(node, at, at + lasting);
            default -> List.of(isolateMinority(node, at, lasting));
        };
    }

    /** Returns faults that restore all links and then separate the given node from the majority. */
    List<Fault> healAndRepartition(NodeId node, long at, long endNanos) {
        return nodes.size() < 2
                ? List.of()
                : List.of(new Fault.Heal(at), isolateMinority(node, at, Math.min(endNanos - at, randomDuration())));
    }

    /**
     * Returns a partition that puts the node into a group with at most half of the nodes. Sometimes another node stays
     * connected to both groups.
     */
    private Fault isolateMinority(NodeId node, long at, long lasting) {
        List<NodeId> others = new ArrayList<>(nodes);
        others.remove(node);
        List<NodeId> group = new ArrayList<>(List.of(node));
        for (int more = draw.choose(nodes.size() / 2); more > 0; more--) {
            group.add(others.remove(draw.choose(others.size())));
        }
        if (others.size() > 1 && draw.choose(6) == 0) {
            others.remove(draw.choose(others.size()));
        }
        return new Fault.Partition(
                at, List.of(group.stream().sorted().toList(), others), at + lasting, randomBoolean());
    }

    private LinkPattern randomOneWayLink(NodeId node) {
        NodeId peer = randomBoolean() ? null : randomPeer(node);
        return randomBoolean() ? new LinkPattern(node, peer, false) : new LinkPattern(peer, node, false);
    }

    /** Returns a random other node. If there is none, returns null, which matches any node in a link pattern. */
    private NodeId randomPeer(NodeId node) {
        List<NodeId> others = nodes.stream().filter(each -> !each.equals(node)).toList();
        return others.isEmpty() ? null : others.get(draw.choose(others.size()));
    }

    private List<NodeId> randomNodes(int count) {
        List<NodeId> some = new ArrayList<>(nodes);
        while (some.size() > count) {
            some.remove(draw.choose(some.size()));
        }
        return some;
    }

    /**
     * Returns network cuts that last until {@code endNanos}. They are not healed early, so that the run shows whether
     * the cluster can elect and keep a leader while the cuts are in place.
     */
    List<Fault> generateLongCut(List<FaultKind> kinds, NodeId leader, long at, long endNanos) {
        long lasting = endNanos - at;
        if (!kinds.contains(FaultKind.PARTITION) || (kinds.contains(FaultKind.ONE_WAY_CUT) && draw.choose(3) == 0)) {
            return List.of(new Fault.Cut(at, randomOneWayLink(leader), lasting, randomBoolean()));
        }
        if (nodes.size() < 2) {
            return List.of();
        }
        return randomBoolean()
                ? List.of(isolateMinority(randomBoolean() ? leader : randomNode(), at, lasting))
                : generateStarTopologyCuts(at, lasting);
    }

    /** Cuts all links except those of a star: one hub node stays connected to just enough nodes to form a majority. */
    private List<Fault> generateStarTopologyCuts(long at, long lasting) {
        List<NodeId> majority = randomNodes(nodes.size() / 2 + 1);
        NodeId hub = majority.get(draw.choose(majority.size()));
        List<Fault> cuts = new ArrayList<>();
        for (NodeId one : nodes) {
            for (NodeId other : nodes.subList(0, nodes.indexOf(one))) {
                List<NodeId> ends = List.of(one, other);
                if (!ends.contains(hub) || !majority.containsAll(ends)) {
                    cuts.add(new Fault.Cut(at, new LinkPattern(one, other, true), lasting, true));
                }
            }
        }
        return cuts;
    }

    /**
     * Returns a random duration from {@code leastNanos} to {@code mostNanos}, in nanoseconds. The duration is a whole
     * number of milliseconds, and at least 1 ms.
     */
    private long randomWholeMillis(long leastNanos, long mostNanos) {
        return MS * draw.between(Math.max(1, leastNanos / MS), Math.max(1, mostNanos / MS));
    }

    private boolean randomBoolean() {
        return draw.choose(2) == 0;
    }

    /** Returns these members, and a node that may lead if they have none. */
    static List<NodeId> withCandidate(Scenario.Cluster cluster, List<NodeId> members) {
        Predicate<NodeId> mayLead = id -> cluster.member(id).role() == Roster.Role.VOTER;
        return members.stream().anyMatch(mayLead)
                ? members
                : Stream.concat(
                                members.stream(),
                                cluster.ids().stream().filter(mayLead).limit(1))
                        .toList();
    }
}
