package dev.regente.sim.property;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks which nodes consider themselves leader, and which leader each node follows. It uses only the notifications,
 * such as {@code Elected}, that each node's election {@linkplain Kernel kernel} publishes, so it works with every
 * algorithm. It must observe each event before the checkers that ask for its result.
 */
public final class LeaderView implements Checker {
    /** The name of the kernel that runs the election on each node. */
    public static final String PART = "election";

    private static final long NO_END = Long.MAX_VALUE;

    /** The published state of one running process. */
    private static final class PublishedView {
        NodeId leader;
        boolean elected;
        long token;
        long untilNanos = NO_END;
        int leadNumber;
    }

    private final NodeId initialLeader;
    private final Map<NodeId, PublishedView> views = new HashMap<>(); // never iterated: its order is undefined
    private final Map<NodeId, Integer> followers = new TreeMap<>();
    private final Set<NodeId> electedNodes = new TreeSet<>();
    /** The nodes that start at time zero and have not handled their start event yet. */
    private final Set<NodeId> notStarted = new TreeSet<>();

    private int running;
    private int elections;
    private final List<Object> leaders = new ArrayList<>();
    private Double electedAtMillis;
    private Double agreedAtMillis;
    private long reportFromNanos;
    /**
     * The leader on which all nodes already agreed before measuring began. The report does not count this agreement.
     * The field becomes null once the nodes no longer agree.
     */
    private NodeId agreedBefore;

    /** Creates the view of a run that begins without a leader. */
    public LeaderView() {
        this(null);
    }

    /**
     * Creates the view of a run that begins with {@code initialLeader}, or without a leader if it is null. The initial
     * leader does not count as an election.
     */
    public LeaderView(NodeId initialLeader) {
        this.initialLeader = initialLeader;
    }

    /**
     * Starts measuring at the given moment: the report omits earlier elections, and earlier moments at which all nodes
     * agreed on a leader.
     */
    public void reportFrom(long nanos) {
        reportFromNanos = nanos;
    }

    /** Sets the nodes of the run, and which of them are down at time zero. */
    public void startsWith(List<NodeId> nodes, List<NodeId> down) {
        notStarted.addAll(nodes);
        down.forEach(notStarted::remove);
    }

    /**
     * Returns whether some nodes have yet to handle their start event at time zero. The nodes are meant to start
     * simultaneously, but the simulator starts them one after the other. Checkers must therefore ignore the state of
     * the cluster until all have started.
     */
    boolean areNodesStillStarting(World world) {
        return !notStarted.isEmpty() && world.now() == 0;
    }

    @Override
    public void after(Occurrence o, World world) {
        NodeId node = o.node();
        if (o.kind() == Occurrence.Kind.CRASHED) {
            onProcessEnded(node);
            return;
        }
        if (node == null || !PART.equals(o.part())) {
            return;
        }
        if (o.kind() == Occurrence.Kind.STARTED) {
            onProcessEnded(node);
            views.put(node, new PublishedView());
            running++;
            notStarted.remove(node);
            if (agreedAtMillis != null && agreedAtMillis == world.now() / 1e6) {
                agreedAtMillis = null; // premature: more nodes are restarting at this same instant
            }
        }
        List<Notice> notices = o.notices();
        for (int i = 0; i < notices.size(); i++) {
            handleNotice(node, notices.get(i), world.now());
        }
        if (agreedAtMillis == null && !notices.isEmpty()) {
            NodeId agreed = agreedLeader(world);
            if (agreed == null || world.now() < reportFromNanos) {
                agreedBefore = agreed;
            } else if (!agreed.equals(agreedBefore) && !isInitialLeader(agreed, world.now())) {
                agreedAtMillis = world.now() / 1e6;
            }
        }
    }

    private void onProcessEnded(NodeId node) {
        PublishedView view = views.remove(node);
        if (view != null) {
            running--;
            setFollowedLeader(view, null);
            electedNodes.remove(node);
        }
    }

    boolean isInitialLeader(NodeId leader, long nanos) {
        return nanos == 0 && leader.equals(initialLeader);
    }

    private void handleNotice(NodeId node, Notice notice, long nanos) {
        PublishedView view = views.get(node);
        if (notice instanceof ElectionNotice.Elected elected) {
            view.elected = true;
            view.token = elected.token();
            electedNodes.add(node);
            elections++;
            view.leadNumber = elections;
            if (!isInitialLeader(node, nanos) && nanos >= reportFromNanos) {
                electedAtMillis = electedAtMillis == null ? nanos / 1e6 : electedAtMillis;
                leaders.add(
                        new TreeMap<>(Map.of("atMillis", nanos / 1e6, "node", node.number(), "term", elected.token())));
            }
        } else if (notice instanceof ElectionNotice.Revoked) {
            view.elected = false;
            view.untilNanos = NO_END;
            electedNodes.remove(node);
        } else if (notice instanceof ElectionNotice.LeadUntil until) {
            view.untilNanos = until.untilNanos();
        } else if (notice instanceof ElectionNotice.LeaderChanged changed) {
            setFollowedLeader(view, changed.leader());
        }
    }

