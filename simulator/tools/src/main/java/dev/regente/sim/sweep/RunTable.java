package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.regente.sim.stats.Axis;
import dev.regente.sim.stats.ResultTable;
import dev.regente.sim.stats.RunSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the runs of a sweep to a CSV table for statistics programs, with one line per run, including failed ones.
 * Nested values become columns with dotted names, and missing values are empty. A message type that a run did not send
 * is counted as 0, so that the mean of a column covers all runs. A setting with a unit gets a second, numeric column
 * whose name ends in the unit.
 *
 * <p>Pass all rows to {@link #add} first, because a row has only the message types that its run sent.
 */
final class RunTable {
    private static final String POINT = "point.";
    private static final String COUNTS = "messages.";
    // keeps fractions as they are written, because versions of the JDK print them differently
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /** The columns of each field of a row, so that columns of the same field are neighbours. */
    private final Map<String, Set<String>> columns = new LinkedHashMap<>();

    private final Map<String, Set<String>> settings = new LinkedHashMap<>();
    private final Map<String, Axis> axes = new LinkedHashMap<>();

    /** Adds the columns of a row. */
    void add(String json) throws IOException {
        cells(json).forEach((column, value) -> {
            columns.computeIfAbsent(column.split("\\.")[0], field -> new LinkedHashSet<>())
                    .add(column);
            if (column.startsWith(POINT)) {
                settings.computeIfAbsent(column, setting -> new LinkedHashSet<>())
                        .add(value);
            }
        });
    }

    /** Returns the line with the names of the columns. */
    String header() {
        settings.forEach((setting, values) -> axes.put(setting, Axis.of(setting, values)));
        List<String> names = new ArrayList<>();
        columns.values().forEach(names::addAll);
        axes.values().stream()
                .filter(axis -> axis.unit() != Axis.Unit.NONE)
                .forEach(axis -> names.add(
                        names.indexOf(axis.name()) + 1,
                        axis.name() + axis.unit().suffix()));
        return ResultTable.csv(names);
    }

    /** Returns the line of a row. */
    String line(String json) throws IOException {
        Map<String, String> cells = cells(json);
        List<Object> line = new ArrayList<>();
        columns.values()
                .forEach(field -> field.forEach(column -> {
                    String value = cells.getOrDefault(column, column.startsWith(COUNTS) ? "0" : "");
                    line.add(value);
                    Axis axis = axes.get(column);
                    if (axis != null && axis.unit() != Axis.Unit.NONE) {
                        line.add(axis.places().get(value));
                    }
                }));
        return ResultTable.csv(line);
    }

    private static Map<String, String> cells(String json) throws IOException {
        Map<String, String> cells = new LinkedHashMap<>();
        collect("", JSON.readTree(json), cells);
        return cells;
    }

    private static void collect(String prefix, JsonNode object, Map<String, String> cells) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            String name = prefix + field.getKey();
            if (value.isObject()) {
                collect(name + ".", value, cells);
            } else {
                String text = value.isBigDecimal() ? value.decimalValue().toPlainString() : value.asText();
                cells.put(name, value.isNull() ? "" : prefix.equals(POINT) ? RunSummary.withoutQuotes(text) : text);
            }
        }
    }
}
