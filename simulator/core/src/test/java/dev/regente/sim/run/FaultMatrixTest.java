package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every algorithm runs under every fault: it may break what it does not promise, but it never throws or violates a claim. */
@Tag("slow")
class FaultMatrixTest {

    private static final int MOST_EVENTS = 20_000;
    private static final String NETWORK = "network: { latency: { uniform: [1ms, 20ms] }%s }\n";

    static Stream<String> algorithms() {
        List<String> all = new ArrayList<>();
        for (String name : List.of("bully", "ring", "random", "database")) {
            all.addAll(List.of(name + ", safety: tokens", name + ", safety: leased"));
        }
        AlgorithmCatalog.listBuiltInAlgorithms().forEach(algorithm -> all.add(algorithm.name() + ", safety: classic"));
        for (String name : List.of("bully", "ring", "chang-roberts", "chang-roberts-starters")) {
            Stream.of("", ", heartbeat: off", ", detector: perfect")
                    .forEach(more -> all.add(name + ", safety: classic" + more));
        }
        return all.stream().distinct();
    }

    /** Returns a network and faults for each kind of fault; with an even seed, the faults hit the first election. */
    private static List<String> faults(int nodes, int seed) {
        String interval = seed % 2 == 0 ? "60ms" : "600ms";
        String plain = NETWORK.formatted("");
        List<String> all = new ArrayList<>(List.of(plain));
        Stream.of("loss: 10%", "duplicate: 20%", "reorder: true", "corrupt: 10%", "straggle: 10%")
                .forEach(condition -> all.add(NETWORK.formatted(", " + condition)));
        Stream.concat(Stream.of(Fault.Chaos.values()).map(kind -> "{ " + kind + ": 1 }"), Stream.of("all"))
                .forEach(pick -> all.add(plain
                        + "faults: [{ every: { exponential: %s }, pick: %s, lasting: { uniform: [10ms, 1200ms] }, until: %s }]"
                                .formatted(interval, pick, seed % 2 == 0 ? "400ms" : "3s")));
        Stream.of(
                        "crash: random",
                        "crash: " + nodes,
                        "crash: " + nodes + ", silent: true",
                        "crash: all",
                        "cut: any--1, silent: true",
                        "match: any any->1, do: drop, nth: 1")
                .forEach(fault ->
                        all.add(plain + "faults: [{ at: { uniform: [0ms, " + interval + "] }, " + fault + " }]"));
        if (nodes > 1) {
            all.add(plain + "faults: [{ at: 20ms, crash: 1 }, { at: 50ms, restart: 1, as: " + nodes + " }]");
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    @Sweep
    void noFaultCausesAViolation(String algorithm) {
        for (int nodes : algorithm.startsWith("database") ? List.of(2, 3, 7) : List.of(1, 2, 3, 7)) {
            for (int seed : Seeds.of(2, 4)) {
                for (String fault : faults(nodes, seed)) {
                    String text = "seed: %d\nuntil: 14s\ncluster: { algorithm: %s, nodes: %d }\n%s"
                            .formatted(seed, algorithm, nodes, fault);
                    ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("matrix", text))
                            .run(Choices.unrecorded(seed), List.of(), MOST_EVENTS);

                    // in a ring of the textbooks, a repeated or late message may go round for ever
                    boolean mayNotEnd = algorithm.contains("classic") && !fault.equals(NETWORK.formatted(""));
                    judge(outcome, mayNotEnd);
                }
            }
        }
    }

    private static void judge(ScenarioRun.Outcome outcome, boolean mayNotEnd) {
        boolean isEndless = !outcome.violations().isEmpty()
                && outcome.violations().stream()
                        .allMatch(each -> each.property().equals("event-limit"));
        if (!(mayNotEnd && isEndless)) {
            SweptRuns.judge(new ElectionSystem(), outcome);
        }
    }

    /** Returns one fault of each kind, with random values; those that may last often have no end. */
    private static List<String> drawFaults(int nodes, Random random) {
        int node = 1 + random.nextInt(nodes);
        String target = pick(random, "" + node, "" + node, "leader", "all", "[1, 2]");
        String links = pick(random, "any--" + node, node + "->any", "leader--any", "any->leader", "1--2");
        String lasting = pick(random, ", for: 300ms", ", for: 3s", ", for: 12s");
        String mayLast = pick(random, "", lasting);
        String by = ", by: " + pick(random, "1ms", "10ms", "30ms", "100ms", "200ms", "400ms", "2s", "15s");
        String silent = pick(random, "", ", silent: true");
        return List.of(
                "crash: " + target + silent + mayLast,
                "crash: leader" + silent + mayLast,
                "pause: " + target + lasting,
                "suspend: " + target + lasting,
                "slow-node: " + target + by + mayLast,
                "slow-disk: " + target + by + mayLast,
                "fail-disk: " + target,
                "members: " + pick(random, "[1, 2]", "[2, 3]", "[" + node + "]"),
                "restore: " + node + ", to: 1s ago",
                "flap: " + target + ", up: 400ms, down: 100ms" + lasting,
                "jump-clock: " + target + by,
                "drift-clock: " + target + ", by: " + pick(random, "-30%", "30%"),
                "partition: [[leader], [others]]" + silent + mayLast,
                "cut: " + links + silent + mayLast,
                "flap: " + links + ", up: 400ms, down: 100ms" + lasting,
                "clog: " + links + lasting,
                "slow-link: " + links + by + mayLast,
                "match: any " + links + ", do: " + pick(random, "drop", "duplicate", "hold") + mayLast);
    }

    private static String pick(Random random, String... values) {
        return values[random.nextInt(values.length)];
    }

    @Test
    @Sweep(weight = 2)
    void noPairOfFaultsCausesAViolationOrDependsOnTheOrderOfItsLines() {
        List<String> findings = new ArrayList<>();
        for (int seed : Seeds.of(1, 20)) {
            Random random = new Random(seed);
            int kinds = drawFaults(3, random).size();
            for (int one = 0; one < kinds; one++) {
                for (int other = one; other < kinds; other++) {
                    checkPair(seed, one, other, random).forEach(finding -> findings.add(finding.detail()));
                }
            }
        }
        if (!Seeds.areNew()) {
            assertThat(findings).anyMatch(detail -> detail.contains("answers-in-time"));
        }
    }

    /**
     * This is why L1 requires that no node is starved. Node 3 wins each vote, but handles the acknowledgements too late, and
     * the others keep deferring to it.
     */
    @Test
    void nodesThatNeedAHeartbeatIntervalForEachEventCanStayWithoutALeader() {
        ScenarioRun.Outcome outcome = run(
                237_685_313,
                "seed: 237685313\nuntil: 15s\ncluster: { algorithm: bully, safety: tokens, nodes: 3 }\n",
                "{ at: 23ms, slow-node: all, by: 100ms }",
                "{ at: 56ms, clog: any->leader, for: 300ms }");

        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.findings())
                .anyMatch(each -> each.property().equals("leader-within-bound")
                        && each.detail().contains("answers-in-time"));
    }

