package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Roster.Member;
import dev.regente.election.kernel.Roster.Role;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.HandOffDeclined;
import dev.regente.election.protocol.ElectionMessage.HandOffRequest;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.PreemptionPolicy;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Roles and priorities that differ between the list of members and the nodes' own settings, and observers without disks. */
class MemberRolesTest {
    private final ScriptedKernel node = new ScriptedKernel();

    private void start(Role role, int priority) {
        node.settings = RoundTimes.settings(N3, Roster.of(3).with(new Member(N3, role, priority)), SafetyLevel.LEASED)
                .withPreemption(PreemptionPolicy.afterStable(4_000 * MILLI));
        node.start(admitted());
    }

    private void learn(NodeId peer, Role role, int priority) {
        node.ask(new ElectionAsk.Learn(new Member(peer, role, priority)));
    }

    /** Stores a list in which nodes 2 and 3 have this role and priority. */
    private MemberList store(Role role, int priority) {
        MemberList list = new MemberList(
                1,
                0,
                List.of(
                        voters("1").get(0),
                        new MemberList.Member(N2, role, priority, "host2", 2),
                        new MemberList.Member(N3, role, priority, "host3", 3)));
        node.receive(1, new NewMembers(list, 3));
        return list;
    }

    @ParameterizedTest
    @CsvSource({
        // the settings, the stored list, the result
        "WITNESS, 0, VOTER, 0, WITNESS, 0",
        "VOTER, 0, WITNESS, 0, WITNESS, 0",
        "VOTER, -3, VOTER, 7, VOTER, -3",
        "VOTER, 0, VOTER, 7, VOTER, 7",
        "OBSERVER, 5, VOTER, 0, VOTER, 5",
        "OBSERVER, -2147483648, VOTER, 0, WITNESS, 0",
        "WITNESS, 0, OBSERVER, 0, OBSERVER, 0"
    })
    void nodeAndItsPeersCombineSettingsAndListAlike(
            Role own, int ownPriority, Role listed, int listedPriority, Role role, int priority) {
        Member[] expected = {new Member(N2, role, priority), new Member(N3, role, priority)};
        start(own, ownPriority);
        learn(N2, own, ownPriority);
        MemberList list = store(listed, listedPriority);
        assertThat(node.kernel.roster().members()).contains(expected);

        node.start(node.kernel.termRecord());
        learn(N2, own, ownPriority);
        assertThat(node.kernel.roster().members()).contains(expected);
        assertThat(node.kernel.memberList()).isEqualTo(list);
    }

    @Test
    void witnessMayLeadOnlyWhileNoOtherMemberMay() {
        start(Role.WITNESS, 0);
        store(Role.VOTER, 0);
        learn(N1, Role.WITNESS, 0);
        assertThat(node.kernel.whyIneligible()).isEqualTo("witness");
        learn(N2, Role.WITNESS, 0);
        assertThat(node.kernel.whyIneligible()).isNull();
        learn(N1, Role.VOTER, 0);
        assertThat(node.kernel.whyIneligible()).isEqualTo("witness");
    }

    @Test
    void listThatMakesThisNodePreferredStartsTheHoldDown() {
        start(Role.VOTER, 0);
        learn(N1, Role.VOTER, 5);
        node.heartbeat(1, 1);
        assertThat(node.effects.timers()).doesNotContainKey(PreferredLeaderTakeover.HOLD_DOWN);
        store(Role.VOTER, 9);
        assertThat(node.effects.timers()).containsKey(PreferredLeaderTakeover.HOLD_DOWN);
    }

    @Test
    void leaderDeclinesANodeThatItOutranks() {
        start(Role.VOTER, 5);
        node.lead();
        assertThat(node.receive(1, new HandOffRequest(1)).get(0).body())
                .isEqualTo(new HandOffDeclined(1, 1, "lower-priority"));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void onlyAVolatileObserverWithoutALeaderAcceptsALowerTerm(boolean isVolatile) {
        start(Role.OBSERVER, 0);
        if (isVolatile) {
            node.keepNothing();
            node.start(admitted());
        }
        node.heartbeat(1, 5);
        node.heartbeat(2, 1);
        assertThat(node.kernel.leader()).isEqualTo(N1);
        node.on(new Event.LinkDown<>(N1));
        node.receive(2, -22, 1, new Heartbeat(1, 0, true, null));
        assertThat(node.kernel.leader()).isEqualTo(isVolatile ? N2 : null);
    }

    @Test
    void volatileVoterIgnoresAnUnknownLeaderAndAsksForARestartUnlessItHasItsOwn() {
        node.keepNothing();
        node.start(admitted());
        node.fire(Follower.START_GRACE);
        Heartbeat beat = new Heartbeat(1, 0, true, null);
        assertThat(node.receive(2, -22, 1, beat)).isEmpty();
        assertThat(node.kernel.leader()).isNull();
        assertThat(node.kernel.findObstacle().text()).endsWith("Restart this node");
        assertThat(node.kernel.explainState(node.effects.now()).toSentence()).contains("Restart this node");

        node.heartbeat(1, 5);
        assertThat(node.kernel.findObstacle()).isNull();
        node.receive(2, -22, 1, beat);
        assertThat(node.kernel.findObstacle()).isNull();
    }
}
