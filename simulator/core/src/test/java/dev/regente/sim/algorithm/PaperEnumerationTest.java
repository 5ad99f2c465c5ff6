package dev.regente.sim.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Latency;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares message counts and leaders of the papers' algorithms with {@link PaperModels}: every order of rings of up to four nodes
 * (five with {@code -Dregente.long=true}) with every set of starters, and larger random rings with arbitrary ids, crashed nodes and
 * random delays.
 */
@Tag("slow")
class PaperEnumerationTest {
    private static final int LARGEST = Boolean.getBoolean("regente.long") ? 5 : 4;

    private static final List<String> RINGS = List.of(
            "le-lann",
            "list-ring",
            "chang-roberts",
            "chang-roberts-starters",
            "hirschberg-sinclair",
            "dkr",
            "peterson",
            "franklin");

    private static PaperModels.Count model(String algorithm, List<Integer> ring, Set<Integer> starters) {
        return switch (algorithm) {
            case "le-lann" -> PaperModels.leLann(ring, starters);
            case "list-ring" -> PaperModels.listRing(ring, starters, Set.of());
            case "chang-roberts" -> PaperModels.changRoberts(ring, starters, Set.of(), true);
            case "chang-roberts-starters" -> PaperModels.changRoberts(ring, starters, Set.of(), false);
            case "hirschberg-sinclair" -> PaperModels.hirschbergSinclair(ring, starters);
            default -> PaperModels.localMaxima(ring, starters, algorithm.equals("franklin"));
        };
    }

    private static void compare(Scenario scenario, PaperModels.Count expected) {
        PaperRun run = PaperRun.of(scenario);
        String description = scenario.cluster().algorithm() + " "
                + scenario.cluster().ids() + " down " + scenario.cluster().down() + " starters "
                + scenario.cluster().starters() + " seed " + scenario.seed();
        assertThat(run.outcome().violations()).as(description).isEmpty();
        assertThat(run.leader()).as(description).isEqualTo(expected.leader());
        assertThat(run.total()).as(description).isEqualTo(expected.sent());
        assertThat(run.delivered()).as(description).isEqualTo(expected.delivered());
    }

    private static List<List<Integer>> permutations(int n) {
        List<List<Integer>> all = new ArrayList<>();
        addPermutations(new ArrayList<>(List.of(n)), n, all); // rotations are the same ring
        return all;
    }

    private static void addPermutations(List<Integer> prefix, int n, List<List<Integer>> all) {
        if (prefix.size() == n) {
            all.add(List.copyOf(prefix));
        }
        for (int id = 1; id <= n; id++) {
            if (!prefix.contains(id)) {
                prefix.add(id);
                addPermutations(prefix, n, all);
                prefix.remove(prefix.size() - 1);
            }
        }
    }

    private static Set<Integer> subset(List<Integer> ids, int bits) {
        Set<Integer> some = new TreeSet<>();
        for (int i = 0; i < ids.size(); i++) {
            if ((bits >> i & 1) == 1) {
                some.add(ids.get(i));
            }
        }
        return some;
    }

    @TestFactory
    Stream<DynamicTest> smallRingsMatchModelForEveryOrderAndStarterSet() {
        return RINGS.stream()
                .map(algorithm -> DynamicTest.dynamicTest(algorithm, () -> {
                    for (int n = 2; n <= LARGEST; n++) {
                        for (List<Integer> ring : permutations(n)) {
                            for (int bits = 1; bits < 1 << n; bits++) {
                                Set<Integer> starters = subset(ring, bits);
                                Scenario scenario = PaperRun.with(
                                        PaperRun.scenario(algorithm, ring), List.of(), List.copyOf(starters));
                                compare(scenario, model(algorithm, ring, starters));
                            }
                        }
                    }
                }));
    }

    @TestFactory
    Stream<DynamicTest> randomRingsMatchModel() {
        return RINGS.stream()
                .map(algorithm -> DynamicTest.dynamicTest(algorithm, () -> {
                    Random random = new Random(algorithm.hashCode());
                    for (int i = 0; i < 15; i++) {
                        List<Integer> ring = randomIds(random, 2 + random.nextInt(60));
                        Set<Integer> starters = new TreeSet<>(List.of(ring.get(0)));
                        ring.stream().filter(id -> random.nextInt(3) > 0).forEach(starters::add);
                        Scenario scenario =
                                PaperRun.with(PaperRun.scenario(algorithm, ring), List.of(), List.copyOf(starters));
                        compare(
                                PaperRun.latency(scenario, new Latency.Uniform(100_000, 9_000_000))
                                        .withSeed(i),
                                model(algorithm, ring, starters));
                    }
                }));
    }

