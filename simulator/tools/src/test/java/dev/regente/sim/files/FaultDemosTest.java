package dev.regente.sim.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Violation;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every fault has a bundled scenario in which it breaks Bully or a ring. That is a finding, not a violation, because the fault is
 * outside the assumptions. Some faults break nothing.
 */
class FaultDemosTest {
    private static final String TWO_LEADERS = "one-leader-at-a-time";
    private static final String TERM = "one-leader-per-term";

    /** A scenario and the property that it breaks; empty if it breaks only agreement, or nothing. */
    private record Demo(String scenario, String found) {}

    private static final Map<String, Demo> DEMOS = new TreeMap<>();

    static {
        put("members", "two-changes-of-members-elect-two-leaders", TWO_LEADERS);
        put("loss", "a-lossy-network-makes-two-coordinators", TWO_LEADERS);
        put("duplicate", "a-doubled-message-confuses-a-ring", TWO_LEADERS);
        put("delay", "an-answer-that-comes-too-late-makes-two-coordinators", TWO_LEADERS);
        put("reorder", "messages-that-overtake-confuse-a-ring", TWO_LEADERS);
        put("hold", "a-stale-coordinator-message-turns-one-node-back", "");
        put("drop", "a-lost-coordinator-message-costs-another-election", "");
        put("corrupt", "a-damaged-coordinator-message-is-dropped", "");
        put("partition", "a-partition-makes-two-leaders", TWO_LEADERS);
        put("cut", "a-mute-top-node-wins-alone", TWO_LEADERS);
        put("bridge", "a-bridge-node-flips-between-two-coordinators", TWO_LEADERS);
        put("clog", "a-clogged-coordinator-still-leads", TWO_LEADERS);
        put("slow-link", "a-slow-link-makes-two-coordinators", TWO_LEADERS);
        put("flap (link)", "flapping-links-change-the-coordinator-again-and-again", TWO_LEADERS);
        put("flap (node)", "a-flapping-principal-changes-the-leader-twice-a-cycle", "");
        put("crash", "all-follow-a-dead-winner", "");
        put("restart", "an-answer-from-an-earlier-life-is-believed", "");
        put("restart, as", "a-node-that-starts-under-the-id-of-another-leads-beside-it", TWO_LEADERS);
        put("wipe", "a-replacement-takes-the-id-of-the-dead-leader", "");
        put("restore", "an-old-copy-of-a-disk-gives-a-vote-twice", TERM);
        put("pause", "a-paused-leader-wakes-up-and-still-leads", TWO_LEADERS);
        put("suspend", "a-suspended-machine-wakes-up-believing-its-lease", TWO_LEADERS);
        put("slow-node", "a-slow-node-is-taken-for-dead", TWO_LEADERS);
        put("skew", "clocks-that-are-hours-apart-change-nothing", "");
        put("drift-clock", "a-slow-clock-stretches-a-lease", TWO_LEADERS);
        put("jump-clock", "a-clock-that-jumps-ends-the-wait-for-an-answer", TWO_LEADERS);
        put("lose-unsynced", "a-vote-sent-before-it-is-durable-is-given-twice", TERM);
        put("torn-writes", "a-torn-write-takes-the-vote-along", TERM);
        put("fail-disk", "a-vote-whose-fsync-failed-is-given-twice", TERM);
        put("slow-disk", "a-slow-disk-is-no-dead-leader", "");
        put("detector: eventually-perfect", "a-detector-that-errs-at-first-makes-two-coordinators", TWO_LEADERS);
        put("detector: perfect", "a-perfect-detector-never-takes-a-pause-for-a-crash", "");
    }

    private static void put(String fault, String scenario, String found) {
        DEMOS.put(fault, new Demo(scenario, found));
    }

    @TestFactory
    Stream<DynamicTest> everyFaultHasItsExpectedEffect() {
        return DEMOS.entrySet().stream()
                .map(each -> DynamicTest.dynamicTest(each.getKey(), () -> {
                    Demo demo = each.getValue();
                    Scenario scenario = ScenarioSource.find(demo.scenario()).scenario(List.of());
                    ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run();
                    assertThat(outcome.held()).as(outcome.firstFailure()).isTrue();
                    List<String> found =
                            outcome.findings().stream().map(Violation::property).toList();
                    if (demo.found().isEmpty()) {
                        assertThat(scenario.expect().goals().always().size()
                                        + scenario.expect()
                                                .at(scenario.cluster().safety())
                                                .sometimes()
                                                .size()
                                        + scenario.expect()
                                                .at(scenario.cluster().safety())
                                                .holdsAt()
                                                .size())
                                .as("what is to be seen instead stands under expect")
                                .isPositive();
                    } else {
                        assertThat(found).contains(demo.found());
                    }
                }));
    }

    @Test
    void everyScenarioIsBundled() {
        assertThat(BundledScenarios.names())
                .containsAll(DEMOS.values().stream().map(Demo::scenario).toList());
    }
}
