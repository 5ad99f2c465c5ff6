package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.election.ElectionChecks;
import dev.regente.sim.election.ElectionScenarios;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.LeaseStoreElectionProgram;
import dev.regente.sim.election.NominationAlgorithm;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests elections that a database confirms: safety under every kind of fault, and the time and number of statements
 * that they need.
 */
@Tag("slow")
class RegisterSweepTest {
    private static int[] drawSeeds() {
        return Seeds.of(20, 2_000);
    }

    @ParameterizedTest(name = "{0}, candidates: {1}")
    @CsvSource({"tokens, 1", "tokens, 2", "tokens, 3", "tokens, 8", "leased, 1", "leased, 2", "leased, 3", "leased, 8"})
    @Sweep(weight = 2)
    void promisesHoldForEverySeed(String safety, int candidates) {
        long events = IntStream.of(drawSeeds())
                .asLongStream()
                .parallel()
                .map(seed -> SweptRuns.check(
                                new ElectionSystem(),
                                ElectionScenarios.database(safety, candidates, seed),
                                GeneratedRun::check)
                        .map(ScenarioRun.Outcome::events)
                        .orElse(0L))
                .sum();
        if (!Seeds.areNew()) {
            assertThat(events).as("something happened in these runs").isGreaterThan(50L * drawSeeds().length);
        }
    }

    @ParameterizedTest
    @CsvSource({"tokens", "leased"})
    void ringNominatesToo(String safety) {
        for (long seed = 1; seed <= 20; seed++) {
            Scenario scenario = ElectionScenarios.database(safety, 4, seed);
            LeaderView view = new LeaderView();
            Simulation simulation = new Simulation(
                            scenario.conditions(),
                            new LeaseStoreElectionProgram(
                                    node -> ElectionSystem.createSettings(scenario, node),
                                    NodeId.of(5),
                                    Set.of(),
                                    NominationAlgorithm.RING),
                            Choices.seeded(seed))
                    .watch(view)
                    .watch(new ElectionChecks(safety.equals("leased")));
            simulation.at(2_000_000_000L, world -> world.crash(view.leader(world), false));
            simulation.run(10_000_000_000L);
            assertThat(simulation.violations()).as("seed %d", seed).isEmpty();
            assertThat(view.agreedLeader(simulation)).as("seed %d", seed).isNotNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"tokens", "leased"})
    @Sweep
    void promisesHoldWhileTheRecordIsDeleted(String safety) {
        for (long seed : drawSeeds()) {
            Scenario scenario = ElectionScenarios.database(safety, 3, seed);
            List<Fault> faults = new ArrayList<>(scenario.faults());
            new SplittableRandom(seed)
                    .longs(4, 0, 10_000_000_000L)
                    .forEach(at -> faults.add(new Fault.DeleteRecord(at, Target.of(NodeId.of(4)))));
            SweptRuns.check(new ElectionSystem(), scenario.withFaults(faults), GeneratedRun::check);
        }
    }

    @Test
    void deletedRecordTakenForFreeMakesTwoLeaders() {
        String deleted = """
                name: the record is deleted under a leader that nobody hears
                until: 8s
                cluster: { algorithm: database, safety: leased, nodes: 3, lease: 3s, without: [%s] }
                faults:
                  - { at: 1s, partition: [[1], [2]] }
                  - { at: %dms, delete-record: 3 }
                """;
        List<Violation> withoutRule = new ArrayList<>();
        for (int at = 1_000; at < 4_000; at += 250) {
            assertThat(run(deleted.formatted("", at)).violations()).isEmpty();
            withoutRule.addAll(run(deleted.formatted("unknown-is-held", at)).findings());
        }
        assertThat(withoutRule).extracting(Violation::property).contains("one-leader-at-a-time");
    }

    /** The database is down while the leader raises its token and then transfers the leadership. */
    @Test
    void leadershipInAReleasedTermMakesTwoLeaders() {
        Scenario scenario = ElectionScenarios.database("leased", 2, 812876013);
        GeneratedRun.check(new ElectionSystem(), scenario);

        Scenario.Cluster without = scenario.cluster().without(List.of("above-own-release"));
        ScenarioRun.Outcome outcome = new ScenarioRun(scenario.with(without)).run();
        assertThat(Stream.concat(outcome.violations().stream(), outcome.findings().stream()))
                .extracting(Violation::property)
                .contains("one-leader-at-a-time");
    }

    /** The database forgets its last commits, but a candidate that still runs has seen each term that it forgets. */
    @Test
    void tokensGrowAlthoughTheDatabaseForgetsSome() {
        String forgetful = """
                name: a database forgets its last commits
                until: 12s
                cluster: { algorithm: database, safety: tokens, nodes: 3, lease: 1s, without: [%s] }
                faults:
                  - { at: 2s, pause: leader, for: 900ms }
                  - { at: 4s, pause: leader, for: 900ms }
                  - { at: 6s, pause: leader, for: 900ms }
                  - { at: 8s, restore: 3, to: 6s ago }
                """;
        // the other rule hides the mistake: a node never takes one of its own tokens again
        String other = "ended-lead-stays-ended";
        assertThat(tokensThatDoNotGrow(forgetful.formatted(other))).isEmpty();
        assertThat(tokensThatDoNotGrow(forgetful.formatted(other + ", above-all-seen")))
                .isNotEmpty();
    }

