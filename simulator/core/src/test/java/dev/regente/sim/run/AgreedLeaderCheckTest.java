package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgreedLeaderCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        100% | heal: all              | true
        0%   | heal: all              | false
        0%   | slow-node: all, by: 2s | true
        """)
    void agreementFromBeforeTheFaultMustLast(String loss, String fault, boolean isExcused) {
        String yaml =
                "{ until: 15s, cluster: { initial-leader: 3 }, network: { loss: %s }, faults: [{ at: 10ms, %s }] }"
                        .formatted(loss, fault);
        Scenario scenario = ScenarioYaml.read("test", yaml);
        // Other checks would notice first that there is no leader.
        SystemRun election = mock(SystemRun.class, delegatesTo(new ElectionSystem().open(scenario)));
        doReturn(List.of()).when(election).checkers();
        SystemUnderTest system = mock(SystemUnderTest.class);
        doReturn(election).when(system).open(scenario);
        ScenarioRun.Outcome outcome = new ScenarioRun(system, scenario).run();
        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.findings().stream().anyMatch(each -> each.property().equals("agreed-leader")))
                .isEqualTo(isExcused);
    }
}