    /** Runs two kinds of fault on a random cluster, and returns the findings. */
    private static List<Violation> checkPair(int seed, int one, int other, Random random) {
        int nodes = 3 + random.nextInt(3);
        int earlyMillis = random.nextInt(4) == 0 ? random.nextInt(30) : 1_000 + random.nextInt(100);
        // Faults end and flap at multiples of 100 ms, and the order of the lines does decide between changes at one
        // instant.
        int gapMillis = 1 + random.nextInt(1_000);
        gapMillis += gapMillis % 100 == 0 ? 1 : 0;
        List<Integer> millis = new ArrayList<>(List.of(earlyMillis, earlyMillis + gapMillis));
        Collections.shuffle(millis, random);
        String first = "{ at: %dms, %s }"
                .formatted(millis.get(0), drawFaults(nodes, random).get(one));
        String second = "{ at: %dms, %s }"
                .formatted(millis.get(1), drawFaults(nodes, random).get(other));
        String faults = first + second;
        String algorithm = pick(random, "bully", "ring") + ", safety: " + pick(random, "tokens", "leased");
        if (!faults.contains("members") && random.nextInt(4) == 0) {
            algorithm = pick(
                    random, "bully, safety: classic", "ring, safety: classic", "database, safety: tokens", "database");
        }
        String head = "seed: %d\nuntil: %s\ncluster: { algorithm: %s, nodes: %d }\n"
                .formatted(seed, faults.contains("for: 12s") ? "25s" : "15s", algorithm, nodes);
        ScenarioRun.Outcome outcome = run(seed, head, first, second);

        judge(outcome, algorithm.contains("classic"));
        assertThat(run(seed, head, second, first).fingerprint())
                .as(head + faults)
                .isEqualTo(outcome.fingerprint());
        return outcome.findings();
    }

    private static ScenarioRun.Outcome run(int seed, String head, String first, String second) {
        return new ScenarioRun(ScenarioYaml.read("matrix", head + "faults: [" + first + ", " + second + "]"))
                .run(Choices.seeded(seed), List.of(), 2 * MOST_EVENTS);
    }

