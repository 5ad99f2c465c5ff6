package dev.regente.sim.property;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Checks the {@code expect} section of a scenario, both after every event and at the specific times that the section
 * names.
 */
public final class Expectations implements Checker {
    private static final long NEVER = Long.MAX_VALUE;

    /** The states that say that the cluster works. */
    private static final Set<String> HEALTHY =
            Set.of("agreed-leader", "leads", "follows", "one-view", "up", "no-stale-writes");

    /** The states whose negation says that the cluster works. */
    private static final Set<String> UNHEALTHY = Set.of(
            "no-leader",
            "leaderless",
            "two-self-styled-leaders",
            "conflicting-views",
            "disagree",
            "dead-leader-followed",
            "suspects",
            "lead-without-term",
            "lead-without-end",
            "stale-write-accepted");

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
         * Called before {@link #check} if the event is a fault or a start. The faults of one instant are applied one
         * after the other, and in between {@code agreed-leader} can be true by accident: the nodes that disagree are
         * not running yet, or the leader has not crashed yet. So what was met at this same instant must be met again.
         */
        void onFault(Occurrence fault) {}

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
    private final boolean legacy;
    private final List<Expectation> all = new ArrayList<>();
    private final List<Expectation> watched = new ArrayList<>();
    private final Map<String, DeadlineExplainer> explainers = new TreeMap<>();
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
        this.legacy = LibrarySettings.isOn(scenario.cluster(), LibrarySettings.LEGACY_CHECKS);
        Expect.Goals goals = scenario.expect().at(scenario.cluster().safety());
        goals.always().forEach(what -> {
            names.add(what.name());
            add(new Always(what));
        });
        goals.sometimes().forEach(what -> add(new Sometimes(what)));
        goals.eventually()
                .forEach(each -> add(
                        saysClusterWorks(each.what())
                                ? new Recovers(each, scenario.cluster().initialLeader() != null)
                                : new Eventually(each)));
        for (Expect.Eventually each : goals.eventually()) {
            explainers.put(each.toString(), new DeadlineExplainer(each, propositions, view, lastFaultEnd));
        }
        goals.leadsTo().forEach(each -> add(new LeadsTo(each)));
        goals.leaderAt()
                .forEach(each -> all.add(new HoldsAtTime(each.toString(), each.atNanos(), world -> {
                    List<NodeId> leaders = view.leaders(world);
                    return each.node() == null ? leaders.isEmpty() : leaders.equals(List.of(each.node()));
                })));
        goals.holdsAt()
                .forEach(each ->
                        all.add(new HoldsAtTime(each.toString(), each.atNanos(), world -> holds(each.what(), world))));
    }

    /** Returns whether the property says that the cluster works. Up to release 0.7, none was treated that way. */
    private boolean saysClusterWorks(Proposition what) {
        return !legacy && (what.isCheck() || (what.negated() ? UNHEALTHY : HEALTHY).contains(what.name()));
    }

    private static boolean startUndoesAgreement(Occurrence fault, Proposition what) {
        return fault.kind() == Occurrence.Kind.STARTED && what.name().equals("agreed-leader");
    }

    private void add(Expectation each) {
        all.add(each);
        watched.add(each);
    }

    /** Returns the names of the properties that must always hold. */
    public Set<String> invariantNames() {
        return names;
    }

