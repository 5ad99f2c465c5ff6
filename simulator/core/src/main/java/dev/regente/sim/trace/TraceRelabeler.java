package dev.regente.sim.trace;

import dev.regente.sim.scenario.NodeLabels;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces internal node ids by the user's labels in a JSON line of a trace. This matters for scenarios that count
 * their nodes from 0; see {@link NodeLabels}.
 */
final class TraceRelabeler {
    /** Matches a JSON field whose value is a string, a number, or a list without objects. */
    private static final Pattern FIELD = Pattern.compile(
            "\"([^\"]+)\":(\"(?:[^\"\\\\]++|\\\\.)*+\"|[0-9]+|\\[(?:[0-9,]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+\\])");

    private static final Set<String> NODE_FIELDS = Set.of("node", "from", "to", "leader", "nodes", "voters", "cuts");

    private TraceRelabeler() {}

    static String relabel(String line, NodeLabels labels) {
        if (labels.equals(NodeLabels.SAME)) {
            return line;
        }

        StringBuilder out = new StringBuilder();
        Matcher field = FIELD.matcher(line);
        int done = 0;
        while (field.find()) {
            out.append(line, done, field.start(2)).append(relabelValue(field.group(1), field.group(2), labels));
            done = field.end();
        }
        return out.append(line, done, line.length()).toString();
    }

    private static String relabelValue(String name, String json, NodeLabels labels) {
        if (name.equals("name")) {
            return json; // written by the user, so it is left unchanged
        } else if (!json.startsWith("\"")) {
            return NODE_FIELDS.contains(name)
                    ? labels.relabelText(labels.relabelNumbers(json))
                    : labels.relabelText(json);
        }
        return '"' + labels.relabelText(labels.relabelStateValue(name, json.substring(1, json.length() - 1))) + '"';
    }
}
