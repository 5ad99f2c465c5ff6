package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.regente.sim.stats.ResultTable;
import dev.regente.sim.stats.SweepAxisPositions;
import dev.regente.sim.stats.SweepSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the results of a {@linkplain dev.regente.sim.sweep sweep} to a CSV table for statistics programs. The table
 * has one line per run, including failed runs. Nested values become columns with dotted names, and missing values are
 * empty. A message type that a run did not send is counted as 0, so that the mean of a column covers all runs. A
 * setting whose values have a unit, such as {@code 5ms}, gets a second column with the plain numbers; that column's
 * name ends in the unit, such as {@code Millis}.
 *
 * <p>Pass all rows to {@link #registerColumns} first, because the columns vary: each run's JSON row has counts only for
 * the message types that the run sent.
 */
final class SweepCsvTable {
    private static final String POINT = "point.";
    private static final String COUNTS = "messages.";
    // Keep floating-point numbers exactly as written, because different JDK versions format doubles differently.
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /**
     * The column names, grouped by the top-level JSON field that they come from, so that related columns are adjacent.
     */
    private final Map<String, Set<String>> columns = new LinkedHashMap<>();

    private final Map<String, Set<String>> settings = new LinkedHashMap<>();
    private final Map<String, SweepAxisPositions> axes = new LinkedHashMap<>();

    /** Registers the columns that a run's JSON row contains. */
    void registerColumns(String json) throws IOException {
        parseCells(json).forEach((column, value) -> {
            columns.computeIfAbsent(column.split("\\.")[0], field -> new LinkedHashSet<>())
                    .add(column);
            if (column.startsWith(POINT) && !value.isEmpty()) {
                settings.computeIfAbsent(column, setting -> new LinkedHashSet<>())
                        .add(value);
            }
        });
    }

    /** Returns the line with the names of the columns. */
    String formatHeader() {
        settings.forEach((setting, values) -> axes.put(setting, SweepAxisPositions.of(setting, values)));
        List<String> names = new ArrayList<>();
        columns.values().forEach(names::addAll);
        axes.values().stream()
                .filter(axis -> axis.unit() != SweepAxisPositions.Unit.NONE)
                .forEach(axis -> names.add(
                        names.indexOf(axis.name()) + 1,
                        axis.name() + axis.unit().suffix()));
        return ResultTable.formatCsvLine(names);
    }

    /** Formats a run's JSON row as a line of CSV. */
    String formatLine(String json) throws IOException {
        Map<String, String> cells = parseCells(json);
        List<Object> line = new ArrayList<>();
        columns.values()
                .forEach(field -> field.forEach(column -> {
                    String value = cells.getOrDefault(column, column.startsWith(COUNTS) ? "0" : "");
                    line.add(value);
                    SweepAxisPositions axis = axes.get(column);
                    if (axis != null && axis.unit() != SweepAxisPositions.Unit.NONE) {
                        line.add(axis.places().get(value));
                    }
                }));
        return ResultTable.formatCsvLine(line);
    }

    private static Map<String, String> parseCells(String json) throws IOException {
        Map<String, String> cells = new LinkedHashMap<>();
        collectCells("", JSON.readTree(json), cells);
        return cells;
    }

    private static void collectCells(String prefix, JsonNode object, Map<String, String> cells) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            String name = prefix + field.getKey();
            if (value.isObject()) {
                collectCells(name + ".", value, cells);
            } else if (!value.isArray()) {
                String text = value.isBigDecimal() ? value.decimalValue().toPlainString() : value.asText();
                cells.put(name, value.isNull() ? "" : prefix.equals(POINT) ? SweepSummary.stripQuotes(text) : text);
            }
        }
    }
}
