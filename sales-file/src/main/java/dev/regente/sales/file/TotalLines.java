package dev.regente.sales.file;

import dev.regente.sales.table.Cache;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Table;
import dev.regente.sales.table.TextNormalizer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes lines that were never meant to be sales: totals, and sentences such as the time of printing. */
final class TotalLines {
    /** What a line is. */
    enum Kind {
        SALE,
        TOTAL,
        SENTENCE
    }

    private static final String WORD = "(?:(?:sub|grand)[ -]?)?tota(?:l|is|les|ls)\\b|s[ou]ma\\b|summe\\b";
    /** The beginning of a total, and of some goods. */
    private static final Pattern TOTAL = Pattern.compile("(?iu)(?:" + WORD + ").*");

    /** A total and nothing else: all words belong to totals. "Total 90" is the name of goods. */
    private static final Pattern TOTAL_ONLY = Pattern.compile("(?iu)(?=.*\\b(?:" + WORD + "))(?!total \\d{1,3}$)"
            + "(?:[ :=.,/()-]*+(?:" + WORD + "|(?:geral|general|d[aeo]s?|del|n[ao]|em|at[ée]|a|e|of|the|for|"
            + "d[ií]a|day|daily|semana|week|m[êe]s|month|monthly|ano|year|per[íi][óo]do|period|ven[dt]as?|sales|"
            + "lojas?|tienda|store|caixa|caja|turno|vendedora?|seller|valor|importe|amount|bruto|l[íi]quido|recebido|"
            + "(?:jan|fev|feb|mar|abr|apr|mai|may|jun|jul|ago|aug|set|sep|out|oct|nov|dez|dec)\\p{L}*)\\b|"
            + "r\\$|\\d++))++[ :=.,()]*");

    private final Columns columns;
    private final Catalog catalog;
    private final Cache<Boolean> stores;
    private BigDecimal sum = BigDecimal.ZERO;
    private BigDecimal sinceTotal = BigDecimal.ZERO;
    private int sales;
    /** Whether sales have more than a date and an amount. */
    private boolean hasMoreCells;

    TotalLines(Columns columns, Catalog catalog) {
        this.columns = columns;
        this.catalog = catalog;
        stores = new Cache<>(catalog::hasStore);
    }

    /** Adds a sale to the expected totals. */
    void add(BigDecimal amount, Table.Line line) {
        sum = sum.add(amount);
        sinceTotal = sinceTotal.add(amount);
        sales++;
        int others = columns.text(Field.DATE, line.cells()).isEmpty() ? 1 : 2;
        hasMoreCells = hasMoreCells
                || line.cells().stream().filter(cell -> !cell.isEmpty()).count() > others;
    }

    /** Returns what a line is; {@code visitor} receives a note about one that is no sale. */
    Kind kind(Table.Line line, FileFormat format, SalesFile.Visitor<?> visitor) {
        if (line.fault() != null) {
            return Kind.SALE;
        }
        BigDecimal amount = columns.amount(line.cells(), format.decimals()).orElse(BigDecimal.ZERO);
        boolean fits = amount.signum() != 0 && (amount.compareTo(sum) == 0 || amount.compareTo(sinceTotal) == 0);
        if (!fits && stores.apply(columns.text(Field.STORE, line.cells()))) {
            return Kind.SALE;
        }
        List<String> filled = new ArrayList<>(line.cells());
        filled.removeIf(String::isEmpty);
        boolean alone = filled.size() == 1 && fits && amount.signum() > 0 && (hasMoreCells || sales > 1);
        if (alone || isTotal(line.cells(), filled, fits && sales > 1)) {
            if (fits || amount.signum() == 0) {
                visitor.note("total", line.number());
            } else {
                visitor.note("other-total", line.number(), amount, sum);
            }
            sinceTotal = BigDecimal.ZERO;
            return Kind.TOTAL;
        }
        // a sentence, but not a store's name, which may be the beginning of a truncated sale
        if (filled.size() == 1
                && (filled.get(0).indexOf(' ') > 0 || RepeatedTables.isOtherTable(filled.get(0)))
                && !catalog.isStorePrefix(filled.get(0))
                && columns.text(Field.AMOUNT, line.cells()).isEmpty()) {
            visitor.note("left-out", line.number(), SafeText.of(filled.get(0)));
            return Kind.SENTENCE;
        }
        return Kind.SALE;
    }

    /** @param fits whether the amount is the sum of several sales */
    private boolean isTotal(List<String> cells, List<String> filled, boolean fits) {
        if (fits && filled.stream().anyMatch(cell -> isLabel(cell, false))) {
            return true;
        }
        String store = columns.text(Field.STORE, cells);
        if (!store.isEmpty() && (stores.apply(store) || !isLabel(store, true))) {
            return false;
        }
        List<String> sale = Stream.of(store, columns.text(Field.DATE, cells), columns.text(Field.SELLER, cells))
                .filter(cell -> !cell.isEmpty())
                .toList();
        // goods may have a name such as "Total Flex"
        boolean mayBeLonger = !sale.isEmpty() || fits;
        return (sale.isEmpty() ? filled : sale).stream().anyMatch(cell -> isLabel(cell, mayBeLonger));
    }

    private static boolean isLabel(String cell, boolean mayBeLonger) {
        String start = TextNormalizer.beginning(cell);
        return TOTAL_ONLY.matcher(start).matches()
                || (mayBeLonger && TOTAL.matcher(start).matches());
    }
}