    private static List<Integer> randomIds(Random random, int n) {
        Set<Integer> ids = new TreeSet<>();
        while (ids.size() < n) {
            ids.add(1 + random.nextInt(10_000));
        }
        List<Integer> ring = new ArrayList<>(ids);
        Collections.shuffle(ring, random);
        return ring;
    }

    @Test
    void messageCountsMatchModelWithCrashedNodes() {
        Random random = new Random(5);
        for (int i = 0; i < 50; i++) {
            List<Integer> ring = randomIds(random, 4 + random.nextInt(8));
            Set<Integer> down = new TreeSet<>();
            ring.subList(2, ring.size()).stream()
                    .filter(id -> random.nextInt(3) == 0)
                    .forEach(down::add);
            List<Integer> live = new ArrayList<>(ring);
            live.removeAll(down);
            Set<Integer> starters = new TreeSet<>(List.of(live.get(1)));
            live.stream().filter(id -> random.nextBoolean()).forEach(starters::add);
            for (String algorithm : RINGS) {
                Scenario scenario =
                        PaperRun.with(PaperRun.scenario(algorithm, ring), List.copyOf(down), List.copyOf(starters));
                switch (algorithm) {
                    case "list-ring" -> compare(scenario, PaperModels.listRing(ring, starters, down));
                    case "chang-roberts" -> compare(scenario, PaperModels.changRoberts(ring, starters, down, true));
                    case "chang-roberts-starters" ->
                        compare(scenario, PaperModels.changRoberts(ring, starters, down, false));
                    default -> compare(scenario, model(algorithm, live, starters));
                }
            }
            compare(
                    PaperRun.with(PaperRun.scenario("bully", ring), List.copyOf(down), List.copyOf(starters)),
                    PaperModels.bully(ring, starters, down));
            int one = starters.iterator().next();
            compare(
                    PaperRun.with(PaperRun.scenario("bully-grant", ring), List.copyOf(down), List.of(one)),
                    PaperModels.bullyGrant(ring, one, down));
        }
    }

    @Test
    void bullyMatchesModelWithRandomStartersAndDelays() {
        Random random = new Random(9);
        for (int i = 0; i < 60; i++) {
            List<Integer> ids = randomIds(random, 2 + random.nextInt(9));
            Set<Integer> down = new TreeSet<>();
            ids.subList(1, ids.size()).stream()
                    .filter(id -> random.nextInt(4) == 0)
                    .forEach(down::add);
            Set<Integer> starters = new TreeSet<>(List.of(ids.get(0)));
            ids.stream().filter(id -> random.nextInt(3) == 0).forEach(starters::add);
            Scenario scenario =
                    PaperRun.with(PaperRun.scenario("bully", ids), List.copyOf(down), List.copyOf(starters));
            compare(
                    PaperRun.latency(scenario, new Latency.Uniform(200_000, 1_400_000))
                            .withSeed(i),
                    PaperModels.bully(ids, starters, down));
        }
    }

    @Test
    void singleNodeLeadsWithoutMessages() {
        List<String> all = new ArrayList<>(RINGS);
        all.addAll(List.of("bully", "ring", "bully-1982", "bully-grant", "invitation", "raft-like"));
        all.addAll(List.of("peterson-alternating", "itai-rodeh", "itai-rodeh-synchronous", "volunteers"));
        for (String algorithm : all) {
            PaperRun run = PaperRun.of(algorithm, 7);
            assertThat(run.leader()).as(algorithm).isEqualTo(7);
            assertThat(run.total()).as(algorithm).isZero();
        }
    }

    @Test
    void ringsWithoutIdsElectALeaderForEverySeed() {
        for (String algorithm : List.of("itai-rodeh", "itai-rodeh-synchronous", "volunteers", "peterson-alternating")) {
            for (int n = 2; n <= 9; n++) {
                for (int seed = 0; seed < 20; seed++) {
                    Scenario scenario = PaperRun.scenario(
                                    algorithm,
                                    Scenario.Cluster.ids(n).stream()
                                            .map(id -> id.number())
                                            .toList())
                            .withSeed(seed);
                    PaperRun run = PaperRun.of(scenario);
                    assertThat(run.leader())
                            .as("%s, n=%d, seed %d", algorithm, n, seed)
                            .isNotNull();
                    assertThat(run.outcome().violations()).isEmpty();
                }
            }
        }
    }
}
