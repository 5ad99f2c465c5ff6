package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The configuration of one node's kernel (a protocol state machine): the node's position in the cluster, its timeouts,
 * and the scenario's custom settings. A kernel class that a scenario names with {@code class:...} must have a public
 * constructor whose only parameter is a {@code Setting}.
 *
 * @param self this node
 * @param nodes all nodes that take part, in the order in which the scenario lists them. In a ring, messages travel in
 *     this order. The list is unmodifiable, and shared by all kernels of a run
 * @param index the index of this node in {@code nodes}, from 0
 * @param starts whether this node begins an election as soon as its process starts
 * @param restarted whether this node has run before and is now restarting
 * @param initialLeader the node that all nodes accept as the leader at time 0, or null
 * @param timeoutNanos how long to wait for an answer from a node before assuming that it has crashed
 * @param heartbeatNanos the interval between heartbeats; 0 if heartbeats are off
 * @param settings the entries of {@code cluster.settings} in the scenario, by name. Each value is text; a list looks
 *     like {@code [a, b]}. Methods such as {@link #number} convert the text
 * @param neighbours the nodes to which this node has a link, in the order of {@code nodes}; pass null if it has a link
 *     to all other nodes
 */
public record Setting(
        NodeId self,
        List<NodeId> nodes,
        int index,
        boolean starts,
        boolean restarted,
        NodeId initialLeader,
        long timeoutNanos,
        long heartbeatNanos,
        Map<String, String> settings,
        List<NodeId> neighbours) {
    /** Matches one item of a single-line list: either quoted, with backslash escapes, or unquoted. */
    private static final Pattern ITEM = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|[^\", ][^\",]*");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    /** Checks that {@code index} is the position of {@code self} in {@code nodes}. */
    public Setting {
        if (!nodes.get(index).equals(self)) {
            throw new IllegalArgumentException("node " + self + " is not at index " + index + " of " + nodes);
        }
    }

    /** Creates a setting for a fully connected network. */
    public Setting(
            NodeId self,
            List<NodeId> nodes,
            int index,
            boolean starts,
            boolean restarted,
            NodeId initialLeader,
            long timeoutNanos,
            long heartbeatNanos,
            Map<String, String> settings) {
        this(
                self,
                nodes,
                index,
                starts,
                restarted,
                initialLeader,
                timeoutNanos,
                heartbeatNanos,
                settings,
                null); // means all other nodes; a list per node would not fit into memory in a huge cluster
    }

    /**
     * Returns the duration with the given name in {@code cluster.settings}, such as {@code 5ms}.
     *
     * @param otherwise the result if the scenario does not set it
     * @throws ScenarioException if it is not a duration
     */
    public long nanos(String name, long otherwise) {
        return parseSettingOrDefault(name, otherwise, Units::parseNanos);
    }

    /**
     * Returns the whole number with the given name in {@code cluster.settings}.
     *
     * @param otherwise the result if the scenario does not set it
     * @throws ScenarioException if it is not a whole number
     */
    public long number(String name, long otherwise) {
        return parseSettingOrDefault(name, otherwise, Long::valueOf);
    }

    /**
     * Returns the number with the given name in {@code cluster.settings}, such as {@code 0.25}, {@code 1e-3} or
     * {@code 25%}.
     *
     * @param otherwise the result if the scenario does not set it
     * @throws ScenarioException if it is not a number
     */
    public double real(String name, double otherwise) {
        return parseSettingOrDefault(name, otherwise, Setting::parseReal);
    }

    /**
     * Returns the boolean with the given name in {@code cluster.settings}, {@code true} or {@code false}.
     *
     * @param otherwise the result if the scenario does not set it
     * @throws ScenarioException if the value is neither of these
     */
    public boolean flag(String name, boolean otherwise) {
        return parseSettingOrDefault(name, otherwise, text -> {
            if (!text.equals("true") && !text.equals("false")) {
                throw new IllegalArgumentException("\"" + text + "\" is neither true nor false");
            }
            return text.equals("true");
        });
    }

    /**
     * Returns the text with the given name in {@code cluster.settings}.
     *
     * @param otherwise the result if the scenario does not set it
     */
    public String text(String name, String otherwise) {
        return parseSettingOrDefault(name, otherwise, text -> text);
    }

    /**
     * Returns the list with the given name in {@code cluster.settings}; a single value counts as a list with one item.
     * The list is empty if the scenario does not set it.
     *
     * @param item converts an item, such as {@code Units::nanos} or {@code Long::valueOf}; it throws {@code
     *     IllegalArgumentException} for an invalid item
     * @throws ScenarioException if an item is invalid
     */
    public <T> List<T> list(String name, Function<String, T> item) {
        String text = settings.getOrDefault(name, "[]");
        if (!text.startsWith("[") || !text.endsWith("]")) {
            return List.of(convert(name, text, item));
        }
        List<T> items = new ArrayList<>();
        Matcher each = ITEM.matcher(text.substring(1, text.length() - 1));
        while (each.find()) {
            String quoted = each.group(1);
            items.add(convert(
                    name, quoted == null ? each.group() : ESCAPE.matcher(quoted).replaceAll("$1"), item));
        }
        return List.copyOf(items);
    }

    /**
     * Checks that {@code cluster.settings} has only the {@code known} names, so that a misspelt name does not silently
     * leave the default in effect.
     *
     * @throws ScenarioException if a setting has another name
     */
    public void only(String... known) {
        for (String name : settings.keySet()) {
            if (!List.of(known).contains(name)) {
                throw new ScenarioException(
                        "cluster.settings: unknown setting \"" + name + "\"; known settings of this algorithm: "
                                + (known.length == 0 ? "none" : String.join(", ", known)));
            }
        }
    }

    private <T> T parseSettingOrDefault(String name, T otherwise, Function<String, T> parse) {
        String text = settings.get(name);
        return text == null ? otherwise : convert(name, text, parse);
    }

    private static <T> T convert(String name, String text, Function<String, T> parse) {
        try {
            return parse.apply(text);
        } catch (NumberFormatException e) {
            throw new ScenarioException("cluster.settings." + name + ": \"" + text + "\" is not a whole number");
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("cluster.settings." + name + ": " + e.getMessage());
        }
    }

    private static double parseReal(String text) {
        boolean share = text.endsWith("%");
        String number = share ? text.substring(0, text.length() - 1) : text;
        if (!number.matches("[+-]?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]{1,3})?")) {
            throw new IllegalArgumentException("\"" + text + "\" is not a number; write a value like 0.25 or 25%");
        }
        return Double.parseDouble(number) / (share ? 100 : 1);
    }

    /** Returns the nodes to which this node has a link, in the order of {@code nodes}. */
    @Override
    public List<NodeId> neighbours() {
        return neighbours == null ? others() : neighbours;
    }

    /** Returns how many nodes take part. */
    public int size() {
        return nodes.size();
    }

    /** Returns all nodes except this one, in the order of {@code nodes}. */
    public List<NodeId> others() {
        return nodes.stream().filter(node -> !node.equals(self)).toList();
    }

    /** Returns the nodes with a higher id, lowest first. */
    public List<NodeId> higher() {
        return nodes.stream().filter(node -> node.compareTo(self) > 0).sorted().toList();
    }

    /** Returns the nodes with a lower id, lowest first. */
    public List<NodeId> lower() {
        return nodes.stream().filter(node -> node.compareTo(self) < 0).sorted().toList();
    }

    /**
     * Returns the node that is {@code places} positions ahead of this node on the ring, or behind it if the number is
     * negative.
     */
    public NodeId ahead(int places) {
        return nodes.get(Math.floorMod(index + places, nodes.size()));
    }
}