    /** Returns lines that seldom or never find anything to act on. */
    private static List<String> drawIdleLines(Random random) {
        String lasting = pick(random, ", for: 300ms", ", for: 2s", ", for: 60s");
        String at = "at: " + (2_000 + random.nextInt(random.nextBoolean() ? 300 : 4_000)) + "ms, ";
        return List.of(
                at + "heal: all",
                at + "restart: 1",
                at + "wipe: 1",
                at + "release: any 1->2",
                at + "match: NOTHING any->any, do: drop" + pick(random, "", lasting),
                at + "slow-disk: 1, by: 1ms" + lasting,
                at + "fail-disk: 1",
                at + "clog: 1--2" + lasting,
                "at: 2001ms, cut: leader--any" + lasting,
                "at: 2001ms, crash: leader" + lasting,
                "at: 9s, crash: 1",
                "at: { uniform: [3s, 5s] }, restart: 1",
                "when: crashed, after: 9s, crash: 1",
                "at: 3s, every: 9s, pick: all, until: 5s");
    }

    @Test
    @Sweep
    void lineThatDoesNotActChangesNoExpectation() {
        Set<Integer> idleKinds = new TreeSet<>();
        Set<Boolean> results = new TreeSet<>();
        int kinds = drawIdleLines(new Random(0)).size();
        for (int seed : Seeds.of(12, 100)) {
            Random random = new Random(seed);
            String text = """
                    seed: %1$d
                    until: 7s
                    cluster: { algorithm: %2$s, nodes: 4 }
                    expect:
                      eventually: { agreed-leader: %3$s, not no-leader: %3$s, no-leader: %3$s, leads(3): %3$s }
                      leads-to: [{ from: crashed, to: agreed-leader, within: %3$s }]
                    faults:
                      - { at: 2s, %4$s }
                    """.formatted(
                            seed,
                            pick(random, "bully", "ring", "bully, safety: classic"),
                            pick(random, "5ms", "100ms", "1s", "4s"),
                            pick(
                                    random,
                                    "crash: leader, silent: true",
                                    "crash: 2",
                                    pick(random, drawFaults(4, random).toArray(String[]::new))));
            if (text.contains("members:")) {
                // The level classic has no members to change, and would refuse the scenario.
                text = text.replace("safety: classic", "safety: tokens");
            }
            ScenarioRun.Outcome plain = new ScenarioRun(ScenarioYaml.read("matrix", text)).run();
            for (int kind = 0; kind < kinds; kind++) {
                String longer = text + "  - { " + drawIdleLines(random).get(kind) + " }";
                Scenario scenario = ScenarioYaml.read("matrix", longer);
                ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run();
                if (outcome.idleLines().containsKey(scenario.faults().get(1).text())) {
                    assertThat(outcome.expectations()).as(longer).isEqualTo(plain.expectations());
                    assertThat(outcome.unchecked()).as(longer).isEqualTo(plain.unchecked());
                    idleKinds.add(kind);
                    outcome.expectations().forEach(result -> results.add(result.held()));
                }
            }
        }
        if (!Seeds.areNew()) {
            assertThat(idleKinds).hasSizeGreaterThan(kinds - 4);
            assertThat(results).containsExactly(false, true);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partition: [[1, 2], [3, 4]]   | { at: 4s, heal: all }
            cut: any--any                 | { at: 4s, heal: all }
            crash: [3, 4]                 | { at: 3s, restart: 3 }, { at: 4s, restart: all }
            pause: [3, 4]                 | { at: 3s, crash: [3, 4] }, { at: 4s, restart: all }
            match: any any->any, do: hold | { at: 4s, release: any any->any }
            """)
    void faultThatAnotherEndsCountsOnlyUntilThen(String fault, String repair) {
        for (String lasting : List.of("3s", "60s")) {
            ScenarioRun.Outcome outcome =
                    new ScenarioRun(ScenarioYaml.read("matrix", """
                            until: 10s
                            cluster: { nodes: 4 }
                            faults: [{ at: 2s, %s, for: %s }, %s]
                            expect: { eventually: { agreed-leader: 2s } }
                            """.formatted(fault, lasting, repair))).run();

            assertThat(outcome.explain(outcome.expectations().get(0)).get(0))
                    .startsWith("the deadline counts from 4.000 s");
            assertThat(outcome.held()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 1s, flap: 4, down: 1s, up: 1s, for: 3900ms }
            { at: 1s, flap: 4--any, down: 3s, up: 60s, for: 60s }
            { at: 1s, flap: 4, down: 2s, up: 500ms, for: 5s }, { at: 2s, restart: 4 }, { at: 4s, restart: 4 }
            { at: 1s, flap: 4--any, down: 2s, up: 500ms, for: 5s }, { at: 2s, heal: all }, { at: 4s, heal: all }
            { at: 4s, crash: 4 }, { at: 1s, match: HEARTBEAT, nth: 2, do: drop, for: 60s }
            { at: 1s, match: HEARTBEAT, nth: 2, do: hold, for: 3s }
            """)
    void faultThatCanChangeNothingMoreCountsOnlyUntilThen(String faults) {
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("matrix", """
                        until: 10s
                        cluster: { nodes: 4 }
                        faults: [%s]
                        expect: { eventually: { agreed-leader: 2s } }
                        """.formatted(faults))).run();

        assertThat(outcome.explain(outcome.expectations().get(0)).get(0))
                .startsWith("the deadline counts from 4.000 s");
        assertThat(outcome.held()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            loss: 70%                      | false
            corrupt: 70%                   | false
            straggle: 95%, straggler: 30s  | false
            loss: 15%, corrupt: 15%        | false
            loss: 25%                      | true
            straggle: 95%, straggler: 10ms | true
            """)
    void livenessIsPromisedOnlyIfMostMessagesArrive(String network, boolean isPromised) {
        Checker planted = (occurrence, world) -> {
            if (world.now() > 11_000_000_000L) {
                world.violation("agreed-leader", occurrence.node(), "planted");
            }
        };

        ScenarioRun.Outcome outcome = new ScenarioRun(
                        ScenarioYaml.read("matrix", "until: 12s\nnetwork: { " + network + " }"))
                .run(Choices.seeded(1), List.of(planted));

        assertThat(outcome.violations())
                .extracting(Violation::detail)
                .isEqualTo(isPromised ? List.of("planted") : List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            loss: 0%      | { at: 1s, slow-link: 5--any, by: 15s }
            straggle: 30% | { at: 9s, crash: 1 }
            """)
    void duplicatedMessageThatIsLateIsOutsideTheAssumptions(String network, String fault) {
        ScenarioRun.Outcome outcome = run(
                1,
                "until: 10s\ncluster: { algorithm: ring, safety: classic, nodes: 5 }\nnetwork: { " + network + " }\n",
                "{ at: 0s, match: any any->any, do: duplicate }",
                fault);

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings().toString()).contains("one-leader-at-a-time", " late");
    }

