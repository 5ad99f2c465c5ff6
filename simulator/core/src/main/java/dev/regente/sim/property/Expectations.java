package dev.regente.sim.property;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Checks the {@code expect} section of a scenario, both after every event and at the specific times that the section
 * names.
 */
public final class Expectations implements Checker {
    private static final long NEVER = Long.MAX_VALUE;

    /**
     * The result of one expectation.
     *
     * @param text the expectation in words
     * @param held whether the run met the expectation
     */
    public record Result(String text, boolean held) {}

    /** An expectation and its result, which is null while the outcome is undecided. */
    private abstract static class Expectation {
        final String text;
        Boolean held;

        Expectation(String text) {
            this.text = text;
        }

        abstract void check(World world);

        /**
         * Called when a process has started. Nodes that restart at the same instant are started one after the other.
         * In between, {@code agreed-leader} can be true by accident: the nodes that disagree are not running yet. So an
         * expectation of {@code agreed-leader} that was met at this same instant is reset to unmet.
         */
        void onProcessStarted(long nanos) {}

        /** Returns whether the expectation is met if the run ends now. */
        boolean isMetAtEnd(World world) {
            return false;
        }

        /**
         * Returns whether a longer run could still meet this expectation. Called only for an expectation that is
         * undecided, and that would be unmet if the run ended now.
         */
        boolean canStillBeMet() {
            return true;
        }
    }

    private final PropositionEvaluator propositions;
    private final LongSupplier lastFaultEnd;
    private final long untilNanos;
    private final List<Expectation> all = new ArrayList<>();
    private final List<Expectation> watched = new ArrayList<>();
    private final Set<String> names = new TreeSet<>();

    /**
     * Creates a checker for the expectations that apply at the scenario's safety level.
     *
     * @param lastFaultEnd supplies the time at which the last known fault ends; that time is in the future while a
     *     fault is active or scheduled
     */
    public Expectations(
            Scenario scenario, PropositionEvaluator propositions, LeaderView view, LongSupplier lastFaultEnd) {
        this.propositions = propositions;
        this.lastFaultEnd = lastFaultEnd;
        this.untilNanos = scenario.untilNanos();
        Expect.Goals goals = scenario.expect().at(scenario.cluster().safety());
        goals.always().forEach(what -> {
            names.add(what.name());
            add(new Always(what));
        });
        goals.sometimes().forEach(what -> add(new Sometimes(what)));
        goals.eventually().forEach(each -> add(new Eventually(each)));
        goals.leadsTo().forEach(each -> add(new LeadsTo(each)));
        goals.leaderAt()
                .forEach(each -> all.add(new HoldsAtTime(each.toString(), each.atNanos(), world -> {
                    List<NodeId> leaders = view.leaders(world);
                    return each.node() == null ? leaders.isEmpty() : leaders.equals(List.of(each.node()));
                })));
        goals.holdsAt()
                .forEach(each -> all.add(new HoldsAtTime(
                        each.toString(), each.atNanos(), world -> propositions.holds(each.what(), world))));
    }

    private void add(Expectation each) {
        all.add(each);
        watched.add(each);
    }

    /** Returns the names of the properties that must always hold. */
    public Set<String> invariantNames() {
        return names;
    }

    /** Schedules the checks of those expectations that apply at a fixed time, such as "node 3 leads at 5 s". */
    public void scheduleTimedChecks(Simulation simulation) {
        for (Expectation each : all) {
            if (each instanceof HoldsAtTime moment) {
                simulation.at(moment.atNanos, moment::check);
            }
        }
    }

    @Override
    public void after(Occurrence o, World world) {
        for (int i = 0; i < watched.size(); i++) {
            if (o.kind() == Occurrence.Kind.STARTED) {
                watched.get(i).onProcessStarted(world.now());
            }
            if (watched.get(i).held == null) {
                watched.get(i).check(world);
            }
        }
    }

