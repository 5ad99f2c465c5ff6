package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code expect} section of a scenario: what must hold during a run. Some goals apply only at one safety level of
 * the election ({@code classic}, {@code tokens} or {@code leased}).
 *
 * @param goals the goals that apply at every safety level
 * @param byLevel additional goals that apply only at one safety level, keyed by the level's name
 */
public record Expect(Goals goals, SortedMap<String, Goals> byLevel) {
    /** No expectations. */
    public static final Expect NOTHING = new Expect(Goals.NONE, new TreeMap<>());

    /**
     * A set of goals, grouped by when they must be true.
     *
     * @param always the propositions that must be true after every event
     * @param eventually the propositions that must become true within a time limit after the last fault
     * @param leadsTo the pairs of propositions in which the second must follow the first within a time limit
     * @param sometimes the propositions that must be true at some moment
     * @param leaderAt the expected leaders at given moments
     * @param holdsAt the propositions that must be true at given moments
     */
    public record Goals(
            List<Proposition> always,
            List<Eventually> eventually,
            List<LeadsTo> leadsTo,
            List<Proposition> sometimes,
            List<LeaderAt> leaderAt,
            List<HoldsAt> holdsAt) {
        /** No goals. */
        public static final Goals NONE = new Goals(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

        /** Makes defensive copies of the lists. */
        public Goals {
            always = List.copyOf(always);
            eventually = List.copyOf(eventually);
            leadsTo = List.copyOf(leadsTo);
            sometimes = List.copyOf(sometimes);
            leaderAt = List.copyOf(leaderAt);
            holdsAt = List.copyOf(holdsAt);
        }

        /** Returns these goals together with {@code others}. */
        Goals combineWith(Goals others) {
            return new Goals(
                    concat(always, others.always),
                    concat(eventually, others.eventually),
                    concat(leadsTo, others.leadsTo),
                    concat(sometimes, others.sometimes),
                    concat(leaderAt, others.leaderAt),
                    concat(holdsAt, others.holdsAt));
        }

        /**
         * Returns these goals together with {@code others}. If both give a proposition a time limit, the shorter one
         * applies, because a scenario file has room for only one.
         */
        public Goals and(Goals others) {
            Goals both = combineWith(others);
            Map<Proposition, Eventually> soonest = new LinkedHashMap<>();
            for (Eventually each : both.eventually) {
                soonest.merge(each.what(), each, (one, other) -> one.withinNanos <= other.withinNanos ? one : other);
            }
            return new Goals(
                    both.always,
                    List.copyOf(soonest.values()),
                    both.leadsTo,
                    both.sometimes,
                    both.leaderAt,
                    both.holdsAt);
        }

        private static <T> List<T> concat(List<T> one, List<T> other) {
            List<T> all = new ArrayList<>(one);
            all.addAll(other);
            return all;
        }

        /** Returns the propositions of each goal, by the goal's text. */
        public Map<String, List<Proposition>> propositionsByText() {
            Map<String, List<Proposition>> all = new LinkedHashMap<>();
            always.forEach(what -> all.put("always " + what, List.of(what)));
            sometimes.forEach(what -> all.put("sometimes " + what, List.of(what)));
            eventually.forEach(goal -> all.put(goal.toString(), List.of(goal.what())));
            holdsAt.forEach(goal -> all.put(goal.toString(), List.of(goal.what())));
            leadsTo.forEach(goal -> all.put(goal.toString(), List.of(goal.from(), goal.to())));
            return all;
        }

        /** Returns the nodes that these goals name. */
        List<NodeId> referencedNodes() {
            List<NodeId> named = new ArrayList<>();
            propositionsByText().values().forEach(all -> all.forEach(what -> named.addAll(what.named())));
            leaderAt.stream().filter(each -> each.node() != null).forEach(each -> named.add(each.node()));
            return named;
        }
    }

    /** A proposition that must become true within {@code withinNanos} after the last fault. */
    public record Eventually(Proposition what, long withinNanos) {
        @Override
        public String toString() {
            return "eventually " + what + " within " + Units.formatDuration(withinNanos) + " after the last fault";
        }
    }

    /** Whenever {@code from} becomes true, {@code to} must become true within {@code withinNanos}. */
    public record LeadsTo(Proposition from, Proposition to, long withinNanos) {
        @Override
        public String toString() {
            return from + " leads to " + to + " within " + Units.formatDuration(withinNanos);
        }
    }

    /**
     * Requires that at the time {@code atNanos}, {@code node} is the only leader, or that there is no leader if
     * {@code node} is null.
     */
    public record LeaderAt(long atNanos, NodeId node) {
        @Override
        public String toString() {
            return "leader at " + Units.formatDuration(atNanos) + ": " + (node == null ? "nobody" : "" + node.number());
        }
    }

    /** A proposition that must be true at the time {@code atNanos}. */
    public record HoldsAt(long atNanos, Proposition what) {
        @Override
        public String toString() {
            return "at " + Units.formatDuration(atNanos) + ": " + what;
        }
    }

    /** Makes a defensive copy of the map. */
    public Expect {
        byLevel = new TreeMap<>(byLevel);
    }

    /**
     * Returns the goals that apply when the cluster runs at the given safety level: the common goals, and the
     * additional goals of that level.
     */
    public Goals at(String safety) {
        return goals.combineWith(byLevel.getOrDefault(safety, Goals.NONE));
    }

    /** Returns the ids of all nodes that the expectations mention, at any safety level. */
    public List<NodeId> named() {
        List<NodeId> named = new ArrayList<>(goals.referencedNodes());
        byLevel.values().forEach(level -> named.addAll(level.referencedNodes()));
        return named;
    }

    /** Returns whether there are goals, but only for other safety levels than the given one. */
    public boolean isOnlyForOtherLevels(String safety) {
        return goals.equals(Goals.NONE) && !byLevel.isEmpty() && !byLevel.containsKey(safety);
    }
}
