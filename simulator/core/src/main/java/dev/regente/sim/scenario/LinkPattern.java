package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A pattern that selects network links between simulated nodes: one-way {@code 3->4}, {@code any->5}, {@code 5->any},
 * or both directions {@code 3--4}, {@code any--5}. In a fault, either end may be {@code leader}.
 *
 * @param from the sending node, or null for any node
 * @param to the receiving node, or null for any node
 * @param bothWays whether the pattern matches the opposite direction too
 */
public record LinkPattern(NodeId from, NodeId to, boolean bothWays) {
    /** Stands for the word {@code leader} until the fault begins. No link can name a node with so many digits. */
    static final NodeId LEADER = NodeId.of(Integer.MAX_VALUE);

    private static final Pattern FORM =
            Pattern.compile("([0-9]{1,9}|any|leader)\\s*(->|--)\\s*([0-9]{1,9}|any|leader)");

    /** Returns a pattern that matches all links of the given node. */
    public static LinkPattern ofNode(NodeId node) {
        return new LinkPattern(null, node, true);
    }

    /**
     * Returns a pattern for a random link between two of {@code nodes}. If there is only one node, the pattern matches
     * all links of that node.
     */
    public static LinkPattern draw(List<NodeId> nodes, boolean bothWays, Choices.Stream choices) {
        NodeId from = nodes.get(choices.choose(nodes.size()));
        List<NodeId> others = nodes.stream().filter(id -> !id.equals(from)).toList();
        return new LinkPattern(from, others.isEmpty() ? null : others.get(choices.choose(others.size())), bothWays);
    }

    /** Parses a pattern such as {@code 3->4} or {@code any--5}. */
    public static LinkPattern parse(String text) {
        LinkPattern links = parseOfFault(text);
        if (links.namesLeader()) {
            throw new IllegalArgumentException(
                    "only the link of a fault can name the leader; write a node's id in \"" + text + "\"");
        }
        return links;
    }

    /** Like {@link #parse}, but also accepts a pattern such as {@code leader--any}. */
    static LinkPattern parseOfFault(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a valid link; write 3->4, any->4, 3->any or, for both directions, 3--4");
        }
        NodeId from = parseEndpoint(matcher.group(1));
        NodeId to = parseEndpoint(matcher.group(3));
        if (from != null && from.equals(to)) {
            throw new IllegalArgumentException("a link must connect two different nodes; it cannot go from "
                    + formatEndpoint(from) + " to itself");
        }
        return new LinkPattern(from, to, matcher.group(2).equals("--"));
    }

    private static NodeId parseEndpoint(String text) {
        return text.equals("any") ? null : text.equals("leader") ? LEADER : NodeId.of(Integer.parseInt(text));
    }

    private static String formatEndpoint(NodeId node) {
        return node == null ? "any" : node.equals(LEADER) ? "leader" : "" + node.number();
    }

    boolean namesLeader() {
        return LEADER.equals(from) || LEADER.equals(to);
    }

    /** Returns this pattern with the given node in place of the word {@code leader}. */
    public LinkPattern withLeader(NodeId leader) {
        return new LinkPattern(LEADER.equals(from) ? leader : from, LEADER.equals(to) ? leader : to, bothWays);
    }

    /** Returns whether the pattern matches the link from {@code sender} to {@code receiver}. */
    public boolean matches(NodeId sender, NodeId receiver) {
        return matchesOneWay(sender, receiver) || (bothWays && matchesOneWay(receiver, sender));
    }

    private boolean matchesOneWay(NodeId sender, NodeId receiver) {
        return (from == null || from.equals(sender)) && (to == null || to.equals(receiver));
    }

    /**
     * Returns the nodes that the pattern mentions by their ids: both nodes for {@code 3->4}, and only node 5 for {@code
     * any->5}.
     */
    public List<NodeId> named() {
        return Stream.of(from, to)
                .filter(node -> node != null && !node.equals(LEADER))
                .toList();
    }

    @Override
    public String toString() {
        return formatEndpoint(from) + (bothWays ? "--" : "->") + formatEndpoint(to);
    }
}
