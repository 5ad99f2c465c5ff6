package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.regente.election.kernel.Event;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FaultScenariosTest {

    private static final SystemUnderTest ELECTION = new ElectionSystem();
    private static final Duration BUSY = Duration.ofSeconds(4);

    /** The shrinker and a replay get the faults as a list, so that list must cause the run that was aimed. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 7})
    void writtenFaultsRepeatTheRunAndEndInTime(int nodes) {
        FaultScenarios scenarios =
                FaultScenarios.ofNodes(nodes).faults(FaultKind.values()).lasting(BUSY);
        for (long seed = 1; seed <= 12; seed++) {
            FaultScenario scenario = scenarios.draw(seed);
            FaultScenario.Result aimed = scenario.run(ELECTION);
            Scenario written = scenario.withExplicitFaults(ELECTION, aimed);

            ScenarioRun.Outcome again = new ScenarioRun(written).run();

            assertThat(again.events())
                    .as("%s", scenario)
                    .isEqualTo(aimed.outcome().events());
            assertThat(again.report())
                    .as("%s", scenario)
                    .isEqualTo(aimed.outcome().report());
            assertThat(again.violations()).as("%s", scenario).isEmpty();
            assertThat(written.lastFaultNanos()).isEqualTo(BUSY.toNanos());
            assertThat(scenarios.draw(seed).run(ELECTION).faults()).isEqualTo(aimed.faults());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CRASH, Crash",
        "PAUSE, Pause",
        "PARTITION, Cut Partition",
        "ONE_WAY_CUT, Cut",
        "SLOW_LINK, Clog SlowLink",
        "SLOW_DISK, SlowDisk",
        "FAILING_DISK, Crash FailDisk",
        "LOST_DISK, Crash Wipe",
        "RESTORED_DISK, Restore",
        "CLOCK_DRIFT, ''"
    })
    void onlyTheChosenKindIsDrawn(FaultKind kind, String expected) {
        Set<String> drawn = new TreeSet<>();
        for (long seed = 1; seed <= 5; seed++) {
            for (Fault fault : FaultScenarios.ofNodes(3)
                    .faults(kind)
                    .lasting(BUSY)
                    .draw(seed)
                    .run(ELECTION)
                    .faults()) {
                drawn.add(fault.getClass().getSimpleName());
            }
        }
        drawn.removeAll(Set.of("Heal", "Restart"));

        assertThat(String.join(" ", drawn)).isEqualTo(expected);
    }

    @Test
    void observationsComeFromTheRun() {
        assertThat(FaultScenarios.ofNodes(3)
                        .faults(FaultKind.CLOCK_DRIFT)
                        .draw(1)
                        .check())
                .hasToString("[LIVENESS_JUDGED]");
        Observations crashes =
                FaultScenarios.ofNodes(3).faults(FaultKind.CRASH).draw(1).check();
        assertThat(crashes.has(Observation.LEADER_CRASH)).isTrue();
        assertThat(crashes.has(Observation.LONG_PARTITION)).isFalse();
        Observations pauses =
                FaultScenarios.ofNodes(3).faults(FaultKind.PAUSE).draw(1).check();
        assertThat(pauses.has(Observation.FAULT)).isTrue();
        assertThat(pauses.has(Observation.LEADER_CRASH)).isFalse();
    }

    @Test
    void timesAndExpectationsReachTheScenario() {
        FaultScenario scenario = FaultScenarios.ofNodes(3)
                .times(Duration.ofSeconds(1), Duration.ofSeconds(4), Duration.ofSeconds(5))
                .always("not two-self-styled-leaders")
                .eventually("agreed-leader", Duration.ofMinutes(3))
                .draw(1);

        ScenarioRun.Outcome outcome = scenario.run(ELECTION).outcome();

        assertThat(outcome.scenario().cluster().leaseNanos()).isEqualTo(5_000_000_000L);
        assertThat(outcome.expectations()).hasSize(2).allMatch(each -> each.held());
    }

    @Test
    void wrongSettingsAreRefused() {
        FaultScenarios three = FaultScenarios.ofNodes(3);

        assertThatIllegalArgumentException().isThrownBy(() -> FaultScenarios.ofNodes(3, 0));
        assertThatIllegalArgumentException().isThrownBy(three::faults);
        assertThatIllegalArgumentException().isThrownBy(() -> three.lasting(Duration.ZERO));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> three.set("until=5s").draw(1));
        assertThatIllegalStateException()
                .isThrownBy(() -> SimulatedCluster.of(three.draw(1)).safety("tokens"))
                .withMessageContaining("FaultScenarios.safety");
        assertThatIllegalStateException()
                .isThrownBy(() -> SimulatedCluster.of(3).run());
    }

    @Test
    void sessionsAreAnnouncedBeforeTheMessagesOfEachProcess() {
        FaultScenario scenario = FaultScenarios.ofNodes(3)
                .faults(FaultKind.CRASH)
                .lasting(BUSY)
                .sessions()
                .draw(1);
        Map<List<Object>, Long> sessions = new HashMap<>();
        Map<List<Object>, Set<Long>> sessionsOfProcesses = new HashMap<>();
        Checker observer = (o, world) -> {
            if (o.event() instanceof Event.Asked<?> asked && asked.ask() instanceof ElectionAsk.Session session) {
                sessions.put(List.of(o.node(), world.incarnation(o.node()), session.peer()), session.number());
            } else if (o.event() instanceof Event.Received<?> got && got.message() instanceof ElectionMessage message) {
                sessionsOfProcesses
                        .computeIfAbsent(List.of(got.from(), message.boot()), process -> new HashSet<>())
                        .add(sessions.get(List.of(o.node(), world.incarnation(o.node()), got.from())));
            }
        };

        new ScenarioRun(scenario.withExplicitFaults(ELECTION, scenario.run(ELECTION)))
                .run(Choices.seeded(1), List.of(observer));

        assertThat(sessionsOfProcesses.values())
                .hasSizeGreaterThan(3)
                .doesNotHaveDuplicates()
                .allSatisfy(seen -> assertThat(seen).hasSize(1).doesNotContainNull());
    }
}
