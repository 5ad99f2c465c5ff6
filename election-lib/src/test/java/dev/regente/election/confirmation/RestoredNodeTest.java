package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Roster.Role;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.ElectionMessage.Marked;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.ElectionNotice.MembersChanged;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** R15 on node 1 of a cluster that was restored from a backup, when node 4 names later members. */
class RestoredNodeTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final long DISK = 1;
    private static final long EARLIER_DISK = 99;

    private RecordedEffects effects;
    private ElectionKernel kernel;

    private void start(int voters) {
        effects = new RecordedEffects();
        kernel =
                new ElectionKernel(RoundTimes.settings(N1, Roster.of(voters), SafetyLevel.LEASED), BullyNominator::new);
        TermRecord empty = TermRecord.createEmpty(N1, DISK);
        TermRecord record = empty.with(empty.disk().asAdmitted());
        kernel.on(
                new Event.Started<>(new Restored(Map.of(TermRecord.STORE, List.of(record.toValue())), 0), DISK),
                effects);
        kernel.on(new Event.Asked<>(new ElectionAsk.NewCluster()), effects);
        kernel.on(new Event.Durable<>(effects.lastTicket()), effects);
        effects.published();
    }

    /** @param ofNode4 null if it was removed */
    private static MemberList laterMembers(Role ofNode4) {
        List<Member> members = new ArrayList<>();
        for (int id = 1; id <= (ofNode4 == null ? 3 : 4); id++) {
            members.add(new Member(NodeId.of(id), id == 4 ? ofNode4 : Role.VOTER, 0, "host:" + id, 0));
        }
        return new MemberList(7, 3, members);
    }

    /** What node 4 sends on a new connection. */
    private static List<Body> greetings(MemberList members, long knownDisk) {
        return List.of(
                new Marked(members.id(), new Greeting(null, 0, 7, knownDisk, false, false)),
                new Marked(members.id(), new NewMembers(members, knownDisk)));
    }

    private void receive(Body body) {
        kernel.on(new Event.Received<>(NodeId.of(4), new ElectionMessage(4, 1, body)), effects);
        kernel.on(new Event.Durable<>(effects.lastTicket()), effects);
    }

    /** A node without a vote accepts the new disk at once. Each bit of {@code arrived} stands for a message that is not lost. */
    @ParameterizedTest
    @CsvSource({"1,", "1, OBSERVER", "2,", "2, OBSERVER"})
    void leftOverNodeChangesNothingWhicheverOfItsMessagesAreLost(int voters, Role role) {
        List<Body> messages = new ArrayList<>(greetings(laterMembers(role), EARLIER_DISK));
        messages.addAll(greetings(laterMembers(role), DISK));
        for (int arrived = 0; arrived < 1 << messages.size(); arrived++) {
            start(voters);
            for (int i = 0; i < messages.size(); i++) {
                if ((arrived >> i & 1) == 1) {
                    receive(messages.get(i));
                }
            }
            assertThat(kernel.findNonVotingReason()).as("arrived: %d", arrived).isNull();
            assertThat(effects.published()).as("arrived: %d", arrived).noneMatch(MembersChanged.class::isInstance);
        }
    }

    @Test
    void voterThatKnowsThisDiskProvesItStale() {
        start(1);
        greetings(laterMembers(Role.VOTER), DISK).forEach(this::receive);
        assertThat(kernel.findNonVotingReason()).contains("stale");
    }

    @Test
    void membersOfVoterThatKnowsThisDiskAreAdopted() {
        start(2);
        greetings(laterMembers(Role.VOTER), DISK).forEach(this::receive);
        assertThat(effects.published()).anyMatch(MembersChanged.class::isInstance);
    }
}
