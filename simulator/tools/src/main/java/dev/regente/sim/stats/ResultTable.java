package dev.regente.sim.stats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A table that can be written as CSV, JSON Lines, Markdown or LaTeX. Values are texts, integers, fractions or null. */
public final class ResultTable {
    private static final Pattern FORMULA = Pattern.compile("\\s*+[=+\\-@]|[\\t\\r]");
    private static final Pattern NUMBER = Pattern.compile("[-+]([0-9.]++([eE][-+]?[0-9]++)?%?|Infinity)?");

    private final List<String> columns;
    private final List<List<Object>> rows = new ArrayList<>();

    /** Creates an empty table with these columns. */
    public ResultTable(String... columns) {
        this.columns = List.of(columns);
    }

    /**
     * Adds a row.
     *
     * @throws IllegalArgumentException if the number of values is not that of the columns
     */
    public ResultTable row(Object... values) {
        if (values.length != columns.size()) {
            throw new IllegalArgumentException(values.length + " values for the columns " + columns);
        }
        rows.add(Arrays.asList(values.clone()));
        return this;
    }

    /** Returns the table with one more column, which has this value in every row; unchanged if the value is null. */
    public ResultTable withColumn(String name, String value) {
        if (value == null) {
            return this;
        }
        List<String> more = new ArrayList<>(columns);
        more.add(name);
        ResultTable table = new ResultTable(more.toArray(String[]::new));
        for (List<Object> row : rows) {
            List<Object> longer = new ArrayList<>(row);
            longer.add(value);
            table.rows.add(longer);
        }
        return table;
    }

    /** The number of rows. */
    public int size() {
        return rows.size();
    }

    private static String text(Object value) {
        if (value == null) {
            return "";
        }
        return value instanceof Double number ? Numbers.plain(number) : value.toString();
    }

    /** Returns CSV (RFC 4180) with a header; lines end in a line feed. */
    public String csv() {
        return csv(columns) + rows.stream().map(ResultTable::csv).collect(Collectors.joining());
    }

    /**
     * Returns one line of CSV, with its line feed. Text that a spreadsheet would take for a formula gets an apostrophe.
     */
    public static String csv(List<?> values) {
        return values.stream().map(ResultTable::quoted).collect(Collectors.joining(",", "", "\n"));
    }

    private static String quoted(Object value) {
        String text = text(value);
        if (FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches()) {
            text = "'" + text;
        }
        boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
        return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    /** Returns one JSON object per row, each on a line. */
    public String jsonLines() {
        StringBuilder out = new StringBuilder();
        for (List<Object> row : rows) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (int i = 0; i < columns.size(); i++) {
                object.putPOJO(columns.get(i), row.get(i));
            }
            out.append(object).append('\n');
        }
        return out.toString();
    }

    /** Returns a LaTeX table, which needs no package. Its first column is text. */
    public String latex() {
        return "\\begin{tabular}{l" + "r".repeat(columns.size() - 1) + "}\n\\hline\n" + latex(columns) + "\\hline\n"
                + rows.stream().map(ResultTable::latex).collect(Collectors.joining())
                + "\\hline\n\\end{tabular}\n";
    }

    private static String latex(List<?> values) {
        return values.stream()
                .map(value -> text(value)
                        .replace("\\", "\\textbackslash ")
                        .replaceAll("[{}$&#_%]", "\\\\$0")
                        .replaceAll("[~^]", "\\\\$0{}"))
                .collect(Collectors.joining(" & ", "", " \\\\\n"));
    }

    /** Returns a Markdown table. */
    public String markdown() {
        return markdown(columns)
                + "|---".repeat(columns.size())
                + "|\n"
                + rows.stream().map(ResultTable::markdown).collect(Collectors.joining());
    }

    private static String markdown(List<?> values) {
        return values.stream()
                .map(value -> text(value).replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
