package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pattern that selects simulated messages by their type and link. For example, {@code COORDINATOR 5->2} matches the
 * COORDINATOR messages from node 5 to node 2, {@code COORDINATOR} matches that type on every link, and {@code any 5->2}
 * matches all messages from node 5 to node 2.
 *
 * @param type the name of the message type, as in traces; null for any type
 * @param links the links on which messages match
 */
public record MessagePattern(String type, LinkPattern links) {
    private static final Pattern FORM = Pattern.compile("([A-Za-z][A-Za-z0-9-]*)(?:\\s+(.*))?");
    private static final LinkPattern EVERYWHERE = new LinkPattern(null, null, false);

    /** Parses a pattern. */
    public static MessagePattern parse(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a valid message pattern; write it like COORDINATOR 5->2, COORDINATOR, or any 5->2");
        }
        String type = matcher.group(1).equals("any") ? null : matcher.group(1);
        return new MessagePattern(
                type, matcher.group(2) == null ? EVERYWHERE : LinkPattern.parseOfFault(matcher.group(2)));
    }

    /** Returns whether the pattern matches the given message. */
    public boolean matches(NodeId from, NodeId to, String messageType) {
        return (type == null || type.equalsIgnoreCase(messageType)) && links.matches(from, to);
    }

    @Override
    public String toString() {
        String what = type == null ? "any" : type;
        return links.equals(EVERYWHERE) ? what : what + " " + links;
    }
}
