package dev.regente.sales.file.parse;

import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.TextNormalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Detects the columns of a sales file that mark each line as a credit (money in) or a debit (money out). Such a column
 * is recognized by its pair of values, such as C and D, and not by its heading.
 */
final class DebitCreditDetector {
    /** The known pairs of values: first the one for a credit (money in), then the one for a debit (money out). */
    private static final List<List<String>> PAIRS = List.of(
            List.of("c", "d"),
            List.of("cr", "dr"),
            List.of("cr", "db"),
            List.of("cred", "deb"),
            List.of("crdt", "dbit"),
            List.of("credito", "debito"),
            List.of("credit", "debit"),
            List.of("abono", "cargo"),
            List.of("haber", "debe"),
            List.of("ingreso", "egreso"),
            List.of("entrada", "saida"),
            List.of("entrada", "salida"),
            List.of("in", "out"),
            List.of("+", "-"));

    private static final Pattern EXTRAS = Pattern.compile("[.()]|(?<=^\\w) ?[-=:].*");

    private final CellValueCache<String> plain = new CellValueCache<>(DebitCreditDetector::normalize);
    private final Map<Integer, Set<String>> texts = new HashMap<>();

    DebitCreditDetector(ColumnMapping columns) {
        columns.unknownColumns().forEach(index -> texts.put(index, new HashSet<>()));
        columns.getColumnIndexes(SaleField.KIND).forEach(index -> texts.put(index, new HashSet<>()));
    }

    /** Records the values of one line. A column is ruled out as soon as it has more than two distinct values. */
    void add(List<String> cells) {
        texts.entrySet().removeIf(column -> {
            String text = ColumnMapping.cellAt(cells, column.getKey());
            return !text.isEmpty()
                    && column.getValue().add(plain.apply(text))
                    && column.getValue().size() > 2;
        });
    }

    /**
     * Returns a map from the index of each detected column to the value that marks a debit in that column.
     *
     * @param cards whether "credit" and "debit" mean types of payment cards in this file. If so, columns with these
     *     words or their abbreviations are left out.
     */
    Map<Integer, String> findDebitMarkers(boolean cards) {
        Map<Integer, String> markers = new HashMap<>();
        texts.forEach((column, both) -> PAIRS.stream()
                .filter(pair ->
                        both.equals(Set.copyOf(pair)) && !(cards && pair.get(0).startsWith("c")))
                .forEach(pair -> markers.put(column, pair.get(1))));
        return markers;
    }

    /**
     * Normalizes a value by removing punctuation and any explanation after a single letter: {@code D - Débito} becomes
     * {@code d}.
     */
    static String normalize(String text) {
        return text.isEmpty()
                ? text
                : EXTRAS.matcher(TextNormalizer.normalize(text)).replaceAll("");
    }
}
