package dev.regente.sim.scenario;

import java.util.List;

/** Thrown for an invalid scenario. The message has a line for each error, which says where it is and how to correct it. */
public class ScenarioException extends RuntimeException {
    private final List<String> path;

    /** Creates an exception with the given message. */
    public ScenarioException(String message) {
        this(message, List.of());
    }

    /**
     * Creates an exception about one value of the scenario.
     *
     * @param path the keys that lead to the value, such as {@code [network, topology]}. The YAML reader uses them to
     *     add the line and column to the message. Null if the message already includes the position
     */
    ScenarioException(String message, List<String> path) {
        super(message);
        this.path = path;
    }

    List<String> path() {
        return path;
    }

    /** Creates an exception whose message includes the source, line and column of the error. */
    public static ScenarioException at(String source, int line, int column, String message) {
        String place = line < 1 ? "" : ", line " + line + (column < 1 ? "" : ", column " + column);
        return new ScenarioException(source + place + ": " + message, null);
    }
}
