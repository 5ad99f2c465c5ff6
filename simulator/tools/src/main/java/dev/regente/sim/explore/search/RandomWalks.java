package dev.regente.sim.explore.search;

import dev.regente.sim.jvm.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Random walks from the initial states until a violation is found or a limit is reached. A walk depends only on the
 * seed and its own number, and the lowest-numbered walk with a violation counts. So results do not depend on the number
 * of threads.
 */
public final class RandomWalks<S> {
    private static final List<Strategy> IN_TURN = List.of(Strategy.PCT, Strategy.POS, Strategy.SWARM);
    private static final int WALKS_PER_ROUND = 32;
    /**
     * The default number of steps in a walk. It is small because most violations appear early, and because starting a
     * new walk escapes from dead ends.
     */
    private static final int DEFAULT_LENGTH = 100;

    private static final int MAX_LENGTH = 10_000;

    private final Model<S> model;
    private final Strategy strategy;
    private final long seed;
    private final Limits limits;
    private final SearchMonitor monitor;
    private final StateTable seen = new StateTable();

    /**
     * Creates a search by this strategy.
     *
     * @param limits the depth limits each walk; the states limit the actions of all walks together
     * @param progress receives a line about once a second
     */
    public RandomWalks(Model<S> model, Strategy strategy, long seed, Limits limits, Consumer<String> progress) {
        this.model = model;
        this.strategy = strategy;
        this.seed = seed;
        this.limits = limits;
        this.monitor = new SearchMonitor(limits, progress);
    }

    /** Runs the walks; may be called once. */
    public SearchResult<S> run() {
        long walks = 0;
        long actions = 0;
        int longest = 0;
        String stopped = "";
        List<Finding<S>> findings = new ArrayList<>();
        try (Workers workers = new Workers(limits.threads())) {
            while (stopped.isEmpty()) {
                long first = walks;
                walks += WALKS_PER_ROUND;
                for (Finding<S> walk : workers.all(WALKS_PER_ROUND, i -> walk(first + i))) {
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
                    stopped = monitor.reachedLimit(seen, actions, "actions", model.bytes());
                }
                monitor.report(actions, seen.size(), longest, 0, model.bytes() + seen.bytes());
            }
        } catch (OutOfMemoryError e) {
            stopped = "memory ran out"; // more than was estimated; the results so far are correct
        }
        return new SearchResult<>(actions, seen.size(), longest, stopped, 0, monitor.nanos(), findings);
    }

    /** Runs one walk; its violation is null if it found none. */
    private Finding<S> walk(long number) {
        SplittableRandom random = new SplittableRandom(seed * 1_000_000_007L + number);
        int length = limits.depth() == Integer.MAX_VALUE ? DEFAULT_LENGTH : Math.min(MAX_LENGTH, limits.depth());
        Strategy own = strategy == Strategy.PORTFOLIO ? IN_TURN.get((int) (number % IN_TURN.size())) : strategy;
        Scheduler scheduler = Scheduler.of(own, random, length);
        List<S> starts = model.initial();
        S start = starts.get(random.nextInt(starts.size()));
        S state = start;
        List<Finding.Step<S>> steps = new ArrayList<>();
        BrokenProperty violation = null;
        while (violation == null && steps.size() < length && !monitor.isTimeUp()) {
            Finding.Step<S> step = step(state, scheduler, random);
            if (step == null) {
                break;
            }
            steps.add(step);
            state = step.outcome().state();
            violation = model.violation(step.outcome());
        }
        return new Finding<>(violation, start, steps);
    }

    /** Returns a possible action with a random one of its outcomes; null if no action is possible. */
    private Finding.Step<S> step(S state, Scheduler scheduler, SplittableRandom random) {
        List<Action> actions = new ArrayList<>(model.actions(state));
        while (!actions.isEmpty()) {
            Action action = scheduler.choose(actions);
            List<Model.Outcome<S>> outcomes = model.take(state, action);
            if (!outcomes.isEmpty()) {
                return new Finding.Step<>(action, outcomes.get(random.nextInt(outcomes.size())));
            }
            actions.remove(action);
        }
        return null;
    }
}
