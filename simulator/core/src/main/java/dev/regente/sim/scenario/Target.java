package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import java.util.List;
import java.util.Locale;

/** Selects the nodes that a fault affects: either fixed ids, or nodes that are determined when the fault happens. */
public sealed interface Target {

    /** The nodes with these ids. */
    record Ids(List<NodeId> ids) implements Target {
        /** Makes a defensive copy. */
        public Ids {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            List<Integer> numbers = ids.stream().map(NodeId::number).toList();
            return numbers.size() == 1 ? numbers.get(0).toString() : numbers.toString();
        }
    }

    /**
     * A target that is given by a word instead of ids. Its nodes are not known in advance, and are determined only when
     * the fault happens.
     */
    enum Then implements Target {
        /** The current leader according to the simulated system. If there is no leader, the fault affects no node. */
        LEADER,
        /** One random node among those to which the fault can apply. */
        RANDOM,
        /** All nodes to which the fault can apply; for a crash, for example, all running nodes. */
        ALL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a target that consists of one node. */
    static Target of(NodeId id) {
        return new Ids(List.of(id));
    }
}
