package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * How a node takes part in its elections for now.
 *
 * @param voters the voters with which the elections run; a node that is not among them observes
 * @param hold why the node may neither vote nor lead
 * @param concerned the nodes that {@code hold} is about
 */
public record Plan(Voters voters, Lineage lineage, Basis basis, Hold hold, Set<NodeId> concerned) {

    /** Why a plan has its voters. */
    public enum Basis {
        /** They are the node's own, from its settings or from its data directory. */
        OWN,
        /** They are those of a cluster that a new node has seen. The node must not found a cluster with them. */
        SEEN,
        /** They are those of a replacement disk, and not all of them have answered that they are new. */
        REPLACEMENT
    }

    /** Why a node may neither vote nor lead. */
    public enum Hold {
        NONE,
        /** It has not finished looking for a running cluster. */
        LOOKING,
        /** It has seen a stopped member, which it cannot follow. */
        REFUSED,
        /** It founds a cluster only with all voters, and some have not answered that they are new. */
        AWAITS_FOUNDERS,
        /** It cannot replace the stored voters until more nodes run with the same settings. */
        AWAITS_VOTERS,
        /** It has given up the stored voters for a list that its settings no longer have, and others may apply it. */
        WITHDRAWS_EDIT,
        /** The cluster has other voters than its settings, and an attached kernel cannot run with those. */
        NEEDS_OWN_VOTERS,
        /** The cluster has gone on without it after a full stop. */
        LEFT_BEHIND,
        /** Nodes of another cluster hold it (rule F6). */
        OTHER_CLUSTER,
        /** Another voter was forced to go on without it (rule F5). */
        DROPPED,
        /** Release 0.7 has stopped it, because its cluster was founded apart from a larger one. */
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

    /** Returns whether only an operator can make the data directory usable again. */
    public boolean isStoppedForGood() {
        return hold == Hold.DROPPED || hold == Hold.FOUNDED_APART;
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
