package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster.Role;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The texts are those that other releases send and read. */
class MemberCodecTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId FOUR = NodeId.of(4);

    static Stream<Arguments> requests() {
        return Stream.of(
                arguments("members", new MemberRequest.Show()),
                arguments("add 4=h:7101", new MemberRequest.Add(FOUR, "h:7101", Role.VOTER, false)),
                arguments("add 4=h:7101 witness", new MemberRequest.Add(FOUR, "h:7101", Role.WITNESS, false)),
                arguments("add 4=h:7101 voter join", new MemberRequest.Add(FOUR, "h:7101", Role.VOTER, false, true)),
                arguments("add 4=h:7101 voter force", new MemberRequest.Add(FOUR, "h:7101", Role.VOTER, true)),
                arguments("remove 4", new MemberRequest.Remove(FOUR, false)),
                arguments("remove 4 force", new MemberRequest.Remove(FOUR, true)),
                arguments("move 4=[::1]:7101", new MemberRequest.Move(FOUR, "[::1]:7101")));
    }

    @ParameterizedTest
    @MethodSource
    void requests(String text, MemberRequest request) {
        assertThat(MemberCodec.encode(request)).isEqualTo(text);
        assertThat(MemberCodec.decodeRequest(text)).isEqualTo(request);
    }

    static Stream<Arguments> answers() {
        List<MemberAnswer.ListedMember> lines = List.of(
                new MemberAnswer.ListedMember(ONE, Role.VOTER, "a:1", "leads, answers", ""),
                new MemberAnswer.ListedMember(FOUR, Role.OBSERVER, "b:2", "connection refused", ""));
        return Stream.of(
                arguments("done", new MemberAnswer.Done()),
                arguments("wait there is no leader; a majority of the voters must run", MemberAnswer.Wait.NO_LEADER),
                arguments("refused n1 is at a:1", new MemberAnswer.Refused("n1 is at a:1")),
                arguments("ask 4 b:2", new MemberAnswer.Redirect(FOUR, "b:2")),
                arguments(
                        "outside 1=a:1,4=b:2",
                        new MemberAnswer.Outside(new TreeMap<>(Map.of(ONE, "a:1", FOUR, "b:2")))),
                arguments(
                        "members\n1 voter a:1 leads, answers\n4 observer b:2 connection refused\nbehind 1",
                        new MemberAnswer.Listing(lines, List.of(ONE))));
    }

    @ParameterizedTest
    @MethodSource
    void answers(String text, MemberAnswer answer) {
        assertThat(MemberCodec.encode(answer)).isEqualTo(text);
        assertThat(MemberCodec.decodeAnswer(text)).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({
        "'', does not support the membership request",
        "promote 4, does not support the membership request promote",
        "remove, is not a node number",
        "remove 99999999999, is not a node number",
        "add 4, has no address",
        "add 4=h:0, port",
        "add 4=h:1 king, not a role"
    })
    void wrongRequestIsRefusedWithTheCause(String text, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MemberCodec.decodeRequest(text))
                .withMessageContaining(cause);
    }
}
