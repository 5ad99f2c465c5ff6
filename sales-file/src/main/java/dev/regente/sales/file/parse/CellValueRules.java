package dev.regente.sales.file.parse;

import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnLabels;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportAnswers.Meaning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies the user's answers about cell values to the lines of a file. An answer is an import option that says how to
 * treat the lines with a certain value, such as {@code --skip Type=Transfer}. Not thread-safe.
 */
public final class CellValueRules {
    private final Map<Integer, Map<String, Meaning>> byColumn = new HashMap<>();
    private final Set<Integer> coveredColumns = new HashSet<>();
    private final CellValueCache<String> keys = new CellValueCache<>(ImportAnswers::toComparisonKey);
    private final CellValueCache<ValueCategory> categories = new CellValueCache<>(ValueCategory::of);

    CellValueRules(ColumnMapping columns, ImportAnswers answers) {
        Map<String, Integer> indexes = new HashMap<>();
        for (ImportAnswers.Value value : answers.valueMeanings()) {
            int index = indexes.computeIfAbsent(
                    value.column(), label -> ColumnLabels.findColumnIndex(columns.header(), label));
            byColumn.computeIfAbsent(index, any -> new HashMap<>()).put(value.value(), value.meaning());
            if (categorize(value.value()) != ValueCategory.NOTHING && !ValueCategory.mentionsClosing(value.value())) {
                coveredColumns.add(index);
            }
        }
    }

    /**
     * Returns whether the user gave an answer for some value of the given column. An answer about empty cells or about
     * end-of-day totals does not count, because it says nothing about what the column's other values mean.
     */
    public boolean hasAnswerFor(int column) {
        return coveredColumns.contains(column);
    }

    /** Returns the columns about whose values the user has answered anything. */
    public Set<Integer> answeredColumns() {
        return byColumn.keySet();
    }

    public ValueCategory categorize(String text) {
        return categories.apply(text);
    }

    /** Returns how the user wants a value of a column to be treated, or null if the user gave no answer for it. */
    public Meaning findMeaning(int column, String text) {
        Map<String, Meaning> meanings = byColumn.get(column);
        if (meanings == null) {
            return null;
        }
        Meaning meaning = meanings.get(keys.apply(text));
        boolean isOther = meaning == null
                && (categorize(text) == ValueCategory.UNKNOWN || categorize(text) == ValueCategory.MOVEMENT);
        return isOther ? meanings.get(ImportAnswers.OTHER_VALUES) : meaning;
    }

    /** Returns how the user wants a line to be treated, or null if no answer applies to any of its cells. */
    public Meaning findMeaning(List<String> cells) {
        Meaning found = null;
        for (int column : byColumn.keySet()) {
            Meaning meaning = findMeaning(column, ColumnMapping.cellAt(cells, column));
            found = meaning != null && (found == null || meaning.compareTo(found) > 0) ? meaning : found;
        }
        return found;
    }

    /**
     * Returns a copy of the cells in which every value that the user gave an answer for is replaced by an empty string.
     * Otherwise a word that the parser recognizes by itself, such as "cancelled", could override the user's answer.
     */
    List<String> withoutAnsweredValues(List<String> cells) {
        List<String> rest = new ArrayList<>(cells);
        for (int column : byColumn.keySet()) {
            if (column < cells.size() && findMeaning(column, cells.get(column)) != null) {
                rest.set(column, "");
            }
        }
        return rest;
    }
}
