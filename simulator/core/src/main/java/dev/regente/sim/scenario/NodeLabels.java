package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates between node ids, which the simulator uses internally, and labels, which are the node numbers that the
 * user writes and reads. Usually the two are the same. Textbooks count nodes from 0, but the library's wire and storage
 * formats use 0 for "no node". In a scenario that counts from 0, every id is therefore one higher than its label.
 * Every algorithm elects the highest id. In a scenario in which the smallest wins, the ids are therefore in the reverse
 * order of the labels.
 *
 * @param shift the id of the node with the label 0
 * @param reversed whether the ids fall as the labels rise
 */
public record NodeLabels(int shift, boolean reversed) {
    /** The translation for scenarios in which labels and ids are the same. */
    public static final NodeLabels SAME = new NodeLabels(0);

    /** The translation for scenarios that count nodes from 0. */
    public static final NodeLabels FROM_ZERO = new NodeLabels(1);

    /** The translation for scenarios in which the smallest label wins. */
    static final NodeLabels REVERSED = new NodeLabels(999_999_999, true);

    /** A word, which may contain digits, or a number. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z][A-Za-z0-9]*(?:-[A-Za-z0-9]+)*|[0-9]+");

    private static final String PROPOSITION = "[a-z][a-z-]* *\\([^()]*\\)";
    private static final Pattern PROPOSITIONS = Pattern.compile(PROPOSITION);
    private static final Pattern NODE_IN_WORDS = Pattern.compile("\\bnode [0-9]+\\b|from [0-9]+ to itself");

    private static final Pattern NODES_IN_OUTPUT = Pattern.compile(
            "\\{ (?:at|when): .* \\}|\\b[a-z][a-z-]*\\([^()]*\\)|\\b(?:n|node |leader at [^ ]+: )[0-9]{1,9}\\b");
    private static final Set<String> CLUSTER_KEYS = Set.of("ids", "down", "starters", "initial-leader");
    private static final Set<String> NODE_FIELDS = Set.of("finalLeader", "node", "leader", "ids", "gone", "id");

    /** Creates a translation that keeps the order: each id is {@code shift} higher than its label. */
    public NodeLabels(int shift) {
        this(shift, false);
    }

    /** Returns the labels of a scenario. */
    public static NodeLabels of(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        return cluster.smallestWins() ? REVERSED : cluster.fromZero() ? FROM_ZERO : SAME;
    }

    private int toLabel(int id) {
        return reversed ? shift - id : id - shift;
    }

    private int toId(int label) {
        return reversed ? shift - label : label + shift;
    }

    /** Returns the label of a node. */
    public int labelOf(NodeId node) {
        return toLabel(node.number());
    }

    /** Returns the node with the given label. */
    public NodeId nodeWithLabel(int label) {
        return NodeId.of(toId(label));
    }

    /**
     * Replaces labels by ids in a property that the user wrote. For example, if nodes are counted from 0, {@code not
     * leads(0)} becomes {@code not leads(1)}.
     */
    public String convertPropertyToIds(String written) {
        return equals(SAME) ? written : mapPropositions(written, this::toId);
    }

    // ------------------------------------------------------------------ output

    /**
     * Replaces ids by labels in a line of simulator output. Ids are recognized in the forms {@code n3} and {@code node
     * 3}, in propositions such as {@code leads(3)}, and in faults written as YAML.
     */
    public String relabelText(String line) {
        return equals(SAME) ? line : replaceMatches(NODES_IN_OUTPUT, line, this::relabelMention);
    }

    private String relabelMention(String text) {
        if (text.startsWith("{")) {
            return YamlTree.parse("a fault", text)
                    .mapScalars(List.of("faults"), (path, value) -> mapScenarioValue(path, value, this::toLabel))
                    .toFlowStyle();
        } else if (text.endsWith(")")) {
            int open = text.indexOf('(') + 1;
            return Proposition.names().contains(text.substring(0, open - 1))
                    ? mapPropositions(text, this::toLabel)
                    : text.substring(0, open) + relabelText(text.substring(open));
        }
        int digits = Math.max(1, text.lastIndexOf(' ') + 1);
        return text.substring(0, digits) + mapNumbers(text.substring(digits), this::toLabel);
    }