    /** Collects what {@link #explain} needs. Call this before the {@link LeaderView} is added to the simulation. */
    public void watchDeadlines(Simulation simulation) {
        explainers.values().forEach(simulation::watch);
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
            if (o.isFaultOrRepair()) {
                watched.get(i).onFault(o);
            }
            if (watched.get(i).held == null) {
                watched.get(i).check(world);
            }
        }
    }

    /**
     * Returns the result of each expectation. An expectation that is still undecided is judged as if the run ended now.
     * If a violation has ended the run early, expectations that a longer run could have met or broken are left out.
     */
    public List<Result> results(Simulation simulation) {
        boolean endedEarly = !simulation.violations().isEmpty() && simulation.now() < untilNanos;
        List<Result> results = new ArrayList<>();
        for (Expectation each : all) {
            boolean held = each.held == null ? each.isMetAtEnd(simulation) : each.held;
            // The rest of the run could have turned such a result either way.
            boolean isOpen = endedEarly && each.held == null && (held ? !legacy : each.canStillBeMet());
            if (!isOpen) {
                results.add(new Result(each.text, held));
            }
        }
        return results;
    }

    /** Returns each {@code leads-to} that the run has not tested: its first condition never came, or it ended too early. */
    public List<String> listUntested(World world) {
        return all.stream()
                .filter(each -> !legacy && each instanceof LeadsTo goal && goal.isUntested(world))
                .map(each -> each.text)
                .toList();
    }

    /** Returns why each {@code eventually} among the results is not met, by the text of the expectation. */
    public Map<String, List<String>> explain(List<Result> results, World world) {
        Map<String, List<String>> reasons = new TreeMap<>();
        for (Result result : results) {
            if (!result.held() && explainers.containsKey(result.text())) {
                reasons.put(result.text(), explainers.get(result.text()).explain(world));
            }
        }
        return reasons;
    }

    private boolean holds(Proposition what, World world) {
        if (!legacy && what.name().equals("elected") && propositions.isInitialLeaderStarting()) {
            return what.negated();
        }
        return propositions.holds(what, world);
    }

    private boolean isTrue(Proposition what, World world) {
        return propositions.canEvaluate(what, world) && holds(what, world);
    }

    private final class Always extends Expectation {
        private final Proposition what;

        Always(Proposition what) {
            super("always " + what);
            this.what = what;
        }

        @Override
        void check(World world) {
            if (propositions.canEvaluate(what, world) && !holds(what, world)) {
                held = false;
                if (!what.isCheck()) { // otherwise a checker has already reported it, with more detail
                    world.violation(what.toString(), null, "must always hold");
                }
            }
        }

        @Override
        boolean isMetAtEnd(World world) {
            // A lease can run out, and a late write can arrive, after the last event.
            return legacy || !propositions.canEvaluate(what, world) || holds(what, world);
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
        void onFault(Occurrence fault) {
            if (heldAt == fault.atNanos()
                    && (saysClusterWorks(what) || (startUndoesAgreement(fault, what) && !what.negated()))) {
                held = null;
            }
        }
    }

    /**
     * Expects a passing state, such as two leaders, at some moment within a time limit after the last fault. Each new
     * fault restarts the time limit.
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
        void onFault(Occurrence fault) {
            if (reachedAfter == fault.atNanos() && startUndoesAgreement(fault, goal.what())) {
                reachedAfter = NEVER;
            }
        }

        @Override
        boolean isMetAtEnd(World world) {
            long faultEnd = lastFaultEnd.getAsLong();
            return reachedAfter == faultEnd || (untilNanos >= faultEnd && !late && holds(goal.what(), world));
        }

        @Override
        boolean canStillBeMet() {
            return !late;
        }
    }

    /**
     * Expects that the cluster works within a time limit after the last fault. The nodes need time to notice a fault, so
     * a state from before it proves nothing. The condition must either become true after the fault, or be true at the
     * deadline or at the earlier end of the run.
     */
    private final class Recovers extends Expectation {
        private final Expect.Eventually goal;
        private boolean wasTrue;
        private long reachedAfter = NEVER;
        private boolean trueAtDeadline;
        private boolean late;

        Recovers(Expect.Eventually goal, boolean beginsAgreed) {
            super(goal.toString());
            this.goal = goal;
            this.wasTrue = beginsAgreed;
        }

        @Override
        void onFault(Occurrence fault) {
            if (fault.atNanos() == lastFaultEnd.getAsLong()) {
                reachedAfter = NEVER;
                // If the nodes that disagree crash, the agreement of the others is not new.
                wasTrue |= fault.kind() != Occurrence.Kind.STARTED;
            }
        }

        @Override
        void check(World world) {
            if (!propositions.canEvaluate(goal.what(), world)) {
                return;
            }
            long faultEnd = lastFaultEnd.getAsLong();
            long deadline = faultEnd + goal.withinNanos();
            boolean isTrue = holds(goal.what(), world);
            late = world.now() > deadline;
            if (!late) {
                trueAtDeadline = propositions.willHold(goal.what(), world, deadline);
                if (isTrue && !wasTrue && world.now() >= faultEnd) {
                    reachedAfter = faultEnd;
                }
            }
            wasTrue = isTrue;
        }

        @Override
        boolean isMetAtEnd(World world) {
            long faultEnd = lastFaultEnd.getAsLong();
            if (reachedAfter == faultEnd) {
                return true;
            }
            return world.now() > faultEnd + goal.withinNanos()
                    ? trueAtDeadline
                    : world.now() >= faultEnd && holds(goal.what(), world);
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

        /** The instant at which a wait last ended, and the beginning of that wait. */
        private long metAt = NEVER;

        private long metSince;

        /** Whether the cluster has looked healthy ever since a crash. As in {@link Recovers}, that must last. */
        private boolean isCarriedOver;

        private boolean trueAtDeadline;

        LeadsTo(Expect.LeadsTo goal) {
            super(goal.toString());
            this.goal = goal;
        }

        @Override
        void check(World world) {
            if (since != NEVER && world.now() > since + goal.withinNanos()) {
                if (!isCarriedOver || !trueAtDeadline) {
                    held = false;
                    return;
                }
                metAt = since + goal.withinNanos();
                since = NEVER;
                isCarriedOver = false;
            }
            boolean isReached = isTrue(goal.to(), world);
            isCarriedOver = isReached && (isCarriedOver || (since == NEVER && beginsWithCrash(world)));
            if (isCarriedOver) {
                since = Math.min(since, world.now());
                trueAtDeadline = propositions.willHold(goal.to(), world, since + goal.withinNanos());
            } else if (isReached) {
                if (metAt != world.now() && (since != NEVER || isTrue(goal.from(), world))) {
                    metAt = world.now();
                    metSince = Math.min(since, metAt);
                }
                since = NEVER;
            } else if (since == NEVER && isTrue(goal.from(), world)) {
                since = world.now();
            }
        }

        private boolean beginsWithCrash(World world) {
            return saysClusterWorks(goal.to())
                    && goal.from().name().equals("crashed")
                    && !goal.from().negated()
                    && isTrue(goal.from(), world);
        }

        boolean isUntested(World world) {
            return held == null
                    && !isCarriedOver
                    && isMetAtEnd(world)
                    && (metAt == NEVER || (since != NEVER && saysClusterWorks(goal.to())));
        }

        @Override
        void onFault(Occurrence fault) {
            if (isCarriedOver && fault.atNanos() <= since + goal.withinNanos()) {
                since = fault.atNanos(); // the cluster gets the whole time for a further fault
            } else if (metAt == fault.atNanos() && saysClusterWorks(goal.to())) {
                since = metSince;
            }
        }

        @Override
        boolean isMetAtEnd(World world) {
            return since == NEVER || world.now() <= since + goal.withinNanos() || (isCarriedOver && trueAtDeadline);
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