    private static List<Violation> tokensThatDoNotGrow(String yaml) {
        ScenarioRun.Outcome outcome = run(yaml);
        // a database that forgets breaks an assumption: the violations are findings
        return Stream.concat(outcome.violations().stream(), outcome.findings().stream())
                .filter(each -> each.property().matches("tokens-only-grow|one-leader-per-term"))
                .toList();
    }

    private static ScenarioRun.Outcome run(String yaml) {
        return new ScenarioRun(ScenarioYaml.read("test", yaml)).run();
    }

    /** L1 up to its edge: every answer takes the same share of the lease, and every other seed draws a quarter of it. */
    @ParameterizedTest
    @CsvSource({"tokens, 1", "tokens, 3", "leased, 1", "leased, 3"})
    @Sweep
    void steadilySlowDatabaseElectsAndReplacesALeader(String safety, int candidates) {
        for (long seed : drawSeeds()) {
            SplittableRandom random = new SplittableRandom(seed);
            long lease = 8 * random.nextLong(125, 2_500);
            long answer = seed % 2 == 0 ? lease / 4 : random.nextLong(lease / 4);
            long oneWay = random.nextLong(answer / 4, answer / 2 + 1);
            long calm = 10_000 + 3 * lease;
            ScenarioRun.Outcome outcome = run(
                    """
                    name: a slow database
                    seed: %d
                    until: %dms
                    cluster: { algorithm: database, safety: %s, nodes: %d, lease: %dms }
                    network: { latency: %dms }
                    storage: { sync: %dms }
                    faults: [{ at: %dms, crash: leader, for: 1s }]
                    """.formatted(seed, 2 * calm, safety, candidates + 1, lease, oneWay, answer - 2 * oneWay, calm));
            if (!SweptRuns.judge(new ElectionSystem(), outcome)) {
                continue;
            }
            assertThat(outcome.findings()).as("seed %d", seed).isEmpty();
            assertThat(outcome.report().get("timeToElectMillis"))
                    .as("seed %d", seed)
                    .isNotNull();
        }
    }

    /** The check of L1 counts within the guarantee, and only there. */
    @ParameterizedTest
    @CsvSource({"1870ms, true", "1880ms, false"})
    void simulatorAssumesAnswersWithinAQuarterOfTheLease(String latency, boolean isPromised) {
        Scenario scenario = ScenarioYaml.read("test", """
                name: a slow database
                cluster: { algorithm: database, nodes: 3, lease: 15s }
                network: { latency: %s }
                """.formatted(latency));
        assertThat(new Assumptions(scenario).describeFirstBroken(Set.of(Assumption.ANSWERS_IN_TIME)) == null)
                .isEqualTo(isPromised);
    }

    /** A round trip takes 20 ms. */
    @ParameterizedTest
    @CsvSource({"tokens, 3, 60", "tokens, 4, 60", "tokens, 9, 60", "leased, 3, 1060", "leased, 9, 1060"})
    void deadLeaderIsReplacedInTime(String safety, int nodes, double mostMillis) {
        for (int seed = 1; seed <= 30; seed++) {
            ScenarioRun.Outcome outcome = run("""
                    name: the leader crashes
                    seed: %d
                    until: 6s
                    cluster: { algorithm: database, safety: %s, nodes: %d, lease: 1s }
                    network: { latency: 10ms }
                    storage: { sync: 0s }
                    faults: [{ at: %dms, crash: leader }]
                    """.formatted(seed, safety, nodes, 3_000 + 17 * seed));
            double detected = (double) outcome.report().get("timeToDetectMillis");
            assertThat((double) outcome.report().get("timeToElectMillis") - detected)
                    .as("seed %d", seed)
                    .isLessThan(mostMillis);
        }
    }

    /** The leader writes three times in each lease, and the others read nothing while they hear it. */
    @Test
    void databaseHasLittleToDoAtRest() {
        ScenarioRun.Outcome outcome = run("""
                name: at rest
                until: 60s
                cluster: { algorithm: database, nodes: 9, lease: 1s, max-clock-drift: 1% }
                """);
        assertThat(requests(outcome)).isBetween(180L, 220L);
    }

    @Test
    void sixtyFourCandidatesStartTogether() {
        ScenarioRun.Outcome outcome = run("""
                name: all start
                until: 2s
                cluster: { algorithm: database, nodes: 65 }
                expect: { eventually: { agreed-leader: 500ms } }
                """);
        assertThat(outcome.held()).isTrue();
        assertThat(requests(outcome)).isLessThan(4 * 64);
    }

    private static long requests(ScenarioRun.Outcome outcome) {
        return outcome.traffic().byType().get("CHANGE-ROW").sent();
    }
}
