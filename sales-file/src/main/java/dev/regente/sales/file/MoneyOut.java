package dev.regente.sales.file;

import dev.regente.sales.table.Cache;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.TextNormalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds columns that say whether money came in or went out, such as C and D, whatever their heading is. */
final class MoneyOut {
    /** The two texts of such a column: money in, and money out. */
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

    private final Cache<String> plain = new Cache<>(MoneyOut::normalize);
    private final Map<Integer, Set<String>> texts = new HashMap<>();

    MoneyOut(Columns columns) {
        columns.unknown().forEach(index -> texts.put(index, new HashSet<>()));
        columns.indexes(Field.KIND).forEach(index -> texts.put(index, new HashSet<>()));
    }

    /** Adds a line. A column with a third text is none of these. */
    void add(List<String> cells) {
        texts.entrySet().removeIf(column -> {
            String text = Columns.cell(cells, column.getKey());
            return !text.isEmpty()
                    && column.getValue().add(plain.apply(text))
                    && column.getValue().size() > 2;
        });
    }

    /**
     * Returns the text for money out, by column.
     *
     * @param cards whether credit and debit are kinds of cards
     */
    Map<Integer, String> found(boolean cards) {
        Map<Integer, String> found = new HashMap<>();
        texts.forEach((column, both) -> PAIRS.stream()
                .filter(pair ->
                        both.equals(Set.copyOf(pair)) && !(cards && pair.get(0).startsWith("c")))
                .forEach(pair -> found.put(column, pair.get(1))));
        return found;
    }

    /** Returns a text without punctuation and, after a letter, its explanation: {@code D - Débito} is {@code d}. */
    static String normalize(String text) {
        return text.isEmpty()
                ? text
                : EXTRAS.matcher(TextNormalizer.normalize(text)).replaceAll("");
    }
}
