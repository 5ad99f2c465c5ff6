package dev.regente.election.confirmation;

import static dev.regente.election.protocol.SavedFlags.optionalFlag;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.Rule;
import java.util.List;
import java.util.TreeMap;

/**
 * Remembers the peers that claim that this node is the only voter, while its own list has other voters (rule R13).
 *
 * <p>Only this node can have written such a list, so its disk is empty or outdated. The sender has no vote, and may have
 * missed that the cluster has grown since. Nothing tells the two cases apart until one of the added voters connects, so
 * the disk neither adopts the list nor votes. The claims are not stored, because the peers repeat them after a restart.
 */
final class OnlyVoterClaims {
    private final LocalNode node;

    /** The {@linkplain MemberList.Id#changeCount number of changes} in the list of each sender. */
    private final TreeMap<NodeId, Long> changeCounts = new TreeMap<>();
    /** Whether an operator has decided that this restored disk may believe a claim. */
    private boolean isForced;

    OnlyVoterClaims(LocalNode node) {
        this.node = node;
    }

    /**
     * Returns whether {@code newer} names this node as the only voter, although its own list has others. Without others, the
     * node can safely adopt that list, and then skips the earlier terms.
     */
    boolean isClaim(MemberList newer) {
        return newer.voters().size() == 1
                && newer.voters().contains(node.self())
                && !node.otherVoters().isEmpty()
                && node.enforces(Rule.ONLY_VOTER_BY_OWN_LIST);
    }

    /** Records a claim, and returns whether it is the sender's first. */
    boolean add(NodeId from, MemberList list) {
        return changeCounts.put(from, list.id().changeCount()) == null;
    }

    /** Drops the claims that an adopted list has superseded. One from before the shrinking supersedes none. */
    void onAdopted(MemberList list) {
        changeCounts.values().removeIf(count -> count <= list.id().changeCount());
    }

    boolean isEmpty() {
        return changeCounts.isEmpty();
    }

    List<NodeId> listSenders() {
        return List.copyOf(changeCounts.keySet());
    }

    /** Unlike the force of a {@link Replacement}, this outlasts a peer's report that the restarted copy is a clone. */
    void force() {
        isForced = node.enforces(Rule.ONLY_VOTER_BY_OWN_LIST);
    }

    boolean isForced() {
        return isForced;
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        if (state.optional("onlyVoterClaims", !isEmpty())) {
            state.byNode("onlyVoterClaims", "of", "changes", changeCounts);
        } else {
            changeCounts.clear();
        }
        isForced = optionalFlag(state, "believesClaims", isForced);
    }
}