    @Test
    void duplicatedMessageThatIsOnTimeIsNoExcuse() {
        Checker planted = (occurrence, world) -> {
            if (world.now() > 2_000_000_000L) {
                world.violation("one-leader-at-a-time", occurrence.node(), "planted");
            }
        };

        ScenarioRun.Outcome outcome =
                new ScenarioRun(ScenarioYaml.read("matrix", """
                        until: 3s
                        cluster: { algorithm: bully, safety: classic, nodes: 3 }
                        network: { straggle: 1ppm }
                        faults: [{ at: 0s, match: any any->any, do: duplicate }]
                        """)).run(Choices.seeded(1), List.of(planted));

        assertThat(outcome.violations()).extracting(Violation::detail).containsExactly("planted");
    }

    /** A clock that jumps makes a node start an election while another one is under way. */
    @Test
    void lateStarterIsOutsideTheAssumptionsEvenWithAPerfectDetector() {
        String text = """
                seed: 448996806
                until: 14s
                cluster: { algorithm: chang-roberts-starters, safety: classic, detector: perfect, nodes: 7 }
                network: { latency: { uniform: [1ms, 20ms] } }
                faults: [{ every: { exponential: 60ms }, pick: { jump-clock: 1 }, lasting: { uniform: [10ms, 1200ms] }, until: 400ms }]
                """;
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("matrix", text))
                .run(Choices.unrecorded(448996806), List.of(), MOST_EVENTS);

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings().toString()).contains("one-leader-at-a-time", "clock-bound");
    }

    @Test
    void invitationThatReturnsToItsSenderIsIgnored() {
        String text = """
                until: 14s
                cluster: { algorithm: invitation, safety: classic, nodes: 2 }
                network: { latency: { uniform: [1ms, 20ms] }, straggle: 10% }
                """;
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("matrix", text))
                .run(Choices.unrecorded(66383908), List.of(), MOST_EVENTS);

        assertThat(outcome.violations()).isEmpty();
    }
}
