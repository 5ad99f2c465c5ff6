package dev.regente.election.founding;

import dev.regente.election.kernel.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * How a node takes part in its elections for now. A plan can change until the node has voted or known a leader.
 *
 * @param voters the voters with which the elections run; a node that is not among them observes
 * @param hold why the node may neither vote nor lead
 * @param concerned the nodes that {@code hold} is about. Without a hold, the dropped voters if those that remain are no
 *     majority of the stored ones
 */
public record Plan(Voters voters, Lineage lineage, Basis basis, Hold hold, Set<NodeId> concerned) {

    /** Why a plan has its voters. */
    public enum Basis {
        /** They are the node's own, from its settings or from its data directory. */
        OWN,
        /** They are those of a cluster that a new node has seen. The node must not found a cluster with them. */
        SEEN,
        /** They follow from an edit at a full stop. The leader makes the remaining changes without an operator. */
        FULL_STOP
    }

    /** Why a node may neither vote nor lead. */
    public enum Hold {
        NONE,
        /** It has not finished looking for a running cluster. */
        LOOKING,
        /** Nodes of an earlier release run, and refuse its connections. */
        REFUSED,
        /** It cannot replace the stored voters until more of those that remain run with the same settings. */
        AWAITS_VOTERS,
        /** The cluster has other voters than its settings, and an attached kernel cannot run with those. */
        NEEDS_OWN_VOTERS,
        /** The cluster has gone on without it after a full stop. */
        LEFT_BEHIND,
        /** Its cluster was founded apart from a larger one. */
        FOUNDED_APART,
        /** Its record cannot be written. */
        CANNOT_WRITE
    }

    /** Copies the set. */
    public Plan {
        concerned = new TreeSet<>(concerned);
    }

    Plan(Voters voters, Lineage lineage, Basis basis) {
        this(voters, lineage, basis, Hold.NONE, Set.of());
    }

    /** Returns whether the node could vote under {@code previous}, and now has other voters or another lineage. */
    boolean leavesGroupOf(Plan previous) {
        return previous.hold == Hold.NONE && (!voters.equals(previous.voters) || lineage.differsFrom(previous.lineage));
    }

    Plan held(Hold why, Set<NodeId> nodes) {
        return new Plan(voters, lineage, basis, why, nodes);
    }

    Plan held(Hold why) {
        return held(why, Set.of());
    }

    Plan with(Voters others) {
        return new Plan(others, lineage, basis, hold, concerned);
    }
}
