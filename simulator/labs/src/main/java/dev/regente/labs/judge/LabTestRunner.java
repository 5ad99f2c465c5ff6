package dev.regente.labs.judge;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.labs.check.FollowedLeaderCheck;
import dev.regente.labs.check.SimulatedSalesClients;
import dev.regente.labs.check.SuccessorCheck;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.algorithm.PaperAlgorithm;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.Traffic;
import dev.regente.sim.core.World;
import dev.regente.sim.election.AlgorithmSystemRun;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemRun.Purpose;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.stats.RunReport;
import dev.regente.sim.view.RunOutputWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the tests of a lab on a student's {@linkplain Kernel kernel}. Results do not depend on the machine's speed,
 * because all limits are in virtual time or in numbers of events.
 */
public record LabTestRunner(Lab lab, KernelFactory kernels) {
    private static final int HIGHEST_ID = 99;
    /**
     * The event limit of a run. It is far above what any lab needs, and stops solutions that answer every message with
     * another one.
     */
    private static final long MAX_EVENTS = 100_000;

    /**
     * The result of a test.
     *
     * @param runs the number of passed runs
     * @param seed the seed of the first failed run
     * @param reason a one-line explanation of why that run failed, or null if all runs passed
     */
    public record Verdict(Lab.Test test, int runs, long seed, String reason) {
        public boolean passed() {
            return reason == null;
        }

        public int points() {
            return passed() ? test.points() : 0;
        }

        /**
         * Returns the hint for a failed test. Returns an empty string after an exception or an endless loop, because
         * {@link #reason} already names the source line and a hint about the algorithm would mislead. There is one
         * special case: a node that sends a message to itself also causes an exception, but that is a mistake in the
         * algorithm, so the hint is returned.
         */
        public String findHint(LocalizedTexts texts) {
            boolean toItself = reason.contains("a message to self") || reason.contains("a message to itself");
            boolean stopped = reason.startsWith("kernel-threw ") || reason.contains(" did not return within ");
            return stopped && !toItself ? "" : test.hint().inLanguage(texts.portuguese());
        }
    }

    /** Runs a test once for each of its seeds, and stops at the first run that fails. */
    public Verdict runTest(Lab.Test test, long firstSeed) {
        long[] seeds = test.listSeeds(firstSeed);
        for (int run = 0; run < seeds.length; run++) {
            Lab.Test variant = test.forSeed(seeds[run]);
            String reason;
            try {
                reason = variant.search() == null
                        ? simulateAndEvaluate(variant, seeds[run], List.of()).reason()
                        : runSearch(variant, seeds[run]).reason();
            } catch (UnfinishedRunException e) {
                if (!e.isCpuLimitExceeded()) {
                    throw e;
                }
                reason = e.getMessage();
            }
            if (reason != null) {
                return new Verdict(test, run, seeds[run], reason);
            }
        }
        return new Verdict(test, seeds.length, 0, null);
    }

    /**
     * Replays one run, and writes its trace and an HTML page that shows it. Returns the reason why the run failed, or
     * null if it passed.
     */
    public String replay(Lab.Test definition, long seed, Consumer<String> trace, Path page) throws IOException {
        Lab.Test test = definition.forSeed(seed);
        if (test.search() != null) {
            Files.deleteIfExists(page);
            SearchOutcome searched = runSearch(test, seed);
            searched.search().showCounterexample(test.name().en(), trace, page);
            return searched.reason();
        }
        try (RunOutputWriter files = new RunOutputWriter(createScenario(test, seed), page, null)) {
            List<Checker> watchers = new ArrayList<>(files.checkers());
            watchers.add(new Trace(trace));
            Run run = simulateAndEvaluate(test, seed, watchers);
            files.finish(run.outcome());
            return run.reason();
        }
    }

    /**
     * Simulates a run without evaluating it. This method is called in the child JVM that runs the student's code. That
     * JVM reports the kernels' actions to the grader, which replays and evaluates them.
     */
    public void simulate(Lab.Test test, long seed) {
        simulateAndEvaluate(test, seed, List.of());
    }

