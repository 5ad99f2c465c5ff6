package dev.regente.sales.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Creates and looks up column labels. A label is the name by which an import option ({@link ImportAnswers}) refers to a
 * column: either the column's heading, or its position, such as {@code #3} for the third column.
 */
public final class ColumnLabels {
    private ColumnLabels() {}

    /**
     * Returns the label of each column: its heading if that is unique and usable in an option, otherwise its number.
     */
    public static List<String> createLabels(List<String> header) {
        Map<String, Integer> counts = new HashMap<>();
        header.forEach(heading -> counts.merge(ImportAnswers.toComparisonKey(heading), 1, Integer::sum));
        List<String> labels = new ArrayList<>();
        for (String written : header) {
            String heading = ImportAnswers.toDisplayText(written);
            boolean isUsable = !heading.isEmpty()
                    && Character.isLetterOrDigit(heading.charAt(0))
                    && heading.indexOf('=') < 0
                    && counts.get(ImportAnswers.toComparisonKey(written)) == 1;
            labels.add(isUsable ? heading : "#" + (labels.size() + 1));
        }
        return labels;
    }

    /** Returns the index of the column with the given label, or -1 unless exactly one column has that label. */
    public static int findColumnIndex(List<String> header, String label) {
        if (label.matches("#[1-9]\\d{0,3}")) {
            int number = Integer.parseInt(label.substring(1));
            return number <= header.size() ? number - 1 : -1;
        }
        List<Integer> found = findMatchingColumns(header, label);
        return found.size() == 1 ? found.get(0) : -1;
    }

    private static List<Integer> findMatchingColumns(List<String> header, String heading) {
        String key = ImportAnswers.toComparisonKey(heading);
        return IntStream.range(0, header.size())
                .filter(i -> !header.get(i).isEmpty()
                        && ImportAnswers.toComparisonKey(header.get(i)).equals(key))
                .boxed()
                .toList();
    }
}
