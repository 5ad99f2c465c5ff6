package dev.regente.sim.replay;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Trace;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.ScenarioStepper;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An alternative course of a recorded run, in which one random choice has a different value. All earlier choices are
 * taken from the recording, and all later ones are drawn from a seed.
 *
 * @param event the number of the event at which the choice is made
 * @param label the label of the choice to change, or an empty string for the event's first choice
 * @param value the new value, as an offset from the smallest allowed value
 */
public record ReplayBranch(long event, String label, long value) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,15})=(?:([^:]+):)?([0-9]{1,18})");
    private static final int NEAR = 3;

    /** Parses {@code EVENT=VALUE} or {@code EVENT=LABEL:VALUE}, such as {@code 812=1} or {@code 812=link/1>2:1}. */
    public static ReplayBranch parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a valid branch: write 812=1 to set the first random choice of event 812 to 1,"
                    + " or 812=link/1>2:1 to set its choice named link/1>2 to 1; c in --step lists the choices"
                    + " of an event");
        }
        return new ReplayBranch(
                Long.parseLong(matcher.group(1)),
                matcher.group(2) == null ? "" : matcher.group(2),
                Long.parseLong(matcher.group(3)));
    }

    /**
     * A random choice in the recording.
     *
     * @param place the index of the choice in the recording
     * @param offset the chosen value, as an offset from the smallest allowed value
     */
    private record RecordedChoice(long event, int place, String label, long offset) {
        @Override
        public String toString() {
            return label + "=" + offset;
        }
    }

    /**
     * Runs the scenario with the changed choice.
     *
     * @param seed the seed from which the choices after the changed one are drawn
     * @throws IllegalArgumentException if there is no such choice or value; the message lists those that exist
     */
    public ScenarioRun.Outcome runWithChangedChoice(Scenario scenario, Choices.Recording recording, long seed) {
        RecordedChoice choice = findChoice(scenario, recording);
        Choices.Recording changed = recording.prefix(choice.place());
        changed.add(changed.label(choice.label()), value);
        Choices choices = Choices.prefix(changed, changed.size(), seed);
        ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run(choices);
        if (choices.recording().size() <= choice.place() || choices.recording().offset(choice.place()) != value) {
            throw new IllegalArgumentException("event " + event + ": the random choice " + choice.label()
                    + " has no value " + value
                    + "; " + choices.divergence().orElse("the run never makes this choice"));
        }
        return outcome;
    }

    private RecordedChoice findChoice(Scenario scenario, Choices.Recording recording) {
        ScenarioStepper run = new ScenarioStepper(scenario, Choices.replay(recording));
        List<RecordedChoice> here = new ArrayList<>();
        List<RecordedChoice> near = new ArrayList<>();
        String line = "";
        while (run.step() && run.lastEvent().index() <= event + 1_000) {
            List<RecordedChoice> made = findChoicesOfEvent(run);
            long index = run.lastEvent().index();
            if (index == event) {
                here = made;
                line = Trace.line(run.lastEvent());
            } else if (!made.isEmpty()) {
                if (index < event && near.size() >= NEAR) {
                    near.remove(0);
                }
                near.add(made.get(0));
                if (index > event && near.size() >= 2 * NEAR) {
                    break;
                }
            }
        }
        if (line.isEmpty()) {
            throw new IllegalArgumentException("there is no event " + event + "; the run ends with event "
                    + run.lastEvent().index());
        }
        for (RecordedChoice each : here) {
            if (label.isEmpty() || each.label().equals(label)) {
                return each;
            }
        }
        if (!here.isEmpty()) {
            throw new IllegalArgumentException(
                    "event " + event + " made no random choice named " + label + "; its choices are " + here);
        }
        throw new IllegalArgumentException("the simulator made no random choice at event " + event
                + "; nearby events with choices: "
                + near.stream().map(each -> each.event() + " (" + each + ")").collect(Collectors.joining(", ")));
    }

    private static List<RecordedChoice> findChoicesOfEvent(ScenarioStepper run) {
        Choices.Recording all = run.choices().recording();
        List<RecordedChoice> made = new ArrayList<>();
        for (int i = run.choiceCountBeforeLastStep(); i < all.size(); i++) {
            made.add(new RecordedChoice(run.lastEvent().index(), i, all.labels().get(all.labelAt(i)), all.offset(i)));
        }
        return made;
    }

    /**
     * Returns the random choices made at the most recent event of {@code run}, each formatted as {@code LABEL=VALUE}.
     */
    public static List<String> formatChoices(ScenarioStepper run) {
        return findChoicesOfEvent(run).stream().map(RecordedChoice::toString).toList();
    }
}
