package dev.regente.sim.property;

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
 * Knows which nodes lead and which leader each node follows, from the notices of the part {@code election}. It reads no
 * kernel, so it works with every algorithm. Must be called before all other checkers.
 */
public final class LeaderView implements Checker {
    /** The name of the part that elects. */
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
    /** The nodes that start at time zero, and have not had their turn. */
    private final Set<NodeId> notStarted = new TreeSet<>();

    private int running;
    private int elections;
    private final List<Object> leaders = new ArrayList<>();
    private Double electedAtMillis;
    private Double agreedAtMillis;
    private long reportFromNanos;
    /** The leader on which all agreed before the report begins; null from the moment when they do not. */
    private NodeId agreedBefore;

    /** Creates the view of a run that begins without a leader. */
    public LeaderView() {
        this(null);
    }

    /** Creates the view of a run that begins with this leader, which is not elected; null for none. */
    public LeaderView(NodeId initialLeader) {
        this.initialLeader = initialLeader;
    }

    /** Leaves elections and agreements before this moment out of the report. */
    public void reportFrom(long nanos) {
        reportFromNanos = nanos;
    }

    /** Names the nodes of the run, and those of them that do not start at time zero. */
    public void startsWith(List<NodeId> nodes, List<NodeId> down) {
        notStarted.addAll(nodes);
        down.forEach(notStarted::remove);
    }

    /**
     * Whether some of the nodes that start at time zero have not had their turn. They start together, so a state in between
     * only shows the order of their list.
     */
    boolean isStarting(World world) {
        return !notStarted.isEmpty() && world.now() == 0;
    }

    @Override
    public void after(Occurrence o, World world) {
        NodeId node = o.node();
        if (o.kind() == Occurrence.Kind.CRASHED) {
            processEnded(node);
            return;
        }
        if (node == null || !PART.equals(o.part())) {
            return;
        }
        if (o.kind() == Occurrence.Kind.STARTED) {
            processEnded(node);
            views.put(node, new PublishedView());
            running++;
            notStarted.remove(node);
            if (agreedAtMillis != null && agreedAtMillis == world.now() / 1e6) {
                agreedAtMillis = null; // of nodes that restart together, only the first ones had agreed
            }
        }
        List<Notice> notices = o.notices();
        for (int i = 0; i < notices.size(); i++) {
            handle(node, notices.get(i), world.now());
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

    private void processEnded(NodeId node) {
        PublishedView view = views.remove(node);
        if (view != null) {
            running--;
            follow(view, null);
            electedNodes.remove(node);
        }
    }

    private boolean isInitialLeader(NodeId leader, long nanos) {
        return nanos == 0 && leader.equals(initialLeader);
    }

    private void handle(NodeId node, Notice notice, long nanos) {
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
            follow(view, changed.leader());
        }
    }

    private void follow(PublishedView view, NodeId leader) {
        if (view.leader != null) {
            followers.computeIfPresent(view.leader, (id, count) -> count == 1 ? null : count - 1);
        }
        view.leader = leader;
        if (leader != null) {
            followers.merge(leader, 1, (a, b) -> a + b);
        }
    }

    /** The node that a running node takes for the leader; null for none. */
    public NodeId follows(NodeId node) {
        PublishedView view = views.get(node);
        return view == null ? null : view.leader;
    }

    /** Whether this node, running or paused, takes itself for the leader at this moment, by its own clock. */
    public boolean leads(NodeId node, World world) {
        PublishedView view = views.get(node);
        return view != null
                && view.elected
                && (view.untilNanos == NO_END || world.localNanos(node, world.now()) < view.untilNanos);
    }

    /** Whether this node leads and has not published when its lead ends. */
    boolean leadsWithoutEnd(NodeId node) {
        return leadsUntilLocal(node) == NO_END;
    }

    /** The moment on its own clock when the lead of this node ends unless extended. */
    public long leadsUntilLocal(NodeId node) {
        PublishedView view = views.get(node);
        return view == null || !view.elected ? Long.MIN_VALUE : view.untilNanos;
    }

    /** The token under which this node leads or led last; 0 if it has none. */
    public long token(NodeId node) {
        PublishedView view = views.get(node);
        return view == null ? 0 : view.token;
    }

    /** The number of the last lead of this node, counting all leads of the run from 1; 0 if it never led. */
    public int leadNumber(NodeId node) {
        PublishedView view = views.get(node);
        return view == null ? 0 : view.leadNumber;
    }

    /** The nodes that take themselves for the leader now, by id. */
    public List<NodeId> leaders(World world) {
        List<NodeId> leaders = new ArrayList<>();
        for (NodeId node : electedNodes) {
            if (leads(node, world)) {
                leaders.add(node);
            }
        }
        return leaders;
    }

    /** The nodes that were elected and not revoked, even if their lease has ended since. */
    public Set<NodeId> electedNodes() {
        return electedNodes;
    }

    /** The leader that all running nodes follow and that leads; null if there is none. */
    public NodeId agreedLeader(World world) {
        if (followers.size() != 1 || isStarting(world)) {
            return null;
        }
        Map.Entry<NodeId, Integer> only = followers.entrySet().iterator().next();
        return only.getValue() == running && leads(only.getKey(), world) ? only.getKey() : null;
    }

    /**
     * The node that leads now; null if none does. Of several, the one with the most followers, and of these the one that
     * was elected last.
     */
    public NodeId leader(World world) {
        return leaders(world).stream()
                .max(Comparator.<NodeId>comparingInt(node -> followers.getOrDefault(node, 0))
                        .thenComparingInt(this::leadNumber))
                .orElse(null);
    }

    /** Whether two running nodes follow different leaders. */
    public boolean hasConflict() {
        return followers.size() > 1;
    }

    /** Whether a running node follows a leader that is down. */
    public boolean isDeadLeaderFollowed() {
        return !views.keySet().containsAll(followers.keySet());
    }

    /** The number of elections so far. */
    public int elections() {
        return elections;
    }

    /** The figures for the report: the leaders, the first election and agreement, and the final leader. */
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
