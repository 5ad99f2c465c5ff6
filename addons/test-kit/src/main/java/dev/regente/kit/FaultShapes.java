package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LinkPattern;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import java.util.ArrayList;
import java.util.List;

/** Draws the details of a fault whose moment and node are known: its links, its groups and its duration. */
final class FaultShapes {

    private static final long MS = 1_000_000;

    private final Scenario.Cluster cluster;
    private final List<NodeId> nodes;
    private final Choices.Stream draw;

    /** The only node whose disk is lost or restored, so that a majority keeps its records. */
    private final NodeId forgetful;

    FaultShapes(Scenario scenario, Choices.Stream draw) {
        this.cluster = scenario.cluster();
        this.nodes = cluster.ids();
        this.draw = draw;
        this.forgetful =
                scenario.firstVoters().get(draw.choose(scenario.firstVoters().size()));
    }

    NodeId anyNode() {
        return nodes.get(draw.choose(nodes.size()));
    }

    /** Draws a fault of this kind around the node, which has ended by {@code endNanos}. */
    List<Fault> draw(FaultKind kind, NodeId node, long at, long endNanos) {
        long lasting = Math.min(endNanos - at, duration());
        long downtime = draw.choose(2) == 0 ? Math.min(lasting, millis(MS, 60 * MS)) : lasting;
        Target target = Target.of(node);
        return switch (kind) {
            case CRASH ->
                List.of(new Fault.Crash(at, draw.choose(12) == 0 ? Target.Then.ALL : target, coin(), downtime));
            case PAUSE -> List.of(new Fault.Pause(at, target, lasting));
            case PARTITION -> partition(node, at, lasting);
            case ONE_WAY_CUT -> List.of(new Fault.Cut(at, oneWay(node), lasting, coin()));
            case SLOW_LINK ->
                List.of(
                        coin()
                                ? new Fault.Clog(at, oneWay(node), lasting)
                                : new Fault.SlowLink(at, oneWay(node), millis(MS, cluster.leaseNanos()), lasting));
            case SLOW_DISK -> List.of(new Fault.SlowDisk(at, target, millis(MS, cluster.timeoutNanos()), lasting));
            case FAILING_DISK ->
                List.of(new Fault.FailDisk(at, target), new Fault.Crash(at + lasting - MS / 2, target, true, MS / 2));
            case LOST_DISK ->
                List.of(
                        new Fault.Crash(at, Target.of(forgetful), coin(), downtime),
                        new Fault.Wipe(at, Target.of(forgetful)));
            case RESTORED_DISK ->
                List.of(new Fault.Restore(at, Target.of(forgetful), millis(MS, Math.max(MS, at)), false));
            case MEMBER_CHANGE -> List.of(new Fault.Members(at, someNodes((int) draw.between(2, nodes.size()))));
            case UNRELIABLE_NETWORK, CLOCK_DRIFT, LEADERSHIP_TRANSFER ->
                throw new IllegalArgumentException(kind + " is a condition of a whole run");
        };
    }

    /** Draws a time that nobody notices, one that ends about when the timeout or the lease does, or one that outlasts a failover. */
    private long duration() {
        long timeout = cluster.timeoutNanos();
        long lease = cluster.leaseNanos();
        return switch (draw.choose(6)) {
            case 0 -> millis(MS, timeout);
            case 1 -> millis(timeout - cluster.heartbeatNanos(), timeout + cluster.heartbeatNanos());
            case 2 -> millis(lease - cluster.heartbeatNanos(), lease + cluster.heartbeatNanos());
            default -> millis(Math.max(timeout, lease), 2 * (timeout + lease));
        };
    }

    private List<Fault> partition(NodeId node, long at, long lasting) {
        if (nodes.size() < 2) {
            return List.of();
        }
        return switch (draw.choose(6)) {
            case 0 -> List.of(new Fault.Cut(at, new LinkPattern(node, peerOf(node), true), lasting, coin()));
            // the groups change at once, so that a node carries what it knows, or has forgotten, to the other side
            case 1, 2 -> regroup(node, at, at + lasting);
            default -> List.of(split(node, at, lasting));
        };
    }

    /** Ends all cuts, and separates this node from the majority. */
    List<Fault> regroup(NodeId node, long at, long endNanos) {
        return nodes.size() < 2
                ? List.of()
                : List.of(new Fault.Heal(at), split(node, at, Math.min(endNanos - at, duration())));
    }

    /** Puts the node into a group with at most half of the nodes. Sometimes another node keeps its links with both groups. */
    private Fault split(NodeId node, long at, long lasting) {
        List<NodeId> others = new ArrayList<>(nodes);
        others.remove(node);
        List<NodeId> group = new ArrayList<>(List.of(node));
        for (int more = draw.choose(nodes.size() / 2); more > 0; more--) {
            group.add(others.remove(draw.choose(others.size())));
        }
        if (others.size() > 1 && draw.choose(6) == 0) {
            others.remove(draw.choose(others.size()));
        }
        return new Fault.Partition(at, List.of(group.stream().sorted().toList(), others), at + lasting, coin());
    }

    private LinkPattern oneWay(NodeId node) {
        NodeId peer = coin() ? null : peerOf(node);
        return coin() ? new LinkPattern(node, peer, false) : new LinkPattern(peer, node, false);
    }

    /** Returns another node; null, which stands for any, if there is none. */
    private NodeId peerOf(NodeId node) {
        List<NodeId> others = nodes.stream().filter(each -> !each.equals(node)).toList();
        return others.isEmpty() ? null : others.get(draw.choose(others.size()));
    }

    private List<NodeId> someNodes(int count) {
        List<NodeId> some = new ArrayList<>(nodes);
        while (some.size() > count) {
            some.remove(draw.choose(some.size()));
        }
        return some;
    }

    /** Draws links that stay cut for long, so that the cluster must elect and keep a leader without them. */
    List<Fault> lastingCut(List<FaultKind> kinds, NodeId leader, long at, long endNanos) {
        long lasting = endNanos - at;
        if (!kinds.contains(FaultKind.PARTITION) || (kinds.contains(FaultKind.ONE_WAY_CUT) && draw.choose(3) == 0)) {
            return List.of(new Fault.Cut(at, oneWay(leader), lasting, coin()));
        }
        if (nodes.size() < 2) {
            return List.of();
        }
        return coin() ? List.of(split(coin() ? leader : anyNode(), at, lasting)) : star(at, lasting);
    }

    /** Leaves only the links between one node and the rest of a bare majority. */
    private List<Fault> star(long at, long lasting) {
        List<NodeId> majority = someNodes(nodes.size() / 2 + 1);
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

    /** Draws whole milliseconds, at least one. */
    private long millis(long leastNanos, long mostNanos) {
        return MS * draw.between(Math.max(1, leastNanos / MS), Math.max(1, mostNanos / MS));
    }

    private boolean coin() {
        return draw.choose(2) == 0;
    }
}