    /** Replaces ids by labels in a text whose numbers are all node ids, such as a list or a link. */
    public String relabelNumbers(String text) {
        return mapNumbers(text, this::toLabel);
    }

    /**
     * Replaces ids by labels in one value from the saved state of a node. {@code path} locates the value in the state,
     * for example {@code pending[0].ids}. The value is changed only if the last name in the path is a field that holds
     * node ids.
     */
    public String relabelStateValue(String path, String value) {
        String field = path.substring(path.lastIndexOf('.') + 1);
        return value != null && !value.equals("0") && NODE_FIELDS.contains(field)
                ? mapNumbers(value, this::toLabel)
                : value;
    }

    /** Replaces ids by labels in a report. The scenario's name is left alone, because the user wrote it. */
    public Map<String, Object> relabelReport(Map<?, ?> report) {
        Map<String, Object> shown = new LinkedHashMap<>();
        report.forEach((key, value) -> shown.put(key.toString(), relabelReportValue(key.toString(), value)));
        return shown;
    }

    private Object relabelReportValue(String key, Object value) {
        if (equals(SAME) || key.equals("name")) {
            return value;
        } else if (value instanceof Map<?, ?> map) {
            return relabelReport(map);
        } else if (value instanceof List<?> list) {
            List<Object> shown = new ArrayList<>();
            list.forEach(each -> shown.add(relabelReportValue(key, each)));
            return shown;
        } else if (value instanceof Integer id && NODE_FIELDS.contains(key)) {
            return toLabel(id);
        }
        return value instanceof String line ? relabelText(line) : value;
    }

    /** Replaces ids by labels in an error message about a scenario. */
    String relabelErrorMessage(String message) {
        return replaceMatches(NODE_IN_WORDS, message, words -> mapNumbers(words, this::toLabel));
    }

    // ------------------------------------------------------------------ scenario files

    /** Returns a scenario file with ids in place of its labels. */
    YamlTree toIds(YamlTree scenario) {
        return scenario.mapScalars(List.of(), (path, text) -> mapScenarioValue(path, text, this::toId));
    }

    /** Returns a scenario file with labels in place of its ids. */
    YamlTree toLabels(YamlTree scenario) {
        return scenario.mapScalars(List.of(), (path, text) -> mapScenarioValue(path, text, this::toLabel));
    }

    /**
     * Applies {@code by} to every node id in a value or key of a scenario file. {@code path} lists the enclosing keys,
     * which determine where node ids can occur.
     */
    private static String mapScenarioValue(List<String> path, String text, IntUnaryOperator by) {
        if (path.size() < 2) {
            return text;
        }
        String key = path.get(1);
        return switch (path.get(0)) {
            case "cluster" -> CLUSTER_KEYS.contains(key) ? mapNumbers(text, by) : text;
            case "faults" -> FaultFormat.holdsNodeIds(key) ? mapNumbers(text, by) : mapPropositions(text, by);
            case "stop" -> mapPropositions(text, by);
            case "expect" ->
                path.get(path.size() - 2).equals("leader-at") ? mapNumbers(text, by) : mapPropositions(text, by);
            case "network" ->
                path.size() == 3 && (key.equals("regions") || path.get(2).equals("links"))
                        ? mapNumbers(text, by)
                        : text;
            default -> text;
        };
    }

    private static String mapPropositions(String text, IntUnaryOperator by) {
        return replaceMatches(
                PROPOSITIONS, text, each -> Proposition.mapNodeArguments(each, nodes -> mapNumbers(nodes, by)));
    }

    private static String mapNumbers(String text, IntUnaryOperator by) {
        return replaceMatches(
                TOKEN,
                text,
                token ->
                        token.matches("[0-9]{1,9}") ? Integer.toString(by.applyAsInt(Integer.parseInt(token))) : token);
    }

    private static String replaceMatches(Pattern pattern, String text, UnaryOperator<String> replacement) {
        StringBuilder out = new StringBuilder();
        Matcher found = pattern.matcher(text);
        int done = 0;
        while (found.find()) {
            out.append(text, done, found.start()).append(replacement.apply(found.group()));
            done = found.end();
        }
        return out.append(text, done, text.length()).toString();
    }
}
