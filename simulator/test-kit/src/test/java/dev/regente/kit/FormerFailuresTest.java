package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeds with which the property of Bully and Ring has found a defect, or has raised a false alarm. */
@Tag("slow")
class FormerFailuresTest {

    private static FaultScenario draw(long seed) {
        return ElectionProperties.BULLY_AND_RING.draw(seed);
    }

    @ParameterizedTest
    @CsvSource({
        "700012799, LEASE_GRANTED_BEFORE_CHANGE, one-leader-at-a-time",
        "700013900, ABOVE_TERMS_OF_OTHER_LISTS, tokens-only-grow",
        "700036204, NOTICE_ONLY_FOR_KNOWN_DISK, lost-disk-is-silent",
        "930023091, NO_GREETING_AFTER_REFUSAL, answers-end"
    })
    void defectShowsOnlyWithoutItsRule(long seed, Rule removed, String check) {
        draw(seed).check(new CheckedElection(Set.of()));

        assertThat(draw(seed)
                        .run(new CheckedElection(Set.of(removed)))
                        .outcome()
                        .firstFailure())
                .startsWith(check);
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                187647694, // four preferred nodes return one after the other
                289891097, // a new node has met the lost disk of the leader, and ignores its successor
                700032660, // a lost disk and a late starter form a cluster
                1798880786, // likewise, but the lost disk had failed to store its admission
                700040251, // a vote for a successor that has never stored the term
                700052063, // four late renewals of a lease in a row
                602510581 // an election on a network that loses or delays every seventh message
            })
    void falseAlarmIsGone(long seed) {
        draw(seed).check(new CheckedElection(Set.of()));
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                1629756622, // a node loses its last connection just after the network has healed, and its laps alone
                // all arrive
                1629766003, // such laps are held back, and arrive later
                1629772286 // the initiator has crashed, and late acknowledgements multiply its messages
            })
    void furtherLapsOfAClassicRingAreNoStorm(long seed) {
        FaultScenarios.ofNodes(3, 5)
                .algorithm("ring")
                .safety("classic")
                .draw(seed)
                .check(new CheckedElection(Set.of()));
    }

    @Test
    void secondRestoreOfTheLastVoterIsAStatedException() {
        FaultScenario scenario = Feature.draw(EnumSet.of(Feature.MEMBER_CHANGE, Feature.RESTORED_DISK), 6);
        Excuses excuses = new Excuses(scenario);

        scenario.check(new CheckedElection(Set.of(), () -> List.of(excuses)));

        assertThat(excuses.wereNeeded()).isTrue();
    }

    @Test
    void noticeThatOvertakesTheGreetingIsAStatedException() {
        Scenario scenario = ScenarioYaml.read("notice", """
                until: 9s
                cluster: { nodes: 3 }
                network: { reorder: true }
                faults:
                  - { at: 0s, match: GREETING 1->2, nth: 1, do: delay 1500ms }
                  - { at: 0s, match: REPLACE-REFUSED 2->1, do: delay 1s }
                  - { at: 1s, crash: 1, for: 10ms }
                  - { at: 2s, crash: 1, for: 10ms }
                  - { at: 2s, wipe: 1 }
                  - { at: 2s, match: GREETING 2->1, do: drop, for: 1s }
                """);

        ScenarioRun.Outcome outcome = new ScenarioRun(new CheckedElection(Set.of()), scenario).run();

        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.findings()).extracting(Violation::property).contains("lost-disk-is-silent");
    }

    /** The shrinker tries scenarios with fewer nodes, which the election refuses if they still name the others. */
    @Test
    void failureShrinks() {
        // On a busy machine, the failures that earlier tests have provoked use up six times the default.
        System.setProperty("regente.shrink", "20s");
        try {
            CheckedElection withoutRule = new CheckedElection(Set.of(Rule.ABOVE_TERMS_OF_OTHER_LISTS));
            assertThatThrownBy(() -> draw(700013900).check(withoutRule))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("tokens-only-grow")
                    .hasMessageContaining("replay the shrunk one");
        } finally {
            System.clearProperty("regente.shrink");
        }
    }
}