    private void setFollowedLeader(PublishedView view, NodeId leader) {
        if (view.leader != null) {
            followers.computeIfPresent(view.leader, (id, count) -> count == 1 ? null : count - 1);
        }
        view.leader = leader;
        if (leader != null) {
            followers.merge(leader, 1, (a, b) -> a + b);
        }
    }

    /** Returns whether the node is up and runs an election, which a simulated database does not. */
    boolean takesPart(NodeId node) {
        return views.containsKey(node);
    }

    /** Returns the leader that the given node follows, or null if the node is down or follows no leader. */
    public NodeId follows(NodeId node) {
        PublishedView view = views.get(node);
        return view == null ? null : view.leader;
    }

    /** Returns whether the given node, running or paused, currently considers itself the leader by its own clock. */
    public boolean leads(NodeId node, World world) {
        return leads(node, world, world.now());
    }

    /** Returns whether the node will lead at {@code nanos}, if nothing happens until then. */
    boolean leads(NodeId node, World world, long nanos) {
        PublishedView view = views.get(node);
        return view != null
                && view.elected
                && (view.untilNanos == NO_END || world.localNanos(node, nanos) < view.untilNanos);
    }

    /** Returns whether {@code node} is the leader and has published no expiry time for its lease. */
    boolean leadsWithoutLeaseExpiry(NodeId node) {
        return leadsUntilLocal(node) == NO_END;
    }

    /**
     * Returns the time on the node's own clock at which its leadership ends unless it is extended. Returns {@code
     * Long.MAX_VALUE} if the leadership has no expiry time, and {@code Long.MIN_VALUE} if the node is not elected.
     */
    public long leadsUntilLocal(NodeId node) {
        PublishedView view = views.get(node);
        return view == null || !view.elected ? Long.MIN_VALUE : view.untilNanos;
    }

    /**
     * Returns the fencing token of the current or most recent leadership of {@code node}; 0 if the node has no token.
     */
    public long token(NodeId node) {
        PublishedView view = views.get(node);
        return view == null ? 0 : view.token;
    }

    /**
     * Returns the serial number of the last election that the node's current process won. All elections of the run are
     * numbered from 1. Returns 0 if the node is down or its process has never led.
     */
    public int leadNumber(NodeId node) {
        PublishedView view = views.get(node);
        return view == null ? 0 : view.leadNumber;
    }

    /** Returns the nodes that currently consider themselves the leader, sorted by id. */
    public List<NodeId> leaders(World world) {
        return leaders(world, world.now());
    }

    List<NodeId> leaders(World world, long nanos) {
        List<NodeId> leaders = new ArrayList<>();
        for (NodeId node : electedNodes) {
            if (leads(node, world, nanos)) {
                leaders.add(node);
            }
        }
        return leaders;
    }

    /**
     * Returns the nodes that have published that they were elected, and have not yet published that their leadership
     * was revoked. This includes nodes whose lease has expired in the meantime.
     */
    public Set<NodeId> electedNodes() {
        return electedNodes;
    }

    /**
     * Returns the node that all running nodes follow, provided that this node also considers itself the leader. Returns
     * null if there is no such node.
     */
    public NodeId agreedLeader(World world) {
        if (followers.size() != 1 || areNodesStillStarting(world)) {
            return null;
        }
        Map.Entry<NodeId, Integer> only = followers.entrySet().iterator().next();
        return only.getValue() == running && leads(only.getKey(), world) ? only.getKey() : null;
    }

    /**
     * Returns the current leader, or null if there is none. If several nodes consider themselves the leader, returns
     * the node with the most followers; among equals, the node that was elected last.
     */
    public NodeId leader(World world) {
        return leaders(world).stream()
                .max(Comparator.<NodeId>comparingInt(node -> followers.getOrDefault(node, 0))
                        .thenComparingInt(this::leadNumber))
                .orElse(null);
    }

    boolean hasFollower() {
        return !followers.isEmpty();
    }

    boolean hasRunningNode() {
        return running > 0;
    }

    /** Returns whether two running nodes follow different leaders. */
    public boolean hasConflict() {
        return followers.size() > 1;
    }

    /** Returns whether a running node follows a leader that is down. */
    public boolean isDeadLeaderFollowed() {
        return !views.keySet().containsAll(followers.keySet());
    }

    /** Returns the number of elections so far. */
    public int elections() {
        return elections;
    }

    /**
     * Returns the figures for the report: the leaders, the first election, the first moment at which all nodes agreed
     * on a leader, and the final leader.
     */
    public Map<String, Object> report(World world) {
        NodeId agreed = agreedLeader(world);
        Map<String, Object> report = new TreeMap<>();
        report.put("leaders", leaders);
        report.put("electedAtMillis", electedAtMillis);
        report.put("agreedAtMillis", agreedAtMillis);
        report.put("finalLeader", agreed == null ? null : agreed.number());
        return report;
    }
}
