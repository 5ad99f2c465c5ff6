package dev.regente.election.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** One node whose nominator is tested. In the place of the confirming kernel, it records what the nominator decides. */
public final class NominatingNode implements Nominator.Confirmation {
    public final RecordedEffects effects = new RecordedEffects();
    /** What the nominator decided: {@code campaign}, {@code withdraw}, {@code back off}, {@code follow 3}. */
    public final List<String> decisions = new ArrayList<>();

    /** Whether this node knows no leader. */
    public boolean leaderless = true;

    public String whyIneligible;
    /** The highest term in which this node has voted, and the highest that the nominator has reported. */
    public long promisedTerm;

    public long observedTerm;
    private final LocalNode node;
    private final Function<Nominator.Confirmation, Nominator> algorithm;
    private Nominator nominator;
    private long round;
    private boolean campaigning;

    /** Creates a node of three that is connected to both others. */
    public NominatingNode(int self, Function<Nominator.Confirmation, Nominator> algorithm) {
        this(self, 3, algorithm);
    }

    /** Creates a node that is connected to all others. */
    public NominatingNode(int self, int nodes, Function<Nominator.Confirmation, Nominator> algorithm) {
        this.algorithm = algorithm;
        node = new LocalNode(ElectionSettings.of(NodeId.of(self), Roster.of(nodes), SafetyLevel.TOKENS), Set.of());
        node.beginEvent(effects);
        node.setIdentityAndBootNumber(self, 1);
        node.otherVoters().forEach(node.connectedPeers()::add);
        nominator = algorithm.apply(this);
    }

    /** Calls the nominator, and replaces it by a restored copy, so that its saved state must be complete. */
    public void call(Consumer<Nominator> event) {
        event.accept(nominator);
        Value saved = StateFields.save(nominator.name(), nominator::saveOrRestoreFields);
        nominator = algorithm.apply(this);
        StateFields.restore(saved, nominator::saveOrRestoreFields);
    }

    public void failCampaign() {
        campaigning = false;
        call(Nominator::onCampaignFailed);
    }

    public void begin() {
        call(Nominator::begin);
    }

    public void receive(int from, Body body) {
        call(it -> assertThat(it.onMessage(NodeId.of(from), 1, body)).isTrue());
    }

    /** A node answers the newest pre-check with yes. */
    public void agree(int from) {
        receive(from, new PreVoteAnswer(1, round, true, null, 0, 0, 0));
    }

    /** The number of the newest pre-check. */
    public long round() {
        return round;
    }

    public void fire(String timer) {
        assertThat(effects.timers()).containsKey(timer);
        effects.stopTimer(timer);
        call(it -> assertThat(it.onTimer(timer)).isTrue());
    }

    public void disconnect(int peer) {
        node.connectedPeers().remove(NodeId.of(peer));
        call(it -> it.onLinkDown(NodeId.of(peer)));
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
    public PreVoteAnswer ownPreVoteAnswer() {
        return new PreVoteAnswer(1, 0, leaderless, null, 0, 0, promisedTerm);
    }

    @Override
    public void sendPreVotes(long number) {
        round = number;
    }

    @Override
    public void observeTerm(long term) {
        observedTerm = Math.max(observedTerm, term);
    }

    @Override
    public void campaign() {
        campaigning = true;
        decisions.add("campaign");
    }

    @Override
    public void onRepeatedLateAnswer(long round) {
        decisions.add("late");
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
