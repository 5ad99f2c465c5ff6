package dev.regente.election.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster.Role;
import dev.regente.election.protocol.MemberList.Member;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipForkTest {
    private static List<Member> voters(String digits) {
        return digits.chars()
                .mapToObj(digit -> new Member(NodeId.of(digit - '0'), Role.VOTER, 0, "", 0))
                .toList();
    }

    /** @param versions the voters of each version, such as {@code 1 12 123} */
    private static MemberList after(String versions, long term) {
        MemberList last = null;
        for (String each : versions.split(" ", -1)) {
            last = last == null
                    ? new MemberList(term, 0, voters(each))
                    : last.createNextVersion(term, voters(each), List.of());
        }
        return last;
    }

    @ParameterizedTest
    @CsvSource({
        "123 1234, 1, 123 1234 124, 2, none",
        // the first leader's last change was lost
        "123 1234, 1, 123 12, 2, none",
        "123 1234, 1, 123 12 125, 2, none",
        // it was not the last one, so a majority had it
        "123 1234 124, 1, 123 12, 2, several",
        "123 1234 124, 1, 123 12 125, 2, several",
        // one leader makes one change of each version
        "123 1234, 1, 123 12, 1, several",
        // a single voter loses no change
        "1 12, 1, 1 14, 2, n1",
        "1 12 1, 1, 1 13 1, 2, n1",
        "1 12 123, 5, 1 14 145 1456, 2, n1"
    })
    void forkIsFoundFromBothSides(String one, long oneTerm, String other, long otherTerm, String expected) {
        Optional<MembershipFork> fork = MembershipFork.detect(after(one, oneTerm), after(other, otherTerm));
        assertThat(fork.map(it -> it.soleVoter() == null
                                ? "several"
                                : it.soleVoter().toString())
                        .orElse("none"))
                .isEqualTo(expected);
        assertThat(MembershipFork.detect(after(other, otherTerm), after(one, oneTerm)))
                .isEqualTo(fork);
    }

    @Test
    void historyIsBoundedStoredAndProvesNothingBeyondItsEnd() {
        MemberList late = after("123" + " 1234 123".repeat(History.MOST_STEPS), 2);
        assertThat(late.history().steps()).hasSize(History.MOST_STEPS);
        assertThat(late.history().removed()).containsExactly(NodeId.of(4));
        assertThat(MemberList.fromValue(late.toValue())).isEqualTo(late);
        assertThat(MembershipFork.detect(after("123 12 125", 1), late)).isEmpty();
        assertThat(late.createNextVersion(2, voters("1234"), List.of())
                        .history()
                        .removed())
                .isEmpty();
    }
}
