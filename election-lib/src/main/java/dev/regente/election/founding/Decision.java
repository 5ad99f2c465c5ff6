package dev.regente.election.founding;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.Map;
import java.util.Set;

/**
 * All that the {@link FoundingKernel} wants from its node. It is published whenever a part of it changes.
 *
 * @param isEditedAfterChange whether the settings agreed with the changed members, and were edited before this start
 * @param awaitsVote whether the settings make this node a voter, but the cluster has not added it yet
 * @param unfinished the nodes that are added or removed without an operator (rule F4)
 * @param toRemove the voters that this node must remove now
 * @param foreign the reachable nodes of another cluster of this name, each with its voters (rule F6)
 */
public record Decision(
        Plan plan,
        boolean hasChangedMembers,
        boolean isEditedAfterChange,
        boolean awaitsVote,
        Join join,
        Set<NodeId> unfinished,
        Set<NodeId> toRemove,
        Map<NodeId, Voters> foreign)
        implements Notice {

    /** Whether a node must ask the leader to add it. */
    public enum Join {
        NO,
        /** Its own settings say so. That does not bring a removed node back. */
        UNLESS_REMOVED,
        /** The settings of the cluster's nodes list it since a full stop. */
        INVITED
    }

    Decision with(Plan other) {
        return new Decision(
                other, hasChangedMembers, isEditedAfterChange, awaitsVote, join, unfinished, toRemove, foreign);
    }
}
