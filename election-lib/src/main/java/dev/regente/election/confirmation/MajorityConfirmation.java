package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator;

/** What a {@link Nominator} sees of a node whose leader a majority confirms. It has no state of its own. */
final class MajorityConfirmation implements Nominator.Confirmation {
    private final LocalNode node;
    private final Voter voter;
    private final RoleChanges roles;

    MajorityConfirmation(LocalNode node, Voter voter, RoleChanges roles) {
        this.node = node;
        this.voter = voter;
        this.roles = roles;
    }

    @Override
    public boolean maySeekLeader() {
        return roles.maySeekLeader();
    }

    @Override
    public void campaign() {
        roles.campaign();
    }

    @Override
    public void backOff(String reason) {
        roles.backOff(reason);
    }

    @Override
    public LocalNode node() {
        return node;
    }

    @Override
    public String whyIneligible() {
        return roles.eligibility.whyIneligible();
    }

    @Override
    public boolean isCampaigning() {
        return roles.candidate.isCampaigning() || roles.leader.isAwaitingAcks();
    }

    @Override
    public long waitAfterStartNanos() {
        return voter.waitAfterStartNanos(node.now());
    }

    @Override
    public PreVoteAnswer ownPreVoteAnswer() {
        return roles.preVotes.createAnswer(node.self(), 0, 0, maySeekLeader());
    }

    @Override
    public void sendPreVotes(long round) {
        node.sendToVoters(new PreVote(round, roles.candidate.lastRelease()));
    }

    @Override
    public void repeatPreVote(NodeId to, long round) {
        node.send(to, new PreVote(round, roles.candidate.lastRelease()));
    }

    @Override
    public boolean mayAnotherVoterLead() {
        return node.otherVoters().stream()
                .anyMatch(id ->
                        node.roster().member(id).role() == Roster.Role.VOTER && !roles.leader.ineligible.contains(id));
    }

    @Override
    public void observeTerm(long term) {
        roles.candidate.observeTerm(term);
    }

    @Override
    public void onRepeatedLateAnswer(long round) {
        node.deadlines().recordRepeatedLateAnswer(round);
    }

    @Override
    public void withdraw() {
        roles.candidate.endCampaign();
    }

    @Override
    public void followReportedLeader(NodeId other, long term) {
        roles.follower.followReportedLeader(other, term);
        if (!other.equals(roles.follower.knownLeader())) {
            roles.follower.forgetReportedLeader();
        }
    }

    @Override
    public void forgetReportedLeader() {
        roles.follower.forgetReportedLeader();
    }
}
