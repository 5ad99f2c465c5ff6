package dev.regente.sim.trace;

import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.scenario.NodeLabels;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces internal node ids by the user's labels in a JSON line of a trace. This matters for scenarios that count
 * their nodes from 0; see {@link NodeLabels}.
 */
public final class TraceRelabeler {
    /** Matches a JSON field whose value is a string, a number, or a list without objects. */
    private static final Pattern FIELD = Pattern.compile(
            "\"([^\"]+)\":(\"(?:[^\"\\\\]++|\\\\.)*+\"|[0-9]+|\\[(?:[0-9,]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+\\])");

    private static final Set<String> NODE_FIELDS =
            Set.of("node", "from", "to", "leader", "nodes", "voters", "witnesses", "cuts");

    private TraceRelabeler() {}

    /**
     * Returns the line with labels in place of ids.
     *
     * @param ofUserKernel whether a user wrote the kernel. Its messages then lose the fields with plain numbers, and
     *     its state is shown as the kernel sees it, except for the leader
     */
    public static String relabel(String line, NodeLabels labels, boolean ofUserKernel) {
        if (labels.equals(NodeLabels.SAME)) {
            return line;
        }

        StringBuilder out = new StringBuilder();
        Matcher field = FIELD.matcher(line);
        int done = 0;
        String messageType = null; // in a message, the field "text" directly follows the field "type"
        while (field.find()) {
            String name = field.group(1);
            String json = field.group(2);
            String text = json.startsWith("\"") ? json.substring(1, json.length() - 1) : null;
            out.append(line, done, field.start(2));
            if (ofUserKernel && text != null && !name.equals("name") && !name.equals("leader")) {
                boolean isMessage = messageType != null && name.equals("text");
                String shown = isMessage ? MessageLabel.omitPlainNumbers(messageType, text) : text;
                out.append('"').append(labels.relabelText(shown)).append('"');
            } else {
                out.append(relabelValue(name, json, labels));
            }
            messageType = name.equals("type") ? text : null;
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
