package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.runtime.StoredMembersFormatter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A role or priority that has no effect gets one warning. */
class IgnoredSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "VOTER, 0, WITNESS, 0, makes this node a witness",
        "VOTER, 0, VOTER, 7, the priority 7",
        "VOTER, 3, VOTER, 7,",
        "WITNESS, 0, VOTER, 7,",
        "OBSERVER, 0, WITNESS, 0,",
        "VOTER, 0, VOTER, 0,"
    })
    void storedListThatOverridesTheSettingsIsReportedWithTheRemedy(
            Roster.Role own, int ownPriority, Roster.Role listed, int listedPriority, String words) {
        NodeId id = NodeId.of(2);
        assertThat(StoredMembersFormatter.describeOverriddenSettings(
                        new Member(id, own, ownPriority, "host:1", 0),
                        List.of(new Member(id, listed, listedPriority, "host:1", 0))))
                .hasSize(words == null ? 0 : 1)
                .allSatisfy(line -> assertThat(line).contains(words, "remove the node and add it again"));
    }

    @ParameterizedTest
    @CsvSource({"CLASSIC, RING, 9, 1", "CLASSIC, RING, 0, 0", "CLASSIC, BULLY, 9, 0", "LEASED, RING, 9, 0"})
    void priorityInAClassicRingIsReported(Safety safety, Algorithm algorithm, int priority, int warnings) {
        Election election = Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:0")
                .volatileData()
                .safety(safety)
                .algorithm(algorithm)
                .priority(priority)
                .build();
        assertThat(election.config().advice())
                .filteredOn(line -> line.contains("priority"))
                .hasSize(warnings);
    }
}
