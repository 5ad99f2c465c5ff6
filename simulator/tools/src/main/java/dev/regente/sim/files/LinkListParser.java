package dev.regente.sim.files;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Topology;
import dev.regente.sim.files.CellSplitter.Row;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Parses a file that lists the links of a network, with two node numbers per line. The numbers may be separated by
 * spaces, a tab, a comma, a semicolon or hyphens. If the file has columns with headings such as Source and Target, the
 * nodes are taken from those columns, and otherwise from the first two columns. Other columns, comments and duplicate
 * links are ignored. If the file numbers nodes from 0, all numbers are increased by one, because node ids start at 1.
 */
final class LinkListParser {
    private static final Pattern COMMENT = Pattern.compile("(?:#|%|//).*|[,;]*");
    private static final Pattern ANY_SEPARATOR = Pattern.compile("(?<!\\s)\\s*+(?:--|->|[,;])\\s*+|\\s++");
    private static final Pattern NODE = Pattern.compile("[0-9]{1,9}");
    private static final Pattern SOURCE = createHeadingPattern("source|src|from|start|tail|origin|origem|de", "1|a|u");
    private static final Pattern TARGET =
            createHeadingPattern("target|dst|dest|destination|to|end|head|destino|para", "2|b|v");
    private static final Pattern ROW_NUMBER =
            Pattern.compile("(?iu)((edge|link|aresta)[ _-]?)?(id|index|índice|nr?\\.?|nº|no\\.?)?");

    private final String name;
    private boolean fromZero;

    LinkListParser(String name) {
        this.name = name;
    }

    /**
     * Creates a pattern that matches column headings such as {@code from}, {@code FromNodeId}, {@code node_1} and the
     * Portuguese {@code nó de origem}.
     */
    private static Pattern createHeadingPattern(String words, String ends) {
        String node = "(node|vertex|nó|no|id)";
        return Pattern.compile("(?iu)(" + node + "[ _.-]?(de )?)?(" + words + ")([ _.-]?" + node + "){0,2}|" + node
                + "[ _.-]?(" + ends + ")");
    }

    List<Topology.Link> parse(String text) {
        List<Row> rows = splitRows(text);
        int source = 0;
        int target = 1;
        if (!rows.isEmpty() && isHeader(rows.get(0).text())) {
            Row header = rows.remove(0);
            boolean named = findColumn(header, SOURCE) >= 0 && findColumn(header, TARGET) >= 0;
            if (named) {
                source = findColumn(header, SOURCE);
                target = findColumn(header, TARGET);
            }
            rejectAmbiguousFirstColumn(header, named, rows);
        }
        if (rows.isEmpty()) {
            throw new ScenarioException(name + " has no links; write two node numbers on each line, like 1,2");
        }
        List<int[]> pairs = new ArrayList<>();
        for (Row row : rows) {
            pairs.add(parsePair(row, row.cell(source), row.cell(target)));
        }
        int more = fromZero ? 1 : 0;
        Set<Topology.Link> links = new LinkedHashSet<>();
        for (int[] pair : pairs) {
            links.add(new Topology.Link(
                    NodeId.of(Math.min(pair[0], pair[1]) + more), NodeId.of(Math.max(pair[0], pair[1]) + more)));
        }
        return List.copyOf(links);
    }

    private static boolean isHeader(String line) {
        return !line.matches("\"?[0-9].*");
    }

    /**
     * Splits the text into rows of cells. Normally any of the supported separators splits a line. But if the header
     * uses a tab, semicolon or comma, each line that contains this character is split only there, so that cells may be
     * empty or contain spaces.
     */
    private static List<Row> splitRows(String text) {
        List<Row> rows = new ArrayList<>();
        Pattern ofHeader = ANY_SEPARATOR;
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            String stripped = line.strip();
            if (COMMENT.matcher(stripped).matches()) {
                continue;
            }
            if (rows.isEmpty() && isHeader(stripped)) {
                ofHeader = List.of("\t", ";", ",").stream()
                        .filter(line::contains)
                        .findFirst()
                        .map(Pattern::compile)
                        .orElse(ANY_SEPARATOR);
            }
            boolean inColumns =
                    !ofHeader.equals(ANY_SEPARATOR) && ofHeader.matcher(line).find();
            rows.add(new Row(
                    number,
                    stripped,
                    inColumns ? CellSplitter.split(line, ofHeader) : CellSplitter.split(stripped, ANY_SEPARATOR)));
        }
        return rows;
    }

    private static int findColumn(Row header, Pattern heading) {
        return IntStream.range(0, header.cells().size())
                .filter(i -> heading.matcher(header.cell(i)).matches())
                .findFirst()
                .orElse(-1);
    }

    /**
     * Rejects a table whose first column could be either a node or a row number, unless the headings identify the node
     * columns.
     */
    private void rejectAmbiguousFirstColumn(Row header, boolean named, List<Row> rows) {
        if (rows.isEmpty()
                || !rows.stream().allMatch(row -> NODE.matcher(row.cell(2)).matches())) {
            return;
        }
        boolean counts = CellSplitter.isRowNumbering(
                rows.stream().map(row -> row.cell(0)).toList());
        // The statistics language R exports a first column of row names that has no heading.
        boolean unheaded = rows.get(0).cells().size() > header.cells().size();
        if (named
                ? counts && unheaded
                : counts || ROW_NUMBER.matcher(header.cell(0)).matches()) {
            throw createError(
                    header.line(),
                    "cannot tell whether the first column holds node numbers or row numbers; give each column a"
                            + " heading, and name the node columns Source and Target");
        }
    }

    private int[] parsePair(Row row, String source, String target) {
        if (!NODE.matcher(source).matches() || !NODE.matcher(target).matches()) {
            throw createError(
                    row.line(),
                    "\"" + LatencyFileParser.abbreviate(row.text())
                            + "\" is not a link; write two node numbers, like 1,2");
        }
        int one = Integer.parseInt(source);
        int other = Integer.parseInt(target);
        if (one == other) {
            throw createError(row.line(), "a link from node " + one + " to itself; remove this line");
        }
        fromZero |= one == 0 || other == 0;
        return new int[] {one, other};
    }

    private ScenarioException createError(int line, String what) {
        return ScenarioException.at(name, line, 0, what);
    }

    String summarize(List<Topology.Link> links) {
        int nodes = links.stream().mapToInt(link -> link.other().number()).max().orElse(0);
        return links.size() + " links between " + nodes + " nodes"
                + (fromZero ? "; the file numbers nodes from 0, so 1 was added to each number" : "");
    }
}
