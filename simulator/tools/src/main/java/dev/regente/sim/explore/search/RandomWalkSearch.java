package dev.regente.sim.explore.search;

import dev.regente.sim.jvm.WorkerPool;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Searches a model by random walks from its initial states, until a violation is found or a limit is reached. Each walk
 * depends only on the seed and on the walk's number, and the violation of the lowest-numbered walk is reported. The
 * results therefore do not depend on the number of threads.
 */
public final class RandomWalkSearch<S> {
    private static final List<ExplorationStrategy> PORTFOLIO_STRATEGIES =
            List.of(ExplorationStrategy.PCT, ExplorationStrategy.POS, ExplorationStrategy.SWARM);
    private static final int WALKS_PER_ROUND = 32;
    /**
     * The default number of steps in a walk. Walks are short because most violations appear early, and because a long
     * walk may get stuck in a part of the state space where nothing new happens.
     */
    private static final int DEFAULT_LENGTH = 100;

    private static final int MAX_LENGTH = 10_000;

    private final Model<S> model;
    private final ExplorationStrategy strategy;
    private final long seed;
    private final SearchLimits limits;
    private final SearchMonitor monitor;
    private final VisitedStateTable seen = new VisitedStateTable();

    /**
     * Creates a search whose walks choose their actions according to {@code strategy}.
     *
     * @param limits {@link SearchLimits#depth} limits the length of each walk, and {@link SearchLimits#states} the total number of
     *     actions in all walks
     * @param progress receives a progress message about once a second
     */
    public RandomWalkSearch(
            Model<S> model, ExplorationStrategy strategy, long seed, SearchLimits limits, Consumer<String> progress) {
        this.model = model;
        this.strategy = strategy;
        this.seed = seed;
        this.limits = limits;
        this.monitor = new SearchMonitor(limits, progress);
    }

    /** Runs the walks. Call this method at most once per instance. */
    public SearchResult<S> run() {
        long walks = 0;
        long actions = 0;
        int longest = 0;
        String stopped = "";
        List<ViolationPath<S>> findings = new ArrayList<>();
        try (WorkerPool workers = new WorkerPool(limits.threads())) {
            while (stopped.isEmpty()) {
                long first = walks;
                walks += WALKS_PER_ROUND;
                for (ViolationPath<S> walk : workers.runAll(WALKS_PER_ROUND, i -> runWalk(first + i))) {
                    actions += walk.steps().size();
                    longest = Math.max(longest, walk.steps().size());
                    walk.steps()
                            .forEach(step -> seen.add(model.hash(step.outcome().state()), 0));
                    if (walk.violation() != null) {
                        findings.add(walk);
                        stopped = "something was found";
                        break;
                    }
                }
                if (stopped.isEmpty()) {
                    stopped = monitor.describeReachedLimit(seen, actions, "actions", model.bytes());
                }
                monitor.reportProgressIfDue(actions, seen.size(), longest, 0, model.bytes() + seen.sizeInBytes());
            }
        } catch (OutOfMemoryError e) {
            // The search used more memory than estimated. The results so far are still correct.
            stopped = SearchResult.OUT_OF_MEMORY;
        }
        return new SearchResult<>(actions, seen.size(), longest, stopped, 0, monitor.elapsedNanos(), findings);
    }

    /** Runs one walk and returns its steps. The violation in the result is null if the walk found none. */
    private ViolationPath<S> runWalk(long number) {
        SplittableRandom random = new SplittableRandom(seed * 1_000_000_007L + number);
        int length = limits.depth() == Integer.MAX_VALUE ? DEFAULT_LENGTH : Math.min(MAX_LENGTH, limits.depth());
        ExplorationStrategy own = strategy == ExplorationStrategy.PORTFOLIO
                ? PORTFOLIO_STRATEGIES.get((int) (number % PORTFOLIO_STRATEGIES.size()))
                : strategy;
        RandomWalkScheduler scheduler = RandomWalkScheduler.of(own, random, length);
        List<S> starts = model.initial();
        S start = starts.get(random.nextInt(starts.size()));
        S state = start;
        List<ViolationPath.Step<S>> steps = new ArrayList<>();
        BrokenProperty violation = model.check(start).stream().findFirst().orElse(null);
        while (violation == null && steps.size() < length && !monitor.isTimeUp()) {
            ViolationPath.Step<S> step = executeRandomAction(state, scheduler, random);
            if (step == null) {
                break;
            }
            steps.add(step);
            state = step.outcome().state();
            violation = model.violation(step.outcome());
        }
        return new ViolationPath<>(violation, start, steps);
    }

    /**
     * Lets the scheduler choose an action, executes it and picks one of its outcomes at random. Returns null if no
     * action is possible.
     */
    private ViolationPath.Step<S> executeRandomAction(S state, RandomWalkScheduler scheduler, SplittableRandom random) {
        List<Action> actions = new ArrayList<>(model.actions(state));
        while (!actions.isEmpty()) {
            Action action = scheduler.chooseAction(actions);
            List<Model.Outcome<S>> outcomes = model.take(state, action);
            if (!outcomes.isEmpty()) {
                return new ViolationPath.Step<>(action, outcomes.get(random.nextInt(outcomes.size())));
            }
            actions.remove(action);
        }
        return null;
    }
}
