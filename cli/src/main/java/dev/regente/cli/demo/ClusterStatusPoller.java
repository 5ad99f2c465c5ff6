package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Tracks which node of the demo's sales cluster is the {@linkplain dev.regente.sales.log.SalesLog coordinator} by
 * polling all running nodes, and keeps their latest answers. It polls only while a caller waits in {@link #pollUntil}.
 * Not thread-safe.
 */
final class ClusterStatusPoller {
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);

    /**
     * The polling interval. Answering a poll costs a node as much as recording a sale, so polling more often would
     * distort the demo's latency measurements.
     */
    private static final long PERIOD_MILLIS = 100;

    /**
     * The state that a node reported in the last poll.
     *
     * @param leader the id of the leader that the node knows; 0 if it knows none
     * @param serving whether the node reports that requests are being served
     * @param lastIndex the index of the last entry in the node's sales log; -1 if it was not reported
     */
    record View(int leader, long term, boolean serving, long lastIndex, boolean mayVote) {}

    /** The first time that a node was seen to coordinate in a term. */
    record ObservedLeader(long atNanos, int node, long term) {}

    private final DemoCluster nodes;
    private final SalesClient client;
    private final Map<Integer, View> views = new TreeMap<>();
    private final List<ObservedLeader> leads = new ArrayList<>();

    ClusterStatusPoller(DemoCluster nodes) {
        this.nodes = nodes;
        this.client = SampleUsers.newClient(nodes);
    }

    private void pollAllNodes() throws InterruptedException {
        for (int id : nodes.nodeIds()) {
            views.remove(id);
            if (nodes.isRunning(id)) {
                pollNode(id);
            }
        }
    }

    private void pollNode(int id) throws InterruptedException {
        try {
            JsonNode answer = client.fetchClusterViewFrom(nodes.address(id), REQUEST_TIMEOUT);
            long lastIndex = -1;
            for (JsonNode node : answer.path("nodes")) {
                lastIndex =
                        node.path("id").asInt() == id ? node.path("lastIndex").asLong(-1) : lastIndex;
            }
            int leader = answer.path("leader").asInt(0);
            long term = answer.path("term").asLong();
            boolean serving = answer.path("serving").asBoolean();
            views.put(id, new View(leader, term, serving, lastIndex, !answer.hasNonNull("noVote")));
            if (leader == id && serving && leads.stream().noneMatch(lead -> lead.node() == id && lead.term() == term)) {
                leads.add(new ObservedLeader(System.nanoTime(), id, term));
            }
        } catch (IOException e) {
            // A node that does not answer is left out of the views.
            return;
        }
    }

    /**
     * Returns the state that each node reported in the last poll, by node id. Nodes that did not answer are omitted.
     */
    Map<Integer, View> views() {
        return Map.copyOf(views);
    }

    /**
     * Returns the node that reports being the coordinator and serving requests. If several nodes do, returns the one
     * with the highest term.
     */
    OptionalInt findCoordinator() {
        return views.entrySet().stream()
                .filter(view -> view.getValue().leader() == view.getKey()
                        && view.getValue().serving())
                .max(Comparator.comparingLong(view -> view.getValue().term()))
                .map(view -> OptionalInt.of(view.getKey()))
                .orElse(OptionalInt.empty());
    }

    /** Returns all coordinators seen, in order. */
    List<ObservedLeader> observedLeaders() {
        return List.copyOf(leads);
    }

    /**
     * Returns whether all nodes answer and may vote. A node with a new disk is not allowed to vote at first. Until all
     * nodes may vote, a new cluster does not survive the loss of its leader.
     */
    boolean canAllNodesVote() {
        return views.size() == nodes.nodeIds().size() && views.values().stream().allMatch(View::mayVote);
    }

    /** Returns whether the given leader is serving requests, and all nodes answer, may vote and follow it. */
    boolean isFollowedByAllNodes(int leader) {
        return findCoordinator().equals(OptionalInt.of(leader))
                && canAllNodesVote()
                && views.values().stream().allMatch(view -> view.leader() == leader);
    }

    /** Returns whether {@link #isFollowedByAllNodes} holds for the given leader and all nodes have logs of the same length. */
    boolean areAllNodesInSyncWith(int leader) {
        return isFollowedByAllNodes(leader)
                && views.values().stream().map(View::lastIndex).distinct().count() == 1;
    }

    /** Polls until the condition holds. Returns false if it does not hold within {@code limit}. */
    boolean pollUntil(Predicate<ClusterStatusPoller> condition, Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            pollAllNodes();
            if (condition.test(this)) {
                return true;
            }
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(Math.min(left, PERIOD_MILLIS));
        }
    }

    /** Keeps polling for the given time. */
    void pollFor(Duration time) throws InterruptedException {
        pollUntil(watch -> false, time);
    }
}