    /** The outcome of a run, with the reason why it failed, or null if it passed. */
    private record Run(ScenarioRun.Outcome outcome, String reason) {}

    private record SearchOutcome(ReplicatedLogExplorer search, String reason) {}

    /** Checks the student's kernel by exploring the possible orders of events, instead of simulating a single order. */
    private SearchOutcome runSearch(Lab.Test test, long seed) {
        kernels.beginRun(lab, test, seed);
        ReplicatedLogExplorer search = new ReplicatedLogExplorer(kernels, createScenario(test, seed), test.search());
        String reason = search.run();
        kernels.endRun();
        return new SearchOutcome(search, reason);
    }

    private Run simulateAndEvaluate(Lab.Test test, long seed, List<Checker> watchers) {
        kernels.beginRun(lab, test, seed);
        StudentSystem system = new StudentSystem(new SimulatedSalesClients(test.sales()));
        Scenario scenario = createScenario(test, seed);
        List<Checker> all = new ArrayList<>(watchers);
        all.add(new FollowedLeaderCheck(lab.follows(), scenario.cluster()));
        all.addAll(List.of(system.successorCheck, system.clients));
        ScenarioRun.Outcome outcome = new ScenarioRun(system, scenario).run(Choices.seeded(seed), all, MAX_EVENTS);
        kernels.endRun();
        String reason = findFailure(test, outcome, system.world, system.view);
        return new Run(outcome, reason == null ? system.clients.findMissingSale() : reason);
    }

    private Scenario createScenario(Lab.Test test, long seed) {
        List<ScenarioSetting> settings = new ArrayList<>();
        test.settings().forEach(each -> settings.add(pickAlternative(each, seed)));
        settings.add(new ScenarioSetting("cluster.algorithm", "class:" + lab.kernel()));
        Scenario scenario = test.scenarioForSeed(seed).scenario(settings);
        if (test.randomIds()) {
            settings.add(new ScenarioSetting(
                    "cluster.ids",
                    generateRandomIds(scenario.cluster().ids().size(), seed).toString()));
            scenario = test.scenarioForSeed(seed).scenario(settings);
        }
        return scenario.withSeed(seed);
    }

    /**
     * Picks one alternative of a setting such as {@code nodes=1|3}. Consecutive seeds cycle through the alternatives.
     */
    private static ScenarioSetting pickAlternative(ScenarioSetting setting, long seed) {
        String[] values = setting.value().split("\\|");
        return new ScenarioSetting(setting.key(), values[(int) Math.floorMod(seed - 1, (long) values.length)]);
    }

    /** Returns distinct random ids in random order. */
    private static List<Integer> generateRandomIds(int count, long seed) {
        Random random = new Random(seed);
        return Stream.generate(() -> 1 + random.nextInt(Math.max(HIGHEST_ID, 2 * count)))
                .distinct()
                .limit(count)
                .toList();
    }

