package dev.regente.labs.check;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Scenario;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks after each simulated event that a node follows a leader that the lab's {@link Rule} allows. In the rules, the
 * "highest" node is the node with the highest id.
 *
 * <p>The check never looks into the state of the student's algorithm. It uses only the senders of received messages,
 * and the notices that the algorithm publishes on its own node, such as "I now follow node 3".
 */
public final class FollowedLeaderCheck implements Checker {
    /** The rule that says which node may be followed as the leader. */
    public enum Rule {
        /** Any node may be followed; nothing is checked. */
        ANY,
        /** The followed node must have been elected in this run. */
        LEADER,
        /** All nodes must follow the same node during the whole run. */
        WINNER,
        /** Each node must follow the highest node from which it has received a message within the timeout. */
        HEARD,
        /** Each node must follow the highest node that it does not suspect of having failed. */
        TRUSTED
    }

    /** What one node has learned about its peers since it last started. */
    private static final class View {
        NodeId leader;
        /** The time at which the node last started, resumed from a pause, or lost its leader. */
        long since;

        final Map<NodeId, Long> lastHeard = new TreeMap<>();
        /**
         * For each peer, the time at which it last came back: when a message from it arrived after a long silence, or
         * when the node stopped suspecting it.
         */
        final Map<NodeId, Long> backSince = new TreeMap<>();

        final Map<NodeId, Long> suspectedSince = new TreeMap<>();
    }

    private final Rule rule;
    private final long timeoutNanos;
    /**
     * The shortest time without messages after which a node may consider a peer failed. It is one heartbeat interval
     * less than the timeout, because students' solutions may count missed heartbeats instead of measuring time.
     */
    private final long shortestSilenceNanos;
    /**
     * How long a node may take to change its leader after a peer has failed or come back. The period is long enough for
     * solutions that check their peers only once per timeout. Scenarios may set tighter limits.
     */
    private final long graceNanos;

    private final Map<NodeId, View> views = new TreeMap<>();
    private final Set<NodeId> elected = new TreeSet<>();
    /** The first node that was followed, and the node that followed it. */
    private NodeId winner;

    private NodeId firstFollower;

    public FollowedLeaderCheck(Rule rule, Scenario.Cluster cluster) {
        this.rule = rule;
        this.timeoutNanos = cluster.timeoutNanos();
        this.shortestSilenceNanos = cluster.timeoutNanos() - cluster.heartbeatNanos();
        this.graceNanos = cluster.timeoutNanos() + cluster.heartbeatNanos();
        if (cluster.initialLeader() != null) {
            elected.add(cluster.initialLeader());
        }
    }

    /** Called after each simulated event. Updates the node's view, and reports any violation. */
    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        long now = world.now();
        if (occurrence.kind() == Occurrence.Kind.STARTED) {
            views.put(node, new View());
        }
        View view = rule == Rule.ANY || node == null ? null : views.get(node);
        if (view == null) {
            return;
        } else if (occurrence.kind() == Occurrence.Kind.STARTED || occurrence.kind() == Occurrence.Kind.RESUMED) {
            view.since = now;
        } else if (occurrence.kind() == Occurrence.Kind.RECEIVED) {
            if (rule == Rule.HEARD && nanosSinceLastMessage(view, occurrence.from(), now) >= shortestSilenceNanos) {
                view.backSince.put(occurrence.from(), now);
            }
            view.lastHeard.put(occurrence.from(), now);
        }
        String violation = null;
        for (Notice notice : occurrence.notices()) {
            violation = violation == null ? applyNotice(node, view, notice, now) : violation;
        }
        if (violation == null && occurrence.event() != null) {
            violation = findLeaderViolation(node, view, world);
        }
        if (violation != null) {
            world.violation("following", node, violation);
        }
    }

    /**
     * Updates a node's view from a notice that the node has published. Returns a description of the violation, or null
     * if the notice is valid.
     */
    private String applyNotice(NodeId node, View view, Notice notice, long now) {
        if (notice instanceof ElectionNotice.Elected) {
            elected.add(node);
        } else if (notice instanceof ElectionNotice.LeaderChanged changed) {
            view.since = changed.leader() == null && view.leader != null ? now : view.since;
            view.leader = changed.leader();
        } else if (rule == Rule.TRUSTED && notice instanceof ElectionNotice.Suspected suspected) {
            if (view.suspectedSince.put(suspected.peer(), now) != null) {
                return "suspects node " + suspected.peer().number()
                        + " a second time without having trusted it in between";
            }
        } else if (rule == Rule.TRUSTED && notice instanceof ElectionNotice.Trusted trusted) {
            view.backSince.put(trusted.peer(), now);
            if (view.suspectedSince.remove(trusted.peer()) == null) {
                return "trusts node " + trusted.peer().number() + " again without having suspected it";
            }
        }
        return null;
    }

    private String findLeaderViolation(NodeId node, View view, World world) {
        NodeId leader = view.leader;
        long now = world.now();
        if (leader == null) {
            boolean needsOne = rule == Rule.HEARD || rule == Rule.TRUSTED;
            return needsOne && now - view.since > timeoutNanos + graceNanos
                    ? "still follows no leader after the timeout"
                    : null;
        }
        String follows = "follows node " + leader.number();
        if (rule == Rule.LEADER) {
            return elected.contains(leader) ? null : follows + ", which has not been elected";
        } else if (rule == Rule.WINNER) {
            if (winner == null) {
                winner = leader;
                firstFollower = node;
            }
            if (leader.equals(winner)) {
                return null;
            }
            return elected.contains(winner)
                    ? follows + ", but node " + winner.number() + " had already won the election"
                    : follows + ", but node " + firstFollower.number() + " has followed node " + winner.number()
                            + ", which has not won; follow a node only after it has won";
        } else if (!leader.equals(node) && isAbsentBeyondGracePeriod(view, leader, now)) {
            return follows + (rule == Rule.HEARD ? ", from which it receives no messages" : ", which it suspects");
        } else if (node.compareTo(leader) > 0) {
            return follows + ", whose id is lower than its own";
        }
        for (NodeId other : world.nodes()) {
            if (other.compareTo(leader) > 0 && isPresentBeyondGracePeriod(view, other, now)) {
                return follows
                        + (rule == Rule.HEARD
                                ? ", although it receives messages from the higher node "
                                : ", although it trusts the higher node ")
                        + other.number();
            }
        }
        return null;
    }

    private static long nanosSinceLastMessage(View view, NodeId peer, long now) {
        return view.lastHeard.containsKey(peer) ? now - view.lastHeard.get(peer) : Long.MAX_VALUE;
    }

    /** Returns whether the peer has been silent or suspected for so long that the node should have reacted. */
    private boolean isAbsentBeyondGracePeriod(View view, NodeId peer, long now) {
        return now - view.since > timeoutNanos + graceNanos
                && (rule == Rule.HEARD
                        ? nanosSinceLastMessage(view, peer, now) > timeoutNanos + graceNanos
                        : now - view.suspectedSince.getOrDefault(peer, now) > graceNanos);
    }

    /** Returns whether the peer has been active or trusted for so long that the node should have reacted. */
    private boolean isPresentBeyondGracePeriod(View view, NodeId peer, long now) {
        boolean present = rule == Rule.HEARD
                ? nanosSinceLastMessage(view, peer, now) < shortestSilenceNanos
                : !view.suspectedSince.containsKey(peer);
        return present && now - Math.max(view.since, view.backSince.getOrDefault(peer, 0L)) > graceNanos;
    }
}
