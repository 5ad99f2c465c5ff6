package dev.regente.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/**
 * The fixture for real nodes in this process. {@link #startAll} returns once all can vote and know the leader, and names
 * that leader. The nodes have {@linkplain ClusterTimes#LONG long times} unless the test {@linkplain #useTimes asks} for
 * others. A subclass says how its kind of node starts.
 *
 * <p>One thread starts and stops nodes, and any thread may use them. Each {@linkplain Await wait} that hangs shows the
 * state of all nodes.
 *
 * @param <N> the type of a running node
 */
public abstract class Cluster<N extends AutoCloseable> implements AutoCloseable {

    private final int size;
    private final NavigableMap<Integer, N> running = new ConcurrentSkipListMap<>();
    private ClusterTimes times = ClusterTimes.LONG;
    private Runnable endReports;

    /** Creates a cluster of the nodes 1 to {@code size}, without starting them. */
    protected Cluster(int size) {
        this.size = size;
    }

    /** Starts a node with the usual settings of this cluster, and with its {@link #times}. */
    protected abstract N launch(int id) throws Exception;

    /** Asks a node about its election. */
    protected abstract NodeView view(int id, N node) throws Exception;

    /** Sets the times of the nodes that start from now on. */
    public final void useTimes(ClusterTimes chosen) {
        times = chosen;
    }

    public final ClusterTimes times() {
        return times;
    }

    /** Returns the numbers of the nodes that {@link #startAll} starts. */
    public final int[] ids() {
        return IntStream.rangeClosed(1, size).toArray();
    }

    /** Starts all nodes, and then does what {@link #awaitLeader()} does. */
    public final int startAll() throws Exception {
        for (int id : ids()) {
            start(id);
        }
        return awaitLeader();
    }

    /** Starts a node, and waits for nothing. */
    public final N start(int id) throws Exception {
        return add(id, launch(id));
    }

    /** Adds a node that the caller has started. */
    public final N add(int id, N node) {
        if (running.putIfAbsent(id, node) != null) {
            close(node);
            throw new IllegalStateException("node " + id + " is in the cluster already; stop it first");
        }
        if (endReports == null) {
            endReports = Await.reportOnFailure(this::report);
        }
        return node;
    }

    /** Takes a node out of this cluster without stopping it. The caller closes it. */
    public final N remove(int id) {
        N node = node(id);
        running.remove(id);
        return node;
    }

    /** Shuts these nodes down gracefully, in this order. */
    public void stop(int... ids) {
        for (int id : ids) {
            close(remove(id));
        }
    }

    /** Shuts all running nodes down. They may be started again. */
    public void stopAll() {
        running.keySet().forEach(this::stop);
    }

    public final N node(int id) {
        N node = running.get(id);
        if (node == null) {
            throw new IllegalStateException("node " + id + " does not run, only " + running.keySet() + " do");
        }
        return node;
    }

    /** Returns the running nodes in the order of their numbers. The map follows later starts and stops. */
    public final Map<Integer, N> nodes() {
        return Collections.unmodifiableMap(running);
    }

    /** Returns the numbers of all running nodes but this one. */
    public final int[] others(int id) {
        return running.keySet().stream()
                .mapToInt(Integer::intValue)
                .filter(other -> other != id)
                .toArray();
    }

    /** Waits until all running nodes can vote and follow one of them. Returns the number of that leader. */
    public final int awaitLeader() {
        return awaitLeader(running.keySet().stream().mapToInt(Integer::intValue).toArray());
    }

    /** Waits until these nodes can vote and follow one of them. Returns the number of that leader. */
    public final int awaitLeader(int... ids) {
        return NodeView.awaitLeader(() -> {
            List<NodeView> views = new ArrayList<>();
            for (int id : ids) {
                views.add(view(id, node(id)));
            }
            return views;
        });
    }

    private String report() {
        StringBuilder text = new StringBuilder("the nodes of the cluster:");
        running.forEach((id, node) -> {
            try {
                text.append("\n  ").append(view(id, node));
            } catch (Exception e) {
                text.append("\n  n").append(id).append(": ").append(e);
            }
        });
        return text.toString();
    }

    private static void close(AutoCloseable node) {
        try {
            node.close();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop " + node, e);
        }
    }

    @Override
    public final void close() {
        if (endReports != null) {
            endReports.run();
            endReports = null;
        }
        stopAll();
    }
}
