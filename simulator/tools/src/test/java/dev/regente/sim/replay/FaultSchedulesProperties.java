package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Toys;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.ToySystems;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.FaultSchedules;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;

@Tag("slow")
class FaultSchedulesProperties {
    private static final FaultSchedules.Limits WILD = new FaultSchedules.Limits(8, 3_000_000_000L, true, true);
    private static final long CALM = 1_000_000_000L;

    private static Scenario drawScenario(int nodes, List<Integer> numbers, long seed) {
        return drawScenario(nodes, seed, WILD, Choices.ofInts(numbers));
    }

    private static Scenario drawScenario(int nodes, long seed, FaultSchedules.Limits limits, Choices choices) {
        Scenario base = Scenario.of("drawn", "ping-ack")
                .with(Scenario.Cluster.DEFAULT.withNodes(nodes))
                .withSeed(seed);
        return FaultSchedules.draw(base, limits, CALM, choices);
    }

    private static void assertNoFaultIsLeft(Simulation simulation) {
        for (var node : simulation.nodes()) {
            assertThat(simulation.isUp(node)).isTrue();
            assertThat(simulation.isPaused(node)).isFalse();
            for (var other : simulation.nodes()) {
                assertThat(simulation.passes(node, other)).isTrue();
            }
        }
    }

    @Property(tries = 20, seed = "1")
    void drawnScenarioIsValidAndEndsWithoutFaults(
            @ForAll @IntRange(min = 1, max = 7) int nodes, @ForAll @Size(120) List<Integer> numbers) {
        Scenario scenario = drawScenario(nodes, numbers, 1);
        Statistics.label("a fault")
                .collect(scenario.faults().size() > 2)
                .coverage(tries -> tries.check(true).percentage(share -> share >= 50));

        assertThat(ScenarioYaml.read("drawn", ScenarioYaml.write(scenario))).isEqualTo(scenario);
        ScenarioRun.Outcome outcome = GeneratedRun.check(
                ToySystems.pingAck(world -> {
                    assertNoFaultIsLeft((Simulation) world);
                    for (var node : world.nodes()) {
                        assertThat(world.kernel(node, "ping", Toys.PingAck.class)
                                        .acks())
                                .as("the network is mended")
                                .isGreaterThan(nodes == 1 ? -1 : 0);
                    }
                }),
                scenario);
        assertThat(outcome.events()).isPositive();
    }

    @Property(tries = 15)
    void repeatedRunIsIdentical(@ForAll @Size(120) List<Integer> numbers, @ForAll long seed) {
        Optional<?> difference =
                new ScenarioRun(ToySystems.pingAck(world -> {}), drawScenario(3, numbers, seed)).twin();
        assertThat(difference).isEmpty();
    }

    @Property(tries = 1)
    void seedsDrawEveryKindOfFaultAndNoNumbersDrawNone() {
        assertThat(drawScenario(3, List.of(), 1).faults()).hasSize(2).first().isInstanceOf(Fault.Heal.class);
        List<Class<?>> kinds = new java.util.ArrayList<>();
        for (long seed = 0; seed < 200; seed++) {
            FaultSchedules.draw(Scenario.Cluster.ids(5), WILD, Choices.seeded(seed))
                    .forEach(fault -> kinds.add(fault.getClass()));
        }
        assertThat(kinds)
                .contains(
                        Fault.Crash.class,
                        Fault.Restart.class,
                        Fault.Wipe.class,
                        Fault.Pause.class,
                        Fault.Partition.class,
                        Fault.Cut.class,
                        Fault.Heal.class,
                        Fault.SlowDisk.class,
                        Fault.FailDisk.class);
    }

    @Property(tries = 15)
    void swarmScenarioIsValidAndEndsWithoutFaults(@ForAll @IntRange(min = 1, max = 7) int nodes, @ForAll long seed) {
        Scenario scenario = drawScenario(nodes, seed, WILD.withSwarm(), Choices.seeded(seed));
        assertThat(ScenarioYaml.read("drawn", ScenarioYaml.write(scenario))).isEqualTo(scenario);
        GeneratedRun.check(ToySystems.pingAck(world -> assertNoFaultIsLeft((Simulation) world)), scenario);
    }

    @Property(tries = 1)
    void swarmDrawsEveryKindOfFaultButEachRunOmitsSome() {
        assertThat(drawScenario(3, 1, WILD.withSwarm(), Choices.ofInts(List.of()))
                        .faults())
                .hasSize(2);
        TreeSet<String> all = new TreeSet<>();
        int few = 0;
        for (long seed = 0; seed < 500; seed++) {
            TreeSet<String> here = new TreeSet<>();
            FaultSchedules.draw(Scenario.Cluster.ids(5), WILD.withSwarm(), Choices.seeded(seed))
                    .forEach(fault -> here.add(
                            fault instanceof Fault.Match match
                                    ? "Match " + match.action()
                                    : fault.getClass().getSimpleName()));
            all.addAll(here);
            few += here.size() < 8 ? 1 : 0;
        }
        assertThat(all)
                .containsExactlyInAnyOrder(
                        "Crash",
                        "Restart",
                        "Wipe",
                        "Pause",
                        "Suspend",
                        "Partition",
                        "Cut",
                        "Heal",
                        "FlapLink",
                        "FlapNode",
                        "SlowNode",
                        "SlowDisk",
                        "FailDisk",
                        "Clog",
                        "SlowLink",
                        "JumpClock",
                        "DriftClock",
                        "Release",
                        "Match DROP",
                        "Match DELAY",
                        "Match DUPLICATE",
                        "Match CORRUPT",
                        "Match HOLD");
        assertThat(few).isGreaterThan(100);
    }
}
