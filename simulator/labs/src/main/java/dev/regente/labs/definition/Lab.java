package dev.regente.labs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.regente.labs.check.FollowedLeaderCheck;
import dev.regente.labs.check.RecordedSalesLedger;
import dev.regente.labs.check.SimulatedSalesClients;
import dev.regente.labs.text.PythonWording;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioSetting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * A lab, that is, a programming assignment: the class that students write, and the tests with their points. A lab is
 * read from a {@code lab.yaml} file, whose keys are described in {@code docs/labs/README.md}.
 *
 * <p>A test consists of simulated runs, each determined by a random seed. A scenario is a file that describes the
 * cluster and the faults of a run. Sales are the client requests in labs about a replicated log.
 *
 * @param name the name of the lab's directory
 * @param kernel the simple name of the class that the student writes
 * @param successorOnly whether a node knows only itself and its successor, as on a ring
 * @param follows the rule for which leader a node may follow at any moment of a run
 */
public record Lab(
        String name,
        BilingualText title,
        String kernel,
        boolean successorOnly,
        FollowedLeaderCheck.Rule follows,
        List<Test> tests) {
    private static final int MAX_RUNS = 10_000;
    /**
     * The seed of a test's first hand-written run (see {@link FixedRun}); further hand-written runs have the following
     * seeds. The value is higher than any seed that {@code lab test} uses for a random run, so the seed tells the two
     * kinds of run apart. It is the same in every course, unlike the random seeds of hidden tests.
     */
    private static final long FIRST_FIXED_SEED = MAX_RUNS + 1;

    private static final Set<String> KEYS = Set.of("title", "kernel", "ring", "knows", "follows", "tests");
    private static final int MAX_STATES = 1_000_000;
    private static final Set<String> TEST_KEYS = Set.of(
            "name",
            "hint",
            "points",
            "scenario",
            "fixed",
            "set",
            "runs",
            "draws",
            "ids",
            "leader",
            "messages",
            "sales",
            "search",
            "hidden");

    /** A text in English and Portuguese. */
    public record BilingualText(String en, String pt) {
        public String inLanguage(boolean portuguese) {
            return portuguese ? pt : en;
        }
    }

    /** The leader required at the end of a run. */
    public enum ExpectedLeader {
        /** The leader is not checked. */
        NOT_ASKED,
        /** Any node on which all running nodes agree. */
        AGREED,
        /** The running node with the highest id, on which all agree. */
        HIGHEST,
        /** The running node with the lowest id, on which all agree. */
        LOWEST
    }

    /**
     * The limits of a test that explores all possible orders of events instead of random runs.
     *
     * @param states the approximate number of states after which the search stops
     * @param bounds the limits on the events that the search explores
     */
    public record ExhaustiveSearchLimits(long states, Bounds bounds) {}

    /**
     * A single run of a hand-written scenario that exposes a particular mistake. It does not inherit the settings and
     * limits of its test.
     */
    public record FixedRun(ScenarioSource scenario, List<ScenarioSetting> settings, List<String> sales) {}

    /**
     * One test of the lab. It usually consists of several simulated runs. Each run has a different seed, and so
     * different latencies, losses and faults.
     *
     * @param hint the advice that is shown to the student if the test fails
     * @param runs the number of random runs
     * @param randomIds whether each run assigns random ids to its nodes, so that a solution cannot assume which id is
     *     the highest
     * @param draws whether the student's algorithm must draw a random number in each run
     * @param leader which node must be the leader at the end of each run
     * @param messages the maximum number of messages per run, not counting heartbeats; negative for no limit
     * @param sales the times at which clients send sales, in the format of {@link SimulatedSalesClients.ScheduledSale}
     * @param search the limits of the exhaustive search, or null if the test consists of random runs
     * @param hidden whether the test is hidden from students and runs only during grading
     * @param fixed the hand-written runs, which are executed after the random runs
     */
    public record Test(
            int number,
            BilingualText name,
            BilingualText hint,
            int points,
            List<ScenarioSource> scenarios,
            List<ScenarioSetting> settings,
            int runs,
            boolean randomIds,
            boolean draws,
            ExpectedLeader leader,
            long messages,
            List<String> sales,
            ExhaustiveSearchLimits search,
            boolean hidden,
            List<FixedRun> fixed) {

        /**
         * Returns the seeds of all runs: consecutive seeds from {@code first} for the random runs, followed by the
         * seeds of the hand-written runs.
         */
        public long[] listSeeds(long first) {
            return LongStream.concat(
                            LongStream.range(first, first + runs),
                            LongStream.range(FIRST_FIXED_SEED, FIRST_FIXED_SEED + fixed.size()))
                    .toArray();
        }

        /**
         * Returns the test definition that applies to the run with the given seed: this test for a random run, or a
         * test built from the {@link FixedRun} entry for a hand-written run.
         */
        public Test forSeed(long seed) {
            if (seed < FIRST_FIXED_SEED || seed >= FIRST_FIXED_SEED + fixed.size()) {
                return this;
            }
            FixedRun run = fixed.get((int) (seed - FIRST_FIXED_SEED));
            return new Test(
                    number,
                    name,
                    hint,
                    points,
                    List.of(run.scenario()),
                    run.settings(),
                    1,
                    false,
                    false,
                    ExpectedLeader.NOT_ASKED,
                    -1,
                    run.sales(),
                    null,
                    hidden,
                    List.of());
        }
        /** Returns the scenario of the run with the given seed. Consecutive seeds cycle through the scenarios. */
        public ScenarioSource scenarioForSeed(long seed) {
            return scenarios.get((int) Math.floorMod(seed - 1, (long) scenarios.size()));
        }

        /** Returns a copy of this test with the given hint and points. */
        public Test withHintAndPoints(BilingualText otherHint, int otherPoints) {
            return new Test(
                    number,
                    name,
                    otherHint,
                    otherPoints,
                    scenarios,
                    settings,
                    runs,
                    randomIds,
                    draws,
                    leader,
                    messages,
                    sales,
                    search,
                    hidden,
                    fixed);
        }
    }

    /** Returns a copy of this lab in which some tests have different points. The map's keys are the test numbers. */
    public Lab withPoints(Map<Integer, Integer> points) {
        for (Map.Entry<Integer, Integer> each : points.entrySet()) {
            if (each.getKey() < 1 || each.getKey() > tests.size() || each.getValue() < 0) {
                throw new ScenarioException("invalid --weights entry " + each.getKey() + "=" + each.getValue()
                        + ": the test must be from 1 to " + tests.size() + ", and the points must not be negative");
            }
        }
        return mapTests(test -> test.withHintAndPoints(test.hint(), points.getOrDefault(test.number(), test.points())));
    }

    /** Returns a copy of this lab for Python solutions, whose hints use Python method names instead of Java ones. */
    public Lab withPythonHints() {
        return mapTests(test -> test.withHintAndPoints(
                new BilingualText(
                        PythonWording.adaptHint(test.hint().en()),
                        PythonWording.adaptHint(test.hint().pt())),
                test.points()));
    }

    private Lab mapTests(UnaryOperator<Test> change) {
        return withTests(tests.stream().map(change).toList());
    }

    private Lab withTests(List<Test> others) {
        return new Lab(name, title, kernel, successorOnly, follows, others);
    }

    /** Returns the sum of the points of all tests. */
    public int totalPoints() {
        return tests.stream().mapToInt(Test::points).sum();
    }

    /**
     * Returns a copy of this lab that contains only {@code test}, so that hidden tests are never sent to a submission's
     * JVM.
     */
    public Lab withOnlyTest(Test test) {
        return withTests(List.of(test));
    }

    /**
     * Reads a lab.
     *
     * @throws ScenarioException if a value is invalid; the message gives its location and the reason
     */
    public static Lab read(LabFiles files) throws IOException {
        String location = files.name() + "/lab.yaml";
        JsonNode root;
        try {
            root = new ObjectMapper(new YAMLFactory()).readTree(files.readRequired("lab.yaml"));
        } catch (com.fasterxml.jackson.core.JacksonException e) {
            throw new ScenarioException(location + ", line "
                    + (e.getLocation() == null ? 1 : e.getLocation().getLineNr()) + ": " + e.getOriginalMessage());
        }
        checkKeys(location, root, KEYS);
        List<Test> tests = new ArrayList<>();
        // Hidden tests come last, so that the visible tests have the same numbers for students and teachers.
        for (boolean hidden : new boolean[] {false, true}) {
            for (JsonNode test : root.path("tests")) {
                if (test.path("hidden").asBoolean() == hidden) {
                    tests.add(parseTest(files, location + ", test " + (tests.size() + 1), test, tests.size() + 1));
                }
            }
        }
        if (tests.isEmpty()) {
            throw new ScenarioException(location + ": the lab must have at least one test");
        }
        String kernel = root.path("kernel").asText();
        if (!kernel.matches("[A-Z][A-Za-z0-9]*")) {
            throw new ScenarioException(
                    location + ": kernel must be the name of the class that students write, such as Ring, not \""
                            + kernel + "\"");
        }
        // Only sim run uses this key, to draw a solution by laps.
        requireOneOf(location, "ring", root.path("ring").asText("false"), "true", "false");
        String knows = root.path("knows").asText("all");
        String follows = requireOneOf(
                location, "follows", root.path("follows").asText("any"), "any", "leader", "winner", "heard", "trusted");
        return new Lab(
                files.name(),
                parseText(location, root, "title"),
                kernel,
                requireOneOf(location, "knows", knows, "all", "successor").equals("successor"),
                FollowedLeaderCheck.Rule.valueOf(follows.toUpperCase(Locale.ROOT)),
                List.copyOf(tests));
    }

    private static Test parseTest(LabFiles files, String location, JsonNode node, int number) throws IOException {
        checkKeys(location, node, TEST_KEYS);
        List<ScenarioSource> scenarios = new ArrayList<>();
        for (String file : listSeededScenarioFiles(node)) {
            scenarios.add(readScenario(files, file));
        }
        List<FixedRun> fixed = new ArrayList<>();
        if (node.has("fixed") && !node.get("fixed").isArray()) {
            throw new ScenarioException(
                    location + ": fixed must be a list of the scenarios that the test always runs, such as [a.yaml, {"
                            + " scenario: b.yaml, sales: [1s] }]");
        }
        for (JsonNode run : node.path("fixed")) {
            checkKeys(location + ", fixed", run, Set.of("scenario", "set", "sales"));
            fixed.add(new FixedRun(
                    readScenario(files, findFixedScenarioFile(run)),
                    parseSettings(run),
                    parseSales(location, run.path("sales"))));
        }
        int runs = node.path("runs").asInt(node.has("search") ? 1 : 20);
        if (runs < 1 || runs > MAX_RUNS) {
            throw new ScenarioException(location + ": runs must be from 1 to " + MAX_RUNS + ", not " + runs);
        }
        String leader = node.path("leader").asText("");
        return new Test(
                number,
                parseText(location, node, "name"),
                node.has("hint") ? parseText(location, node, "hint") : new BilingualText("", ""),
                node.path("points").asInt(1),
                List.copyOf(scenarios),
                parseSettings(node),
                runs,
                requireOneOf(location, "ids", node.path("ids").asText("given"), "given", "random")
                        .equals("random"),
                node.path("draws").asBoolean(),
                switch (requireOneOf(location, "leader", leader, "", "agreed", "highest", "lowest")) {
                    case "agreed" -> ExpectedLeader.AGREED;
                    case "highest" -> ExpectedLeader.HIGHEST;
                    case "lowest" -> ExpectedLeader.LOWEST;
                    default -> ExpectedLeader.NOT_ASKED;
                },
                node.path("messages").asLong(-1),
                parseSales(location, node.path("sales")),
                node.has("search") ? parseSearch(location, node.get("search")) : null,
                node.path("hidden").asBoolean(),
                List.copyOf(fixed));
    }

    private static List<ScenarioSetting> parseSettings(JsonNode node) {
        List<ScenarioSetting> settings = new ArrayList<>();
        node.path("set").forEach(each -> settings.add(ScenarioSetting.parse(each.asText())));
        return List.copyOf(settings);
    }

    private static ScenarioSource readScenario(LabFiles files, String file) throws IOException {
        return new ScenarioSource(files.name() + "/" + file, files.readRequired(file));
    }

    /** Returns the names of the scenario files of a test in a {@code lab.yaml}. */
    public static List<String> listScenarioFiles(JsonNode test) {
        List<String> names = new ArrayList<>(listSeededScenarioFiles(test));
        test.path("fixed").forEach(run -> names.add(findFixedScenarioFile(run)));
        return names;
    }

    private static String findFixedScenarioFile(JsonNode run) {
        return run.isObject() ? run.path("scenario").asText("scenario.yaml") : run.asText();
    }

    private static List<String> listSeededScenarioFiles(JsonNode test) {
        List<String> names = new ArrayList<>();
        test.path("scenario").forEach(each -> names.add(each.asText()));
        return names.isEmpty() ? List.of(test.path("scenario").asText("scenario.yaml")) : names;
    }

    private static List<String> parseSales(String location, JsonNode node) {
        if (!node.isMissingNode() && (!node.isArray() || node.size() > RecordedSalesLedger.MAX_SALES)) {
            throw new ScenarioException(location + ": sales must be a list of at most " + RecordedSalesLedger.MAX_SALES
                    + " times at which a client sends a sale, such as [1s, 2s to 3], where \"to 3\" sends it to node"
                    + " 3");
        }
        List<String> sales = new ArrayList<>();
        node.forEach(each -> sales.add(each.asText()));
        try {
            sales.forEach(SimulatedSalesClients.ScheduledSale::parse);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(location + ": " + e.getMessage());
        }
        return List.copyOf(sales);
    }

    private static ExhaustiveSearchLimits parseSearch(String location, JsonNode node) {
        long states = node.path("states").asLong();
        if (states < 1 || states > MAX_STATES) {
            throw new ScenarioException(location + ": search.states, the number of states to explore, must be from 1"
                    + " to " + MAX_STATES
                    + ", as in { states: 20000, timers: 2 }");
        }
        List<String> bounds = new ArrayList<>();
        node.fieldNames().forEachRemaining(key -> {
            if (!key.equals("states")) {
                bounds.add(key + "=" + node.get(key).asText());
            }
        });
        try {
            return new ExhaustiveSearchLimits(states, Bounds.parse(String.join(" ", bounds)));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(location + ": " + e.getMessage());
        }
    }

    /** Reads a text that is given either once for both languages, or separately for {@code en} and {@code pt}. */
    private static BilingualText parseText(String location, JsonNode node, String key) {
        JsonNode text = node.path(key);
        if (text.isTextual()) {
            return new BilingualText(text.asText(), text.asText());
        } else if (text.path("en").isTextual() && text.path("pt").isTextual()) {
            return new BilingualText(text.get("en").asText(), text.get("pt").asText());
        }
        throw new ScenarioException(
                location + ": " + key + " must be a text, or one for each language: { en: ..., pt: ... }");
    }

    private static String requireOneOf(String location, String key, String value, String... allowed) {
        if (!List.of(allowed).contains(value)) {
            throw new ScenarioException(
                    location + ": " + key + " must be one of " + List.of(allowed) + ", not \"" + value + "\"");
        }
        return value;
    }

    private static void checkKeys(String location, JsonNode node, Set<String> keys) {
        for (Iterator<String> names = node.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (!keys.contains(name)) {
                throw new ScenarioException(location + ": unknown key \"" + name + "\"; the valid keys are "
                        + keys.stream().sorted().toList());
            }
        }
    }
}
