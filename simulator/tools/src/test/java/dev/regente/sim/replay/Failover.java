package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * What the crash of a leader costs.
 *
 * @param messagesPerNode all messages after the crash but heartbeats and their acknowledgements, divided by the number of nodes
 * @param millis the time from the crash until the next leader is active
 */
record Failover(double messagesPerNode, double millis) {
    private static final Set<String> HEARTBEATS = Set.of("HEARTBEAT", "ACK", "HOLDS-ROW");

    /** A cluster whose leader, node 1, crashes after one second. */
    static Scenario scenario(String algorithm, String safety, int nodes, boolean silent, String latency) {
        return ScenarioYaml.read("failover", """
                until: 2s
                cluster: { algorithm: %s, safety: %s, nodes: %d, initial-leader: 1, lease: 500ms, max-clock-drift: 1%% }
                network: { latency: %s }
                faults: [{ at: 1s, crash: leader, silent: %s }]
                """.formatted(algorithm, safety, nodes, latency, silent));
    }

    /** The medians of the first seeds, whose number is odd. */
    static Failover median(SystemUnderTest system, Scenario scenario, int seeds) {
        List<Failover> runs = LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> of(system, scenario.withSeed(seed)))
                .toList();
        return new Failover(median(runs, Failover::messagesPerNode), median(runs, Failover::millis));
    }

    private static double median(List<Failover> runs, ToDoubleFunction<Failover> figure) {
        return runs.stream().mapToDouble(figure).sorted().toArray()[runs.size() / 2];
    }

    private static Failover of(SystemUnderTest system, Scenario scenario) {
        long crashNanos = scenario.lastFaultNanos();
        AtomicLong messages = new AtomicLong();
        Checker counter = (occurrence, world) -> {
            if (world.now() >= crashNanos) {
                messages.addAndGet(occurrence.sent().stream()
                        .filter(sent -> !HEARTBEATS.contains(sent.type()))
                        .count());
            }
        };
        ScenarioRun.Outcome outcome =
                new ScenarioRun(system, scenario).run(Choices.seeded(scenario.seed()), List.of(counter));
        assertThat(outcome.violations()).isEmpty();
        Double millis = (Double) outcome.report().get("timeToElectMillis");
        assertThat(millis).as("the time to the next leader").isNotNull();
        return new Failover((double) messages.get() / scenario.cluster().ids().size(), millis);
    }
}
