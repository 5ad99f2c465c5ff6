package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Answers.Meaning;
import dev.regente.sales.table.Cache;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies the meanings that the user gave to values. Not thread-safe. */
final class ValueAnswers {
    private final Map<Integer, Map<String, Meaning>> byColumn = new HashMap<>();
    private final Set<Integer> coveredColumns = new HashSet<>();
    private final Cache<String> keys = new Cache<>(Answers::key);
    private final Cache<ValueCategory> senses = new Cache<>(ValueCategory::of);

    ValueAnswers(Columns columns, Answers answers) {
        Map<String, Integer> indexes = new HashMap<>();
        for (Answers.Value value : answers.values()) {
            int index = indexes.computeIfAbsent(value.column(), label -> Labels.find(columns.header(), label));
            byColumn.computeIfAbsent(index, any -> new HashMap<>()).put(value.value(), value.meaning());
            if (sense(value.value()) != ValueCategory.NOTHING && !ClosingLines.speaksOfClosing(value.value())) {
                coveredColumns.add(index);
            }
        }
    }

    /** Whether the user explained a value of this column. An answer about empty cells or closing lines says nothing about the others. */
    boolean covers(int column) {
        return coveredColumns.contains(column);
    }

    ValueCategory sense(String text) {
        return senses.apply(text);
    }

    /** Returns the meaning of a value; null if the user gave none. */
    Meaning meaning(int column, String text) {
        Map<String, Meaning> meanings = byColumn.get(column);
        if (meanings == null) {
            return null;
        }
        Meaning meaning = meanings.get(keys.apply(text));
        boolean isOther =
                meaning == null && (sense(text) == ValueCategory.UNKNOWN || sense(text) == ValueCategory.MOVEMENT);
        return isOther ? meanings.get(Answers.OTHER_VALUES) : meaning;
    }

    /** Returns the meaning of a line; null if the user gave none. */
    Meaning meaning(List<String> cells) {
        Meaning found = null;
        for (int column : byColumn.keySet()) {
            Meaning meaning = meaning(column, Columns.cell(cells, column));
            found = meaning != null && (found == null || meaning.compareTo(found) > 0) ? meaning : found;
        }
        return found;
    }

    /** Returns a line without the values that the user explained, so that no list of words contradicts the user. */
    List<String> unexplained(List<String> cells) {
        List<String> rest = new ArrayList<>(cells);
        for (int column : byColumn.keySet()) {
            if (column < cells.size() && meaning(column, cells.get(column)) != null) {
                rest.set(column, "");
            }
        }
        return rest;
    }
}
