package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.LocalNode;

/**
 * Decides whether this node may be a candidate for the leadership, based on its role, the state of its data directory
 * and the application's requests.
 */
final class CandidateCheck {
    private final LocalNode node;
    private final Voter voter;
    private final Admission admission;

    private boolean eligible = true;
    private String applicationReason = "";
    private boolean steppedDown;

    CandidateCheck(LocalNode node, Voter voter, Admission admission) {
        this.node = node;
        this.voter = voter;
        this.admission = admission;
    }

    /** Returns why this voter may not vote at the moment, or null if it may vote or is not a voter. */
    String findNonVotingReason() {
        return admission.findNonVotingReason();
    }

    /** Asks a peer to send its greeting. */
    void requestGreeting(NodeId peer) {
        admission.requestGreeting(peer);
    }

    /** Returns why this node may not lead, or null if it may. */
    String whyIneligible() {
        Roster.Role role = node.roster().member(node.self()).role();
        if (role != Roster.Role.VOTER) {
            return role == Roster.Role.WITNESS ? "witness" : "observer";
        }
        if (voter.hasWriteFailed()) {
            return "storage-failed";
        }
        if (steppedDown) {
            return "stepped-down";
        }
        String mute = findNonVotingReason();
        if (mute != null) {
            return mute;
        }
        return eligible ? null : "not-eligible: " + applicationReason;
    }

    /**
     * Returns whether the application allows this node to lead. {@link #whyIneligible} checks the other conditions too.
     */
    boolean isEligible() {
        return eligible;
    }

    void setEligible(ElectionAsk.Eligible request) {
        eligible = request.eligible();
        applicationReason = request.reason();
    }

    /**
     * Sets whether this node must not lead at present, because the application has asked it to step down for a while.
     */
    void setSteppedDown(boolean value) {
        steppedDown = value;
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        eligible = state.flag("eligible", eligible);
        applicationReason = state.text("whyIneligible", applicationReason);
        steppedDown = state.flag("standingDown", steppedDown);
    }
}
