package dev.regente.sim.why;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.replay.Shrinker;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.stats.Chart;
import dev.regente.sim.stats.ConfidenceInterval;
import dev.regente.sim.stats.Proportion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Finds the event that made a recorded run fail, by estimating how the probability of the failure changed during the
 * run.
 *
 * <p>At several points of the run, it replays the recording up to that point and then continues at random, with several
 * other seeds. It counts the share of these re-runs that violate the same property. The event at which that share rises
 * most is the <em>critical event</em>. All points use the same seeds.
 *
 * @param points the number of points at which to estimate the probability, spread evenly over the events
 * @param runs the number of re-runs from each point
 */
public record FailureProbabilityCurve(SystemUnderTest system, RunFile file, int points, int runs) {
    /** Rejects too few points or runs. */
    public FailureProbabilityCurve {
        if (points < 2 || runs < 2) {
            throw new IllegalArgumentException(
                    "a failure curve needs at least two points, and at least two runs from each point");
        }
    }

    /**
     * A point of the curve.
     *
     * @param event the first event that may differ from the recording
     * @param atNanos the time of the event
     * @param failed how many of the re-runs from this event failed
     */
    public record Point(int event, long atNanos, Proportion failed) {
        /** Returns the fraction of the re-runs that failed. */
        public double failureRate() {
            return (double) failed.hits() / failed.of();
        }
    }

    /**
     * The computed curve and its critical event.
     *
     * @param property the violated property
     * @param points the points of the curve, in the order of their events
     * @param before the point before the critical event
     * @param after the point after the critical event
     * @param critical the trace line of the event at which the failure rate rises most; empty if the rate never rises
     * @param always the first event from which every re-run failed; -1 if there is none
     */
    public record Result(String property, List<Point> points, Point before, Point after, String critical, int always) {

        /** Returns an SVG chart of the failure rate and its 95 % confidence interval. */
        public String toSvg(String title) {
            return new Chart(
                            title,
                            "event from which the run continues at random",
                            "share of runs that violate " + property)
                    .addLine("share", toChartPoints(ConfidenceInterval::estimate))
                    .addLine("95 % from", toChartPoints(ConfidenceInterval::low))
                    .addLine("95 % to", toChartPoints(ConfidenceInterval::high))
                    .toSvg();
        }

        private List<Chart.Point> toChartPoints(ToDoubleFunction<ConfidenceInterval> height) {
            return points.stream()
                    .map(point -> new Chart.Point(
                            point.event(), height.applyAsDouble(point.failed().confidenceInterval())))
                    .toList();
        }
    }

    /** Records the time and the trace line of each event, and the number of choices made before it. */
    private static final class EventRecorder implements Checker {
        private final Choices choices;
        private final List<Long> nanos = new ArrayList<>();
        private final List<String> lines = new ArrayList<>();
        private final List<Integer> choicesBefore = new ArrayList<>(List.of(0));

        EventRecorder(Choices choices) {
            this.choices = choices;
        }

        @Override
        public void after(Occurrence o, World world) {
            nanos.add(o.atNanos());
            lines.add(Trace.line(o).strip());
            choicesBefore.add(choices.recording().size());
        }
    }

    /**
     * Computes the curve.
     *
     * @param property the property whose violations are counted, or null to let {@link Shrinker#chooseProperty} choose
     *     it
     * @param listener is called after each point with the number of points computed so far
     * @throws IllegalArgumentException if the run does not violate the property
     */
    public Result compute(String property, IntConsumer listener) {
        file.requireNoManualSteps("the curve");
        Choices choices = Choices.replay(file.choices());
        EventRecorder events = new EventRecorder(choices);
        ScenarioRun.Outcome outcome = new ScenarioRun(system, file.scenario()).run(choices, List.of(events));
        String wanted = Shrinker.chooseProperty(property, outcome);
        // Give the re-runs more time. A run that was shrunk to a minimal example ends right at its violation, but a
        // re-run may violate the property later.
        Scenario longer = outcome.violations().isEmpty()
                ? file.scenario()
                : file.scenario().until(Math.max(file.scenario().untilNanos(), 2 * outcome.virtualNanos()));
        ScenarioRun again = new ScenarioRun(system, longer);
        int last = events.nanos.size() - 1;
        Map<Integer, Point> curve = new TreeMap<>();
        for (int i = 0; i < points; i++) {
            int event = (int) ((long) last * i / (points - 1));
            curve.computeIfAbsent(event, at -> measurePoint(again, wanted, events, at));
            listener.accept(curve.size());
        }
        Point[] rise = findSteepestRise(List.copyOf(curve.values()));
        while (rise[1].failureRate() > rise[0].failureRate() && rise[1].event() - rise[0].event() > 1) {
            Point middle = measurePoint(again, wanted, events, (rise[0].event() + rise[1].event()) / 2);
            curve.put(middle.event(), middle);
            listener.accept(curve.size());
            rise = findSteepestRise(List.of(rise[0], middle, rise[1]));
        }
        List<Point> all = List.copyOf(curve.values());
        boolean rises = rise[1].failureRate() > rise[0].failureRate();
        return new Result(
                wanted,
                all,
                rise[0],
                rise[1],
                rises ? events.lines.get(rise[0].event()) : "",
                findFirstEventOfCertainFailure(all));
    }

    private static Point[] findSteepestRise(List<Point> points) {
        Point[] best = {points.get(0), points.get(Math.min(1, points.size() - 1))};
        for (int i = 2; i < points.size(); i++) {
            if (points.get(i).failureRate() - points.get(i - 1).failureRate()
                    > best[1].failureRate() - best[0].failureRate()) {
                best = new Point[] {points.get(i - 1), points.get(i)};
            }
        }
        return best;
    }

    private static int findFirstEventOfCertainFailure(List<Point> points) {
        int from = -1;
        for (int i = points.size() - 1; i >= 0; i--) {
            if (points.get(i).failed().hits() < points.get(i).failed().of()) {
                break;
            }
            from = points.get(i).event();
        }
        return from;
    }

    private Point measurePoint(ScenarioRun run, String wanted, EventRecorder events, int event) {
        int failed = 0;
        int kept = events.choicesBefore.get(event);
        for (int i = 1; i <= runs; i++) {
            long seed = file.scenario().seed() + i;
            failed += isViolated(wanted, run.run(Choices.prefix(file.choices(), kept, seed))) ? 1 : 0;
        }
        return new Point(event, events.nanos.get(event), new Proportion(failed, runs));
    }

    private static boolean isViolated(String wanted, ScenarioRun.Outcome outcome) {
        return Stream.concat(outcome.violations().stream(), outcome.findings().stream())
                        .anyMatch(each -> each.property().equals(wanted))
                || outcome.expectations().stream()
                        .anyMatch(each -> !each.held() && each.text().equals(wanted));
    }
}
