package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.ScenarioException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** No call of {@link FaultScenarios} drops an expectation of an earlier one. */
class ExpectationsTest {
    private static final Duration SOON = Duration.ofSeconds(5);
    private static final FaultScenarios THREE = FaultScenarios.ofNodes(3).lasting(Duration.ofSeconds(1));

    private static final List<UnaryOperator<FaultScenarios>> TRUE = List.of(
            it -> it.always("not two-self-styled-leaders"),
            it -> it.eventually("agreed-leader", SOON),
            it -> it.set("expect.always=not two-self-styled-leaders"),
            it -> it.set("expect.eventually={ agreed-leader: 5s }"));

    private static final List<UnaryOperator<FaultScenarios>> FALSE =
            List.of(it -> it.always("no-leader"), it -> it.eventually("two-self-styled-leaders", SOON));

    private static boolean holds(FaultScenarios scenarios) {
        return scenarios.draw(1).run(new ElectionSystem()).outcome().held();
    }

    @Test
    void falseExpectationFailsBeforeAndAfterATrueOne() {
        for (UnaryOperator<FaultScenarios> right : TRUE) {
            assertThat(holds(right.apply(THREE))).isTrue();
            for (UnaryOperator<FaultScenarios> wrong : FALSE) {
                assertThat(holds(right.apply(wrong.apply(THREE)))).isFalse();
                assertThat(holds(wrong.apply(right.apply(THREE)))).isFalse();
            }
        }
    }

    @Test
    void shorterOfTwoLimitsForOneConditionApplies() {
        FaultScenario scenario = THREE.eventually("agreed-leader", SOON.multipliedBy(2))
                .eventually("agreed-leader", SOON)
                .eventually("agreed-leader", SOON.multipliedBy(3))
                .draw(1);

        assertThat(scenario.run(new ElectionSystem())
                        .outcome()
                        .scenario()
                        .expect()
                        .goals()
                        .eventually())
                .extracting(Expect.Eventually::withinNanos)
                .containsExactly(SOON.toNanos());
    }

    @Test
    void lastValueOfASettingWins() {
        assertThat(holds(THREE.set("expect.always=no-leader").set("expect.always=[]")))
                .isTrue();
    }

    @Test
    void impossibleExpectationsAreRefused() {
        assertThatThrownBy(() -> THREE.always("not crashed(4)").draw(1)).isInstanceOf(ScenarioException.class);
        assertThatThrownBy(
                        () -> THREE.eventually("agreed-leader", Duration.ZERO).draw(1))
                .isInstanceOf(ScenarioException.class);
    }
}
