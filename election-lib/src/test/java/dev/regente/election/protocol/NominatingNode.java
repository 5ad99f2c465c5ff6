package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.PreCheckAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** One node of three whose nominator is tested. In the place of the confirming kernel, it records what the nominator decides. */
public final class NominatingNode implements Nominator.Confirmation {
    public final RecordedEffects effects = new RecordedEffects();
    /** What the nominator decided: {@code campaign}, {@code withdraw}, {@code back off}, {@code follow 3}. */
    public final List<String> decisions = new ArrayList<>();

    /** Whether this node knows no leader. */
    public boolean leaderless = true;

    public String whyIneligible;
    private final LocalNode node;
    private final Nominator nominator;
    private long round;
    private boolean campaigning;

    /** Creates a node that is connected to both others. */
    public NominatingNode(int self, Function<Nominator.Confirmation, Nominator> algorithm) {
        node = new LocalNode(ElectionSettings.of(NodeId.of(self), Roster.of(3), SafetyLevel.TOKENS), Set.of());
        node.beginEvent(effects);
        node.setIdentityAndBootNumber(self, 1);
        node.otherVoters().forEach(node.connectedPeers()::add);
        nominator = algorithm.apply(this);
    }

    public void begin() {
        nominator.begin();
    }

    public void receive(int from, Body body) {
        nominator.onMessage(NodeId.of(from), 1, body);
    }

    /** A node answers the newest pre-check with yes. */
    public void agree(int from) {
        receive(from, new PreCheckAnswer(1, round, true, null, 0, 0, 0));
    }

    /** The number of the newest pre-check. */
    public long round() {
        return round;
    }

    public void fire(String timer) {
        nominator.onTimer(timer);
    }

    public void disconnect(int peer) {
        node.connectedPeers().remove(NodeId.of(peer));
        nominator.onLinkDown(NodeId.of(peer));
    }

    @Override
    public LocalNode node() {
        return node;
    }

    @Override
    public String whyIneligible() {
        return whyIneligible;
    }

    @Override
    public boolean maySeekLeader() {
        return leaderless;
    }

    @Override
    public boolean isCampaigning() {
        return campaigning;
    }

    @Override
    public PreCheckAnswer ownPreVoteAnswer() {
        return new PreCheckAnswer(1, 0, leaderless, null, 0, 0, 0);
    }

    @Override
    public void sendPreVotes(long number) {
        round = number;
    }

    @Override
    public void observeTerm(long term) {}

    @Override
    public void campaign() {
        campaigning = true;
        decisions.add("campaign");
    }

    @Override
    public void withdraw() {
        campaigning = false;
        decisions.add("withdraw");
    }

    @Override
    public void followReportedLeader(NodeId leader, long term) {
        decisions.add("follow " + leader.number());
    }

    @Override
    public void backOff(String reason) {
        decisions.add("back off");
    }
}