    /** Returns the reason why a run failed, or null if it passed. */
    private static String findFailure(Lab.Test test, ScenarioRun.Outcome outcome, World world, LeaderView view) {
        if (!outcome.held()) {
            String failure = outcome.firstFailure();
            boolean tooManyMessages = failure.startsWith("not messages(any ") || failure.startsWith("event-limit ");
            return tooManyMessages ? failure + describeRepetition(outcome) : failure;
        }
        Object leader = outcome.report().get("finalLeader");
        if (test.leader() != Lab.ExpectedLeader.NOT_ASKED && leader == null) {
            return explainMissingLeader(world, view);
        }
        IntSummaryStatistics running = world.nodes().stream()
                .filter(world::isUp)
                .mapToInt(NodeId::number)
                .summaryStatistics();
        if (test.leader() == Lab.ExpectedLeader.HIGHEST && !leader.equals(running.getMax())) {
            return "leader: node " + leader + " leads, but node " + running.getMax()
                    + " is the running node with the highest id";
        }
        if (test.leader() == Lab.ExpectedLeader.LOWEST && !leader.equals(running.getMin())) {
            return "leader: node " + leader + " leads, but node " + running.getMin()
                    + " is the running node with the lowest id";
        }
        long sent = RunReport.countMessages(outcome, Traffic.Count::sent, Purpose.ELECTION, Purpose.ANNOUNCE);
        if (test.messages() >= 0 && sent > test.messages()) {
            return "messages: " + sent + " were sent, but the limit is " + test.messages()
                    + describeRepetition(outcome);
        }
        // The simulator records a random choice under these labels when a kernel starts a timer with a range or calls
        // host.choose.
        if (test.draws()
                && outcome.choices().recording().labels().stream()
                        .noneMatch(label -> label.matches("node/\\d+/(timer|" + LeaderView.PART + "/.*)"))) {
            return "this test requires random timeouts, but no node uses one: start a timer with a minimum and a"
                    + " maximum delay, or draw the delay with choose(label, n)";
        }
        return null;
    }

    /** Names the message that was sent most often, and says so if the lab needs no heartbeats from the solution. */
    private static String describeRepetition(ScenarioRun.Outcome outcome) {
        String advice = outcome.scenario().cluster().detector().oracle()
                ? "; if that is a heartbeat, remove it: this lab's host sends the heartbeats and reports linkDown (on_link_down in Python), and the lab detector teaches them"
                : "";
        return outcome.traffic().byType().entrySet().stream()
                .filter(type -> type.getValue().sent() > 1)
                .max(Comparator.comparingLong(type -> type.getValue().sent()))
                .map(type -> "; the most frequent message is " + type.getKey() + " ("
                        + type.getValue().sent() + " in the whole run)" + advice)
                .orElse("");
    }

    private static String explainMissingLeader(World world, LeaderView view) {
        List<NodeId> followed = world.nodes().stream()
                .filter(world::isUp)
                .map(view::follows)
                .distinct()
                .toList();
        NodeId named = followed.size() == 1 ? followed.get(0) : null;
        if (named != null && !world.isUp(named)) {
            return "leader: all running nodes follow node " + named.number() + ", which has crashed";
        }
        return world.nodes().stream()
                .filter(node -> world.isUp(node)
                        && node.equals(view.follows(node))
                        && !view.electedNodes().contains(node))
                .findFirst()
                .map(
                        node -> "leader: node " + node.number()
                                + " follows itself, but has not called lead(); the winner must call lead(), and only the others follow it")
                .orElse("leader: the running nodes do not agree on a leader");
    }

    /** The simulated system under test: an election in which every node runs the student's kernel. */
    private final class StudentSystem implements SystemUnderTest {
        private final SuccessorCheck successorCheck = new SuccessorCheck();
        private final SimulatedAlgorithm algorithm = new PaperAlgorithm(
                "class:" + lab.kernel(),
                lab.title().en(),
                // The property "one-leader-per-term" is checked only for kernels that use terms; other kernels always
                // report term 0.
                Map.of(PropertyType.ONE_LEADER_PER_TERM.key(), Set.of()),
                false,
                true,
                setting -> kernels.createKernel(
                        lab.successorOnly() ? successorCheck.restrictToSuccessor(setting) : setting));

        private final SimulatedSalesClients clients;
        private World world;
        private LeaderView view;

        StudentSystem(SimulatedSalesClients clients) {
            this.clients = clients;
        }

        @Override
        public String name() {
            return "election";
        }

        @Override
        public String description() {
            return algorithm.description();
        }

        @Override
        public SystemRun open(Scenario scenario) {
            return new AlgorithmSystemRun(algorithm, scenario, (simulation, leaders) -> {
                world = simulation;
                view = leaders;
                clients.scheduleRequests(simulation, leaders);
            });
        }
    }
}
