package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The instance names that a node knows. A peer states its name when it connects, and keeps it after a failure. The
 * lease store has the names of the candidates that are not connected. Thread-safe.
 */
final class KnownNames {
    private final Predicate<NodeId> hasFirstHandName;
    private volatile Map<NodeId, String> names = Map.of();

    KnownNames(NodeId self, String ownName, Predicate<NodeId> isConnected) {
        this.hasFirstHandName = isConnected.or(self::equals);
        setStated(self, ownName);
    }

    /** Records the name that a node has stated itself, which may be empty. */
    synchronized void setStated(NodeId node, String name) {
        Map<NodeId, String> next = new TreeMap<>(names);
        next.put(node, name);
        next.values().removeIf(String::isEmpty);
        names = Map.copyOf(next);
    }

    /** Replaces the names of all nodes that are not connected. */
    synchronized void setStored(Map<NodeId, String> stored) {
        Map<NodeId, String> next = new TreeMap<>(stored);
        next.keySet().removeIf(hasFirstHandName);
        names.forEach((node, name) -> next.compute(node, (any, other) -> hasFirstHandName.test(node) ? name : other));
        names = Map.copyOf(next);
    }

    /** Returns an immutable snapshot, in no order. */
    Map<NodeId, String> all() {
        return names;
    }
}
