package dev.regente.sales.file.parse;

import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.ShopCurrency;
import dev.regente.sales.table.Table;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Rewrites the cells of a line so that the rules for texts read what they really hold: a workbook's numbers and
 * the currencies of their formats, and amounts with the name of the shop's currency. */
public final class CellValueResolver {
    private static final Set<SaleField> MONEY = Set.of(SaleField.AMOUNT, SaleField.REFUNDED);

    /** A number whose point, in a text, could also separate thousands. */
    private static final Pattern AMBIGUOUS = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}");

    /** The columns that may hold amounts or quantities. In the others, a number is a code or a name. */
    private final BitSet numbers = new BitSet();

    /** The columns of unit prices and their quantities, which are rounded only after they are multiplied. */
    private final BitSet factors = new BitSet();

    /** The columns of amounts and refunds. */
    private final BitSet money = new BitSet();

    private final CellValueCache<Optional<String>> otherCurrencies;

    /** Null for the real, whose names {@link AmountParser} knows. */
    private final ShopCurrency unknownToParser;

    public CellValueResolver(ColumnMapping columns, Currency currency) {
        otherCurrencies = new CellValueCache<>(ShopCurrency.of(currency)::findOtherInFormat);
        unknownToParser = currency.equals(ShopCurrency.DEFAULT) ? null : ShopCurrency.of(currency);
        MONEY.forEach(field -> columns.getColumnIndexes(field).forEach(money::set));
        for (int index = 0; index < columns.header().size(); index++) {
            numbers.set(
                    index, columns.importedFieldAt(index).map(MONEY::contains).orElse(true));
        }
        if (columns.hasUnitPrices()) {
            columns.getColumnIndexes(SaleField.AMOUNT).forEach(factors::set);
            factors.set(columns.findQuantityColumn());
        }
    }

    /** Returns the line to read. Call this after the ids have been generated from the original. */
    public Table.Line resolve(Table.Line line) {
        if (line.values().isEmpty() && unknownToParser == null) {
            return line;
        }
        List<String> cells = new ArrayList<>(line.cells());
        line.values().forEach((index, value) -> cells.set(index, resolve(index, cells.get(index), value)));
        if (unknownToParser != null) {
            numbers.stream()
                    .filter(index -> index < cells.size())
                    .forEach(index -> cells.set(index, unknownToParser.removeOwnName(cells.get(index))));
        }
        String text = line.values().isEmpty() ? line.text() : String.join(";", cells);
        return new Table.Line(line.number(), cells, text, line.fault(), line.times(), Map.of(), List.of());
    }

    private String resolve(int index, String text, Table.CellValue value) {
        if (value.text() != null) {
            return value.text();
        }
        Optional<String> other = value.format() != null && money.get(index) && !text.equals("0")
                ? otherCurrencies.apply(value.format())
                : Optional.empty();
        if (other.isPresent()) {
            return text + " " + other.get();
        }
        boolean needsExactForm = value.number() != null
                && (factors.get(index)
                        || (numbers.get(index) && AMBIGUOUS.matcher(text).matches()));
        return needsExactForm ? AmountParser.formatExact(value.number()) : text;
    }
}
