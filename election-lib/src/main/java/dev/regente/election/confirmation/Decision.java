package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.Map;
import java.util.Set;

/**
 * All that the {@link FoundingKernel} wants from its node. It is published whenever a part of it changes.
 *
 * @param termFloor a term that each election must exceed, because earlier voters may have used it
 * @param isMovedCopy whether the data directory is a copy at another address, which dials only what its settings list
 * @param awaitsMembers whether this node founds nothing yet, because a member that knows its lost disk may be about to
 *     connect (rule F2)
 * @param foreign the reachable nodes of another cluster of this name, each with its voters (rule F6)
 */
public record Decision(
        Plan plan,
        boolean hasChangedMembers,
        long termFloor,
        boolean isMovedCopy,
        boolean awaitsMembers,
        Edit edit,
        Map<NodeId, Voters> foreign)
        implements Notice {

    /**
     * What follows from the difference between the settings and the cluster's voters.
     *
     * @param voters the cluster's voters. They differ from the plan's if this node has missed its own removal
     * @param awaitsVote whether the settings make this node a voter, but the cluster has not added it yet
     * @param isBacked whether this node backs an addition or a removal (rule F4)
     * @param isReordered whether the order of the ring was edited before this start
     * @param agreed the nodes whose addition or removal a majority backs
     * @param toRemove the voters that this node must remove now
     * @param silent the voters that do not answer, if the settings name other voters; otherwise empty
     */
    public record Edit(
            Voters voters,
            boolean awaitsVote,
            Join join,
            boolean isBacked,
            boolean isReordered,
            Set<NodeId> agreed,
            Set<NodeId> toRemove,
            Set<NodeId> silent) {}

    /** Whether a node must ask the leader to add it. */
    public enum Join {
        NO,
        /** Its own settings say so. That does not bring a removed node back. */
        UNLESS_REMOVED,
        /** A majority of the voters backs its addition. */
        INVITED
    }

    /**
     * Returns the lineage that greetings compare. A sole voter shows none: it may have lost its changes of members, and
     * must then meet its cluster to learn that it is stale (R15). A forced one has dropped those members on purpose.
     */
    Lineage greetedLineage() {
        boolean isAlone = !hasChangedMembers && plan.voters().members().size() == 1;
        return isAlone && !plan.lineage().isForced() ? Lineage.UNKNOWN : plan.lineage();
    }

    /** Returns whether the elections may neither vote nor lead. */
    public boolean isHeld() {
        return plan.hold() != Plan.Hold.NONE || edit.awaitsVote();
    }

    /** Returns whether a majority of new nodes may give this node its vote. */
    public boolean mayFound() {
        return plan.hold() == Plan.Hold.NONE && plan.basis() == Plan.Basis.OWN && !awaitsMembers;
    }

    /** Returns whether this node asks the leader to add it. */
    public boolean asksToJoin(boolean wasRemoved) {
        return edit.join() == Join.INVITED || (edit.join() == Join.UNLESS_REMOVED && !wasRemoved);
    }

    Decision with(Plan other) {
        return new Decision(other, hasChangedMembers, termFloor, isMovedCopy, awaitsMembers, edit, foreign);
    }
}
