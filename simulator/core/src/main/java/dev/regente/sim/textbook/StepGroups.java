package dev.regente.sim.textbook;

import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Groups the steps that can share a sentence, without changing the order of any one node's steps. */
final class StepGroups {
    /** A step that each of the nodes takes. If their steps differ, {@code summary} is what they share; otherwise it is null. */
    record Group(Step step, Set<Integer> nodes, String summary) {}

    /** Consecutive steps of one node that differ only in the other nodes; {@code place} is the index of the first. */
    private record Series(int place, Step step, Set<Integer> others) {
        Step toStep() {
            return new Step(step.action(), step.node(), step.what(), List.copyOf(others), step.reason(), step.about());
        }
    }

    private StepGroups() {}

    /** Returns the groups in the order of their actions if {@code byAction} is set, or else of their first steps. */
    static List<Group> group(List<Step> steps, boolean byAction) {
        return group(steps, byAction, step -> null);
    }

    /** Also groups different steps for which {@code summarize} returns the same text, and not null. */
    static List<Group> group(List<Step> steps, boolean byAction, Function<Step, String> summarize) {
        Comparator<Series> byPlace = Comparator.comparingInt(Series::place);
        Comparator<Series> order = byAction
                ? Comparator.comparing((Series series) -> series.step().action())
                        .thenComparing(byPlace)
                : byPlace;
        List<Deque<Series>> queues = queueByActor(steps);
        List<Group> groups = new ArrayList<>();
        while (!queues.isEmpty()) {
            Series next = Collections.min(queues.stream().map(Deque::getFirst).toList(), order);
            Step step = next.toStep();
            String summary = summarize.apply(step);
            Predicate<Series> isSame =
                    own -> areAlike(own.step(), step) && own.others().equals(next.others());
            Predicate<Series> sharesSummary = own -> summary != null && summary.equals(summarize.apply(own.toStep()));
            // The same step may have another summary: its receiver can be the next node of only one sender.
            boolean isSummarized = queues.stream().map(Deque::getFirst).anyMatch(sharesSummary.and(isSame.negate()));
            Set<Integer> nodes = new TreeSet<>();
            for (Deque<Series> queue : queues) {
                if ((isSummarized ? sharesSummary : isSame).test(queue.getFirst())) {
                    nodes.add(queue.removeFirst().step().node());
                }
            }
            queues.removeIf(Deque::isEmpty);
            groups.add(new Group(step, nodes, isSummarized ? summary : null));
        }
        return groups;
    }

    private static List<Deque<Series>> queueByActor(List<Step> steps) {
        Map<String, Deque<Series>> queues = new LinkedHashMap<>();
        for (int place = 0; place < steps.size(); place++) {
            Step step = steps.get(place);
            Deque<Series> queue = queues.computeIfAbsent(nameActor(step), actor -> new ArrayDeque<>());
            if (queue.isEmpty() || !continues(queue.getLast(), step)) {
                queue.addLast(new Series(place, step, new TreeSet<>()));
            }
            queue.getLast().others().addAll(step.others());
        }
        return new ArrayList<>(queues.values());
    }

    /** Returns the same text for all steps whose order matters to each other. */
    private static String nameActor(Step step) {
        return switch (step.action()) {
            case SPLITS, HEALS, GOES_ON, NEVER_ENDS, OVERLAPS -> "the run";
            case IS_LOST -> step.what() + " of " + step.node();
            default -> Integer.toString(step.node());
        };
    }

    private static boolean continues(Series series, Step step) {
        boolean sendsAgain = (step.action() == Action.SENDS || step.action() == Action.ANSWERS)
                && series.others().containsAll(step.others());
        return areAlike(series.step(), step) && step.action() != Action.FOLLOWS && !sendsAgain;
    }

    private static boolean areAlike(Step one, Step other) {
        return one.action() == other.action()
                && one.what().equals(other.what())
                && one.reason() == other.reason()
                && one.about() == other.about();
    }
}
