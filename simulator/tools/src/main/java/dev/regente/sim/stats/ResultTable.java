package dev.regente.sim.stats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A table that can be written as CSV, JSON Lines, Markdown or LaTeX. Cells hold strings, integers, floating-point
 * numbers or null.
 */
public final class ResultTable {
    private static final Pattern FORMULA = Pattern.compile("\\s*+[=+\\-@]|[\\t\\r]");
    private static final Pattern NUMBER = Pattern.compile("[-+]([0-9.]++([eE][-+]?[0-9]++)?%?|Infinity)?");

    private final List<String> columns;
    private final List<List<Object>> rows = new ArrayList<>();

    /** Creates an empty table with the given column names. */
    public ResultTable(String... columns) {
        this.columns = List.of(columns);
    }

    /**
     * Adds a row.
     *
     * @throws IllegalArgumentException if the number of values differs from the number of columns
     */
    public ResultTable addRow(Object... values) {
        if (values.length != columns.size()) {
            throw new IllegalArgumentException(
                    "a row needs one value for each of the columns " + columns + ", but has " + values.length);
        }
        rows.add(Arrays.asList(values.clone()));
        return this;
    }

    /**
     * Returns a copy with one more column, which has the given value in every row. Returns this table if the value is
     * null.
     */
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

    /** Returns the number of rows. */
    public int rowCount() {
        return rows.size();
    }

    private static String formatCell(Object value) {
        if (value == null) {
            return "";
        }
        return value instanceof Double number ? NumberFormatting.formatPlain(number) : value.toString();
    }

    /** Returns CSV (RFC 4180) with a header; lines end in a line feed. */
    public String toCsv() {
        return formatCsvLine(columns)
                + rows.stream().map(ResultTable::formatCsvLine).collect(Collectors.joining());
    }

    /**
     * Formats one line of CSV, including its line feed. Text that a spreadsheet would interpret as a formula is
     * prefixed with an apostrophe.
     */
    public static String formatCsvLine(List<?> values) {
        StringWriter line = new StringWriter();
        CsvWriter.builder()
                .lineDelimiter(LineDelimiter.LF)
                .bufferSize(0)
                .build(line)
                .writeRecord(values.stream().map(ResultTable::escapeFormula).toList());
        return line.toString();
    }

    private static String escapeFormula(Object value) {
        String text = formatCell(value);
        return FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches() ? "'" + text : text;
    }

    /** Returns one JSON object per row, each on a line. */
    public String toJsonLines() {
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

    /**
     * Returns a LaTeX table that needs no additional package. The first column is left-aligned, and the others are
     * right-aligned.
     */
    public String toLatex() {
        return "\\begin{tabular}{l" + "r".repeat(columns.size() - 1) + "}\n\\hline\n" + formatLatexRow(columns)
                + "\\hline\n"
                + rows.stream().map(ResultTable::formatLatexRow).collect(Collectors.joining())
                + "\\hline\n\\end{tabular}\n";
    }

    private static String formatLatexRow(List<?> values) {
        return values.stream()
                .map(value -> formatCell(value)
                        .replace("\\", "\\textbackslash ")
                        .replaceAll("[{}$&#_%]", "\\\\$0")
                        .replaceAll("[~^]", "\\\\$0{}"))
                .collect(Collectors.joining(" & ", "", " \\\\\n"));
    }

    /** Returns a Markdown table. */
    public String toMarkdown() {
        return formatMarkdownRow(columns)
                + "|---".repeat(columns.size())
                + "|\n"
                + rows.stream().map(ResultTable::formatMarkdownRow).collect(Collectors.joining());
    }

    private static String formatMarkdownRow(List<?> values) {
        return values.stream()
                .map(value -> formatCell(value).replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
