package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.regente.sim.yaml.ScenarioYaml;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MajorityLeaderMetricsTest {
    /** The measured time is from 4 s to 14 s, and each fault begins at 5 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully     | partition: [[1], [2], [3]], silent: true      | 0.1  | 0.1  | false
        raft-like | partition: [[1], [2], [3]], silent: true      | 0.1  | 0.1  | false
        raft-like | crash: [1, 2]                                 | 0.1  | 0.1  | false
        raft-like | cut: any->3, silent: true                     | 0.1  | 0.1  | false
        raft-like | crash: 1                                      | 1    | 1    | false
        bully     | pause: 3, for: 100ms                          | 0.99 | 0.99 | false
        bully     | partition: [[1, 2], [3]], silent: true        | 0.9  | 0.96 | true
        raft-like | partition: [[1, 2], [3]], silent: true        | 0.85 | 0.96 | true
        bully     | pause: 3, for: 3s                             | 0.9  | 0.96 | true
        bully     | crash: 3                                      | 0.9  | 0.97 | true
        bully     | clog: 3->any, for: 3s                         | 0.9  | 0.999 | true
        database  | crash: 3                                      | 0.1  | 0.1  | false
        database  | cut: 1--2                                     | 1    | 1    | false
        """)
    void leaderCountsWhileItReachesAMajority(
            String algorithm, String fault, double least, double most, boolean isReplaced) {
        String leader = algorithm.equals("raft-like") ? ", initial-leader: 3" : "";
        Map<String, Object> report = new ScenarioRun(ScenarioYaml.read(
                        "test",
                        "{ until: 14s, warm-up: 4s, cluster: { algorithm: %s%s }, faults: [{ at: 5s, %s }] }"
                                .formatted(algorithm, leader, fault)))
                .run()
                .report();
        assertThat((Double) report.get("majorityAvailability")).isBetween(least, most);
        Double replaced = (Double) report.get("timeToReplaceMillis");
        if (isReplaced) {
            assertThat(replaced).isCloseTo((Double) report.get("electedAtMillis") - 5_000, within(1e-6));
        } else {
            assertThat(replaced).isNull();
        }
        assertThat(report.get("timeToElectMillis")).isEqualTo(fault.startsWith("crash") ? replaced : null);
    }
}
