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

/** Collects the steps and arrows of a ring election by the {@link RingTrips.Lap lap} to which they belong. */
final class LapRecorder {
    /** A lap, with the numbers of the rounds in which it begins and ends. */
    private static final class Panel {
        final Round content;
        final int firstRound;
        int lastRound;
        /** How many of the steps that belong to no lap this one has told or left to an earlier lap. */
        int toldOthers;

        Panel(Round first, int toldOthers) {
            content = Round.begin(0, first.atNanos());
            firstRound = first.number();
            this.toldOthers = toldOthers;
        }
    }

    /** The laps in the order of their latest events. */
    private final Map<Lap, Panel> panels = new LinkedHashMap<>();
    /** The steps that belong to no lap, such as crashes. Each lap that goes on after them tells them. */
    private final List<Step> others = new ArrayList<>();

    private int toldOthers;

    /** Returns the content of a lap that has an event in the given round, so that the caller can add to it. */
    Round continueLap(Lap lap, Round round) {
        Panel panel = panels.containsKey(lap) ? panels.remove(lap) : new Panel(round, toldOthers);
        panels.put(lap, panel);
        panel.content.steps().addAll(others.subList(panel.toldOthers, others.size()));
        panel.content.update(round.nodes(), round.sides());
        panel.lastRound = round.number();
        panel.toldOthers = others.size();
        toldOthers = others.size();
        return panel.content;
    }

    void addOtherSteps(List<Step> steps) {
        others.addAll(steps);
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
        List<Round> laps = new ArrayList<>();
        List<Integer> firstRounds = new ArrayList<>();
        panels.forEach((lap, panel) -> {
            if (isRepetition(lap, endless)) {
                return;
            }
            int place = 0;
            while (place < laps.size()
                    && !(firstRounds.get(place) == panel.firstRound && canShare(laps.get(place), panel.content))) {
                place++;
            }
            if (place == laps.size()) {
                laps.add(Round.begin(place + 1, panel.content.atNanos()));
                firstRounds.add(panel.firstRound);
            }
            Round shown = laps.get(place);
            shown.steps().addAll(panel.content.steps());
            shown.arrows().addAll(panel.content.arrows());
            shown.update(panel.content.nodes(), panel.content.sides());
            if (lap.number() == RingTrips.MOST_LAPS - 1 && endless.contains(lap.trip())) {
                shown.steps().add(new Step(Action.GOES_ON, 0, "", List.of()));
            }
        });
        if (!laps.isEmpty()) {
            laps.get(0).steps().addAll(0, initialSteps);
            laps.get(laps.size() - 1).steps().addAll(others.subList(toldOthers, others.size()));
        }
        return laps;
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
