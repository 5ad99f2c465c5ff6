package dev.regente.sim.replay;

import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.Mutant;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Runs that are known to fail: elections without a rule, and textbook elections during a partition. */
public final class FailingRuns {
    private static final List<String> FEW = List.of("NO_WARNING", "no-stale-writes", "ring");
    private static final List<String> MORE = List.of(
            "ACK_IS_NO_PROMISE",
            "ANOTHER_DISK",
            "PROMISES_A_TERM_TWICE",
            "NO_BARRIER",
            "OLDER_TERM_ACTIVATES",
            "LEASE_FROM_RECEIPT",
            "WHOLE_LEASE",
            "one-leader-at-a-time",
            "not two-self-styled-leaders");
    private static final Map<String, Failing> MADE = new ConcurrentHashMap<>();

    private FailingRuns() {}

    /** A failing run. */
    public record Failing(String name, SystemUnderTest system, RunFile file) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Returns a few of them, and a dozen with {@code -Dregente.long=true}. */
    public static List<Failing> all() {
        List<String> names = new ArrayList<>(FEW);
        names.addAll(Boolean.getBoolean("regente.long") ? MORE : List.of());
        return names.stream().map(FailingRuns::named).toList();
    }

    /** Returns the run of a {@link Mutant}, or of a textbook election that breaks the property of this name. */
    public static Failing named(String name) {
        return MADE.computeIfAbsent(name, FailingRuns::make);
    }

    private static Failing make(String name) {
        if (!name.matches("[A-Z_]+")) {
            boolean ring = name.equals("ring");
            ScenarioRun.Outcome outcome = classic(ring ? "ring" : "bully", ring ? "one-leader-at-a-time" : name);
            return new Failing(name, new ElectionSystem(), RunFile.of(outcome));
        }
        Mutant mutant = Mutant.valueOf(name);
        long seed = mutant.firstCaught(4_000).orElseThrow().seed();
        SystemUnderTest system = new ElectionSystem(mutant.removed()).withoutEarlyChecks();
        return new Failing(
                name,
                system,
                RunFile.of(new ScenarioRun(system, mutant.schedules().scenario(seed)).run()));
    }

    /** Returns the outcome of a bundled scenario. */
    public static ScenarioRun.Outcome bundled(String name) {
        return new ScenarioRun(
                        ScenarioYaml.read(name, BundledScenarios.find(name).orElseThrow()))
                .run();
    }

    private static ScenarioRun.Outcome classic(String algorithm, String always) {
        Scenario scenario = ScenarioYaml.read("split brain", """
                name: split brain
                until: 20s
                cluster: { algorithm: %s, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms }
                network: { latency: { uniform: [1ms, 5ms] }, reorder: true, loss: 0.1%% }
                faults:
                  - { at: 1s, crash: 4, for: 500ms }
                  - { at: 3s, partition: [[1, 2], [3, 4, 5]], heal: 8s }
                  - { at: 10s, pause: 5, for: 1s }
                workload: { app: register, clients: 4, rate: 100/s, fencing: true }
                expect: { always: ["%s"] }
                """.formatted(algorithm, always));
        return new ScenarioRun(scenario).run(Choices.seeded(1));
    }
}
