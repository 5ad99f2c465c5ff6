package dev.regente.sim.property;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks which nodes each node suspects of having crashed, from the notifications that the nodes publish, and counts
 * the suspicions.
 */
final class SuspicionTracker implements Checker {
    private final Map<NodeId, Set<NodeId>> suspects = new TreeMap<>();
    private final Map<NodeId, Long> counts = new TreeMap<>();

    @Override
    public void after(Occurrence o, World world) {
        if (o.kind() == Occurrence.Kind.CRASHED || o.kind() == Occurrence.Kind.STARTED) {
            suspects.remove(o.node()); // a new process suspects nobody
        }
        for (int i = 0; i < o.notices().size(); i++) {
            handleNotice(o.node(), o.notices().get(i));
        }
    }

    private void handleNotice(NodeId node, Notice notice) {
        if (notice instanceof ElectionNotice.Suspected suspected && suspected.peer() != null) {
            suspects.computeIfAbsent(node, id -> new TreeSet<>()).add(suspected.peer());
            counts.merge(suspected.peer(), 1L, Long::sum);
        } else if (notice instanceof ElectionNotice.Trusted trusted && suspects.containsKey(node)) {
            suspects.get(node).remove(trusted.peer());
        }
    }

    /**
     * Returns whether {@code node} currently suspects {@code other}: it has published a suspicion of {@code other}, and
     * has not withdrawn that suspicion.
     */
    boolean suspects(NodeId node, NodeId other) {
        return suspects.getOrDefault(node, Set.of()).contains(other);
    }

    /** Returns how often any node has suspected {@code node}. */
    long countSuspicionsOf(NodeId node) {
        return counts.getOrDefault(node, 0L);
    }
}
