package dev.regente.labs.check;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that each node of a ring sends messages only to its successor, the next node in the ring. This class also
 * removes all other nodes from a node's configuration, so that a student's algorithm can learn their ids only from
 * messages.
 */
public final class SuccessorCheck implements Checker {
    private final Map<NodeId, NodeId> successors = new TreeMap<>();

    /**
     * Records a node's successor, and returns a copy of the node's configuration that lists only the node and that
     * successor.
     */
    public Setting restrictToSuccessor(Setting setting) {
        NodeId successor = setting.ahead(1);
        successors.put(setting.self(), successor);
        return new Setting(
                setting.self(),
                setting.size() == 1 ? List.of(setting.self()) : List.of(setting.self(), successor),
                0,
                setting.starts(),
                setting.restarted(),
                null,
                setting.timeoutNanos(),
                setting.heartbeatNanos(),
                setting.settings());
    }

    /** Called after each simulated event. Checks the messages that the node sent. */
    @Override
    public void after(Occurrence occurrence, World world) {
        for (Occurrence.Sent sent : occurrence.sent()) {
            NodeId successor = successors.getOrDefault(occurrence.node(), sent.to());
            if (!sent.to().equals(successor)) {
                String detail = "sends to " + sent.to() + ", but may send only to its successor, " + successor;
                world.violation("successor-only", occurrence.node(), detail);
            }
        }
    }
}
