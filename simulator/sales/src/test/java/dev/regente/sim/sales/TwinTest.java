package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.determinism.DeterminismChecks;
import dev.regente.sim.yaml.ScenarioYaml;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of {@code sim twin} pass on each of the sales systems. */
@Tag("slow")
class TwinTest {
    @ParameterizedTest
    @CsvSource({"sales-service, none", "sales-nodes, none", "replicas, mixed"})
    void systemIsDeterministic(String system, String app) {
        DeterminismChecks checks = new DeterminismChecks(ScenarioYaml.read("test", """
                name: twin
                system: %s
                workload: {app: %s}
                cluster: {nodes: 3}
                until: 6s
                faults: [{at: 1s, crash: 1}, {at: 3s, restart: 1}, {at: 4s, crash: 3}, {at: 4500ms, restart: 3}]
                """.formatted(system, app)));

        assertThat(checks.scanByteCode().problems()).isEmpty();
        assertThat(checks.compareTwoRuns().problems()).isEmpty();
        assertThat(checks.compareRepeatedHandlers(500_000).problems()).isEmpty();
    }
}
