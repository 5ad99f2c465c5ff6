package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Violation;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultLeaseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 3               | 600
            timeout: 200ms         | 600
            timeout: 5s            | 6000
            timeout: 5s, lease: 1s | 1000
            """)
    void leaseThatIsNotSetFollowsTheTimeout(String cluster, long millis) {
        assertThat(ScenarioYaml.read("test", "cluster: { " + cluster + " }")
                        .cluster()
                        .leaseNanos())
                .isEqualTo(millis * 1_000_000);
    }

    /** At its defaults, chrony corrects a clock by up to 8.3 %. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 3                        | false
            lease: 15s                      | false
            algorithm: database, nodes: 4   | false
            max-clock-drift: 1%             | true
            lease: 15s, max-clock-drift: 1% | true
            """)
    void leaderWithASlewedClockStopsBeforeItsSuccessorBegins(String cluster, boolean hasTwoLeaders) {
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("slew", """
                until: 40s
                cluster: { %s }
                faults:
                  - { at: 1s, drift-clock: leader, by: -8.3%% }
                  - { at: 3s, partition: [[leader], [others]] }
                """.formatted(cluster))).run();

        assertThat(Stream.concat(outcome.violations().stream(), outcome.findings().stream())
                        .map(Violation::property)
                        .anyMatch("one-leader-at-a-time"::equals))
                .isEqualTo(hasTwoLeaders);
    }
}
