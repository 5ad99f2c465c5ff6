package dev.regente.sim.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.shrink.ScenarioSimplifier;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings {@code roles} and {@code priorities}, in a cluster of three nodes. */
class ScenarioRolesTest {
    private static Scenario read(String settings, String faults, String expect) {
        return ScenarioYaml.read(
                "roles",
                "until: 25s\ncluster: { settings: { " + settings + " } }\nfaults: [" + faults + "]\nexpect: { " + expect
                        + " }");
    }

    private static ScenarioRun.Outcome run(Scenario scenario) {
        return new ScenarioRun(new ElectionSystem(), scenario).run(Choices.seeded(1), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            priorities: [9, 5, 0]              | { at: 3s, crash: 1 }              | leads(2)
            roles: [voter, voter, witness]     | { at: 3s, crash: 2 }              | leads(1)
            roles: [voter, voter, witness]     | { at: 3s, members: [1, 3] }       | leads(1)
            roles: [voter, observer, observer] | { at: 3s, crash: 2 }              | agreed-leader(1)
            roles: [voter, voter, observer]    | { at: 3s, members: [3] }          | leads(3)
            roles: [voter, voter, observer]    | { at: 3s, crash: 2 }              | no-leader
            roles: [voter, witness, witness]   | { at: 3s, crash: 1 }              | no-leader
            roles: [voter, witness, witness]   | { at: 3s, slow-node: 1, by: 2s }  | no-leader
            """)
    void checksDemandALeaderOnlyAmongThoseThatMayLead(String settings, String fault, String state) {
        ScenarioRun.Outcome outcome = run(read(settings, fault, "holds-at: { 24s: [" + state + "] }"));
        assertThat(outcome.held()).as(outcome.firstFailure()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles: [voter, witness]             | ''                       | one value for each of the 3 nodes
            priorities: 5                       | ''                       | one value for each of the 3 nodes
            roles: [voter, voter, king]         | ''                       | "king" is not a role
            priorities: [1, 2, never]           | ''                       | "never" is not a priority
            roles: [witness, witness, observer] | ''                       | one of the first members must be a voter
            roles: [voter, voter, witness]      | { at: 3s, members: [3] } | one of the members [n3] must be a voter
            """)
    void mistakeIsNamed(String settings, String fault, String words) {
        assertThatThrownBy(() -> run(read(settings, fault, "")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("cluster.settings.", words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles      | [voter, voter, witness]
            priorities | [1, 0, 0]
            """)
    void keyOutsideSettingsGetsAPointerToThem(String key, String value) {
        assertThatThrownBy(() -> ScenarioYaml.read("roles", "cluster: { " + key + ": " + value + " }"))
                .hasMessageContainingAll("under cluster.settings", "settings: { " + key + ": " + value + " }");
        assertThatThrownBy(() -> ScenarioSource.find("two-servers-and-a-witness")
                        .scenario(List.of(new ScenarioSetting(key, value))))
                .hasMessageContaining("did you mean \"cluster.settings." + key + "\"?");
    }

    @Test
    void shrinkingKeepsTheValuesOfTheRemainingNodes() {
        Scenario all = read("roles: [voter, voter, witness], priorities: [1, 2, 3]", "", "");
        assertThat(ScenarioSimplifier.withNodes(all, List.of(NodeId.of(3), NodeId.of(2)))
                        .cluster()
                        .settings())
                .containsEntry("roles", "[voter, witness]")
                .containsEntry("priorities", "[2, 3]");
    }
}
