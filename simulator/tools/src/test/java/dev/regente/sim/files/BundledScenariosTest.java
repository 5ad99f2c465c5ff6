package dev.regente.sim.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Violation;
import dev.regente.sim.property.Expectations;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every bundled scenario meets the expectations in its file. Those that break a textbook algorithm at the level {@code
 * classic} are safe at {@code tokens} and {@code leased}. A numbered schedule has its number, such as {@code B1}, in the first
 * line of its file.
 */
@Tag("slow")
class BundledScenariosTest {
    private static final Set<String> LIBRARY = Set.of("bully", "ring");

    private static ScenarioSource source(String name) {
        try {
            return ScenarioSource.find(name);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static ScenarioRun.Outcome run(String name, String... settings) {
        List<ScenarioSetting> given =
                Stream.of(settings).map(ScenarioSetting::parse).toList();
        return new ScenarioRun(source(name).scenario(given)).run();
    }

    private static void assertMeetsExpectations(ScenarioRun.Outcome outcome) {
        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.expectations()).allMatch(Expectations.Result::held);
    }

    /** Returns the settings for another level, which needs a failure detector and an algorithm of the library. */
    private static String[] atLevel(Scenario scenario, String level) {
        List<String> settings = new ArrayList<>(List.of("cluster.safety=" + level, "cluster.without=[]"));
        if (!LIBRARY.contains(scenario.cluster().algorithm())) {
            settings.add(
                    "cluster.algorithm=" + (scenario.cluster().algorithm().equals("raft-like") ? "bully" : "ring"));
        }
        if (scenario.cluster().heartbeatNanos() == 0
                || scenario.cluster().algorithm().equals("raft-like")) {
            settings.add("cluster.heartbeat=" + scenario.cluster().timeoutNanos() / 5 + "ns");
        }
        return settings.toArray(String[]::new);
    }

    @TestFactory
    Stream<DynamicTest> everyScenarioMeetsItsExpectations() {
        assertThat(BundledScenarios.names()).hasSizeGreaterThan(35).doesNotHaveDuplicates();
        return BundledScenarios.names().stream()
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    assertThat(source(name).readHeaderComment()).isNotBlank();
                    ScenarioRun.Outcome outcome = run(name);
                    assertMeetsExpectations(outcome);
                    assertThat(outcome.idleLines()).isEmpty();
                    assertThat(outcome.events()).isGreaterThan(10);
                }));
    }

    @TestFactory
    Stream<DynamicTest> scenariosThatBreakLevelClassicAreSafeAtOtherLevels() {
        return BundledScenarios.names().stream()
                .filter(name -> !source(name).scenario().expect().byLevel().isEmpty())
                .flatMap(name -> Stream.of("tokens", "leased")
                        .map(level -> DynamicTest.dynamicTest(name + " at " + level, () -> assertSafe(name, level))));
    }

    /** Runs with all rules, also those that the scenario removes to show what they are for. */
    private static void assertSafe(String name, String level) {
        Scenario scenario = source(name).scenario();
        ScenarioRun.Outcome outcome = run(name, atLevel(scenario, level));
        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings())
                .extracting(Violation::property)
                .doesNotContain("one-leader-per-term", "paired-notices");
        assertThat(outcome.report().get("staleWritesAccepted")).isIn(null, 0L);
        if (scenario.cluster().without().isEmpty()
                || !LIBRARY.contains(scenario.cluster().algorithm())) {
            assertMeetsExpectations(outcome);
        }
    }

    @Test
    void knownFailuresOfBullyRingsAndQuorumsHaveScenarios() {
        assertThat(BundledScenarios.names())
                .contains(
                        "a-cut-between-two-of-three-makes-the-third-flip",
                        "a-cut-ring-closes-into-two",
                        "a-dead-starter-lets-its-list-circle-for-ever",
                        "a-deaf-leader-is-not-suspected",
                        "a-flapping-principal-changes-the-leader-twice-a-cycle",
                        "a-lease-counted-from-the-reply-lasts-too-long",
                        "a-lost-announcement-blocks-later-elections",
                        "a-lost-coordinator-message-costs-another-election",
                        "a-mute-top-node-wins-alone",
                        "a-one-way-cut-hides-the-best-from-the-list",
                        "a-partition-makes-two-leaders",
                        "a-paused-leader-wakes-up-and-still-leads",
                        "a-rejoining-node-deposes-a-healthy-leader",
                        "a-replacement-takes-the-id-of-the-dead-leader",
                        "a-slow-clock-stretches-a-lease",
                        "a-stale-coordinator-message-turns-one-node-back",
                        "a-stall-after-the-lease-check-writes-too-late",
                        "a-storm-of-detections-costs-n-squared-messages",
                        "a-token-of-an-earlier-life-elects-a-second-leader",
                        "a-vote-that-was-not-durable-is-given-twice",
                        "all-follow-a-dead-winner",
                        "an-answer-from-an-earlier-life-is-believed",
                        "an-answer-that-comes-too-late-makes-two-coordinators",
                        "an-orphan-token-circles-for-ever",
                        "each-dying-answerer-costs-another-round",
                        "only-the-hub-can-reach-a-majority",
                        "two-dead-in-a-row-break-the-ring",
                        "two-lists-announce-a-dead-node-and-a-living-one",
                        "without-a-halt-phase-two-idle-nodes-disagree");
    }

    @Test
    void summariesHaveNoCodes() {
        assertThat(BundledScenarios.names())
                .noneMatch(name -> source(name).readHeaderComment().matches("[A-Z][0-9]+: .*"));
    }

    @Test
    void messageCountsEqualThoseOfTheTextbook() {
        // (n-i)^2 + n-2 for the starter i: once more for a lost announcement, and as many as i = 1 when all start
        assertThat(sent("a-lost-coordinator-message-costs-another-election")).isEqualTo(2 * (9 + 3));
        assertThat(sent("a-storm-of-detections-costs-n-squared-messages")).isEqualTo(16 + 3);
    }

    private static long sent(String name) {
        return run(name).traffic().byType().values().stream()
                .mapToLong(count -> count.sent())
                .sum();
    }

    @Test
    void onlyFencingStopsWritesThatStallAfterTheLeaseCheck() {
        String name = "a-stall-after-the-lease-check-writes-too-late";
        assertThat((long) run(name, "workload.fencing=false").report().get("staleWritesAccepted"))
                .isPositive();
        assertThat((long) run(name).report().get("staleWritesAccepted")).isZero();
    }

    @TestFactory
    List<DynamicTest> bundledScenariosSurviveWritingAndReading() {
        assertThat(BundledScenarios.names()).isNotEmpty();
        return BundledScenarios.names().stream()
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    Scenario s =
                            ScenarioYaml.read(name, BundledScenarios.find(name).orElseThrow());
                    assertThat(ScenarioYaml.read(name, ScenarioYaml.write(s))).isEqualTo(s);
                }))
                .toList();
    }
}
