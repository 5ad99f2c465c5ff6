package dev.regente.sales.file.parse;

import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.file.text.TextSanitizer;
import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.Table;
import dev.regente.sales.table.TextNormalizer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the lines of a sales file that were never meant to be sales: lines with totals, and lines of free text,
 * such as a note that says when the report was printed.
 */
public final class TotalLineDetector {
    /** The classification of a line. */
    public enum Kind {
        SALE,
        TOTAL,
        SENTENCE
    }

    private static final String WORD = "(?:(?:sub|grand)[ -]?)?tota(?:l|is|les|ls)\\b|s[ou]ma\\b|summe\\b";
    /** Matches a text that starts like a total. Some product names do too. */
    private static final Pattern TOTAL = Pattern.compile("(?iu)(?:" + WORD + ").*");

    /**
     * Matches a text that consists only of words that are typical of a total's label, such as "Grand total" or "Total
     * do dia". "Total" followed only by a short number is excluded, because that may be a product name, such as "Total
     * 90".
     */
    private static final Pattern TOTAL_ONLY = Pattern.compile("(?iu)(?=.*\\b(?:" + WORD + "))(?!total \\d{1,3}$)"
            + "(?:[ :=.,/()-]*+(?:" + WORD + "|(?:geral|general|d[aeo]s?|del|n[ao]|em|at[ée]|a|e|of|the|for|"
            + "d[ií]a|day|daily|semana|week|m[êe]s|month|monthly|ano|year|per[íi][óo]do|period|ven[dt]as?|sales|"
            + "lojas?|tienda|store|caixa|caja|turno|vendedora?|seller|valor|importe|amount|bruto|l[íi]quido|recebido|"
            + "(?:jan|fev|feb|mar|abr|apr|mai|may|jun|jul|ago|aug|set|sep|out|oct|nov|dez|dec)\\p{L}*)\\b|"
            + "r\\$|\\d++))++[ :=.,()]*");

    private final ColumnMapping columns;
    private final StoreAndSellerCatalog catalog;
    private final CellValueCache<Boolean> stores;
    private BigDecimal sum = BigDecimal.ZERO;
    private BigDecimal sinceTotal = BigDecimal.ZERO;
    private int sales;
    /** Whether any sale so far has a non-empty cell besides its date and amount. */
    private boolean hasMoreCells;

    public TotalLineDetector(ColumnMapping columns, StoreAndSellerCatalog catalog) {
        this.columns = columns;
        this.catalog = catalog;
        stores = new CellValueCache<>(catalog::hasStore);
    }

    /** Adds a sale to the running sums with which total lines are compared. */
    public void addSale(BigDecimal amount, Table.Line line) {
        sum = sum.add(amount);
        sinceTotal = sinceTotal.add(amount);
        sales++;
        int others = columns.cellText(SaleField.DATE, line.cells()).isEmpty() ? 1 : 2;
        hasMoreCells = hasMoreCells
                || line.cells().stream().filter(cell -> !cell.isEmpty()).count() > others;
    }

    /**
     * Classifies a line. For a line that is not a sale, this method also sends a note to {@code visitor}. After a total
     * line it starts a new subtotal.
     */
    public Kind classifyAndReportLine(Table.Line line, FileFormat format, SaleVisitor<?> visitor) {
        if (line.fault() != null) {
            return Kind.SALE;
        }
        BigDecimal amount = columns.parseAmount(line.cells(), format.decimals()).orElse(BigDecimal.ZERO);
        boolean matchesSum = amount.signum() != 0 && (amount.compareTo(sum) == 0 || amount.compareTo(sinceTotal) == 0);
        if (!matchesSum && stores.apply(columns.cellText(SaleField.STORE, line.cells()))) {
            return Kind.SALE;
        }
        List<String> filled = new ArrayList<>(line.cells());
        filled.removeIf(String::isEmpty);
        boolean isBareTotal = filled.size() == 1 && matchesSum && amount.signum() > 0 && (hasMoreCells || sales > 1);
        if (isBareTotal || isTotal(line.cells(), filled, matchesSum && sales > 1)) {
            if (matchesSum || amount.signum() == 0) {
                visitor.onNote("total", line.number());
            } else {
                visitor.onNote("other-total", line.number(), amount, sum);
            }
            sinceTotal = BigDecimal.ZERO;
            return Kind.TOTAL;
        }
        // A line with a single text cell is a sentence, unless the text is the beginning of a store's name. In that
        // case the line may be a truncated sale.
        if (filled.size() == 1
                && (filled.get(0).indexOf(' ') > 0 || RepeatedTableDetector.isOtherTableTitle(filled.get(0)))
                && !catalog.isStorePrefix(filled.get(0))
                && columns.cellText(SaleField.AMOUNT, line.cells()).isEmpty()) {
            visitor.onNote("left-out", line.number(), TextSanitizer.sanitize(filled.get(0)));
            return Kind.SENTENCE;
        }
        return Kind.SALE;
    }

    /**
     * Returns whether a line is labelled as a total.
     *
     * @param filled the line's cells that are not empty
     * @param matchesSum whether the line's amount equals the sum of several sales above it
     */
    private boolean isTotal(List<String> cells, List<String> filled, boolean matchesSum) {
        if (matchesSum && filled.stream().anyMatch(cell -> isTotalLabel(cell, false))) {
            return true;
        }
        String store = columns.cellText(SaleField.STORE, cells);
        if (!store.isEmpty() && (stores.apply(store) || !isTotalLabel(store, true))) {
            return false;
        }
        List<String> sale = Stream.of(
                        store, columns.cellText(SaleField.DATE, cells), columns.cellText(SaleField.SELLER, cells))
                .filter(cell -> !cell.isEmpty())
                .toList();
        // A product may have a name such as "Total Flex", so a text that merely starts with "total" needs more
        // evidence.
        boolean mayBeLonger = !sale.isEmpty() || matchesSum;
        return (sale.isEmpty() ? filled : sale).stream().anyMatch(cell -> isTotalLabel(cell, mayBeLonger));
    }

    private static boolean isTotalLabel(String cell, boolean mayBeLonger) {
        String start = TextNormalizer.truncate(cell);
        return TOTAL_ONLY.matcher(start).matches()
                || (mayBeLonger && TOTAL.matcher(start).matches());
    }
}
