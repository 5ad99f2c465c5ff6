package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.Decision;
import dev.regente.election.confirmation.Lineage;
import dev.regente.election.confirmation.Plan;
import dev.regente.election.confirmation.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.runtime.AdviceLog.Advice;
import dev.regente.election.runtime.AdviceLog.Level;
import dev.regente.election.runtime.FoundingAdvice;
import dev.regente.election.runtime.FoundingMessages;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of node 2 list the voters 1 and 2. */
class FoundingAdviceTest {
    private static final Member FIRST = new Member(NodeId.of(1), Roster.Role.VOTER, 0, "127.0.0.1:7101", 0);

    private final ElectionBuilder builder = Election.builder("orders")
            .node(2)
            .peers("1=127.0.0.1:7101,2=127.0.0.1:7102")
            .data(Path.of("n2"));

    private Advice advise(List<Member> members, Decision.Join join, Set<NodeId> silent, boolean mayHoldData) {
        LocalElection local = builder.build().local();
        Voters voters = new Voters(members);
        boolean awaitsVote = !voters.contains(local.config().self());
        Decision decision = new Decision(
                new Plan(voters, Lineage.UNKNOWN, Plan.Basis.SEEN, Plan.Hold.NONE, Set.of()),
                true,
                0,
                false,
                false,
                new Decision.Edit(voters, awaitsVote, join, false, false, Set.of(), Set.of(), silent),
                Map.of());
        FoundingMessages messages = new FoundingMessages(
                local.options.createCommands(local.config(), false),
                FoundingDriver.createSettings(local.config(), false, List.of(), local.options),
                decision,
                false,
                mayHoldData);
        Map<String, Advice> advice = FoundingAdvice.collect(messages, members);
        assertThat(advice).hasSize(1);
        return advice.values().iterator().next();
    }

    @ParameterizedTest
    @CsvSource({"NO", "UNLESS_REMOVED", "INVITED"})
    void newNodeThatKeepsWaitingIsToldHowToStartAnew(Decision.Join join) {
        Advice advice = advise(List.of(FIRST), join, Set.of(), false);
        assertThat(advice.level()).isEqualTo(Level.INFO);
        assertThat(advice.overdue()).containsOnlyOnce("stop this node, and move n2 away");
        assertThat(advice.text() + advice.overdue()).doesNotContain("force-alone", "last copy");
    }

    @ParameterizedTest
    @CsvSource({"NO", "UNLESS_REMOVED"})
    void nodeWithDataHearsOfForceOnlyIfTheClusterIsSilent(Decision.Join join) {
        Advice running = advise(List.of(FIRST), join, Set.of(), true);
        assertThat(running.text() + running.overdue()).doesNotContain("force-alone", " away");

        Advice silent = advise(List.of(FIRST), join, Set.of(FIRST.id()), true);
        assertThat(silent.level()).isEqualTo(Level.WARN);
        assertThat(silent.text()).containsSubsequence("Start the missing voters", "last copy", "force-alone --data");
    }

    @Test
    void storedAddressIsAWarningOnlyIfItStaysWrong() {
        Member old = new Member(NodeId.of(2), Roster.Role.VOTER, 0, "127.0.0.1:7109", 0);
        Advice advice = advise(List.of(FIRST, old), Decision.Join.NO, Set.of(), true);
        assertThat(advice.level()).isEqualTo(Level.INFO);
        assertThat(advice.overdue()).contains("'regente node move 2=127.0.0.1:7102 --cluster orders --peers 1=");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void commandHasTheOwnCertificateOnlyIfThatMayChangeTheMembers(int entitled, boolean hasOwn) {
        builder.security(Security.tls(Path.of("own.pem"), Path.of("own.key"), Path.of("ca.pem")))
                .membersChangedBy(entitled);
        String text = advise(List.of(FIRST), Decision.Join.NO, Set.of(), false).text();
        assertThat(text.contains("own.pem")).isEqualTo(hasOwn);
        assertThat(text.contains("on a member's machine")).isNotEqualTo(hasOwn);
    }
}