    /**
     * Returns the result of each expectation. An expectation that is still undecided is judged as if the run ended now.
     * If a violation has ended the run early, expectations that a longer run could have met are left out.
     */
    public List<Result> results(Simulation simulation) {
        boolean endedEarly = !simulation.violations().isEmpty() && simulation.now() < untilNanos;
        List<Result> results = new ArrayList<>();
        for (Expectation each : all) {
            boolean held = each.held == null ? each.isMetAtEnd(simulation) : each.held;
            if (held || each.held != null || !endedEarly || !each.canStillBeMet()) {
                results.add(new Result(each.text, held));
            }
        }
        return results;
    }

    private boolean isTrue(Proposition what, World world) {
        return propositions.canEvaluate(what, world) && propositions.holds(what, world);
    }

    private final class Always extends Expectation {
        private final Proposition what;

        Always(Proposition what) {
            super("always " + what);
            this.what = what;
        }

        @Override
        void check(World world) {
            if (propositions.canEvaluate(what, world) && !propositions.holds(what, world)) {
                held = false;
                if (!what.isCheck()) { // otherwise a checker has already reported it, with more detail
                    world.violation(what.toString(), null, "must always hold");
                }
            }
        }

        @Override
        boolean isMetAtEnd(World world) {
            return true;
        }
    }

    private final class Sometimes extends Expectation {
        private final Proposition what;
        private long heldAt = NEVER;

        Sometimes(Proposition what) {
            super("sometimes " + what);
            this.what = what;
        }

        @Override
        void check(World world) {
            if (isTrue(what, world)) {
                held = true;
                heldAt = world.now();
            }
        }

        @Override
        void onProcessStarted(long nanos) {
            if (heldAt == nanos && what.name().equals("agreed-leader") && !what.negated()) {
                held = null;
            }
        }
    }

    /**
     * Expects a condition to become true within a time limit after the last fault. Each new fault restarts the time
     * limit, and the condition must then be true again after that fault, even if it was true before.
     */
    private final class Eventually extends Expectation {
        private final Expect.Eventually goal;
        private long reachedAfter = NEVER;
        private boolean late;

        Eventually(Expect.Eventually goal) {
            super(goal.toString());
            this.goal = goal;
        }

        @Override
        void check(World world) {
            long faultEnd = lastFaultEnd.getAsLong();
            if (world.now() < faultEnd) {
                reachedAfter = NEVER;
                late = false;
            } else if (reachedAfter != faultEnd) {
                late = late || world.now() > faultEnd + goal.withinNanos();
                reachedAfter = !late && isTrue(goal.what(), world) ? faultEnd : NEVER;
            }
        }

        @Override
        void onProcessStarted(long nanos) {
            if (reachedAfter == nanos && goal.what().name().equals("agreed-leader")) {
                reachedAfter = NEVER;
            }
        }

        @Override
        boolean isMetAtEnd(World world) {
            long faultEnd = lastFaultEnd.getAsLong();
            return reachedAfter == faultEnd
                    || (untilNanos >= faultEnd && !late && propositions.holds(goal.what(), world));
        }

        @Override
        boolean canStillBeMet() {
            return !late;
        }
    }

    /** Expects that whenever one condition is true, a second condition becomes true within a time limit. */
    private final class LeadsTo extends Expectation {
        private final Expect.LeadsTo goal;
        private long since = NEVER;

        LeadsTo(Expect.LeadsTo goal) {
            super(goal.toString());
            this.goal = goal;
        }

        @Override
        void check(World world) {
            if (since != NEVER && world.now() > since + goal.withinNanos()) {
                held = false;
            } else if (isTrue(goal.to(), world)) {
                since = NEVER;
            } else if (since == NEVER && isTrue(goal.from(), world)) {
                since = world.now();
            }
        }

        @Override
        boolean isMetAtEnd(World world) {
            return since == NEVER || world.now() <= since + goal.withinNanos();
        }
    }

    /** Expects a condition to be true at one fixed time. */
    private static final class HoldsAtTime extends Expectation {
        private final long atNanos;
        private final Predicate<World> what;

        HoldsAtTime(String text, long atNanos, Predicate<World> what) {
            super(text);
            this.atNanos = atNanos;
            this.what = what;
        }

        @Override
        void check(World world) {
            held = what.test(world);
        }
    }
}
