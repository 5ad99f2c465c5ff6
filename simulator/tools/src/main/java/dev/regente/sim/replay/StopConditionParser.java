package dev.regente.sim.replay;

import dev.regente.sim.run.ScenarioStepper;
import dev.regente.sim.scenario.Units;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Parses the point at which a replay stops: a time, an event, the start of a term, or a violation. */
public final class StopConditionParser {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,15}");

    private StopConditionParser() {}

    /**
     * Parses a stopping point into a condition on the current event. The text is a time ({@code 3.5s}), an event number
     * ({@code 812}), a term ({@code term=4}) or the word {@code violation}.
     */
    public static Predicate<ScenarioStepper> parse(String text) {
        if (text.equals("violation")) {
            return run -> !run.violationsOfLastEvent().isEmpty();
        } else if (NUMBER.matcher(text).matches()) {
            long event = Long.parseLong(text);
            return run -> run.lastEvent().index() >= event;
        } else if (text.startsWith("term=") && NUMBER.matcher(text.substring(5)).matches()) {
            long term = Long.parseLong(text.substring(5));
            return run -> run.lastEventEnteredTerm(term);
        }
        try {
            long nanos = Units.parseNanos(text);
            return run -> run.lastEvent().atNanos() >= nanos;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "\"" + text
                            + "\" is not a valid stopping point: write a time like 3.5s, an event's number like 812, term=4, or"
                            + " violation",
                    e);
        }
    }
}
