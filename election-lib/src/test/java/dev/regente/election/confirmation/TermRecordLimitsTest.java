package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.ValueCodec;
import dev.regente.election.platform.RecordTable;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice.ChangeEnded;
import dev.regente.election.protocol.MemberList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The term record fits into its store, however many members come and go. */
@Tag("slow")
class TermRecordLimitsTest {
    private final ScriptedKernel node = new ScriptedKernel();
    private final List<MemberList.Member> members = new ArrayList<>(ScriptedKernel.voters("1 2 3"));

    private void lead(TermRecord record) {
        node.start(record.with(new MemberList(1, 0, members)).withAck(1, ScriptedKernel.N3, 0));
        node.lead();
    }

    /** Changes to these members and {@code more}, and returns the reason of a refusal. */
    private String change(MemberList.Member... more) {
        node.ask(new ElectionAsk.ChangeMembers(
                Stream.concat(members.stream(), Stream.of(more)).toList()));
        String refusal = ((ChangeEnded) node.notices.get(node.notices.size() - 1)).refused();
        node.acknowledge(1, 2);
        node.acknowledge(2, 2);
        assertThat(ValueCodec.encode(node.kernel.termRecord().toValue()).length)
                .isLessThanOrEqualTo(RecordTable.MAX_BYTES);
        assertThat(node.isLeader()).isTrue();
        return refusal;
    }

    private static MemberList.Member member(int id, Roster.Role role, int addressLength) {
        return new MemberList.Member(NodeId.of(id), role, 0, "a".repeat(addressLength), Long.MAX_VALUE - id);
    }

    private void addAndRemove(int id, int addressLength) {
        assertThat(change(member(id, Roster.Role.VOTER, addressLength))).isEmpty();
        assertThat(change()).isEmpty();
    }

    private List<NodeId> knownDisks() {
        return node.kernel.termRecord().disk().peers().listNodes();
    }

    @Test
    void ofFiveHundredRemovedMembersTheLastAreRemembered() {
        lead(ScriptedKernel.admitted());
        List<NodeId> ids =
                new ArrayList<>(IntStream.range(4, 504).mapToObj(NodeId::of).toList());
        Collections.shuffle(ids, new Random(1));

        ids.forEach(id -> addAndRemove(id.number(), 40));

        List<NodeId> last = ids.subList(500 - 64, 500);
        assertThat(node.kernel.memberList().history().removed()).isEqualTo(last);
        assertThat(knownDisks()).hasSize(2 + 64).containsAll(last).contains(ScriptedKernel.N1, ScriptedKernel.N2);
        assertThat(ValueCodec.encode(node.kernel.save()).length)
                .as("the state in memory")
                .isLessThan(10_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 70, 300})
    void listThatCannotBeStoredIsRefusedAndTheLargestOneCanAge(int addressLength) {
        lead(ScriptedKernel.admitted());
        int id = 4;
        for (; change(member(id, Roster.Role.OBSERVER, addressLength)).isEmpty(); id++) {
            members.add(member(id, Roster.Role.OBSERVER, addressLength));
            node.receive(
                    id,
                    Long.MAX_VALUE - id,
                    1,
                    new ElectionMessage.Marked(
                            node.kernel.memberList().id(), new ElectionMessage.Greeting(null, 0, 0, 0, true, false)));
        }
        assertThat(change(member(id, Roster.Role.OBSERVER, addressLength))).isEqualTo("too-large");
        assertThat(members).hasSizeGreaterThanOrEqualTo(9);
        members.remove(members.size() - 1);
        assertThat(change()).isEmpty();

        IntStream.range(100, 170).forEach(next -> addAndRemove(next, addressLength));

        assertThat(knownDisks()).contains(NodeId.of(4), NodeId.of(id - 2), NodeId.of(169));
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 30})
    void clusterThatBeganLargeReturnsToItsSizeAtAnyAge(int size) {
        for (int id = 4; id < size; id++) {
            members.add(new MemberList.Member(NodeId.of(id), Roster.Role.OBSERVER, 0, "a".repeat(15), 0));
        }
        members.add(member(size, Roster.Role.VOTER, 15));
        TermRecord record = ScriptedKernel.admitted();
        for (int id = 4; id <= size; id++) {
            record = record.with(record.disk().withPeer(NodeId.of(id), Long.MAX_VALUE - id, 0));
        }
        node.start(record.with(new MemberList(1, 0, members)).withAck(1, ScriptedKernel.N3, 0));
        long term = node.campaign(1, 2);
        List.of(1, 2).forEach(peer -> node.receive(peer, new ElectionMessage.VoteGranted(node.boot(), term)));
        List.of(1, 2).forEach(peer -> node.acknowledge(peer, term));
        members.remove(size - 1);
        assertThat(change()).isEmpty();

        for (int id = size + 1; id < 100; id++) {
            assertThat(change(member(id, Roster.Role.OBSERVER, 15)))
                    .as("node " + id)
                    .isEmpty();
            addAndRemove(id, 15);
        }
    }

    @Test
    void recordThatAnEarlierReleaseHasFilledShrinks() {
        TermRecord full = ScriptedKernel.admitted();
        for (int id = 4; id < 100; id++) {
            full = full.with(full.disk().withPeer(NodeId.of(id), Long.MAX_VALUE, 0));
        }
        assertThat(TermRecordLimits.forgetOldDisks(full, Roster.of(3))
                        .disk()
                        .peers()
                        .listNodes())
                .as("with the members of the settings")
                .hasSize(2 + 64)
                .contains(ScriptedKernel.N1, ScriptedKernel.N2);

        lead(full);

        assertThat(knownDisks()).hasSize(2 + 64);
        addAndRemove(100, 40);
    }
}
