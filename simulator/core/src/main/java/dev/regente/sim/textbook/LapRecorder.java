package dev.regente.sim.textbook;

import dev.regente.sim.textbook.RingTrips.Lap;
import dev.regente.sim.textbook.RingTrips.Trip;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Arrow;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects the steps and arrows of a ring election by the {@link RingTrips.Lap lap} to which they belong. */
final class LapRecorder {
    /** A lap, with the rounds and the times at which it begins and ends. */
    static final class Panel {
        /** The arrows and the states of the nodes. */
        final Round content;
        /** The lap's steps, as indexes into the steps of the run. */
        private final Set<Integer> steps = new TreeSet<>();

        private final int firstRound;
        private int lastRound;
        private long endNanos;
        /** How many of the steps that belong to no lap this one has told or left to an earlier lap. */
        private int toldOthers;

        private Panel(Round content, int firstRound) {
            this.content = content;
            this.firstRound = firstRound;
        }

        private boolean overlaps(Panel other) {
            return content.atNanos() == other.content.atNanos()
                    || (content.atNanos() < other.endNanos && other.content.atNanos() < endNanos);
        }
    }

    /** The laps in the order of their latest events. */
    private final Map<Lap, Panel> panels = new LinkedHashMap<>();
    /** All steps of the run, in the order of time. */
    private final List<Step> steps = new ArrayList<>();
    /** The indexes of the steps that belong to no lap, such as crashes. Each lap that goes on after them tells them. */
    private final List<Integer> others = new ArrayList<>();

    private int toldOthers;

    /** Returns the panel of a lap that has an event in the given round, so that the caller can add to it. */
    Panel continueLap(Lap lap, Round round, long atNanos) {
        Panel panel = panels.remove(lap);
        if (panel == null) {
            panel = new Panel(Round.begin(0, atNanos), round.number());
            panel.toldOthers = toldOthers;
        }
        panels.put(lap, panel);
        panel.steps.addAll(others.subList(panel.toldOthers, others.size()));
        panel.content.update(round.nodes(), round.follows(), round.sides());
        panel.lastRound = round.number();
        panel.endNanos = atNanos;
        panel.toldOthers = others.size();
        toldOthers = others.size();
        return panel;
    }

    /** Adds a step to a lap, or to none if {@code panel} is null. */
    void addStep(Panel panel, Step step) {
        (panel == null ? others : panel.steps).add(steps.size());
        steps.add(step);
    }

    /**
     * Returns the last round that shows something new: after it, only the {@code endless} trips go on.
     *
     * @param lastOtherRound the last round with a step that belongs to no lap
     */
    int findLastNewRound(List<Trip> endless, int lastOtherRound) {
        int last = lastOtherRound;
        for (Map.Entry<Lap, Panel> each : panels.entrySet()) {
            last = isRepetition(each.getKey(), endless) ? last : Math.max(last, each.getValue().lastRound);
        }
        return last;
    }

    private static boolean isRepetition(Lap lap, List<Trip> endless) {
        return lap.number() >= RingTrips.MOST_LAPS && endless.contains(lap.trip());
    }

    /**
     * Returns the laps in the order of their ends, so that no picture has an earlier state than the one before. Short laps that begin together and share no sender share a
     * panel, as when every node starts Chang and Roberts's election.
     */
    List<Round> buildLaps(List<Step> initialSteps, List<Trip> endless) {
        List<Panel> shown = new ArrayList<>();
        List<Panel> repeated = new ArrayList<>();
        panels.forEach((lap, panel) -> {
            if (!isRepetition(lap, endless)) {
                Panel shared = addToSharedPanel(panel, shown);
                if (lap.number() == RingTrips.MOST_LAPS - 1 && endless.contains(lap.trip())) {
                    repeated.add(shared);
                }
            }
        });
        for (Panel panel : shown) {
            List<Step> told = panel.content.steps();
            told.addAll(describeOverlap(panel, shown));
            if (panel.content.number() == 1) {
                told.addAll(initialSteps);
            }
            if (panel.content.number() == shown.size()) {
                panel.steps.addAll(others.subList(toldOthers, others.size()));
            }
            panel.steps.forEach(index -> told.add(steps.get(index)));
            if (repeated.contains(panel)) {
                told.add(new Step(Action.GOES_ON, 0, "", List.of()));
            }
        }
        return shown.stream().map(panel -> panel.content).toList();
    }

    private static Panel addToSharedPanel(Panel lap, List<Panel> shown) {
        Panel shared = shown.stream()
                .filter(each -> each.firstRound == lap.firstRound && canShare(each.content, lap.content))
                .findFirst()
                .orElse(null);
        if (shared == null) {
            shared = new Panel(Round.begin(shown.size() + 1, lap.content.atNanos()), lap.firstRound);
            shown.add(shared);
        }
        shared.steps.addAll(lap.steps);
        shared.content.arrows().addAll(lap.content.arrows());
        shared.content.update(lap.content.nodes(), lap.content.follows(), lap.content.sides());
        shared.endNanos = lap.endNanos;
        return shared;
    }

    private static List<Step> describeOverlap(Panel panel, List<Panel> shown) {
        List<Integer> overlapping = shown.stream()
                .filter(other -> other != panel && panel.overlaps(other))
                .map(other -> other.content.number())
                .toList();
        String millis = RoundCaptions.formatDecimal(panel.content.atNanos() / 1e6) + "-"
                + RoundCaptions.formatDecimal(panel.endNanos / 1e6);
        return overlapping.isEmpty() ? List.of() : List.of(new Step(Action.OVERLAPS, 0, millis, overlapping));
    }

    private static boolean canShare(Round one, Round other) {
        return one.arrows()
                        .get(0)
                        .label()
                        .type()
                        .equals(other.arrows().get(0).label().type())
                && Collections.disjoint(
                        one.arrows().stream().map(Arrow::from).toList(),
                        other.arrows().stream().map(Arrow::from).toList());
    }
}
