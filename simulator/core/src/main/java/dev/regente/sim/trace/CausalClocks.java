package dev.regente.sim.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the Lamport and vector clocks for the events of a trace. Events must come in an order in which no message is
 * received before it is sent. Vector clocks are kept only for small clusters, because long vectors are unreadable.
 */
public final class CausalClocks {
    /** The maximum cluster size for which vector clocks are kept. */
    static final int VECTOR_NODES = 16;

    private static final int IN_FLIGHT = 1 << 18;

    private final Map<Integer, Integer> indices = new HashMap<>(); // never iterated: its order is undefined
    private final long[] lamport;
    private final long[][] vectors;
    private final Map<Object, Stamp> inFlight = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, Stamp> eldest) {
            return size() > IN_FLIGHT;
        }
    };

    @SuppressWarnings("ArrayRecordComponent") // timestamps are never compared
    private record Stamp(long lamport, long[] vector) {}

    /** Creates the clocks of the given nodes, with vector clocks if there are at most {@value #VECTOR_NODES} nodes. */
    public CausalClocks(List<Integer> nodes) {
        this(nodes, VECTOR_NODES);
    }

    /** Creates the clocks of the given nodes, with vector clocks if there are at most {@code vectorNodes} nodes. */
    public CausalClocks(List<Integer> nodes, int vectorNodes) {
        for (int node : nodes) {
            indices.put(node, indices.size());
        }
        lamport = new long[nodes.size()];
        vectors = nodes.size() <= vectorNodes ? new long[nodes.size()][nodes.size()] : null;
    }

    /**
     * Advances the node's clocks for a local event, in which it receives no message. Receiving a message whose sending
     * was not recorded also counts as a local event.
     */
    public void recordLocalEvent(int node) {
        int index = indices.get(node);
        lamport[index]++;
        if (vectors != null) {
            vectors[index][index]++;
        }
    }

    /** Advances the node's clocks for an event in which it receives the given message. */
    public void recordReceive(int node, Object message) {
        int index = indices.get(node);
        Stamp sent = inFlight.get(message);
        if (sent != null) {
            lamport[index] = Math.max(lamport[index], sent.lamport());
            if (vectors != null) {
                for (int i = 0; i < vectors.length; i++) {
                    vectors[index][i] = Math.max(vectors[index][i], sent.vector()[i]);
                }
            }
        }
        recordLocalEvent(node);
    }

    /** Records that the last event of {@code node} sent {@code message}. */
    public void recordSend(int node, Object message) {
        int index = indices.get(node);
        inFlight.put(message, new Stamp(lamport[index], vectors == null ? null : vectors[index].clone()));
    }

    /** Returns the Lamport clock of a node. */
    public long lamportClockOf(int node) {
        return lamport[indices.get(node)];
    }

    /**
     * Returns the vector clock of a node, with one entry per node in the configured order, or an empty list if vector
     * clocks are not kept.
     */
    public List<Long> vectorClockOf(int node) {
        List<Long> vector = new ArrayList<>();
        if (vectors != null) {
            for (long each : vectors[indices.get(node)]) {
                vector.add(each);
            }
        }
        return vector;
    }
}
