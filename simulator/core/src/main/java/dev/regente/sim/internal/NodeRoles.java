package dev.regente.sim.internal;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import java.util.Comparator;
import java.util.function.Function;

/** What the checks need to know about the roles and priorities of a scenario's nodes. */
public record NodeRoles(Function<NodeId, Roster.Member> members) {
    /** Returns whether the node is a witness, which votes but never leads. */
    public boolean isWitness(NodeId node) {
        return members.apply(node).role() == Roster.Role.WITNESS;
    }

    /** Orders the nodes by priority and then by id, so that the preferred leader comes last. */
    public Comparator<NodeId> byRank() {
        return Comparator.comparing((NodeId id) -> members.apply(id).priority())
                .thenComparing(Comparator.naturalOrder());
    }
}
